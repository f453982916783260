package folkmoot.protocol.client;

import folkmoot.protocol.Internal;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.raft.LogStatus;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Names the damaged copy that keeps a group from being recovered. A recovery never passes over it
 * by itself, since that gives up writes which can perhaps still be saved from its disk.
 *
 * @param nodeId of the most complete damaged copy
 * @param olderCopy the node with the best sound copy, if there is one
 */
@Internal
public record DamagedSurvivor(String nodeId, Optional<String> olderCopy) {

  /** Finds it among copies of which none can go on. A new copy is only empty, and not damaged. */
  public static Optional<DamagedSurvivor> among(List<LogStatus> copies) {
    Comparator<LogStatus> byLog = Comparator.comparing(copy -> copy.log().end());
    Optional<String> older =
        copies.stream()
            .filter(copy -> copy.isSound() && copy.log().lastIndex() > 0)
            .max(byLog)
            .map(copy -> copy.replica().nodeId());
    return copies.stream()
        .filter(copy -> !copy.isSound() && (copy.log().lastIndex() > 0 || !copy.votes()))
        .max(Comparator.comparingLong(LogStatus::commitIndex).thenComparing(byLog))
        .map(copy -> new DamagedSurvivor(copy.replica().nodeId(), older));
  }

  /** Tells an operator what is wrong with a group, and what to do. */
  public String advice(String group) {
    String save =
        "The most complete copy of "
            + group
            + ", on "
            + nodeId
            + ", is damaged. Unless that node rebuilds it, stop the node, and save what is intact"
            + " with moot backup --data-dir. ";
    String restore =
        List.of(Keyspace.SYSTEM, Keyspace.DEFAULT, Keyspace.SERVICES)
                .contains(Keyspace.nameOf(group))
            ? "restore that file into a new cluster"
            : "start the node again, drop the keyspace, and restore it from that file";
    return olderCopy
        .map(sound ->
            save
                + "To go on from the older copy on "
                + sound
                + ", repeat the recovery with "
                + nodeId
                + " as lost; see the preview first, since that gives up all its copies. Or "
                + restore)
        .orElse(save + "Then " + restore);
  }
}
