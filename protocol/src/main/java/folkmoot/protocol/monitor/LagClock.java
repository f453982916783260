package folkmoot.protocol.monitor;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Turns a distance in entries into a time: it remembers when a replica had reached which position.
 * The result is a lower bound, because positions are sampled. One thread uses it.
 */
public final class LagClock {
  private static final int MAX_SAMPLES = 32;

  private final TreeMap<Long, Long> reachedNanos = new TreeMap<>();

  /**
   * Takes a sample.
   *
   * @param slowest the position of the copy that is furthest behind
   */
  public void sample(long position, long slowest, long nowNanos) {
    reachedNanos.putIfAbsent(position, nowNanos);
    reachedNanos.headMap(slowest, true).clear();
    // The oldest sample stays: it gives the lag of the slowest copy.
    if (reachedNanos.size() > MAX_SAMPLES)
      reachedNanos.remove(reachedNanos.higherKey(reachedNanos.firstKey()));
  }

  /** Returns the age of the oldest entry that a copy at this position lacks. */
  public long lagMillis(long position, long nowNanos) {
    Map.Entry<Long, Long> next = reachedNanos.higherEntry(position);
    return next == null ? 0 : (nowNanos - next.getValue()) / 1_000_000;
  }

  /**
   * Takes a sample, and describes the other copies.
   *
   * @param others their positions by node id, as they have last told them
   * @param delay how old a told position may be while all is well; it does not count as lag
   */
  public List<ReplicaReport.Peer> peers(
      long position, SortedMap<String, Long> others, Duration delay, long nowNanos) {
    if (others.isEmpty()) return List.of();
    sample(position, Collections.min(others.values()), nowNanos);
    List<ReplicaReport.Peer> peers = new ArrayList<>();
    others.forEach((node, theirs) -> {
      long lag = Math.max(0, lagMillis(theirs, nowNanos) - delay.toMillis());
      peers.add(new ReplicaReport.Peer(node, Math.max(0, position - theirs), lag, false));
    });
    return peers;
  }
}
