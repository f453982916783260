package folkmoot.client;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Counts the calls in the lanes of one keyspace and kind, so that these can leave together. The
 * nodes then share their syncs and frames among the partitions.
 */
final class LaneGroup {
  private final Set<Flusher> waiting = new LinkedHashSet<>();
  private long sent;
  private long ended;

  synchronized void onSent(int calls) {
    sent += calls;
  }

  synchronized long sent() {
    return sent;
  }

  /** Returns how many calls have ended so far, and runs the flusher when more have. */
  synchronized long ended(Flusher onMore) {
    waiting.add(onMore);
    return ended;
  }

  /** Returns how many calls had ended before these. */
  synchronized long onEnded(int calls) {
    waiting.forEach(Flusher::afterCallbacks);
    waiting.clear();
    ended += calls;
    return ended - calls;
  }
}
