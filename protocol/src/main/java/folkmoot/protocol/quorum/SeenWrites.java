package folkmoot.protocol.quorum;

import java.util.Collection;
import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/**
 * The writes that a store has seen, whatever became of them. It is what makes deletes safe: a
 * version that comes late, and is not there any more, was replaced. The difference of two of these
 * is what one store has to tell the other. Immutable.
 */
public final class SeenWrites {
  public static final SeenWrites NONE = new SeenWrites(new TreeMap<>());

  private final SortedMap<Writer, CountRanges> byWriter;

  private SeenWrites(SortedMap<Writer, CountRanges> byWriter) {
    this.byWriter = byWriter;
  }

  /**
   * @param ranges the last count of each range of writes of a writer, by the first
   */
  public static SeenWrites of(SortedMap<Writer, SortedMap<Long, Long>> ranges) {
    SortedMap<Writer, CountRanges> byWriter = new TreeMap<>();
    ranges.forEach((writer, counts) -> {
      CountRanges all = new CountRanges();
      counts.forEach(all::add);
      if (!all.isEmpty()) byWriter.put(writer, all);
    });
    return new SeenWrites(byWriter);
  }

  public SortedSet<Writer> writers() {
    return new TreeSet<>(byWriter.keySet());
  }

  /** How many writes these are. */
  public long count() {
    return byWriter.values().stream()
        .flatMap(counts -> counts.toMap().entrySet().stream())
        .mapToLong(range -> range.getValue() - range.getKey() + 1)
        .sum();
  }

  public boolean isEmpty() {
    return byWriter.isEmpty();
  }

  public boolean has(Dot dot) {
    CountRanges counts = byWriter.get(dot.writer());
    return counts != null && counts.has(dot.count());
  }

  /** Whether all writes of a writer from the first to the last of these were seen. */
  public boolean has(Writer writer, long first, long last) {
    CountRanges counts = byWriter.get(writer);
    return counts != null && counts.has(first, last);
  }

  /** All writes of this writer up to this one were seen, and maybe later ones. */
  public long prefix(Writer writer) {
    CountRanges counts = byWriter.get(writer);
    return counts == null ? 0 : counts.prefix();
  }

  /** The same for each writer. */
  public VersionVector prefix() {
    SortedMap<Writer, Long> prefixes = new TreeMap<>();
    byWriter.forEach((writer, counts) -> {
      if (counts.prefix() > 0) prefixes.put(writer, counts.prefix());
    });
    return new VersionVector(prefixes);
  }

  /** The last count of each range of writes that were seen of this writer, by the first. */
  public SortedMap<Long, Long> of(Writer writer) {
    CountRanges counts = byWriter.get(writer);
    return counts == null ? Collections.emptySortedMap() : counts.toMap();
  }

  /** The cost of one call grows with all that is there: add many at a time. */
  public SeenWrites with(Collection<Dot> dots) {
    SortedMap<Writer, CountRanges> changed = new TreeMap<>();
    for (Dot dot : dots) own(changed, dot.writer()).add(dot.count(), dot.count());
    return replaced(changed);
  }

  public SeenWrites with(SeenWrites others) {
    SortedMap<Writer, CountRanges> changed = new TreeMap<>();
    others.byWriter.forEach((writer, counts) -> own(changed, writer).addAll(counts));
    return replaced(changed);
  }

  private CountRanges own(SortedMap<Writer, CountRanges> changed, Writer writer) {
    return changed.computeIfAbsent(
        writer,
        first -> byWriter.containsKey(first) ? byWriter.get(first).copy() : new CountRanges());
  }

  private SeenWrites replaced(SortedMap<Writer, CountRanges> changed) {
    SortedMap<Writer, CountRanges> next = new TreeMap<>(byWriter);
    next.putAll(changed);
    return new SeenWrites(next);
  }

  /** The writes that the others have not seen. */
  public SeenWrites minus(SeenWrites others) {
    SortedMap<Writer, CountRanges> left = new TreeMap<>();
    byWriter.forEach((writer, counts) -> {
      CountRanges theirs = others.byWriter.get(writer);
      CountRanges missing = theirs == null ? counts : counts.minus(theirs);
      if (!missing.isEmpty()) left.put(writer, missing);
    });
    return new SeenWrites(left);
  }

  /** Gives each write, in the order of writers and counts. */
  public void forEach(BiConsumer<Writer, Long> each) {
    byWriter.forEach((writer, counts) ->
        counts
            .toMap()
            .forEach((first, last) -> {
              for (long count = first; count <= last; count++) each.accept(writer, count);
            }));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof SeenWrites seen && byWriter.equals(seen.byWriter);
  }

  @Override
  public int hashCode() {
    return byWriter.hashCode();
  }

  @Override
  public String toString() {
    return byWriter.toString();
  }
}
