package folkmoot.node.quorum;

import folkmoot.protocol.metrics.Counter;
import folkmoot.protocol.metrics.MeterFamily;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.quorum.Change;
import folkmoot.protocol.quorum.Dot;
import folkmoot.protocol.quorum.KeyState;
import folkmoot.protocol.quorum.KeyState.Latest;
import folkmoot.protocol.quorum.KeyState.Siblings;
import folkmoot.protocol.quorum.ReadContext;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Finds conflicts among the changes of a keyspace at this node, and counts them. Used by all
 * replicas of the keyspace.
 */
final class ConflictCounter {
  private final String keyspace;
  private final ActorRef<ConflictMonitor.Command> monitor;
  private final Counter writes;
  private final Counter withoutContext;
  private final Counter unread;
  private final Counter atPuts;
  private final Counter atDeletes;
  private final Counter betweenCopies;

  ConflictCounter(String keyspace, Meters meters, ActorRef<ConflictMonitor.Command> monitor) {
    this.keyspace = keyspace;
    this.monitor = monitor;
    MeterFamily family = MeterFamily.of(meters, "folkmoot_quorum_", "keyspace", keyspace);
    writes = family.counter("writes", "Writes of a quorum keyspace that this node has seen.");
    withoutContext =
        family.counter(
            "writes_without_context", "Writes that clients of this node sent without a context.");
    unread =
        family.counter(
            "siblings_replaced_unread", "Siblings that deletes without a context have removed.");
    atPuts = conflicts(family, "put");
    atDeletes = conflicts(family, "delete");
    betweenCopies = conflicts(family, "merge");
  }

  private static Counter conflicts(MeterFamily family, String operation) {
    return family
        .with("operation", operation)
        .counter(
            "conflicts",
            "Writes that did not know of each other, found by a client's write or by a merge.");
  }

  /** A client of this node has written a key. */
  void written(KeyRequest request, Partition.Changed changed) {
    writes.add(1);
    int before = versions(changed.before());
    int after = versions(changed.after());
    boolean isPut = request.value().isPresent();
    if (request.context().isEmpty()) {
      withoutContext.add(1);
      if (before > 1) unread.add(before);
    }
    boolean isConflict =
        after > (isPut ? 1 : 0)
            || request.context().filter(read -> replacesUnread(changed, read)).isPresent();
    if (isConflict) (isPut ? atPuts : atDeletes).add(1);
    monitor.tell(
        new ConflictMonitor.Seen(
            keyspace,
            isPut ? "put" : "delete",
            request.key(),
            isConflict,
            request.context().isEmpty()));
  }

  /** Another member has told a state. */
  void merged(Change change, Partition.Changed changed) {
    if (!changed.isNews()) return;
    writes.add(1);
    boolean isConflict =
        versions(changed.after()) > Math.max(1, versions(changed.before()))
            || isLost(changed.before(), change.state())
            || contested(changed.after()) > contested(changed.before());
    if (isConflict) betweenCopies.add(1);
    monitor.tell(new ConflictMonitor.Seen(keyspace, "merge", change.key(), isConflict, false));
  }

  /** Counts the fields that have several values, of which readers see the latest. */
  private static long contested(Optional<KeyState> state) {
    return state.orElse(null) instanceof KeyState.Fields object
        ? object.fields().values().stream().filter(field -> field.distinct().size() > 1).count()
        : 0;
  }

  /** Tells whether a write has set a field whose value its client had not read. */
  private static boolean replacesUnread(Partition.Changed changed, ReadContext read) {
    if (!(changed.before().orElse(null) instanceof KeyState.Fields before
        && changed.after().orElseThrow() instanceof KeyState.Fields after)) return false;
    return before.shown().keySet().stream()
        .anyMatch(name ->
            before.field(name).versions().keySet().stream()
                .anyMatch(dot ->
                    !read.past().covers(dot) && !after.field(name).versions().containsKey(dot)));
  }

  private static int versions(Optional<KeyState> state) {
    return state.isPresent() && state.get() instanceof Siblings siblings
        ? siblings.distinct().size()
        : 0;
  }

  /** Whether one of two writes of which only the latest is kept did not know of the other. */
  private static boolean isLost(Optional<KeyState> own, KeyState other) {
    if (own.isEmpty() || !(own.get() instanceof Latest mine) || !(other instanceof Latest theirs))
      return false;
    Latest kept = mine.compareTo(theirs) < 0 ? theirs : mine;
    Dot lost = kept.equals(mine) ? theirs.dot() : mine.dot();
    return !mine.dot().equals(theirs.dot()) && !kept.replaced().equals(Optional.of(lost));
  }
}
