package folkmoot.protocol.entity;

import folkmoot.protocol.data.Comparison;
import folkmoot.protocol.stream.ErasureRule;
import folkmoot.protocol.stream.StreamEvent;
import java.time.Duration;
import java.util.List;

/** Decides when events expire, and what an erasure deletes. The simulation breaks each decision. */
public interface CleanupRule {
  CleanupRule STANDARD = new CleanupRule() {};

  /** An event stays for a consumer that has not passed it, however old it is. */
  default boolean isAwaited(StreamEvent event, long slowestConsumer) {
    return event.position() > slowestConsumer;
  }

  /** A consumer that was created since the positions were read would get a gap. */
  default List<Comparison> requiresSameConsumers(String type, long feedVersion) {
    return List.of(Comparison.ofVersion(EventKeys.feed(type), Comparison.Relation.EQ, feedVersion));
  }

  /**
   * Returns the queues that an erasure searches. A retry moves an item from the first to the
   * second.
   */
  default List<String> erasedQueues(String type) {
    return List.of(EntityKeys.PARKED, EntityKeys.calls(type));
  }

  /** Consumers must still learn of each erasure. */
  default boolean survivesErasure(StoredEvent event) {
    return event.kind() == StoredEvent.Kind.ERASED;
  }

  /** Returns for how long a tombstone rejects the commands that are still on their way. */
  default Duration quarantine() {
    return ErasureRule.QUARANTINE;
  }
}
