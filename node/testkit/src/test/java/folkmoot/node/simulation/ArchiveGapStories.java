package folkmoot.node.simulation;

import static folkmoot.node.simulation.SplitStoryCluster.MAJORITY;
import static folkmoot.node.simulation.SplitStoryCluster.NAME;
import static folkmoot.node.simulation.SplitStoryCluster.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.archive.Archive;
import folkmoot.node.archive.ArchivePoint;
import folkmoot.node.archive.PointName;
import folkmoot.node.simulation.SimulatedTarget.Health;
import folkmoot.node.simulation.machine.NarrowLink;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.protocol.archive.LogRequest;
import folkmoot.protocol.backup.ExportRequest;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceContent;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Plays what the cluster itself does, which must not stop the points. */
final class ArchiveGapStories {
  private ArchiveGapStories() {}

  private static void holdImages(ArchivedCluster archive) {
    archive.hold(submit -> ArchivedCluster.reads(submit, ExportRequest.Purpose.IMAGE));
  }

  private static void putKeys(ArchivedCluster archive, String value) {
    for (int key = 0; key < 8; key++) archive.put("key-" + key, value);
  }

  private static void start(ArchivedCluster archive) throws IOException {
    archive.maxLogBytes = 1 << 30;
    archive.cluster.start(1);
    putKeys(archive, "1");
    archive.restoreNext();
  }

  /** Returns the nodes that have the copies. */
  private static List<SimulatedMachine> startAwayFromTheArchiver(
      ArchivedCluster archive, int partitions) {
    SplitStoryCluster cluster = archive.cluster;
    cluster.found();
    List<SimulatedMachine> others = new ArrayList<>(cluster.members());
    others.remove(cluster.catalogLeader());
    cluster.create(
        partitions,
        KeyspaceContent.KEYS,
        others.stream().map(SimulatedMachine::toString).collect(Collectors.toSet()));
    return others;
  }

  private static void requireAll(ArchivedCluster archive) throws IOException {
    assertThat(archive.restoreNext()).isEqualTo(archive.cluster.content());
    archive.reader().check(done -> {});
  }

  private static Set<String> partitionsOfNextPoint(ArchivedCluster archive) throws IOException {
    return archive.target.files.read(archive.awaitPoint()).partitions().keySet();
  }

  /**
   * The target hangs during two splits, a cancelled one and a restart of all nodes. No image helps.
   */
  static void splitsWithoutImages(ArchivedCluster archive) throws IOException {
    SplitStoryCluster cluster = archive.cluster;
    start(archive);
    holdImages(archive);
    String parent = cluster.group(0);
    archive.target.health = Health.HANGING;
    cluster.pass(1000);
    cluster.beginSplit(3);
    cluster.beginSplit(1);
    putKeys(archive, "2");
    cluster.split(2);
    archive.put("key-0", "3");
    cluster.split(4);
    archive.put("key-1", "4");
    for (SimulatedMachine machine : cluster.members()) {
      cluster.machines().stop(machine);
      cluster.pass(4000);
    }
    requireAll(archive);
    assertThat(archive.folder("images").keySet()).isEmpty();
    assertThat(partitionsOfNextPoint(archive)).contains(parent);

    archive.holdNothing();
    cluster.machines().crash(cluster.members().get(cluster.catalogLeader()), 1000);
    cluster.pass(5000);
    requireAll(archive);
    assertThat(partitionsOfNextPoint(archive)).as("after the images").doesNotContain(parent);
  }

  /** No node sends the last entries of the parent for a while. */
  static void lateParent(ArchivedCluster archive) throws IOException {
    SplitStoryCluster cluster = archive.cluster;
    archive.maxLogBytes = 1 << 30;
    startAwayFromTheArchiver(archive, 1);
    putKeys(archive, "1");
    archive.restoreNext();
    holdImages(archive);
    archive.target.health = Health.HANGING;
    cluster.pass(1000);
    putKeys(archive, "2");
    cluster.split(2);
    cluster.pass(1000);
    cluster.losesRequest =
        operation ->
            operation instanceof Operation.EngineCall call
                && call.verb().equals(LogRequest.VERB_OF_PARENTS);
    archive.target.health = Health.SOUND;
    cluster.pass(32_000);
    ArchivePoint last =
        archive.reader().choose(Optional.empty(), List.of(), any -> {}).orElseThrow();
    assertThat(archive.replay(last.name())).hasSize(8);
    cluster.losesRequest = operation -> false;
    requireAll(archive);
  }

  /** The journals may have six segments of 1 MiB, so they give the parent's log up. */
  static void splitInALongOutage(ArchivedCluster archive) throws IOException {
    SplitStoryCluster cluster = archive.cluster;
    cluster.start(1);
    archive.restoreNext();
    archive.target.health = Health.HANGING;
    cluster.pass(1000);
    putKeys(archive, "1");
    cluster.split(2);
    for (int times = 0; times < 100; times++) archive.put("large", "1".repeat(100_000));
    archive.put("large", "2");
    cluster.pass(2000);
    for (SimulatedMachine machine : cluster.members())
      assertThat(machine.disk().files().segments()).as("the segments").isLessThanOrEqualTo(6);
    requireAll(archive);
  }

  /** A restore loads a keyspace beside the log, and its image takes long. */
  static void newKeyspace(ArchivedCluster archive) throws IOException {
    archive.minute = Duration.ofSeconds(2);
    archive.cluster.start(1);
    archive.restoreNext();
    holdImages(archive);
    ArchiveFaultStories.load(archive.cluster);
    archive.cluster.pass(2000);
    archive.write(
        Keyspace.DEFAULT,
        new Transaction(List.of(), List.of(new Step.Increment("later", 1)), List.of(), 0));
    archive.cluster.pass(1000);

    List<String> warnings = new ArrayList<>();
    PointName point =
        archive.reader().choose(Optional.empty(), List.of(), warnings::add).orElseThrow().name();
    assertThat(archive.replay(point)).containsOnlyKeys("later");
    assertThat(point.isComplete()).as("counts for retention").isFalse();
    assertThat(warnings).singleElement().asString().startsWith(NAME + " is not archived yet");
    assertThat(archive.status().latest()).contains(point.time());
    archive.cluster.until("the missing image fires the alert", () -> archive.status().isLate());
    assertThat(archive.status().problem().orElse("")).contains(NAME, "image");
  }

  /** The links of the archiver have a round trip of 200 ms, and it has no copy. */
  static void longRoundTrips(ArchivedCluster archive, int partitions) throws IOException {
    SplitStoryCluster cluster = archive.cluster;
    archive.maxLogBytes = 1 << 30;
    cluster.timing = FarNodeTest.TIMING;
    cluster.sendsFrames = true;
    List<SimulatedMachine> others = startAwayFromTheArchiver(archive, partitions);
    SimulatedMachine far = cluster.members().get(cluster.catalogLeader());
    archive.restoreNext();
    archive.target.health = Health.HANGING;
    archive.put("first", "1");
    cluster.pass(1000);
    for (int key = 0; key < 320; key++)
      cluster.put(cluster.followerBeside(-1), "key-" + key, "1".repeat(50_000), MAJORITY);
    NarrowLink link = new NarrowLink(1L << 30, Duration.ofMillis(100));
    for (SimulatedMachine other : others) {
      cluster.world.network().narrow(other.address(), far.address(), link);
      cluster.world.network().narrow(far.address(), other.address(), link);
    }
    cluster.pass(2000);
    archive.target.health = Health.SOUND;
    archive.awaitPoint();
    long began = cluster.millis();
    PointName point = archive.awaitPoint();
    assertThat(cluster.millis() - began).as("the milliseconds for 16 MB").isLessThan(5000);
    assertThat(archive.replay(point)).hasSize(321);
    assertThat(archive.status().lag())
        .as("the lag counts from the time of the point")
        .isGreaterThan(Duration.ofMillis(500));
  }

  /** The archiver dies a second after its image, long before the next usual round. */
  static void deathAfterAnImage(ArchivedCluster archive) throws IOException {
    SplitStoryCluster cluster = archive.cluster;
    archive.every = Duration.ofSeconds(10);
    archive.minute = Duration.ofSeconds(10);
    cluster.start(1);
    archive.restoreNext();
    ArchiveFaultStories.load(cluster);
    cluster.until(
        "the image is stored",
        () -> archive.folder("images").keySet().stream().anyMatch(file -> file.endsWith("-last")));
    cluster.pass(1300);
    Set<String> images = Set.copyOf(archive.folder("images").keySet());
    cluster.machines().crash(cluster.members().get(cluster.catalogLeader()));
    assertThat(archive.restoreNext()).containsKey("loaded");
    assertThat(archive.folder("images").keySet()).isEqualTo(images);
  }

  static void takeoverOfALongArchive(ArchivedCluster archive) throws IOException {
    List<String> listed = new ArrayList<>();
    archive.minute = Duration.ofMinutes(1);
    archive.cluster.start(1);
    for (int point = 0; point < 20; point++) {
      archive.put("key", "" + point);
      archive.awaitPoint();
    }
    archive.target.onListed = listed::add;
    archive
        .cluster
        .machines()
        .crash(archive.cluster.members().get(archive.cluster.catalogLeader()));
    archive.awaitPoint();
    assertThat(listed).filteredOn(name -> name.contains("/points/")).hasSizeBetween(1, 3);
  }

  static void stopBeforeAPoint(ArchivedCluster archive) throws IOException {
    SplitStoryCluster cluster = archive.cluster;
    archive.every = Duration.ofSeconds(50);
    cluster.start(2);
    putKeys(archive, "1");
    Archive ofFollower =
        cluster.node(cluster.followerBeside(-1)).orElseThrow().actors.archive().orElseThrow();
    Optional<String> problem = cluster.await(then -> ofFollower.lastRound(TIMEOUT, then));
    assertThat(problem).isEmpty();
    assertThat(
            archive.replay(
                archive
                    .reader()
                    .choose(Optional.empty(), List.of(), any -> {})
                    .orElseThrow()
                    .name()))
        .hasSize(8);

    archive.target.health = Health.FULL;
    putKeys(archive, "2");
    problem = cluster.await(then -> ofFollower.lastRound(TIMEOUT, then));
    assertThat(problem).contains("the target fails: no space left");
  }
}
