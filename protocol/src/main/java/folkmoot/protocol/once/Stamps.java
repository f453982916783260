package folkmoot.protocol.once;

import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.data.TimeWindow;
import folkmoot.protocol.data.Told;
import java.util.Optional;

/**
 * Refuses attempts by their stamps. A <em>stamp</em> is one time that all attempts of a call carry,
 * in microseconds since 1970. Any stamp is safe, and a wrong one only causes refusals (Liskov,
 * Shrira, Wroclawski: <i>Efficient At-Most-Once Messages Based on Synchronized Clocks</i>, 1991).
 */
public final class Stamps {
  public static final String TOO_OLD = "stamp_too_old";
  public static final String TOO_NEW = "stamp_too_new";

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

  /** Returns the answer to an attempt that is refused at this log time. */
  public static ClientReply.Conflict refusal(
      long requestId, boolean isTooNew, long logTime, ClientReply.Served served) {
    return new ClientReply.Conflict(
        requestId,
        isTooNew ? TOO_NEW : TOO_OLD,
        isTooNew
            ? "The stamp of the call is later than the time of the partition"
            : "The partition may have forgotten calls with so old a stamp",
        served,
        Optional.of(logTime));
  }

  /**
   * Turns a refusal into the answer of a node whose earlier try may have been applied. It must not
   * say that nothing was applied, since the client would then take a new stamp.
   */
  public static ClientReply afterUnknownTry(ClientReply.Conflict refusal) {
    return refusal.code().equals(TOO_NEW)
        ? new ClientReply.Unknown(refusal.requestId(), refusal.reason(), refusal.served())
        : new ClientReply.Conflict(
            refusal.requestId(), Keyed.FORGOTTEN, refusal.reason(), refusal.served());
  }
}
