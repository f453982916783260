package folkmoot.node.entity;

import folkmoot.node.time.Clock;
import folkmoot.protocol.Format;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.StepList;
import folkmoot.protocol.entity.Stored;
import folkmoot.protocol.heap.Heap;
import folkmoot.protocol.metrics.Meters;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.Semaphore;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;

/**
 * Holds what the actors of entities share.
 *
 * @param full the streams that have reached their limit, by group; {@link Backlogs} writes it
 * @param queues the commands that wait, by group; {@link Outboxes} writes it
 * @param indexLists as they were last read; none for one that is absent
 * @param steps the recorded migrations as they were last read; none until then
 * @param unindexed why an index is not finished; {@link IndexBuilder} writes it
 * @param unsent why calls cannot be sent; {@link CallSender} writes it
 * @param failing an activity that keeps failing; {@link CallSender} writes it
 * @param stuckRuns {@link StuckRuns} writes it
 * @param lagging the consumer that keeps old events; {@link EventExpiry} writes it
 * @param consumers how far each is behind; {@link ConsumerLags} writes it
 * @param suspended the groups in which the last turn that looked has found a pause
 * @param walks limits the pages that all builders of indexes hold
 * @param relays limits the pages that all relays hold
 */
record EntityNode(
    Entities.Setup setup,
    EntityStore store,
    HostTable hosts,
    CallTargets targets,
    CallLog callLog,
    Clock clock,
    RandomGenerator random,
    Meters meters,
    Map<String, SortedSet<String>> full,
    OverfullEntities overfull,
    Map<String, List<QueueSurvey.Queue>> queues,
    Map<TypeInGroup, EntityStore.Value> indexLists,
    Map<TypeInGroup, StepList> steps,
    Map<TypeInGroup, String> unindexed,
    Map<TypeInGroup, String> unsent,
    Map<TypeInGroup, String> failing,
    Map<TypeInGroup, StuckRuns.Found> stuckRuns,
    Map<TypeInGroup, String> lagging,
    Map<TypeInGroup, List<ConsumerLags.Lag>> consumers,
    Set<String> suspended,
    Semaphore walks,
    Heap heap,
    Room relays) {
  record TypeInGroup(String group, String type) {}

  /** Work whose wake was lost is found after this time. */
  static final Duration POLL = Duration.ofSeconds(5);

  /** After a request to a partition has failed. */
  static final Duration PAUSE = Duration.ofMillis(200);

  String self() {
    return store.client().self();
  }

  /**
   * Notes the migrations that a partition has recorded, and returns them. They only grow, so an old
   * read may add to what is known, but cannot stand for the first.
   */
  StepList learnSteps(TypeInGroup subject, EntityStore.Value stored, boolean isFresh) {
    StepList read = Stored.read(() -> StepList.decode(stored.bytes())).orElse(StepList.NONE);
    if (isFresh) steps.putIfAbsent(subject, read);
    steps.computeIfPresent(subject, (any, known) -> known.with(read.versions()));
    return read;
  }

  /** Returns the keyspace of a group, unless it was dropped. */
  Optional<Keyspace> keyspace(String group) {
    return store
        .client()
        .keyspaces()
        .find(Keyspace.nameOf(group))
        .filter(keyspace -> keyspace.group(group).isPresent());
  }

  boolean has(Format format) {
    return store.client().keyspaces().has(format);
  }

  boolean leads(String group) {
    return hosts.leader(group).filter(self()::equals).isPresent();
  }

  /** Names no other node as the leader, since the gateway would ask that one next. */
  ClientReply.Served served(String group) {
    return new ClientReply.Served(
        self(), leads(group) ? Role.LEADER : Role.FOLLOWER, Optional.empty());
  }

  /** Returns the queues of all partitions that this node looks after. */
  Stream<QueueSurvey.Queue> allQueues() {
    return queues.values().stream().flatMap(List::stream);
  }

  int parked() {
    return allQueues()
        .filter(queue -> queue.name().equals(EntityKeys.PARKED))
        .mapToInt(QueueSurvey.Queue::length)
        .sum();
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
