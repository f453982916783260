package folkmoot.deploy.endtoend;

import folkmoot.entity.EntityProvider;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A cluster of a release is upgraded with its format pinned, is rolled back, and is upgraded for
 * good. Each release must go on from what the other has stored: open transactions and activities,
 * stamps, and split keyspaces. The nodes need the options of {@link StampedWrites}.
 */
abstract class RollingBack extends ChangingReleases {
  Transfers transfers;
  StampedWrites stamped;
  TallyRounds tallies;

  private final LocalClusterExtension ground;
  private final List<OpenActivities> activities = new ArrayList<>();

  RollingBack(LocalClusterExtension ground) {
    super(ground);
    this.ground = ground;
  }

  void startWithData(Path release) throws IOException {
    startWithData(release, List.of());
  }

  /** Starts the release, and gives it data of all formats up to 18. */
  void startWithData(Path release, List<Class<? extends EntityProvider>> morePlugins)
      throws IOException {
    List<Class<? extends EntityProvider>> plugins = new ArrayList<>(morePlugins);
    plugins.addAll(List.of(Tickets.class, Errands.class, Tallies.class));
    PluginJar.installForJava17(plugins, ground.file("plugins"));
    ground.export("PLUGINS_DIR", ground.file("plugins").toString());
    start(release);
    addStreamsAndEntities("journal", "bank");
    create("parts", "strategy", "raft");
    tallies = new TallyRounds(this);
    transfers = transfersBetweenTwoNodes();
    data.addAll(
        List.of(
            new GrowingData.LargeValues("raft"),
            new GrowingData.Asks(),
            new GrowingData.Bundles(),
            new Transfers(ground, "parts"),
            transfers));
  }

  OpenActivities leaveWorkFor(Path next, String name) throws IOException {
    stamped = new StampedWrites(ground.port(1));
    OpenActivities open = OpenActivities.start(ground.port(1), name, next);
    open.assertOpenAt(ground.port(1));
    activities.add(open);
    return open;
  }

  /** The nodes of this version create one keyspace and split another before they go back. */
  void prepareTheRollbackTo(Path release) throws IOException {
    create("later", "content", "streams");
    data.add(new GrowingData.Events("/v1/keyspaces/later/streams/cart"));
    OpenActivities open = leaveWorkFor(release, "rollback");
    split("bank");
    open.assertOpenAt(ground.port(1));
  }

  /** The upgrade with a pin has mixed the releases in this direction, so all change at once. */
  void upgradeWithoutAPin() throws IOException {
    requireSuccess(ground.moot("down"));
    requireSuccess(ground.moot(NO_HOLD, "up", "--timeout", TIMEOUT));
    awaitFormat("\"heldAt\":null,");
    assertAllRun(PRESENT);
  }

  void split(String keyspace) {
    requireSuccess(
        ground.moot("keyspace", "alter", keyspace, "--partitions=2", "--timeout", TIMEOUT));
  }

  void assertTheWorkIsDone() {
    stamped.assertRepetitionsDoNotCountAt(ground.port(NODES));
    activities.forEach(each -> each.assertFinishedOnceAt(ground.port(NODES)));
    tallies.assertTimersAndMessagesCountOnce();
    assertNothingLost();
  }

  void assertASagaCrossesPartitions() {
    awaitAnswer("POST", "/v1/sagas", SAGA_ACROSS_PARTITIONS, "\"id\"");
    for (String key : List.of("a", "b", "c", "d", "e", "f"))
      awaitAnswer("GET", "/v1/keyspaces/parts/keys/" + key, "", "\"value\":7");
  }

  void awaitAllNodesPin(int format) {
    String all = "\"node-1\",\"node-2\",\"node-3\",\"node-4\"";
    awaitFormat("{\"inUse\":" + format + "," + heldAt(format, all));
  }
}
