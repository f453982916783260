package folkmoot.protocol.client;

import folkmoot.protocol.Internal;
import folkmoot.protocol.once.Keyed;
import java.util.Optional;

/** Makes the answers to attempts whose stamps are refused. */
@Internal
public final class StampRefusals {
  public static final String TOO_OLD = "stamp_too_old";
  public static final String TOO_NEW = "stamp_too_new";

  private StampRefusals() {}

  /** Returns the answer to an attempt that is refused at this log time. */
  public static ClientReply.Conflict of(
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
