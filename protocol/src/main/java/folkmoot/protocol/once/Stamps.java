package folkmoot.protocol.once;

import folkmoot.protocol.data.TimeWindow;
import folkmoot.protocol.data.Told;

/**
 * Refuses attempts by their stamps. A <em>stamp</em> is one time that all attempts of a call carry,
 * in microseconds since 1970. Any stamp is safe, and a wrong one only causes refusals (Liskov,
 * Shrira, Wroclawski: <i>Efficient At-Most-Once Messages Based on Synchronized Clocks</i>, 1991).
 */
public final class Stamps {

  private Stamps() {}

  /** Returns a stamp in the unit of log time. */
  public static long millis(long stamp) {
    return stamp / 1000;
  }

  /**
   * Returns when an attempt may be applied, if its effect keeps other attempts out for so long. An
   * effect in this window outlasts the window.
   */
  public static TimeWindow window(long stamp, long keptMillis) {
    return new TimeWindow(millis(stamp), millis(stamp) + keptMillis);
  }

  /** Returns the outcome of an entry that is refused at this log time. */
  public static Outcome refused(boolean isTooNew, long index, long logTime) {
    Outcome.Kind kind = isTooNew ? Outcome.Kind.STAMP_TOO_NEW : Outcome.Kind.STAMP_TOO_OLD;
    return Outcome.telling(kind, index, 0, Told.number(logTime));
  }
}
