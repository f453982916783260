package folkmoot.node.entity;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.node.health.Incidents;
import folkmoot.node.time.Clock;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.entity.Call;
import folkmoot.protocol.entity.Effects;
import folkmoot.protocol.entity.Message;
import folkmoot.protocol.entity.ParkingRule;
import folkmoot.protocol.entity.Receipt;
import folkmoot.protocol.entity.Remark;
import folkmoot.protocol.entity.Turn;
import folkmoot.protocol.monitor.AlertType;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs what goes wrong with calls and messages, at a limited rate. Any thread may use it. */
final class CallLog {
  private static final Logger LOG = LoggerFactory.getLogger(CallLog.class);
  private static final int LINES_PER_SECOND = 10;

  private final Clock clock;
  private final Incidents incidents;
  private long second;
  private int lines;
  private long omitted;

  CallLog(Clock clock, Incidents incidents) {
    this.incidents = incidents;
    this.clock = clock;
  }

  /** Writes one line. {@code event} ends a sentence whose subject is the call. */
  void write(Call call, String event, String cause) {
    write(
        "the call of the entity " + call.onFailure().to() + " to " + call.target() + " " + event,
        cause);
  }

  /** Tells the log and the alerts what committed commands have dropped. */
  void remark(String group, List<Turn.Taken> commands) {
    for (Turn.Taken taken : commands) {
      Message message = taken.input().message();
      Effects effects = taken.effects();
      if (effects.status() == Receipt.REJECTED
          && effects.json().length > 0
          && !ParkingRule.STANDARD.isHeard(message))
        write(
            "the entity " + message.to() + " has rejected the message " + message.command(),
            new String(effects.json(), UTF_8));
      for (Remark remark : effects.remarks()) remark(Keyspace.nameOf(group), message, remark);
    }
  }

  private void remark(String keyspace, Message message, Remark remark) {
    if (remark.equals(Remark.TOO_LATE))
      write(
          "the answer " + message.command() + " has missed the entity " + message.to(),
          remark.text());
    incidents.add(
        AlertType.ENTITY_DROPPED,
        keyspace,
        message.to().type() + " in " + keyspace + " (" + inOneLine(remark.text()) + ")");
  }

  private static String inOneLine(String text) {
    return EntityCode.brief(text).replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]+", " ");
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
        inOneLine(cause),
        omitted == 0 ? "" : " (" + omitted + " lines about other calls were left out)");
    omitted = 0;
  }
}
