package folkmoot.protocol.monitor;

import static folkmoot.protocol.monitor.ObservedCluster.ids;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.PlannedMove;
import folkmoot.protocol.client.DiskRoom;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.raft.Voter;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

/** The monitor shows a move from node-1 to node-4, and takes it for no failure. */
class MovesTest {
  private static final String GROUP = "orders.1.0";
  private final ObservedCluster cluster =
      new ObservedCluster().keyspace("orders", "raft", "majority", new int[] {1, 2, 3});

  private static SortedSet<Voter> copies(int... nodes) {
    return new TreeSet<>(ids(nodes).stream().map(id -> new Voter(id, "first")).toList());
  }

  private void beginMove() {
    SortedSet<Voter> wanted = copies(2, 3);
    wanted.add(new Voter("node-4", "first").since(1));
    cluster.change(group -> group.movingTo(wanted));
    cluster.moves = List.of(new PlannedMove(GROUP, ids(4), ids(1), true, false));
    learner(4, GROUP);
  }

  private void learner(int node, String group) {
    cluster
        .node(node)
        .replicas
        .put(
            group,
            new ReplicaReport(
                group, Role.LEARNER, 7, Optional.empty(), List.of(), List.of(), List.of()));
  }

  private Availability availability() {
    return AvailabilityRule.now(cluster.seenFrom(1)).get(0);
  }

  @Test
  void copiesThatComeOrGoRaiseNoAlertButOthersDo() {
    beginMove();
    learner(1, GROUP);
    cluster.founders = copies(1, 2, 3);
    cluster.replica(1, Keyspace.SYSTEM, 7, 3);
    learner(5, Keyspace.SYSTEM);
    cluster.replica(3, GROUP, 7, 3, new ReplicaReport.Peer("node-4", 900, 60_000, true));
    assertThat(cluster.after(Alerts.NONE, 30).all())
        .allMatch(alert -> alert.state() == Alert.State.OK);
    assertThat(new Diagnosis(cluster.assessment()).votes().state()).isEqualTo(RunbookStep.State.OK);

    cluster.replica(3, GROUP, 7, 3, new ReplicaReport.Peer("node-2", 900, 60_000, true));
    assertThat(cluster.after(Alerts.NONE, 30).state(AlertType.REPLICATION_LAG))
        .isEqualTo(Alert.State.FIRING);
  }

  /** Lets three minutes pass, and returns the alert. The functions take the tenth of a minute. */
  private Alert stallAlert(LongUnaryOperator lag, LongUnaryOperator bytes) {
    beginMove();
    Alerts alerts = Alerts.NONE;
    for (int time = 0; time < 30; time++) {
      cluster.node(3).moving =
          List.of(new EngineReport.Moving(GROUP, "snapshot", lag.applyAsLong(time)));
      long received = bytes.applyAsLong(time);
      cluster.node(4).receivedBytes.ifPresent(told -> told.put(GROUP, received));
      alerts = cluster.after(alerts, 6);
    }
    return alerts.get(AlertType.MOVE_STALLED);
  }

  @Test
  void aMoveThatStandsStillRaisesAnAlertThatNamesItsNode() {
    Alert alert = stallAlert(time -> 900, time -> 4096);
    assertThat(alert.state()).isEqualTo(Alert.State.FIRING);
    assertThat(alert.text()).endsWith("orders.1.0 to node-4 (snapshot).");
  }

  @Test
  void aCopyThatCannotKeepUpWithTheWritesRaisesIt() {
    assertThat(stallAlert(time -> 900 + time, time -> 0).state()).isEqualTo(Alert.State.FIRING);
  }

  @Test
  void aSlowSnapshotRaisesNoneAlthoughTheLagGrows() {
    assertThat(stallAlert(time -> 900 + time, time -> time).state()).isEqualTo(Alert.State.OK);
  }

  @Test
  void aCopyThatSlowlyMakesUpForABurstRaisesNone() {
    assertThat(stallAlert(time -> time < 3 ? 10 : 900 - time, time -> 0).state())
        .isEqualTo(Alert.State.OK);
  }

  @Test
  void theAlertEndsWhenTheMoveGoesOn() {
    assertThat(stallAlert(time -> 900, time -> Math.max(20, time)).state())
        .isEqualTo(Alert.State.OK);
  }

  @Test
  void aNewCopyCountsOnceTheMoveHasEnded() {
    beginMove();
    cluster.replica(4, GROUP, 7, 3);
    cluster.change(Keyspace.Group::moved);
    assertThat(availability().canLose()).isEqualTo(1);
    cluster.node(4).disk = "second";
    assertThat(availability().canLose()).isZero();
  }

  @Test
  void aReportFromBeforeTheEndOfTheMoveCostsNoVote() {
    beginMove();
    cluster.node(4).moving = List.of(MoveView.withoutProgress(GROUP));
    cluster.change(Keyspace.Group::moved);
    assertThat(availability().canLose()).isEqualTo(1);
    cluster.node(4).moving = List.of();
    assertThat(availability().canLose()).isZero();
  }

  @Test
  void theQuorumFollowsTheNumberOfCopies() {
    cluster.change(group -> group.movingTo(copies(3)).moved());
    assertThat(availability().replicas()).isEqualTo(1);
    assertThat(availability().writes()).isEqualTo(Availability.State.AVAILABLE);
  }

  @Test
  void theViewHasThePhaseOfTheSlowestCopy() {
    beginMove();
    assertThat(MoveView.of(cluster.seenFrom(1)))
        .containsExactly(new MoveView(GROUP, ids(4), ids(1), "moving", Optional.empty()));
    cluster.node(2).moving = List.of(new EngineReport.Moving(GROUP, "idle", 0));
    cluster.node(3).moving = List.of(new EngineReport.Moving(GROUP, "snapshot", 900));
    ClusterView view = ClusterView.of(cluster.assessment(), false);
    assertThat(view.moves())
        .containsExactly(new MoveView(GROUP, ids(4), ids(1), "snapshot", Optional.of(900L)));
    assertThat(view.summary().state()).isEqualTo(Headline.State.OK);
    assertThat(view.summary().text()).endsWith("1 group has yet to move.");
  }

  @Test
  void aMoveThatCannotEndIsAWarningWithARemedy() {
    cluster.moves = List.of(new PlannedMove(GROUP, ids(), ids(1), false, true));
    assertThat(ClusterView.of(cluster.assessment(), false).summary().state())
        .isEqualTo(Headline.State.WARNING);
    assertThat(new Diagnosis(cluster.assessment()).members().remedy().orElseThrow().text())
        .contains("moot node add");
  }

  @Test
  void eventsTellOfTheBeginningAndTheEnd() {
    Layout before = cluster.seenFrom(1).layout();
    beginMove();
    Layout during = cluster.seenFrom(1).layout();
    cluster.change(Keyspace.Group::nextStep);
    assertThat(MembershipEvents.ofMoves(during, cluster.seenFrom(1).layout())).isEmpty();
    cluster.change(Keyspace.Group::moved);
    assertThat(MembershipEvents.ofMoves(before, during))
        .containsExactly("orders.1.0 moves to node-2, node-3 and node-4.");
    assertThat(MembershipEvents.ofMoves(during, cluster.seenFrom(1).layout()))
        .containsExactly("orders.1.0 is now at node-2, node-3 and node-4.");
  }

  @Test
  void aMoveThatWaitsForRoomSaysSo() {
    beginMove();
    cluster.node(4).waitingForRoom.add(GROUP);
    assertThat(MoveView.of(cluster.seenFrom(1)).get(0).phase()).isEqualTo("waiting_for_disk_space");
    assertThat(cluster.after(Alerts.NONE, 1).all())
        .filteredOn(alert -> alert.state() == Alert.State.FIRING)
        .extracting(Alert::text)
        .containsExactly("Copies wait for more disk space than is free at node-4.");

    cluster.node(4).waitingForRoom.clear();
    assertThat(MoveView.of(cluster.seenFrom(1)).get(0).phase()).isEqualTo("moving");
    cluster.node(4).room = DiskRoom.LOW;
    assertThat(MoveView.of(cluster.seenFrom(1)).get(0).phase()).isEqualTo("waiting_for_disk_space");
  }
}
