package folkmoot.node.pbft;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.metrics.PrometheusMeters;
import folkmoot.node.time.Clock;
import folkmoot.protocol.pbft.Hash;
import folkmoot.protocol.pbft.LogRecord;
import folkmoot.protocol.pbft.Members;
import folkmoot.protocol.pbft.PbftMessage.Prepare;
import folkmoot.protocol.pbft.Signed;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What a replica does is counted once, also when its log is written anew. */
class PbftMetersTest {
  private static final String GROUP = "group=\"ledger.1.0\"";
  private static final String SELF = "node-1";

  private final PrometheusMeters shown = new PrometheusMeters();
  private long nowNanos;
  private final PbftMeters meters =
      new PbftMeters(
          shown,
          new Clock() {
            @Override
            public long nanos() {
              return nowNanos;
            }

            @Override
            public long wallMillis() {
              return 0;
            }
          },
          "ledger.1.0",
          Members.of(List.of(SELF, "node-2", "node-3", "node-4")));

  @AfterEach
  void close() {
    shown.close();
  }

  private double value(String name, String labels) {
    String begin = "folkmoot_pbft_" + name + "{" + labels + "} ";
    return new String(shown.scrape(), StandardCharsets.UTF_8)
        .lines()
        .filter(line -> line.startsWith(begin))
        .mapToDouble(line -> Double.parseDouble(line.substring(begin.length())))
        .findFirst()
        .orElseThrow();
  }

  private double value(String name) {
    return value(name, GROUP);
  }

  private void writes(LogRecord... records) {
    meters.written(SELF, 1, List.of(records));
  }

  private void passes(int millis) {
    nowNanos += Duration.ofMillis(millis).toNanos();
  }

  private void executes(long sequence) {
    meters.executed(SELF, sequence, Hash.ZERO);
  }

  private static LogRecord entered(long view) {
    return new LogRecord.ViewEntered(view, Optional.empty());
  }

  private static LogRecord accepted(String primary, long sequence) {
    return new LogRecord.Accepted(
        new Signed<>(primary, new Prepare(0, sequence, Hash.ZERO), new byte[0]));
  }

  @Test
  void theFirstViewIsNoChange() {
    meters.opened(SELF, "log", List.of(), 0, true);
    writes(entered(0));
    assertThat(value("view")).isZero();
    assertThat(value("view_changes_total")).isZero();
  }

  @Test
  void eachViewIsCountedWhenItBegins() {
    writes(new LogRecord.ViewLeft(1));
    assertThat(value("view")).isEqualTo(1);
    assertThat(value("view_changes_total")).isZero();
    writes(entered(1));
    writes(entered(1));
    assertThat(value("view_changes_total")).isEqualTo(1);
    writes(entered(4));
    assertThat(value("view")).isEqualTo(4);
    assertThat(value("view_changes_total")).isEqualTo(2);
  }

  @Test
  void whatTheLogSaysAtTheStartIsNotCountedAgain() {
    meters.opened(SELF, "log", List.of(entered(3)), 70, true);
    executes(70);
    writes(entered(3));
    assertThat(value("view")).isEqualTo(3);
    assertThat(value("view_changes_total")).isZero();
    assertThat(value("batches_executed_total")).isZero();
    executes(72);
    assertThat(value("batches_executed_total")).isEqualTo(2);
  }

  @Test
  void aStateOfAnotherMemberIsNoExecution() {
    executes(1);
    meters.installed(SELF, 64);
    executes(64);
    executes(65);
    assertThat(value("state_transfers_total")).isEqualTo(1);
    assertThat(value("batches_executed_total")).isEqualTo(2);
  }

  @Test
  void thePrimaryTimesItsOwnBatches() {
    writes(accepted(SELF, 1));
    writes(accepted("node-2", 2));
    passes(200);
    writes(accepted(SELF, 1));
    passes(300);
    executes(2);
    assertThat(value("execution_latency_seconds_count")).isEqualTo(1);
    assertThat(value("execution_latency_seconds_sum")).isEqualTo(0.5);
    writes(accepted(SELF, 1));
    executes(3);
    assertThat(value("execution_latency_seconds_count")).isEqualTo(1);
  }

  /** Another primary may have proposed something else for the same number. */
  @Test
  void aProposalOfAFormerViewIsNotTimed() {
    writes(accepted(SELF, 1));
    writes(new LogRecord.ViewLeft(1), entered(1));
    executes(1);
    assertThat(value("execution_latency_seconds_count")).isZero();
  }

  @Test
  void operationsAreThoseOfAllRequests() {
    meters.answered(SELF, 3);
    meters.answered(SELF, 1);
    assertThat(value("operations_executed_total")).isEqualTo(4);
  }

  @Test
  void liesAreCountedByMember() {
    meters.convicted("node-2");
    meters.refused("node-3");
    meters.refused("node-3");
    meters.refused("a node that is no member");
    assertThat(value("convictions_total", GROUP + ",peer=\"node-2\"")).isEqualTo(1);
    assertThat(value("convictions_total", GROUP + ",peer=\"node-3\"")).isZero();
    assertThat(value("invalid_messages_total", GROUP + ",peer=\"node-3\"")).isEqualTo(2);
    assertThat(value("invalid_messages_total", GROUP + ",peer=\"node-2\"")).isZero();
  }
}
