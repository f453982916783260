package folkmoot.gateway.routes.bundle;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Limits the open parts of one bundle, so that a few bundles of a hot key do not take all places of
 * the gateway. Each partition has a share of its own, and so never waits for another one.
 */
final class PartQueues {
  static final int MAX_OPEN = 64;

  private final Map<String, Deque<Consumer<Runnable>>> unsent = new LinkedHashMap<>();

  /** Adds a part, which gets what it must run at its end. */
  void add(String group, Consumer<Runnable> part) {
    unsent.computeIfAbsent(group, first -> new ArrayDeque<>()).add(part);
  }

  synchronized void start() {
    for (Deque<Consumer<Runnable>> queue : unsent.values())
      for (int left = Math.min(queue.size(), Math.max(1, MAX_OPEN / unsent.size()));
          left > 0;
          left--) submitNext(queue);
  }

  private synchronized void submitNext(Deque<Consumer<Runnable>> queue) {
    if (!queue.isEmpty()) queue.remove().accept(() -> submitNext(queue));
  }
}
