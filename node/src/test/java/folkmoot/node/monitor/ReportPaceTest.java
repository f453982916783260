package folkmoot.node.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.client.DiskRoom;
import folkmoot.protocol.monitor.Checks;
import folkmoot.protocol.monitor.Latencies;
import folkmoot.protocol.monitor.NodeReport;
import folkmoot.protocol.monitor.Traffic;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class ReportPaceTest {
  private static final Traffic BUSY =
      new Traffic(
          5000,
          List.of(new Traffic.Series("default", true, "majority", Latencies.NONE, 1, 0, 0, 0)),
          List.of(),
          0);

  private final ReportPace pace = new ReportPace();
  private NodeReport.Health health = NodeReport.Health.WELL;
  private long sequence;

  private NodeReport report(DiskRoom disk, Traffic traffic) {
    NodeReport.Host host =
        new NodeReport.Host(
            ++sequence,
            Optional.of(disk),
            Latencies.NONE,
            Latencies.NONE,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.of(health),
            Optional.empty(),
            Optional.empty());
    return new NodeReport(
        sequence,
        5000,
        false,
        host,
        new NodeReport.Links(new TreeSet<>(), new TreeSet<>(), List.of(), Optional.empty()),
        NodeReport.Groups.of(new TreeMap<>(), 0, List.of()),
        traffic,
        List.of(),
        Checks.NONE,
        new TreeMap<>());
  }

  private Optional<Long> idle(int peers) {
    return pace.outgoing(report(DiskRoom.AMPLE, Traffic.NONE), peers, false)
        .map(NodeReport::nextInMs);
  }

  @Test
  void inAClusterOfFiveEveryReportGoesOut() {
    for (int round = 0; round < 3; round++) assertThat(idle(4)).contains(5000L);
  }

  @Test
  void anIdleNodeAmongAHundredKeepsItsLongerPromise() {
    for (int news = 1; news < ReportPace.REPORTS_OF_NEWS; news++)
      assertThat(idle(99)).contains(5000L);
    for (int round = 0; round < 60; round++)
      assertThat(idle(99)).isEqualTo(round % 25 == 0 ? Optional.of(125_000L) : Optional.empty());
  }

  private void settle() {
    for (int news = 0; news < ReportPace.REPORTS_OF_NEWS; news++) idle(99);
  }

  @Test
  void aDiskThatFallsIllEndsTheSilence() {
    settle();
    health =
        new NodeReport.Health(
            Optional.of("its disk lags"), Optional.empty(), List.of(), Optional.empty());
    assertThat(idle(99)).isPresent();
  }

  @Test
  void aChangeARequestOrAViewerEndsTheSilence() {
    settle();
    assertThat(pace.outgoing(report(DiskRoom.NONE, Traffic.NONE), 99, false)).isPresent();
    settle();
    assertThat(pace.outgoing(report(DiskRoom.AMPLE, BUSY), 99, false).map(NodeReport::nextInMs))
        .contains(5000L);
    settle();
    assertThat(
            pace.outgoing(report(DiskRoom.AMPLE, Traffic.NONE), 99, true).map(NodeReport::nextInMs))
        .contains(5000L);
  }
}
