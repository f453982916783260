package folkmoot.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.data.Precondition;
import folkmoot.protocol.monitor.Checks;
import folkmoot.protocol.monitor.ConflictReport;
import folkmoot.protocol.monitor.Traffic;
import folkmoot.protocol.token.Point;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OperationStatsTest extends GatewayFixture {
  private static final ClientReply.Served HERE =
      new ClientReply.Served("node-1", Role.LEADER, Optional.of("node-1"));
  private static final Operation EVENTUAL = new Operation.Read("k", ReadLevel.EVENTUAL, 0);

  @BeforeEach
  void beginToCount() {
    sample();
  }

  private GatewaySample sample() {
    TestInbox<GatewaySample> inbox = TestInbox.create();
    gateway.run(new Gateway.TakeSample(inbox.getRef()));
    return inbox.receiveMessage();
  }

  private ClientRequest begin(Operation operation) {
    submit(operation);
    return asked();
  }

  private void readAt(ClientRequest request, long index) {
    reply(
        request,
        new ClientReply.Found(
            request.requestId(),
            VALUE,
            1,
            new ClientReply.Given(ReadLevel.STRONG, new Point(1, index), Optional.empty()),
            HERE));
  }

  private void writeAt(Point at, Optional<String> firstLeader) {
    ClientRequest request = begin(PUT);
    reply(
        request,
        new ClientReply.Written(request.requestId(), at.index(), 2, 1, at, HERE, firstLeader));
  }

  @Test
  void aStrongReadMayMissOnlyWritesThatEndedAfterItBegan() {
    ClientRequest concurrent = begin(READ);
    writeAt(new Point(1, 10), Optional.empty());
    readAt(concurrent, 9);
    readAt(begin(READ), 10);
    GatewaySample sound = sample();
    assertThat(sound.checks())
        .isEqualTo(new Checks(3, 0, Optional.empty(), 0, Optional.empty(), Optional.empty()));
    assertThat(sound.acknowledged()).containsEntry(GROUP, 10L);
    readAt(begin(READ), 9);
    assertThat(sample().checks().firstViolation())
        .contains(
            "Request trace got a strong answer from index 9 of default.1.0, after index 10 was acknowledged.");
  }

  @Test
  void answersOfOtherNodesCountAndAWeakReadIsOnlyStale() {
    gateway.run(new Gateway.AcknowledgedElsewhere(new TreeMap<>(Map.of(GROUP, 20L))));
    readAt(begin(EVENTUAL), 19);
    readAt(begin(EVENTUAL), 20);
    readAt(begin(READ), 19);
    GatewaySample sample = sample();
    assertThat(sample.checks().violations()).isOne();
    assertThat(sample.traffic().operations().get(0))
        .extracting("level", "compared", "stale")
        .containsExactly("eventual", 2L, 1L);
  }

  @Test
  void provisionalAndReplayedAnswersRaiseNoAlarm() {
    writeAt(new Point(1, 30, true), Optional.empty());
    readAt(begin(READ), 20);
    writeAt(new Point(1, 5), Optional.of("node-2"));
    GatewaySample sample = sample();
    assertThat(sample.checks().violations()).isZero();
    assertThat(sample.provisional())
        .containsExactly(new GatewaySample.ProvisionalWrite(GROUP, new Point(1, 30, true)));
    assertThat(sample.traffic().hotKeys()).containsExactly(new Traffic.HotKey("default", "k", 2));
  }

  @Test
  void onlyServedOperationsAreTimed() {
    ClientRequest slow = begin(READ);
    pass(Duration.ofMillis(40));
    readAt(slow, 1);
    ClientRequest refused = begin(READ);
    reply(refused, new ClientReply.Overloaded(refused.requestId(), "waiting_reads", 1));
    submit(READ, false, false, Duration.ofMillis(100));
    pass(Duration.ofMillis(200));
    Traffic.Series reads = sample().traffic().operations().get(0);
    assertThat(reads).extracting("rejected", "unknown").containsExactly(1L, 1L);
    assertThat(reads.latencies().percentileMillis(100)).isBetween(40.0, 45.0);
    assertThat(sample().traffic().operations()).isEmpty();
  }

  @Test
  void failedConditionsCountForAMinuteByTheFirstPartOfTheKey() {
    for (String key : List.of("cart:1", "cart:2", "lock")) {
      Precondition version =
          new Precondition(
              Optional.of(new Precondition.Tags(false, new TreeSet<>(List.of(1L)))),
              Optional.empty());
      ClientRequest request =
          begin(new Operation.Conditional(version, new Operation.Put(key, VALUE, PUT.concern())));
      reply(
          request,
          new ClientReply.Undone(
              request.requestId(), ClientReply.Undone.Why.NOT_MATCHED, 2, Point.NONE, HERE, false));
    }
    pass(Duration.ofSeconds(50));
    assertThat(sample().conflicts().get(0).worstKeys())
        .containsExactly(new ConflictReport.Key("cart:*", 2), new ConflictReport.Key("lock", 1));
    pass(Duration.ofSeconds(11));
    assertThat(sample().conflicts()).isEmpty();
  }
}
