package folkmoot.node.crdt;

import folkmoot.crdt.bucket.Bucket;
import folkmoot.crdt.text.TextDocument;
import folkmoot.crdt.update.Refusal;
import folkmoot.protocol.heap.HeapAccount;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.pekko.cluster.ddata.ReplicatedData;

/**
 * Estimates the heap that all entries take, and compares it with the budget. Every node holds all
 * values, so the smallest budget of the members is the limit. The store and the thread of the disk
 * share this object.
 */
final class CrdtMemory {
  /** A deleted entry keeps its name in the replicator and here. */
  private static final int MARKER_BYTES = 300;

  /** The replicator, the store and the disk each keep track of an entry. */
  private static final int ENTRY_BYTES = 1000;

  /** The store listens to both children of a split bucket, even if they are empty. */
  private static final int CHILDREN_BYTES = 1000;

  private final HeapAccount share;
  private final long budget;
  private final Map<String, Long> entries = new HashMap<>();
  private final Map<String, Long> otherBudgets = new HashMap<>();
  private long limit;
  private long used;
  private long reserved;

  CrdtMemory(HeapAccount share) {
    this.share = share;
    this.budget = share.limit();
    this.limit = budget;
  }

  /** Notes the present state of an entry: a bucket, a chunk, or the marker of a deletion. */
  synchronized void holds(String entry, ReplicatedData value) {
    long bytes = entry.length() + heapBytes(value);
    Long before = entries.put(entry, bytes);
    used += before == null ? bytes : bytes - before;
    share.add(used - share.used());
  }

  static long heapBytes(ReplicatedData value) {
    if (value instanceof Bucket bucket)
      return ENTRY_BYTES + bucket.heapBytes() + (bucket.isSplit() ? CHILDREN_BYTES : 0);
    return value instanceof TextDocument chunk ? ENTRY_BYTES + chunk.heapBytes() : MARKER_BYTES;
  }

  /** Returns the estimate for one entry, or 0 if there is none of this name. */
  synchronized long bytesOf(String entry) {
    return entries.getOrDefault(entry, 0L);
  }

  /** Returns how many other nodes have named their budgets. */
  synchronized int nodesHeard() {
    return otherBudgets.size();
  }

  /** Counts the growth of updates that are on their way to the disk. */
  synchronized void reserve(long bytes) {
    reserved += bytes;
  }

  synchronized void release(long bytes) {
    reserved -= bytes;
  }

  /** Notes the budget of another node. It still counts while that node is down. */
  synchronized void heard(String nodeId, long otherBudget) {
    otherBudgets.put(nodeId, otherBudget);
    limit = otherBudgets.values().stream().reduce(budget, Math::min);
  }

  /** Forgets the budgets of all other nodes than these. */
  synchronized void keepOnly(Set<String> members) {
    otherBudgets.keySet().retainAll(members);
    limit = otherBudgets.values().stream().reduce(budget, Math::min);
  }

  synchronized long used() {
    return used;
  }

  synchronized long limit() {
    return limit;
  }

  synchronized int percent() {
    return (int) Math.min(Integer.MAX_VALUE, 100 * used / Math.max(1, limit));
  }

  /** Tells whether updates that grow are refused. */
  synchronized boolean isFull() {
    return used + reserved >= limit;
  }

  /** Deletions in a text take memory, too. They may use a quarter more than the limit. */
  synchronized boolean isFullForDeletions() {
    return used + reserved - limit >= limit / 4;
  }

  synchronized Refusal refusal() {
    return new Refusal.MemoryFull(limit);
  }
}
