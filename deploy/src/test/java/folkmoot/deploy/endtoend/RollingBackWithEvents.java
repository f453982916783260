package folkmoot.deploy.endtoend;

import folkmoot.deploy.endtoend.ArchivedEvents.Point;
import folkmoot.entity.EntityProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Goes forward and back between this version and a release from format 19 on, whose format may be
 * the same. Both keep the events, consumers and version pins of the other, and continue its
 * archive.
 */
abstract class RollingBackWithEvents extends RollingBack {
  private final LocalClusterExtension ground;
  private Path previous;
  private int previousFormat;
  private PinnedEvents events;
  private ArchivedEvents archive;
  private Point beforeTheUpgrade;

  RollingBackWithEvents(LocalClusterExtension ground) {
    super(ground);
    this.ground = ground;
  }

  static LocalClusterExtension newGround() {
    return LocalClusterExtension.unhurried(
        NODES, StampedWrites.FEW_KEYS, StampedWrites.LASTING_KEYS, ArchivedEvents.FREQUENT_POINTS);
  }

  /** Starts the release, and gives it data of all formats up to 19. */
  void startWithEvents(Path release, List<Class<? extends EntityProvider>> morePlugins)
      throws IOException, ReflectiveOperationException {
    previous = release;
    previousFormat = Release.format(previous);
    Path target = Files.createDirectory(ground.file("archive"));
    ground.export("ARCHIVE", target.toString());
    List<Class<? extends EntityProvider>> plugins = new ArrayList<>(morePlugins);
    plugins.add(Diaries.class);
    startWithData(previous, plugins);
    events = new PinnedEvents(this, "diaries");
    data.add(events);
    archive = new ArchivedEvents(ground, target, events);
  }

  void awaitTheFormatOfTheRelease() throws IOException {
    assertAllRun(previous);
    // If this fails after a release, the data lack what its format has added.
    awaitFormat("{\"inUse\":" + previousFormat + ",");
    beforeTheUpgrade = archive.awaitPoint();
  }

  /** Runs the given check while only the first two nodes have this version. */
  void upgradeWithAPin(Runnable whileMixed) throws IOException {
    Map<String, String> pinned = Map.of("MAX_FORMAT", "" + previousFormat);
    leaveWorkFor(PRESENT, "upgrade");
    split("parts");

    mixTheReleases(PRESENT, pinned);
    whileMixed.run();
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

  /** Runs the given check while only the first two nodes have the release again. */
  void rollBack(Runnable whileMixed) throws IOException {
    Point beforeTheRollback = archive.awaitPoint();
    data.add(new PinnedEvents(this, "later-diaries"));
    prepareTheRollbackTo(previous);

    mixTheReleases(previous, Map.of());
    whileMixed.run();
    for (int node = 3; node <= NODES; node++) restart(previous, node, Map.of());
    assertAllRun(previous);

    assertTheWorkIsDone();
    archive.assertRestoredBy(previous, beforeTheRollback);
    archive.awaitProgress();
  }

  void upgradeForGood() throws IOException {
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
    stamped.assertRepetitionsDoNotCountAt(ground.port(1));
    tallies.assertTimersAndMessagesCountOnce();
  }
}
