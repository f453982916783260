package folkmoot.deploy.endtoend;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Goes forward and back between this version and the release of format 18. */
@Tag("older-releases")
class OlderRollbackTo18IT extends RollingBack {
  @RegisterExtension
  static final LocalClusterExtension ground =
      LocalClusterExtension.unhurried(NODES, StampedWrites.FEW_KEYS, StampedWrites.LASTING_KEYS);

  private Path fifth;

  OlderRollbackTo18IT() {
    super(ground);
  }

  @BeforeAll
  void startTheFifthRelease() throws IOException, InterruptedException {
    fifth = Release.launcher(Release.OF_FORMAT_18);
    startWithData(fifth, List.of(BankWithoutEvents.class));
    assertAllRun(fifth);
    awaitFormat("{\"inUse\":18,");
  }

  @Test
  @Order(1)
  void anUpgradeWithAPinnedFormatKeepsTheWayBackOpen() throws IOException {
    Map<String, String> pinned = Map.of("MAX_FORMAT", "18");
    leaveWorkFor(PRESENT, "upgrade");
    split("parts");

    restartTwoAround(transfers, PRESENT, pinned);
    stamped.assertRepetitionsDoNotCountAt(ground.port(1));
    tallies.assertTimersAndMessagesCountOnce();
    assertControlsOfEntitiesAreRefused(1);
    split("journal");
    restart(PRESENT, 3, pinned);
    new MixedHeartbeats(ground).assertLeadersStayUntilTheyFail(this);
    restart(PRESENT, 4, pinned);
    assertAllRun(PRESENT);

    JoinedCalls.assertEachCountsOnce(ports, fifth);
    assertTheWorkIsDone();
    // Without the pin, each of these would raise the format to 19.
    awaitAnswer("POST", "/v1/sagas", SAGA_ACROSS_PARTITIONS, "not_all_updated");
    addAKeyspaceUnderAUsedName();
    awaitAllNodesPin(18);
  }

  @Test
  @Order(2)
  void theFifthReleaseReadsAllThatThisOneHasWritten() throws IOException {
    prepareTheRollbackTo(fifth);

    restartTwoAround(transfers, fifth, Map.of());
    stamped.assertRepetitionsDoNotCountAt(ground.port(1));
    tallies.assertTimersAndMessagesCountOnce();
    assertControlsOfEntitiesAreRefused(NODES);
    for (int node = 3; node <= NODES; node++) restart(fifth, node, Map.of());
    assertAllRun(fifth);

    assertTheWorkIsDone();
  }

  @Test
  @Order(3)
  void anUpgradeWithoutAPinKeepsAllData() throws IOException {
    upgradeWithoutAPin();
    assertTheWorkIsDone();
    assertASagaCrossesPartitions();
    assertCopiesEqual();
  }
}
