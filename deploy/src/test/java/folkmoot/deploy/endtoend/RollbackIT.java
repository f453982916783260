package folkmoot.deploy.endtoend;

import folkmoot.deploy.endtoend.ArchivedEvents.Point;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Goes forward and back between this version and the previous release, whose format may be the
 * same. Both keep the events, consumers and version pins of the other, and continue its archive.
 */
@Tag("long")
class RollbackIT extends RollingBack {
  @RegisterExtension
  static final LocalClusterExtension ground =
      LocalClusterExtension.unhurried(
          NODES,
          StampedWrites.FEW_KEYS,
          StampedWrites.LASTING_KEYS,
          ArchivedEvents.FREQUENT_POINTS);

  private Path previous;
  private int previousFormat;
  private PinnedEvents events;
  private ArchivedEvents archive;
  private Point beforeTheUpgrade;

  RollbackIT() {
    super(ground);
  }

  @BeforeAll
  void startThePreviousRelease()
      throws IOException, InterruptedException, ReflectiveOperationException {
    previous = Release.previous();
    previousFormat = Release.format(previous);
    Path target = Files.createDirectory(ground.file("archive"));
    ground.export("ARCHIVE", target.toString());
    PluginJar.install(Diaries.class, ground.file("plugins"));
    startWithData(previous);
    events = new PinnedEvents(this, "diaries");
    data.add(events);
    archive = new ArchivedEvents(ground, target, events);
    assertAllRun(previous);
    // If this fails after a release, the data above lack what its format has added.
    awaitFormat("{\"inUse\":" + previousFormat + ",");
    beforeTheUpgrade = archive.awaitPoint();
  }

  @Test
  @Order(1)
  void anUpgradeWithAPinnedFormatKeepsTheWayBackOpen() throws IOException {
    Map<String, String> pinned = Map.of("MAX_FORMAT", "" + previousFormat);
    leaveWorkFor(PRESENT, "upgrade");
    split("parts");

    mixTheReleases(PRESENT, pinned);
    stamped.assertRepetitionsDoNotCountAt(ground.port(1));
    tallies.assertTimersAndMessagesCountOnce();
    split("journal");
    for (int node = 3; node <= NODES; node++) restart(PRESENT, node, pinned);
    assertAllRun(PRESENT);

    JoinedCalls.assertEachCountsOnce(ports, previous);
    assertTheWorkIsDone();
    assertASagaCrossesPartitions();
    addAKeyspaceUnderAUsedName();
    archive.assertRestoredBy(PRESENT, beforeTheUpgrade);
    awaitAllNodesPin(previousFormat);
  }

  @Test
  @Order(2)
  void thePreviousReleaseReadsAllThatThisOneHasWritten() throws IOException {
    Point beforeTheRollback = archive.awaitPoint();
    data.add(new PinnedEvents(this, "later-diaries"));
    prepareTheRollbackTo(previous);

    mixTheReleases(previous, Map.of());
    stamped.assertRepetitionsDoNotCountAt(ground.port(1));
    tallies.assertTimersAndMessagesCountOnce();
    for (int node = 3; node <= NODES; node++) restart(previous, node, Map.of());
    assertAllRun(previous);

    assertTheWorkIsDone();
    archive.assertRestoredBy(previous, beforeTheRollback);
    archive.awaitProgress();
  }

  @Test
  @Order(3)
  void anUpgradeWithoutAPinKeepsAllData() throws IOException {
    upgradeWithoutAPin();
    assertTheWorkIsDone();
    archive.assertRestoredBy(PRESENT, archive.awaitPoint());
    archive.assertIntact();
    assertCopiesEqual();
    events.assertNewerCodeRunsWithoutThePin(ground.port(1));
  }

  /**
   * A cut of the archiver would finish the transaction that must stay open. So the archive waits
   * while two nodes restart, and then catches up from the logs of both releases.
   */
  private void mixTheReleases(Path version, Map<String, String> settings) throws IOException {
    archive.interrupt();
    restartTwoAround(transfers, version, settings);
    archive.resume();
  }
}
