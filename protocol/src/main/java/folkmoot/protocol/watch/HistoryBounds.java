package folkmoot.protocol.watch;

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

  /** A value of this size is large. */
  public static final int LARGE_VALUE_BYTES = 16 << 10;

  /** What holds until a leader says otherwise. */
  public static final HistoryBounds DEFAULT = new HistoryBounds(50_000, 16L << 20);

  /** A leader with the default settings proposes these bounds. */
  public static final HistoryBounds USUAL = of(DEFAULT.events(), DEFAULT.bytes());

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

  /** Returns the form that leaders propose, which is the smallest. The others are in old logs. */
  public static HistoryBounds of(long events, long bytes) {
    return new HistoryBounds(events, bytes, true, true);
  }

  public HistoryBounds withReferences() {
    return new HistoryBounds(events, bytes, true, omitsEvents);
  }
}
