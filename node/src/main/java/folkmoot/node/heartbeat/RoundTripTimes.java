package folkmoot.node.heartbeat;

import java.time.Duration;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * Measures the round trip to each node, by the echoes of this node's heartbeats. It takes the
 * shortest of the last 8 to 16, so a pause or a burst does not count, and a link that is fast again
 * counts at once. The {@link HeartbeatSender} writes it, and any thread may read it.
 */
public final class RoundTripTimes {
  private static final int ECHOES_PER_WINDOW = 8;

  /** Nothing waits for the link of a node that has been silent for so long. */
  private static final long SILENCE_NANOS = Duration.ofSeconds(10).toNanos();

  /** Holds the shortest round trips of the last whole window, and of the one that has begun. */
  private record Link(long earlierNanos, long recentNanos, int echoes, long heardNanos) {
    static final Link NEW = new Link(0, Long.MAX_VALUE, 0, 0);

    Link after(long nanos, long nowNanos) {
      long recent = Math.min(recentNanos, nanos);
      return echoes + 1 < ECHOES_PER_WINDOW
          ? new Link(earlierNanos, recent, echoes + 1, nowNanos)
          : new Link(recent, Long.MAX_VALUE, 0, nowNanos);
    }

    long nanos() {
      return Math.min(earlierNanos, recentNanos);
    }
  }

  private final ConcurrentMap<String, Link> links = new ConcurrentHashMap<>();
  private long echoDelayNanos;
  private volatile long longestNanos;

  /** Returns the round trip to a node. It is 0 on a fast network, and until it is known. */
  public long nanosTo(String nodeId) {
    return links.getOrDefault(nodeId, Link.NEW).nanos();
  }

  /** Returns the round trip to the farthest node that answers. */
  public long longestNanos() {
    return longestNanos;
  }

  /** An echo waits up to so long for the next heartbeat of its node, which is no time on a link. */
  void setEchoDelay(Duration delay) {
    echoDelayNanos = delay.toNanos();
  }

  void onEcho(String nodeId, long sentNanos, long nowNanos) {
    long nanos = Math.max(0, nowNanos - sentNanos - echoDelayNanos);
    links.put(nodeId, links.getOrDefault(nodeId, Link.NEW).after(nanos, nowNanos));
  }

  void onBeat(long nowNanos) {
    links.values().removeIf(link -> nowNanos - link.heardNanos() > SILENCE_NANOS);
    long longest = 0;
    for (Link link : links.values()) longest = Math.max(longest, link.nanos());
    longestNanos = longest;
  }
}
