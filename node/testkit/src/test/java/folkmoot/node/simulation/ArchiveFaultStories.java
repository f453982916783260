package folkmoot.node.simulation;

import static folkmoot.node.simulation.SplitStoryCluster.TIMEOUT;
import static folkmoot.node.simulation.SplitStoryCluster.reply;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.LoadSteps;
import folkmoot.node.archive.ArchivePoint;
import folkmoot.node.archive.PointName;
import folkmoot.node.raft.RaftSettings;
import folkmoot.node.simulation.SimulatedTarget.Health;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.protocol.archive.ArchiveNotice;
import folkmoot.protocol.archive.LogRequest;
import folkmoot.protocol.backup.ExportRequest;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceContent;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.LoadCall;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.load.LoadPage;
import folkmoot.protocol.load.LoadRule;
import folkmoot.protocol.load.StagedContent;
import folkmoot.protocol.store.ContentHash;
import folkmoot.protocol.token.Point;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Plays the faults of the target, of the logs and of the clocks that an archive must survive. */
final class ArchiveFaultStories {
  private static final RaftSettings.Snapshots NO_SPARE_LOG =
      new RaftSettings.Snapshots(0, 1, 1 << 20, 64 << 10, 4, 2, Duration.ofSeconds(2));

  private ArchiveFaultStories() {}

  private static void start(ArchivedCluster archive) throws IOException {
    archive.cluster.start(1);
    archive.put("first", "1");
    assertThat(archive.restoreNext()).containsKey("first");
  }

  private static void fail(ArchivedCluster archive, Health health) {
    archive.target.health = health;
    archive.cluster.pass(1000);
  }

  /** The journals may have six segments of 1 MiB. */
  static void longOutage(ArchivedCluster archive) throws IOException {
    start(archive);
    fail(archive, Health.HANGING);
    for (int times = 0; times < 100; times++) archive.put("large", "1".repeat(100_000));
    archive.put("large", "2");
    archive.cluster.pass(2000);
    for (SimulatedMachine machine : archive.cluster.members())
      assertThat(machine.disk().files().segments()).as("the segments").isLessThanOrEqualTo(6);
    assertThat(archive.status().isLate()).isTrue();
    assertThat(archive.status().problem()).contains("the target does not answer");
    assertThat(archive.restoreNext()).isEqualTo(Map.of("first", "1", "large", "2"));
  }

  /** Only a node that is down may still have the entries that the others have given up. */
  static void longOutageWithoutANode(ArchivedCluster archive) throws IOException {
    SplitStoryCluster cluster = archive.cluster;
    start(archive);
    cluster.machines().crash(cluster.members().get(cluster.followerBeside(-1)), 600_000);
    fail(archive, Health.HANGING);
    for (int times = 0; times < 100; times++) archive.put("large", "1".repeat(100_000));
    cluster.pass(6000);
    long began = cluster.millis();
    archive.restoreNext();
    assertThat(cluster.millis() - began).as("the milliseconds without a point").isLessThan(10_000);
  }

  /** Meanwhile a former archiver claims to have stored everything. */
  static void shortOutage(ArchivedCluster archive) throws IOException {
    SplitStoryCluster cluster = archive.cluster;
    cluster.snapshots = NO_SPARE_LOG;
    start(archive);
    fail(archive, Health.FULL);
    Operation stale =
        new ArchiveNotice(
                0,
                "former",
                "",
                "",
                Duration.ZERO,
                "",
                false,
                new TreeMap<>(Map.of(cluster.group(0), 1000L)))
            .toCall();
    for (int times = 0; times < 100; times++) {
      for (SimulatedMachine machine : cluster.members())
        cluster.client(0).submitAt(Keyspace.SYSTEM, machine.toString(), stale, TIMEOUT, any -> {});
      archive.put("second", "2");
      cluster.pass(20);
    }
    cluster.pass(500);
    assertThat(archive.status().problem()).contains("the target fails: no space left");
    requireNoBreak(archive);
  }

  private static void requireNoBreak(ArchivedCluster archive) throws IOException {
    assertThat(archive.restoreNext()).containsKeys("first", "second");
    assertThat(archive.folder("images").keySet()).as("the images").isEmpty();
  }

  /** The target is full just when a round has new entries. */
  static void refusedLogFile(ArchivedCluster archive) throws IOException {
    start(archive);
    archive.put("second", "2");
    fail(archive, Health.FULL);
    requireNoBreak(archive);
  }

  /** The disk of the archiver nears its reserve, so only the other nodes keep their logs. */
  static void copyWithoutEntries(ArchivedCluster archive) throws IOException {
    SplitStoryCluster cluster = archive.cluster;
    start(archive);
    fail(archive, Health.HANGING);
    archive.put("second", "2");
    int leader = cluster.catalogLeader();
    cluster.members().get(leader).disk().showAtMost(5 << 20);
    for (int times = 0; times < 25; times++) archive.put("large", "1".repeat(100_000));
    cluster.pass(2000);

    assertThat(entryAt(cluster, leader, Point.NONE)).isEqualTo(LogRequest.Status.COMPACTED);
    assertThat(entryAt(cluster, leader, Point.NONE, new Point(1000, 1000)))
        .as("the answer of a copy that is also behind")
        .isEqualTo(LogRequest.Status.COMPACTED);
    requireNoBreak(archive);
  }

  private static LogRequest.Status entryAt(
      SplitStoryCluster cluster, int node, Point after, Point... expected) {
    Operation read = new LogRequest(after, after.index() + 1, List.of(expected)).toCall();
    Answer answer =
        cluster.await(then ->
            cluster
                .client(0)
                .submitAt(
                    cluster.group(0), cluster.members().get(node).toString(), read, TIMEOUT, then));
    return LogRequest.Page.decode(reply(answer, ClientReply.EngineAnswer.class).json()).status();
  }

  static void loadInOutage(ArchivedCluster archive) throws IOException {
    SplitStoryCluster cluster = archive.cluster;
    cluster.start(1);
    archive.restoreNext();
    fail(archive, Health.HANGING);
    long id = load(cluster);
    cluster.pass(2000);
    LogRequest.Status adoption =
        entryAt(cluster, 0, new Point(cluster.state(0, cluster.group(0)).appliedTerm(), id));
    assertThat(archive.restoreNext()).containsKey("loaded");
    assertThat(adoption).as("the adoption").isEqualTo(LogRequest.Status.COMPACTED);
  }

  static long load(SplitStoryCluster cluster) {
    long id = take(cluster, load -> load.open(1));
    byte[] key = "loaded".getBytes(UTF_8);
    byte[] value = {'1'};
    LoadPage records = new LoadPage();
    records.add(key, value);
    LoadCall.Page page = new LoadCall.Page(id, 0, records.take());
    take(cluster, load -> load.stage(page, load.group().nodes()));
    take(cluster, load -> load.finish(new StagedContent(id, 1, ContentHash.ofKey(key, id, value))));
    return id;
  }

  private static long take(SplitStoryCluster cluster, LoadSteps.Choice step) {
    var steps =
        new LoadSteps(
            cluster.client(0),
            cluster.keyspace().groups().get(0),
            LoadRule.STANDARD,
            () -> TIMEOUT);
    LoadSteps.Result result;
    do {
      cluster.pass(200);
      result = cluster.await(then -> steps.take(step, then));
    } while (result instanceof LoadSteps.Checking);
    assertThat(result).isInstanceOf(LoadSteps.Done.class);
    return ((LoadSteps.Done) result).number();
  }

  /** The survivor lacks archived entries. Of five nodes, the catalog keeps its majority. */
  static void recovery(ArchivedCluster archive) throws IOException {
    SplitStoryCluster cluster = archive.cluster;
    cluster.found();
    cluster.create(1, KeyspaceContent.KEYS, Set.of("node-1", "node-2", "node-3"));
    cluster.deafen(0, cluster.group(0));
    cluster.pass(2000);
    for (int times = 0; times < 5; times++) archive.put("lost", "1");
    assertThat(archive.restoreNext()).containsKey("lost");
    fail(archive, Health.HANGING);
    cluster.members().subList(1, 3).forEach(cluster.machines()::crash);
    cluster.pass(3000);
    cluster.heal();
    SortedSet<String> lost = new TreeSet<>(Set.of("node-2", "node-3"));
    assertThat(cluster.ask(0, to -> new CatalogRequest.Recover(lost, false, TIMEOUT, to)))
        .isInstanceOf(CatalogReply.Recovered.class);
    for (int times = 0; times < 10; times++) archive.put("new", "1");
    assertThat(archive.restoreNext()).containsOnlyKeys("new");
  }

  /** All nodes go by a time that is a day ahead, for more than an hour of the archive. */
  static void wrongClocks(ArchivedCluster archive) throws IOException {
    start(archive);
    PointName early = archive.awaitPoint();
    archive.awaitPoint();
    archive.cluster.members().forEach(machine -> machine.pass(86_400_000));
    archive.cluster.pass(3500);
    archive.cluster.members().forEach(machine -> machine.pass(-86_400_000));
    archive.cluster.pass(5000);
    PointName wanted = archive.awaitPoint();
    archive.awaitPoint();
    for (PointName name : List.of(early, wanted))
      assertThat(
              archive
                  .reader()
                  .choose(Optional.of(name.time()), List.of(), any -> {})
                  .map(ArchivePoint::name))
          .contains(name);
  }

  static void lostFile(ArchivedCluster archive) throws IOException {
    start(archive);
    PointName point = archive.awaitPoint();
    String file = archive.folder("log").lastKey();
    archive.target.contents.remove(file);
    assertThatThrownBy(() -> archive.replay(point)).hasMessage(file + " is missing");
    archive.cluster.pass(3500);
    assertThat(archive.restoreNext()).containsKey("first");
  }

  /** A day takes 1.44 seconds. */
  static void endlessImage(ArchivedCluster archive) throws IOException {
    archive.minute = Duration.ofMillis(1);
    archive.hold(submit -> ArchivedCluster.reads(submit, ExportRequest.Purpose.IMAGE));
    start(archive);
    archive.cluster.pass(4000);
    assertThat(archive.status().isLate()).as("the alert").isTrue();
    archive.cluster.until(
        "the alert names the image",
        () -> archive.status().problem().orElse("").endsWith("overdue"));
  }

  /** The target fails in the middle of deletions. A day takes about six seconds. */
  static void retention(ArchivedCluster archive) throws IOException {
    archive.minute = Duration.ofMillis(4);
    archive.keep = Duration.ofSeconds(2);
    start(archive);
    String first = archive.folder("log").firstKey();
    for (int times = 0; times < 150; times++) {
      archive.target.health = times % 50 < 35 ? Health.FLAKY : Health.SOUND;
      archive.put("second", "2");
      archive.cluster.pass(100);
      archive.reader().check(done -> {});
    }
    assertThat(archive.folder("log").keySet()).doesNotContain(first);
  }

  /** An archiver dies when it has stored a point, and has not yet named it as its last. */
  static void deathAfterPoint(ArchivedCluster archive) throws IOException {
    SplitStoryCluster cluster = archive.cluster;
    archive.minute = Duration.ofMillis(4);
    archive.keep = Duration.ofSeconds(2);
    start(archive);
    archive.target.onStored = point -> archive.target.health = Health.FULL;
    cluster.until("a point is stored", () -> archive.target.health == Health.FULL);
    archive.target.onStored = point -> {};
    cluster.machines().crash(cluster.members().get(cluster.catalogLeader()));
    cluster.pass(3000);
    for (int times = 0; times < 6; times++) {
      archive.restoreNext();
      archive.reader().check(done -> {});
    }
  }

  /** The archiver may die after any deletion. */
  static void interruptedDeletion(ArchivedCluster archive) throws IOException {
    archive.keep = Duration.ofSeconds(1);
    start(archive);
    List<String> deleted = new ArrayList<>();
    archive.target.onDeleted = deleted::add;
    // Retention runs every 3 s, and its first run finds no expired point.
    archive.cluster.pass(9000);
    assertThat(deleted).hasSizeGreaterThan(10).isSorted();
  }

  static void busyThreads(ArchivedCluster archive) throws IOException {
    start(archive);
    archive.areThreadsBusy = true;
    archive.put("second", "2");
    archive.cluster.pass(2000);
    assertThat(archive.status().problem().orElse("")).endsWith("the target does not answer");
    archive.areThreadsBusy = false;
    requireNoBreak(archive);
  }
}
