package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.endtoend.ArchivedEvents.Point;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * A cluster of the previous release is upgraded with its format pinned, is rolled back, and is
 * upgraded for good. Each release must go on from what the other has stored: open transactions and
 * activities, stamps, split keyspaces, events, consumers, version pins and the archive.
 */
abstract class RollingBack extends ChangingReleases {
  Path previous;

  private final LocalClusterExtension ground;
  private final List<OpenActivities> activities = new ArrayList<>();
  private int previousFormat;
  private Transfers transfers;
  private StampedWrites stamped;
  private TallyRounds tallies;
  private PinnedEvents events;
  private ArchivedEvents archive;
  private Point beforeTheUpgrade;

  RollingBack(LocalClusterExtension ground) {
    super(ground);
    this.ground = ground;
  }

  static LocalClusterExtension newGround() {
    return LocalClusterExtension.unhurried(
        NODES, StampedWrites.FEW_KEYS, StampedWrites.LASTING_KEYS);
  }

  /** The plug-ins are compiled against the release, so today's nodes run its programs. */
  void buildTheRelease() throws IOException, InterruptedException, ReflectiveOperationException {
    previous = Release.previous();
    previousFormat = Release.format(previous);
    PluginJar.installForRelease(
        previous,
        List.of(Scales.class, Diaries.class, Tickets.class, Errands.class, Tallies.class),
        ground.file("plugins"));
    ground.export("PLUGINS_DIR", ground.file("plugins").toString());
  }

  /** Starts all nodes anew with the release and an archive, and gives them data of all kinds. */
  void restartWithAllData() throws IOException {
    Path target = Files.createDirectory(ground.file("archive"));
    ground.export("ARCHIVE", target.toString());
    ground.export("MOOT_NODE_OPTS", ground.nodeOptionsWith(ArchivedEvents.FREQUENT_POINTS));
    requireSuccess(ground.moot("down"));
    moot(previous, NO_HOLD, "up", "--timeout", TIMEOUT);
    startClients();
    addStreamsAndEntities("journal", "bank");
    create("parts", "strategy", "raft");
    tallies = new TallyRounds(this);
    transfers = transfersBetweenTwoNodes();
    events = new PinnedEvents(this, "diaries");
    data.addAll(
        List.of(
            new GrowingData.LargeValues("raft"),
            new GrowingData.Asks(),
            new GrowingData.Bundles(),
            new Transfers(ground, "parts"),
            transfers,
            events));
    archive = new ArchivedEvents(ground, target, events);
  }

  void awaitTheFormatOfTheRelease() throws IOException {
    assertAllRun(previous);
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

    assertTheClientsOfTheReleaseWork();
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
    assertTheClientsOfTheReleaseWork();
    events.assertNewerCodeRunsWithoutThePin(ground.port(1));
  }

  private void assertTheClientsOfTheReleaseWork() throws IOException {
    JoinedCalls.assertEachCountsOnce(ports, previous);
    String value = "\"" + UUID.randomUUID() + "\"";
    moot(previous, "put", "of-the-release", value);
    assertThat(ground.mootOfVersion(previous, "get", "of-the-release").out()).contains(value);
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

  private OpenActivities leaveWorkFor(Path next, String name) throws IOException {
    stamped = new StampedWrites(ground.port(1));
    OpenActivities open = OpenActivities.start(ground.port(1), name, next);
    open.assertOpenAt(ground.port(1));
    activities.add(open);
    return open;
  }

  /** The nodes of this version create one keyspace and split another before they go back. */
  private void prepareTheRollbackTo(Path release) throws IOException {
    create("later", "content", "streams");
    data.add(new GrowingData.Events("/v1/keyspaces/later/streams/cart"));
    OpenActivities open = leaveWorkFor(release, "rollback");
    split("bank");
    open.assertOpenAt(ground.port(1));
  }

  /** The upgrade with a pin has mixed the releases in this direction, so all change at once. */
  private void upgradeWithoutAPin() throws IOException {
    requireSuccess(ground.moot("down"));
    requireSuccess(ground.moot(NO_HOLD, "up", "--timeout", TIMEOUT));
    awaitFormat("\"heldAt\":null,");
    assertAllRun(PRESENT);
  }

  private void split(String keyspace) {
    requireSuccess(
        ground.moot("keyspace", "alter", keyspace, "--partitions=2", "--timeout", TIMEOUT));
  }

  private void assertTheWorkIsDone() {
    stamped.assertRepetitionsDoNotCountAt(ground.port(NODES));
    activities.forEach(each -> each.assertFinishedOnceAt(ground.port(NODES)));
    tallies.assertTimersAndMessagesCountOnce();
    assertNothingLost();
  }

  private void assertASagaCrossesPartitions() {
    awaitAnswer("POST", "/v1/sagas", SAGA_ACROSS_PARTITIONS, "\"id\"");
    for (String key : List.of("a", "b", "c", "d", "e", "f"))
      awaitAnswer("GET", "/v1/keyspaces/parts/keys/" + key, "", "\"value\":7");
  }

  private void awaitAllNodesPin(int format) {
    String all = "\"node-1\",\"node-2\",\"node-3\",\"node-4\"";
    awaitFormat(
        "{\"inUse\":%1$d,\"heldAt\":%1$d,\"heldBy\":[%2$s],\"wayBackOpen\":true}"
            .formatted(format, all));
  }
}
