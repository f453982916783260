package folkmoot.node.raft;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Tells whether the Raft groups of a node together get many writes. Only then do replicas delay
 * work for larger batches. Each call of a bundle counts as a write. It is used by many threads.
 *
 * <p>The load is <em>steady</em> from 200 writes per second in all groups of a node on. A group
 * that keeps getting small writes then sends its commit index only with entries or heartbeats, and
 * spares the followers that it does not need ({@link FollowerFeed}). Its followers apply every 40
 * ms. A read makes them apply at once, and ask the leader if it waits for a commit.
 *
 * <p>A follower that is read or watched is exempt from all of that, until the node is
 * <em>flooded</em> with 4000 writes per second.
 *
 * <p>A node is <em>busy</em> from 1000 writes per second on. If it has more than 16 groups, it then
 * counts as flooded, and its groups batch from their first write on. Entries then also stand in for
 * a heartbeat that is due within half an interval.
 *
 * <p>A follower may then wait one and a half intervals for its leader.
 *
 * <p>A node with more than 8 groups is <em>loaded</em> from 200 writes in a second on, and for a
 * second longer. Its groups may then send slow heartbeats ({@link HeartbeatTimer}).
 */
public final class WriteLoad {
  /** Writes are counted in windows of this length. */
  static final Duration WINDOW = Duration.ofMillis(50);

  private static final int BUSY_PER_STEADY = 5;
  private static final int FLOODED_PER_BUSY = 4;
  private static final int WINDOWS_OF_LOAD = 20;
  private static final int BATCH_DELAYS_OF_A_WAVE = 10;
  private static final int MOST_SETS_OF_NODES = 1024;

  private final int threshold;
  private final int manyReplicas;

  private final Map<Set<String>, SharedBatches> batches = new HashMap<>();
  private long window;
  private long writes;
  private long period;
  private long writesInPeriod;
  private volatile long loadedPeriod = Long.MIN_VALUE;
  private volatile long steadyWindow = Long.MIN_VALUE;
  private volatile long busyWindow = Long.MIN_VALUE;
  private volatile long floodedWindow = Long.MIN_VALUE;

  /**
   * @param threshold so many writes in one window make the node busy, until the next one ends
   */
  public WriteLoad(int threshold) {
    this(threshold, Timeouts.MANY_REPLICAS);
  }

  /**
   * @param manyReplicas a busy node with more replicas is crowded: it sends fewer heartbeats and
   *     commit indices
   */
  public WriteLoad(int threshold, int manyReplicas) {
    this.threshold = threshold;
    this.manyReplicas = manyReplicas;
  }

  /** Returns one that is busy from 1000 writes per second on. */
  public static WriteLoad standard() {
    return new WriteLoad(50);
  }

  synchronized void appended(int count, long nowNanos) {
    long now = windowAt(nowNanos);
    writes = now == window ? writes + count : count;
    window = now;
    if (writes * BUSY_PER_STEADY >= threshold) steadyWindow = now;
    if (writes >= threshold) busyWindow = now;
    if (writes >= (long) threshold * FLOODED_PER_BUSY) floodedWindow = now;
    long second = Math.floorDiv(now, WINDOWS_OF_LOAD);
    writesInPeriod = second == period ? writesInPeriod + count : count;
    period = second;
    if (writesInPeriod >= (long) threshold * WINDOWS_OF_LOAD / BUSY_PER_STEADY)
      loadedPeriod = second;
  }

  synchronized SharedBatches batchesTo(Set<String> nodes, Duration batchDelay) {
    if (batches.size() > MOST_SETS_OF_NODES) batches.clear();
    return batches.computeIfAbsent(
        new TreeSet<>(nodes),
        first -> new SharedBatches(batchDelay.multipliedBy(BATCH_DELAYS_OF_A_WAVE)));
  }

  boolean areSeveral(int replicas) {
    return replicas > manyReplicas / 2;
  }

  boolean isLoaded(int replicas, long nowNanos) {
    return areSeveral(replicas)
        && Math.floorDiv(windowAt(nowNanos), WINDOWS_OF_LOAD) <= loadedPeriod + 1;
  }

  boolean isBusy(long nowNanos) {
    return windowAt(nowNanos) <= busyWindow + 1;
  }

  boolean isSteady(long nowNanos) {
    return windowAt(nowNanos) <= steadyWindow + 1;
  }

  boolean isFlooded(int replicas, long nowNanos) {
    return windowAt(nowNanos) <= floodedWindow + 1 || isCrowded(replicas, nowNanos);
  }

  boolean isCrowded(int replicas, long nowNanos) {
    return replicas > manyReplicas && isBusy(nowNanos);
  }

  private static long windowAt(long nanos) {
    return Math.floorDiv(nanos, WINDOW.toNanos());
  }
}
