package folkmoot.node.entity;

import folkmoot.protocol.entity.EntityId;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Knows the entities of all partitions that have too many parked commands, for as long as a {@link
 * ParkedCensus} of any node keeps naming them. Any thread may use it.
 */
final class OverfullEntities {
  /** Another node may lie. */
  private static final int MOST = 4096;

  private final LongSupplier nanos;
  private final Map<Mailbox.Address, Long> untilNanos = new ConcurrentHashMap<>();

  OverfullEntities(LongSupplier nanos) {
    this.nanos = nanos;
  }

  void note(String group, WakeUp.Overfull news) {
    Mailbox.Address address = new Mailbox.Address(group, news.entity());
    forgetExpired();
    if (!news.isOverfull()) untilNanos.remove(address);
    else if (untilNanos.size() < MOST || untilNanos.containsKey(address))
      untilNanos.put(address, nanos.getAsLong() + ParkedCensus.VALID.toNanos());
  }

  /** Returns those of the keyspace that this group belongs to. */
  Set<EntityId> beside(String group) {
    if (untilNanos.isEmpty()) return Collections.emptySet();
    forgetExpired();
    String first = EntityNode.sibling(group, 0);
    Set<EntityId> entities = new HashSet<>();
    for (Mailbox.Address address : untilNanos.keySet())
      if (EntityNode.sibling(address.group(), 0).equals(first)) entities.add(address.entity());
    return Collections.unmodifiableSet(entities);
  }

  private void forgetExpired() {
    long now = nanos.getAsLong();
    untilNanos.values().removeIf(until -> now - until >= 0);
  }
}
