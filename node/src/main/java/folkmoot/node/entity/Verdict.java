package folkmoot.node.entity;

import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.StampRefusals;
import folkmoot.protocol.data.TimeWindow;
import folkmoot.protocol.entity.Receipt;
import folkmoot.protocol.token.Point;
import java.util.Optional;

/** What a turn has found out about one of its inputs. */
sealed interface Verdict {
  /**
   * It is committed.
   *
   * @param isRepeated true if an earlier turn has done so
   */
  record Decided(Receipt receipt, boolean isRepeated, Point at) implements Verdict {}

  /** A stored command is no longer there. */
  record Gone() implements Verdict {}

  /** A command of a client is not one of the type. */
  record Invalid(String error) implements Verdict {}

  /** This node cannot run it now. Later commands of its queue must wait, too. */
  record Held(String reason) implements Verdict {}

  /** A command of a client is for an entity with too many parked commands, or sends to one. */
  record Overfull() implements Verdict {}

  /** It has no receipt, and is too old to run. */
  record Forgotten() implements Verdict {}

  /** Its stamp does not allow a commit at this log time. */
  record OutsideWindow(boolean isTooNew, long logTime) implements Verdict {
    /**
     * Judges one command of a turn that was refused. If the window of the whole turn was open, the
     * data were replaced after its earliest stamp. The later stamps get another turn.
     */
    static Optional<OutsideWindow> of(
        Optional<TimeWindow> window, Optional<TimeWindow> ofTurn, long logTime) {
      Optional<Long> replaced =
          ofTurn.filter(all -> all.contains(logTime)).map(TimeWindow::earliestStamp);
      return window
          .filter(times ->
              !times.contains(logTime) || replaced.equals(Optional.of(times.earliestStamp())))
          .map(times -> new OutsideWindow(logTime < times.fromMillis(), logTime));
    }

    ClientReply.Conflict refusal(long requestId, ClientReply.Served served) {
      return StampRefusals.of(requestId, isTooNew, logTime, served);
    }
  }

  /** The next turn must commit it as a failure, and must not run it. */
  record Failed(String error) implements Verdict {}

  /** So many other processes have begun with it, and may have died of it. */
  record Suspect(long attempts) implements Verdict {}

  /** This process has counted its attempt, and may run it. */
  record Counted() implements Verdict {}
}
