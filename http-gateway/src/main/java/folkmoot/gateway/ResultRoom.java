package folkmoot.gateway;

import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.heap.Heap;
import folkmoot.protocol.heap.HeapAccount;
import folkmoot.protocol.heap.Share;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Divides the room for results among the {@link ReadingTransactions} of all groups. The keyspaces
 * take turns, and so do the groups of each. No keyspace takes all the room, so one that is slow or
 * has no leader does not stop the others.
 */
final class ResultRoom {
  private final HeapAccount account;

  /** The groups with waiting transactions, by keyspace. The first ones have the next turn. */
  private final Map<String, Set<GroupState>> waiting = new LinkedHashMap<>();

  private final Map<String, Long> reservedByKeyspace = new HashMap<>();

  ResultRoom(Heap heap) {
    this.account = heap.account(Share.TRANSACTION_RESULTS);
  }

  void add(PendingRequest reader) {
    GroupState group = reader.client().group();
    group.readers().add(reader);
    waiting.computeIfAbsent(Keyspace.nameOf(group.id()), first -> new LinkedHashSet<>()).add(group);
  }

  boolean isFreeFor(GroupState group) {
    return hasRoom(Keyspace.nameOf(group.id())) && group.readers().hasRoom();
  }

  private boolean hasRoom(String keyspace) {
    return account.hasRoom()
        && reservedByKeyspace.getOrDefault(keyspace, 0L) < account.limit() * 3 / 4;
  }

  /** Returns the next transaction for whose result there is room, which is then reserved. */
  Optional<PendingRequest> next() {
    if (waiting.isEmpty()) return Optional.empty();
    for (String keyspace : waiting.keySet().toArray(String[]::new)) {
      if (!hasRoom(keyspace)) continue;
      Set<GroupState> groups = waiting.remove(keyspace);
      Optional<PendingRequest> next = nextOf(groups);
      if (!groups.isEmpty()) waiting.put(keyspace, groups);
      if (next.isEmpty()) continue;
      reserve(next.get(), 1);
      return next;
    }
    return Optional.empty();
  }

  private static Optional<PendingRequest> nextOf(Set<GroupState> groups) {
    for (Iterator<GroupState> each = groups.iterator(); each.hasNext(); ) {
      GroupState group = each.next();
      if (!group.readers().hasWaiting()) {
        each.remove();
      } else if (group.readers().hasRoom()) {
        each.remove();
        PendingRequest next = group.readers().next();
        if (group.readers().hasWaiting()) groups.add(group);
        return Optional.of(next);
      }
    }
    return Optional.empty();
  }

  void release(PendingRequest ended) {
    ended.client().group().readers().release(ended);
    reserve(ended, -1);
  }

  private void reserve(PendingRequest reader, long sign) {
    long bytes = sign * ReadingTransactions.resultBytes(reader.journey().operation());
    account.add(bytes);
    reservedByKeyspace.merge(
        Keyspace.nameOf(reader.client().group().id()),
        bytes,
        (before, more) -> before + more == 0 ? null : before + more);
  }
}
