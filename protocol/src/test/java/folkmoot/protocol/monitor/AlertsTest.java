package folkmoot.protocol.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.PlannedMove;
import folkmoot.protocol.client.DiskRoom;
import folkmoot.protocol.monitor.Alert.State;
import folkmoot.protocol.raft.Voter;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class AlertsTest {
  private static final NodeReport.Finding SHOP = new NodeReport.Finding("shop", "shop");

  private static final String GROUP = "default.1.0";

  private final ObservedCluster cluster = ObservedCluster.withDefault();

  private static Latencies twoInAHundredTake(int millis) {
    return new Latencies(new int[] {1000, 1000 * millis}, new long[] {98, 2});
  }

  private static Traffic traffic(boolean write, int millis, int stale) {
    return new Traffic(
        1000,
        List.of(
            new Traffic.Series(
                "default", write, "eventual", twoInAHundredTake(millis), 0, 0, 100, stale)),
        List.of(),
        0);
  }

  private void lag(long millis) {
    cluster.replica(3, GROUP, 7, 3, new ReplicaReport.Peer("node-4", 9, millis, false));
  }

  private void cause(AlertType type) {
    switch (type) {
      case ORDER_VIOLATION ->
          cluster.node(2).checks =
              new Checks(9, 1, Optional.of("Old."), 0, Optional.empty(), Optional.empty());
      case SPLIT_BRAIN -> cluster.replica(2, GROUP, 6, 2);
      case WRITE_LOST -> cluster.node(2).checks = Checks.NONE.withLostWrite(Optional.of("Lost."));
      case COPY_DIFFERS -> cluster.node(2).checks = Checks.NONE.withDamage(Optional.of("Other."));
      case MINORITY -> cluster.cut(1, 2);
      case NO_LEADER -> cluster.replica(1, GROUP, 8, 0);
      case HOLD_STUCK ->
          cluster
              .node(3)
              .replicas
              .compute(
                  GROUP,
                  (group, was) ->
                      new ReplicaReport(
                          group,
                          was.role(),
                          was.term(),
                          was.leader(),
                          was.stages(),
                          was.terms(),
                          was.peers(),
                          false,
                          Optional.of(30_001L)));
      case SAGA_STUCK -> cluster.node(3).stuckSagas = Optional.of(1);
      case ENTITY_HOST_STUCK -> cluster.node(2).entities = stuck(0, List.of("account"));
      case ENTITY_PARKED -> cluster.node(3).entities = stuck(1, List.of());
      case ENTITY_WAITING ->
          cluster.node(3).entities =
              troubled(Optional.of(List.of("stock")), Optional.empty(), Optional.empty());
      case ENTITY_INDEX_FAILED ->
          cluster.node(3).entities =
              troubled(Optional.empty(), Optional.of(List.of("order|7")), Optional.empty());
      case ENTITY_PAUSED -> cluster.node(3).entities = findings(List.of(SHOP), List.of());
      case ENTITY_FEED_LAG -> cluster.node(3).entities = findings(List.of(), List.of(SHOP));
      case WORKFLOW_STUCK -> cluster.node(3).entities = ofWorkflows(List.of(SHOP), List.of());
      case ACTIVITY_FAILING -> cluster.node(3).entities = ofWorkflows(List.of(), List.of(SHOP));
      case ACTIVITY_STUCK ->
          cluster.node(3).entities =
              troubled(Optional.empty(), Optional.empty(), Optional.of(List.of("pay")));
      case ENTITY_DROPPED ->
          cluster.node(3).incidents =
              List.of(new NodeReport.Incident(type.label(), "stock", "item in stock (sold)"));
      case CLOCK_SKEW ->
          cluster.node(2).health =
              new NodeReport.Health(
                  Optional.empty(), Optional.empty(), List.of(), Optional.of("60 s behind node-1"));
      case LESS_GUARDED ->
          cluster.node(2).protection = Optional.of(new NodeReport.Protection(false, false));
      case ARCHIVE_LAG ->
          cluster.node(2).archive =
              Optional.of(
                  new NodeReport.Archive(Optional.of(5L), Optional.of("/mnt/a is full"), true));
      case CRDT_MEMORY -> cluster.node(2).crdtPercent = Optional.of(80);
      case REPAIR_BLOCKED ->
          cluster.node(2).repairs =
              List.of(new RepairReport("node-3", "node-3", RepairReport.BLOCKED, "It waits."));
      case SLOW_LINK -> cluster.node(2).slow = ObservedCluster.ids(4);
      case DISK_HANGS ->
          cluster.node(2).health =
              new NodeReport.Health(
                  Optional.of("its disk lags"),
                  Optional.of("a sync of the log"),
                  List.of(GROUP),
                  Optional.empty());
      case SLOW_NODE ->
          cluster.node(2).health =
              new NodeReport.Health(
                  Optional.of("its disk lags"), Optional.empty(), List.of(), Optional.empty());
      case MOVE_STALLED ->
          cluster.moves =
              List.of(
                  new PlannedMove(
                      GROUP, ObservedCluster.ids(4), ObservedCluster.ids(1), true, false));
      case DISK_LOW -> cluster.node(2).room = DiskRoom.LOW;
      case NO_REDUNDANCY -> cluster.cut(4, 5);
      case REPLICATION_LAG -> lag(1001);
      case STALE_READS -> cluster.node(2).traffic = traffic(false, 2, 6);
      case SLOW_READS -> cluster.node(2).traffic = traffic(false, 60, 0);
      case SLOW_WRITES -> cluster.node(2).traffic = traffic(true, 220, 0);
      case SLOW_CONSENSUS -> cluster.node(3).consensus = twoInAHundredTake(120);
      // Only two nodes together pass these two thresholds.
      case CONFLICTS ->
          cluster.node(1).conflicts =
              cluster.node(2).conflicts =
                  List.of(new ConflictReport("default", "conditional", 50, 3, List.of(), "wait"));
      case HOT_KEY ->
          cluster.node(1).traffic =
              cluster.node(2).traffic =
                  new Traffic(5000, List.of(), List.of(new Traffic.HotKey("default", "k", 255)), 0);
    }
  }

  @ParameterizedTest
  @EnumSource
  void eachAlertFiresAloneAfterItsTimeAndItsRunbookFindsTheCause(AlertType type) {
    assertThat(type.runbook.steps(cluster.assessment(), CopyComparison.NONE))
        .extracting(RunbookStep::state)
        .containsOnly(RunbookStep.State.OK);
    Alerts alerts = cluster.after(Alerts.NONE, 1);
    assertThat(alerts.all()).extracting(Alert::state).containsOnly(State.OK);
    cause(type);
    if (type == AlertType.MOVE_STALLED) alerts = cluster.after(alerts, 60);
    alerts = cluster.after(alerts, type.forSeconds);
    assertThat(alerts.state(type)).isEqualTo(type.forSeconds == 0 ? State.OK : State.PENDING);
    assertThat(cluster.after(alerts, 1).state(type)).isEqualTo(State.FIRING);
    alerts = cluster.after(alerts, 61);
    assertThat(alerts.all())
        .filteredOn(alert -> alert.state().notifies())
        .extracting(Alert::name)
        .containsExactly(type);
    assertThat(type.runbook.steps(cluster.assessment(alerts), CopyComparison.NONE))
        .anyMatch(step -> step.remedy().isPresent());
    alerts = ObservedCluster.withDefault().after(alerts, 3);
    assertThat(alerts.state(type)).isEqualTo(State.RESOLVING);
    assertThat(ObservedCluster.withDefault().after(alerts, 1).state(type)).isEqualTo(State.OK);
  }

  @Test
  void theAlertOfAHangingDiskNamesTheNodeAndWhatHangs() {
    cause(AlertType.DISK_HANGS);
    cluster.node(4).health =
        new NodeReport.Health(Optional.empty(), Optional.empty(), List.of(GROUP), Optional.empty());
    assertThat(
            new Redaction(name -> false)
                .apply(cluster.assessment())
                .alerts()
                .get(AlertType.DISK_HANGS)
                .text())
        .isEqualTo(
            "The disk hangs at node-2 (a sync of the log does not return) and node-4 (nothing is applied to default.1.0).");
  }

  @Test
  void aFullDiskIsNeitherSlowNorHanging() {
    cluster.node(2).room = DiskRoom.NONE;
    cluster.node(2).health =
        new NodeReport.Health(
            Optional.of("its disk lags"), Optional.empty(), List.of(GROUP), Optional.empty());
    assertThat(cluster.after(Alerts.NONE, 1).all())
        .filteredOn(alert -> alert.state().notifies())
        .extracting(Alert::name)
        .containsExactly(AlertType.DISK_LOW);
  }

  @ParameterizedTest
  @EnumSource
  void aTokenWithoutKeyspacesSeesEachAlertButNoTextThatIsNotPublic(AlertType type) {
    cause(type);
    Assessment all = cluster.assessment();
    Alert whole = all.alerts().get(type);

    Alert shown = new Redaction(name -> false).apply(all).alerts().get(type);

    assertThat(shown.withText(whole.text())).isEqualTo(whole);
    assertThat(shown.text())
        .doesNotContain("Old.", "Other.", "/mnt", "stock", "order|7", "It waits.", "\"k\"");
    if (!shown.text().contains(Redaction.HIDDEN)) assertThat(shown).isEqualTo(whole);
  }

  @ParameterizedTest
  @CsvSource({
    "false, false, false, false, ''",
    "true, true, true, true, ''",
    "false, false, true, false, node-2 (it asks for no token)",
    "false, true, true, true, node-2 (it asks for no token)",
    "false, true, false, false, node-2 (it is open to a network)",
    "true, false, false, false, node-1 (it asks for no token)"
  })
  void aNodeIsLessGuardedOnlyBesideOthers(
      boolean tokens, boolean insecure, boolean otherTokens, boolean otherInsecure, String named) {
    for (int node = 1; node <= 4; node++)
      cluster.node(node).protection =
          Optional.of(new NodeReport.Protection(otherTokens, otherInsecure));
    cluster.node(2).protection = Optional.of(new NodeReport.Protection(tokens, insecure));
    // A node of an older release does not tell.
    cluster.node(5).protection = Optional.empty();

    Alert alert = cluster.after(Alerts.NONE, 1).get(AlertType.LESS_GUARDED);

    assertThat(alert.state()).isEqualTo(named.isEmpty() ? State.OK : State.FIRING);
    assertThat(alert.text()).contains(named).doesNotContain("node-5");
  }

  @Test
  void anAlertResolvesOnlyAtHalfItsThreshold() {
    lag(2000);
    Alerts pending = cluster.after(Alerts.NONE, 5);
    Alerts firing = cluster.after(pending, 10);
    lag(501);
    assertThat(cluster.after(pending, 1).state(AlertType.REPLICATION_LAG)).isEqualTo(State.OK);
    assertThat(cluster.after(firing, 10).state(AlertType.REPLICATION_LAG)).isEqualTo(State.FIRING);
    lag(500);
    assertThat(cluster.after(firing, 10).state(AlertType.REPLICATION_LAG)).isEqualTo(State.OK);
  }

  @Test
  void twoLeadersOfOneTermFireAtOnceAndForGood() {
    cluster.replica(2, GROUP, 7, 2);
    Alerts alerts = cluster.cut(2).after(Alerts.NONE, 1);
    assertThat(alerts.state(AlertType.SPLIT_BRAIN)).isEqualTo(State.FIRING);
    assertThat(ObservedCluster.withDefault().after(alerts, 10).state(AlertType.SPLIT_BRAIN))
        .isEqualTo(State.FIRING);
  }

  @Test
  void theLastReportOfADeadLeaderIsNoSplitBrain() {
    cluster.replica(2, GROUP, 6, 2);
    assertThat(cluster.cut(2).after(Alerts.NONE, 10).state(AlertType.SPLIT_BRAIN))
        .isEqualTo(State.UNKNOWN);
  }

  @ParameterizedTest
  @CsvSource({"3001, 0", "0, 1"})
  void anOverdueReportOrASilentReplicaMakesAlertsUnknown(long ageMillis, int silentReplicas) {
    cluster.node(4).reportAgeMillis = ageMillis;
    cluster.node(4).silentReplicas = silentReplicas;
    assertThat(cluster.after(Alerts.NONE, 1).all())
        .filteredOn(alert -> alert.state() != State.UNKNOWN)
        .extracting(Alert::name)
        .containsExactly(AlertType.MINORITY, AlertType.NO_LEADER, AlertType.NO_REDUNDANCY);
    assertThat(Runbook.REPLICATION_LAG.steps(cluster.assessment(), CopyComparison.NONE))
        .extracting(RunbookStep::state)
        .containsOnly(RunbookStep.State.UNKNOWN);
  }

  @Test
  void aKeyspaceWithOneCopyNeverHadRedundancy() {
    assertThat(
            cluster
                .keyspace("one", "single", "majority", new int[] {3})
                .after(Alerts.NONE, 1)
                .anyActive())
        .isFalse();
  }

  @Test
  void aRunbookOffersToEndAnInjectedFault() {
    cluster.node(2).faults = List.of(new NodeReport.InjectedFault("f", "loss", 1));
    assertThat(new Diagnosis(cluster.assessment()).faults().remedy().orElseThrow().path())
        .contains("/v1/faults");
  }

  @ParameterizedTest
  @EnumSource(names = {"ORDER_VIOLATION", "WRITE_LOST", "DISK_LOW"})
  void anAlertOutlivesTheNodeThatReportedIt(AlertType type) {
    cause(type);
    assertThat(cluster.cut(2).after(Alerts.NONE, 10).state(type)).isEqualTo(State.FIRING);
  }

  @Test
  void aPbftPrimaryThatHasNotHeardOfTheNextViewIsNoSplitBrain() {
    cluster.keyspace("k", "pbft", "majority", new int[] {1, 2, 3, 4}).replica(2, "k.1.0", 6, 2);
    assertThat(cluster.after(Alerts.NONE, 5).state(AlertType.SPLIT_BRAIN)).isEqualTo(State.OK);
  }

  /** Three of the five nodes keep the catalog, so it can fail while all keyspaces are served. */
  @ParameterizedTest
  @EnumSource(names = {"MINORITY", "NO_LEADER", "NO_REDUNDANCY"})
  void theCatalogAloneRaisesAnAlert(AlertType type) {
    for (int number = 3; number <= 5; number++) {
      cluster.founders.add(new Voter("node-" + number, "first"));
      cluster.replica(number, Keyspace.SYSTEM, 7, 3);
    }
    assertThat(cluster.after(Alerts.NONE, 11).all())
        .extracting(Alert::state)
        .containsOnly(State.OK);
    switch (type) {
      case MINORITY -> cluster.cut(4, 5);
      case NO_LEADER -> cluster.replica(3, Keyspace.SYSTEM, 8, 0);
      default -> cluster.cut(5);
    }
    Alert alert = cluster.after(Alerts.NONE, 11).get(type);
    assertThat(alert.state()).isEqualTo(State.FIRING);
    assertThat(alert.text()).endsWith(" the catalog.");
    assertThat(cluster.assessment().keyspaces())
        .extracting(Availability::writes)
        .containsExactly(Availability.State.AVAILABLE);
    assertThat(new Diagnosis(cluster.assessment()).rejections().remedy().isPresent())
        .isEqualTo(type != AlertType.NO_REDUNDANCY);
  }

  static Optional<NodeReport.Entities> findings(
      List<NodeReport.Finding> paused, List<NodeReport.Finding> lagging) {
    return Optional.of(
        new NodeReport.Entities(
            0,
            List.of(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.of(paused),
            Optional.of(lagging),
            Optional.empty(),
            Optional.empty()));
  }

  @Test
  void theRunbookFindsAProblemOfTheArchiveBeforeTheAlertFires() {
    cluster.node(1).archive =
        Optional.of(new NodeReport.Archive(Optional.of(5L), Optional.of("/mnt/a is full"), false));
    assertThat(cluster.after(Alerts.NONE, 1).state(AlertType.ARCHIVE_LAG)).isEqualTo(State.OK);
    assertThat(Runbook.ARCHIVE.steps(cluster.assessment(), CopyComparison.NONE).get(0).state())
        .isEqualTo(RunbookStep.State.FOUND);
    cause(AlertType.ARCHIVE_LAG);
    assertThat(cluster.after(Alerts.NONE, 1).get(AlertType.ARCHIVE_LAG).text())
        .isEqualTo("node-2 reports of the archive: /mnt/a is full.");
  }

  private static Optional<NodeReport.Entities> ofWorkflows(
      List<NodeReport.Finding> stuckRuns, List<NodeReport.Finding> failing) {
    return Optional.of(
        new NodeReport.Entities(
            0,
            List.of(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.of(stuckRuns),
            Optional.of(failing)));
  }

  private static Optional<NodeReport.Entities> stuck(int parked, List<String> stuckTypes) {
    return Optional.of(
        new NodeReport.Entities(
            parked,
            stuckTypes,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty()));
  }

  private static Optional<NodeReport.Entities> troubled(
      Optional<List<String>> waitingTypes,
      Optional<List<String>> unindexed,
      Optional<List<String>> stuckActivities) {
    return Optional.of(
        new NodeReport.Entities(
            0,
            List.of(),
            waitingTypes,
            unindexed,
            stuckActivities,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty()));
  }
}
