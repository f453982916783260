package folkmoot.node.simulation;

import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.node.simulation.machine.ViolationLog;
import folkmoot.protocol.quorum.Dot;
import folkmoot.protocol.quorum.Level;
import folkmoot.protocol.quorum.SeenWrites;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Checks on the disks that no read could miss an acknowledged write. Catch-up repairs a wrong move
 * within seconds, so the reads of users would seldom show it.
 */
final class OverlapInvariant {
  private final QuorumCluster cluster;
  private final Level read;
  private final ViolationLog log;
  private SeenWrites acknowledged = SeenWrites.NONE;

  OverlapInvariant(QuorumCluster cluster, Level read, ViolationLog log) {
    this.cluster = cluster;
    this.read = read;
    this.log = log;
    cluster.onRevision(group -> check(acknowledged));
  }

  /** Each read at the level must see this write from now on. */
  void acknowledged(Dot write) {
    acknowledged = acknowledged.with(List.of(write));
    check(SeenWrites.NONE.with(List.of(write)));
  }

  private void check(SeenWrites writes) {
    List<SimulatedMachine> members = cluster.machinesOf(cluster.group().settled());
    SortedMap<Dot, List<SimulatedMachine>> lacking = new TreeMap<>();
    for (SimulatedMachine machine : members)
      if (cluster.isComplete(machine))
        writes
            .minus(cluster.seen(machine))
            .forEach((writer, count) ->
                lacking
                    .computeIfAbsent(new Dot(writer, count), first -> new ArrayList<>())
                    .add(machine));
    lacking.forEach((write, machines) ->
        log.check(
            machines.size() < read.least(members.size()),
            "overlap: a read of %s would miss the acknowledged write %s",
            machines,
            write));
  }
}
