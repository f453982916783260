package folkmoot.protocol.quorum;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Stands for all writes of each writer up to one.
 *
 * @param counts of the last write, by writer
 */
public record VersionVector(SortedMap<Writer, Long> counts) {
  public static final VersionVector EMPTY = new VersionVector(new TreeMap<>());

  public VersionVector {
    counts = Collections.unmodifiableSortedMap(new TreeMap<>(counts));
  }

  public boolean covers(Dot dot) {
    return dot.count() <= counts.getOrDefault(dot.writer(), 0L);
  }

  public boolean covers(VersionVector other) {
    return other.counts.entrySet().stream()
        .allMatch(each -> each.getValue() <= counts.getOrDefault(each.getKey(), 0L));
  }

  public VersionVector with(Dot dot) {
    SortedMap<Writer, Long> next = new TreeMap<>(counts);
    next.merge(dot.writer(), dot.count(), Math::max);
    return new VersionVector(next);
  }

  public VersionVector with(VersionVector other) {
    SortedMap<Writer, Long> next = new TreeMap<>(counts);
    other.counts.forEach((writer, count) -> next.merge(writer, count, Math::max));
    return new VersionVector(next);
  }

  /** Returns the writes that both cover. */
  public VersionVector meet(VersionVector other) {
    SortedMap<Writer, Long> next = new TreeMap<>(counts);
    next.keySet().retainAll(other.counts.keySet());
    next.replaceAll((writer, count) -> Math.min(count, other.counts.get(writer)));
    return new VersionVector(next);
  }
}
