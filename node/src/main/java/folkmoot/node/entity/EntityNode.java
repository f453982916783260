package folkmoot.node.entity;

import folkmoot.node.time.Clock;
import folkmoot.protocol.call.Participants;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.metrics.Meters;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;

/**
 * Holds what the actors of entities share.
 *
 * @param full the streams that have reached their limit, by group; {@link Backlogs} writes it
 * @param parked the counts of parked commands, by group; {@link Outboxes} writes it
 */
record EntityNode(
    Entities.Setup setup,
    EntityStore store,
    HostTable hosts,
    Participants participants,
    Clock clock,
    RandomGenerator random,
    Meters meters,
    Map<String, SortedSet<String>> full,
    Map<String, Integer> parked) {
  /** Work whose wake was lost is found after this time. */
  static final Duration POLL = Duration.ofSeconds(5);

  /** After a request to a partition has failed. */
  static final Duration PAUSE = Duration.ofMillis(200);

  String self() {
    return store.client().self();
  }

  /** Returns the keyspace of a group, unless it was dropped. */
  Optional<Keyspace> keyspace(String group) {
    return store
        .client()
        .keyspaces()
        .find(Keyspace.nameOf(group))
        .filter(keyspace -> keyspace.group(group).isPresent());
  }

  static int partitionOf(String group) {
    return Integer.parseInt(group.substring(group.lastIndexOf('.') + 1));
  }

  /** Returns the group of another partition of the same keyspace. */
  static String sibling(String group, int partition) {
    return group.substring(0, group.lastIndexOf('.') + 1) + partition;
  }

  /** Makes a parent, and so the node, fail with a child that it watches. */
  @SuppressWarnings("DoNotCallSuggester") // It is a handler of a signal.
  static <T> Behavior<T> escalate(ChildFailed failed) {
    throw new IllegalStateException(failed.getRef().path().name() + " has failed", failed.cause());
  }
}
