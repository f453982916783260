package folkmoot.node.entity;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.node.time.Clock;
import folkmoot.protocol.entity.Call;
import folkmoot.protocol.entity.Turn;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs what goes wrong with calls and messages, at a limited rate. Any thread may use it. */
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
  void write(Call call, String event, String cause) {
    write(
        "the call of the entity " + call.onFailure().to() + " to " + call.target() + " " + event,
        cause);
  }

  /** Names the messages that a committed turn has rejected and dropped. */
  void writeRejections(Turn turn) {
    for (Turn.Taken taken : turn.taken())
      if (taken.isRejectedMessage())
        write(
            "the entity "
                + turn.entity()
                + " has rejected the message "
                + taken.input().message().command(),
            new String(taken.effects().json(), UTF_8));
  }

  private synchronized void write(String sentence, String cause) {
    long now = Math.floorDiv(clock.nanos(), 1_000_000_000L);
    if (now != second) lines = 0;
    second = now;
    if (++lines > LINES_PER_SECOND) {
      omitted++;
      return;
    }
    LOG.warn(
        "{}: {}{}",
        sentence,
        EntityCode.brief(cause).replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]+", " "),
        omitted == 0 ? "" : " (" + omitted + " lines about other calls were left out)");
    omitted = 0;
  }
}
