package folkmoot.protocol.watch;

import folkmoot.protocol.Format;
import java.util.Locale;

/**
 * How much of its latest changes a group remembers. It stands in the log: if each replica went by
 * its own settings, two of them could differ.
 *
 * @param events how many changes
 * @param bytes of their keys and values, about
 * @param refers whether the history refers to a large value that its key still has
 * @param omitsEvents whether it has only the keys of the events of streams, and not their counters.
 *     Such a history also refers
 */
public record HistoryBounds(long events, long bytes, boolean refers, boolean omitsEvents) {
  /** The format level that references need. */
  public static final int REFERENCES_LEVEL = 12;

  /** A value of this size is large. */
  public static final int LARGE_VALUE_BYTES = 16 << 10;

  /** What holds until a leader says otherwise. */
  public static final HistoryBounds DEFAULT = new HistoryBounds(50_000, 16L << 20);

  public HistoryBounds {
    if (events < 1 || bytes < 1)
      throw new IllegalArgumentException(
          String.format(Locale.ROOT, "a history of %d changes and %d bytes", events, bytes));
  }

  /** Creates the bounds of a history that has a copy of every value. */
  public HistoryBounds(long events, long bytes) {
    this(events, bytes, false);
  }

  public HistoryBounds(long events, long bytes, boolean refers) {
    this(events, bytes, refers, false);
  }

  public HistoryBounds withReferences() {
    return new HistoryBounds(events, bytes, true, omitsEvents);
  }

  /** Returns the format level that this history needs, or 0 if every release reads it. */
  public int level() {
    if (omitsEvents) return Format.HISTORY_WITHOUT_EVENTS.level();
    return refers ? REFERENCES_LEVEL : 0;
  }

  /** Returns the same bounds for the smallest history that a format level allows. */
  public HistoryBounds atLevel(int level) {
    return new HistoryBounds(
        events, bytes, level >= REFERENCES_LEVEL, level >= Format.HISTORY_WITHOUT_EVENTS.level());
  }
}
