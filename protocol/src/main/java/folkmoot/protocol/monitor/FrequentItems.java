package folkmoot.protocol.monitor;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Finds the most frequent items of a stream in bounded memory (Misra and Gries 1982). A count is
 * never too high, and too low by at most the length of the stream divided by the capacity.
 */
public final class FrequentItems<T> {
  private final int capacity;
  private Map<T, Long> counts = new LinkedHashMap<>();

  public FrequentItems(int capacity) {
    this.capacity = capacity;
  }

  /** Counts one item, in constant time on average. */
  public void add(T item) {
    counts.merge(item, 1L, Long::sum);
    if (counts.size() <= capacity) return;
    Map<T, Long> kept = new LinkedHashMap<>(2 * capacity);
    counts.forEach((each, count) -> {
      if (count > 1) kept.put(each, count - 1);
    });
    counts = kept;
  }

  /** Returns the most frequent items with their counts, the highest first. */
  public List<Map.Entry<T, Long>> top(int limit) {
    return top(counts, limit);
  }

  /**
   * Returns the same of several streams together. Equal counts come in the order of their items.
   */
  static <T extends Comparable<T>> List<Map.Entry<T, Long>> top(
      Collection<FrequentItems<T>> parts, int limit) {
    Map<T, Long> sum = new TreeMap<>();
    for (FrequentItems<T> part : parts)
      part.counts.forEach((item, count) -> sum.merge(item, count, Long::sum));
    return top(sum, limit);
  }

  private static <T> List<Map.Entry<T, Long>> top(Map<T, Long> counts, int limit) {
    if (counts.isEmpty()) return List.of();
    return counts.entrySet().stream()
        .sorted(Map.Entry.<T, Long>comparingByValue().reversed())
        .limit(limit)
        .map(Map.Entry::copyOf)
        .toList();
  }
}
