package folkmoot.node.entity;

import folkmoot.node.time.Clock;
import folkmoot.protocol.entity.Call;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs what goes wrong with calls, at a limited rate. Any thread may use it. */
final class CallLog {
  private static final Logger LOG = LoggerFactory.getLogger(CallLog.class);
  private static final int LINES_PER_SECOND = 10;

  private final Clock clock;
  private long second;
  private int lines;
  private long omitted;

  CallLog(Clock clock) {
    this.clock = clock;
  }

  /** Writes one line. {@code event} ends a sentence whose subject is the call. */
  synchronized void write(Call call, String event, String cause) {
    long now = Math.floorDiv(clock.nanos(), 1_000_000_000L);
    if (now != second) lines = 0;
    second = now;
    if (++lines > LINES_PER_SECOND) {
      omitted++;
      return;
    }
    LOG.warn(
        "the call of the entity {} to {} {}: {}{}",
        call.onFailure().to(),
        call.target(),
        event,
        EntityCode.brief(cause).replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]+", " "),
        omitted == 0 ? "" : " (" + omitted + " lines about other calls were left out)");
    omitted = 0;
  }
}
