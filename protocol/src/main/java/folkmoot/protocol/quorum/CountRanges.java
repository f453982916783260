package folkmoot.protocol.quorum;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A set of counts, as ranges that neither overlap nor touch: there is one form for each set. It is
 * changed only while a {@link SeenWrites} is made.
 */
final class CountRanges {
  /** The last count of a range, by the first. */
  private final TreeMap<Long, Long> ranges;

  CountRanges() {
    this(new TreeMap<>());
  }

  private CountRanges(TreeMap<Long, Long> ranges) {
    this.ranges = ranges;
  }

  CountRanges copy() {
    return new CountRanges(new TreeMap<>(ranges));
  }

  boolean has(long count) {
    return has(count, count);
  }

  /** Whether all from the first to the last are there. */
  boolean has(long first, long last) {
    Map.Entry<Long, Long> range = ranges.floorEntry(first);
    return range != null && range.getValue() >= last;
  }

  /** So many counts from 1 are there without a gap. */
  long prefix() {
    return ranges.getOrDefault(1L, 0L);
  }

  boolean isEmpty() {
    return ranges.isEmpty();
  }

  SortedMap<Long, Long> toMap() {
    return new TreeMap<>(ranges);
  }

  void add(long first, long last) {
    long from = first;
    Map.Entry<Long, Long> before = ranges.floorEntry(first);
    if (before != null && before.getValue() >= first - 1) from = before.getKey();
    SortedMap<Long, Long> joined = ranges.subMap(from, true, last + 1, true);
    long through = last;
    for (long end : joined.values()) through = Math.max(through, end);
    joined.clear();
    ranges.put(from, through);
  }

  void addAll(CountRanges others) {
    others.ranges.forEach(this::add);
  }

  /** The counts that the others do not have. */
  CountRanges minus(CountRanges others) {
    CountRanges left = new CountRanges();
    ranges.forEach((first, last) -> {
      long next = first;
      Map.Entry<Long, Long> before = others.ranges.floorEntry(first);
      if (before != null) next = Math.max(next, before.getValue() + 1);
      for (Map.Entry<Long, Long> gone : others.ranges.tailMap(first, false).entrySet()) {
        if (gone.getKey() > last) break;
        if (gone.getKey() > next) left.ranges.put(next, gone.getKey() - 1);
        next = gone.getValue() + 1;
      }
      if (next <= last) left.ranges.put(next, last);
    });
    return left;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof CountRanges counts && ranges.equals(counts.ranges);
  }

  @Override
  public int hashCode() {
    return ranges.hashCode();
  }

  @Override
  public String toString() {
    return ranges.toString();
  }
}
