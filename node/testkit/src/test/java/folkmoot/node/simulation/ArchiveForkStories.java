package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.node.archive.ArchiveReader;
import folkmoot.node.archive.PointName;
import folkmoot.node.simulation.machine.SimulatedMachine;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Starts a trial from copies of the disks. It is a second simulated cluster with the same seed,
 * which does the same up to the copy, and then writes into the target of the first.
 */
final class ArchiveForkStories {
  private ArchiveForkStories() {}

  private static void start(ArchivedCluster archive) throws IOException {
    archive.minute = Duration.ofSeconds(3);
    archive.cluster.start(1);
    archive.put("shared", "1");
    archive.restoreNext();
  }

  private static void together(int millis, ArchivedCluster... clusters) {
    for (int passed = 0; passed < millis; passed += 50)
      for (ArchivedCluster each : clusters) each.cluster.pass(50);
  }

  private static void replaceArchiver(ArchivedCluster archive) {
    archive
        .cluster
        .machines()
        .crash(archive.cluster.members().get(archive.cluster.catalogLeader()), 1000);
  }

  private static long historyOf(ArchivedCluster archive) {
    String problem = archive.status().problem().orElse("");
    assertThat(problem).contains("the archive is forked");
    assertThat(archive.status().isLate()).as("the alert").isTrue();
    return Long.parseLong(problem.replaceAll(".* ", ""));
  }

  private static Map<String, String> restore(ArchivedCluster archive, ArchivedCluster of)
      throws IOException {
    ArchiveReader reader = archive.reader(historyOf(of));
    reader.check(done -> {});
    return archive.replay(
        reader.choose(Optional.empty(), List.of(), any -> {}).orElseThrow().name());
  }

  /**
   * @param sharesTerm production gets a new archiver at the same time, and in the same term
   */
  static void trial(ArchivedCluster production, boolean sharesTerm) throws IOException {
    try (ArchivedCluster trial = production.twin()) {
      trial.keep = Duration.ofMillis(1);
      start(production);
      start(trial);
      Set<String> ofProduction = Set.copyOf(production.folder("points").keySet());
      if (!sharesTerm) {
        production.put("production", "0");
        together(4000, production);
      } else replaceArchiver(production);
      trial.cluster.members().forEach(machine -> trial.cluster.machines().crash(machine, 20));
      trial.writeTo(production.target);
      together(4000, production, trial);
      production.put("production", "1");
      trial.put("trial", "1");
      together(3000, production, trial);
      // The next Raft term of production may be that of the trial.
      replaceArchiver(production);
      together(4000, production, trial);
      production.put("production", "2");
      together(2000, production, trial);

      assertThat(production.folder("points").keySet()).containsAll(ofProduction);
      assertThatThrownBy(production::reader).hasMessageContaining("--history must name");
      assertThat(restore(production, production))
          .isEqualTo(Map.of("shared", "1", "production", "2"));
      assertThat(restore(production, trial)).isEqualTo(Map.of("shared", "1", "trial", "1"));
    }
    ArchiveReader kept = production.reader(historyOf(production));
    Instant now = Instant.ofEpochMilli(production.cluster.millis());
    assertThatThrownBy(() -> kept.endFork(now)).hasMessageContaining("stop its cluster");
    assertThat(kept.endFork(now.plusSeconds(600))).isNotEmpty();
    production.cluster.pass(3000);
    assertThat(production.status().problem()).isEmpty();
    production.reader().check(done -> {});
    for (PointName point : production.reader().points())
      assertThat(production.replay(point)).doesNotContainKey("trial");
  }

  /** The trial begins after the last point of production, so its claim shows no fork at first. */
  static void trialOfAnIdleCluster(ArchivedCluster production) throws IOException {
    try (ArchivedCluster trial = production.twin()) {
      start(production);
      start(trial);
      Set<String> ofProduction = Set.copyOf(production.folder("points").keySet());
      trial.keep = Duration.ofMillis(1);
      trial.cluster.members().forEach(machine -> trial.cluster.machines().crash(machine, 20));
      trial.writeTo(production.target);
      together(5000, production, trial);
      assertThat(production.folder("points").keySet()).containsAll(ofProduction);
    }
  }

  /**
   * Production archives a further key, and is lost before the trial starts.
   *
   * @param diesFirst the first archiver of the trial dies before it has stored a point
   */
  static void trialAfterALoss(ArchivedCluster production, boolean diesFirst) throws IOException {
    try (ArchivedCluster trial = production.twin()) {
      trial.keep = Duration.ofMillis(1);
      RefusedPoints refused = new RefusedPoints(trial);
      start(production);
      start(trial);
      production.put("production", "1");
      production.restoreNext();
      long history = production.reader().points().getLast().id().term();
      Set<String> ofProduction = Set.copyOf(production.folder("points").keySet());
      production
          .cluster
          .members()
          .forEach(each -> production.cluster.machines().crash(each, 600_000));

      trial.cluster.members().forEach(machine -> trial.cluster.machines().crash(machine, 20));
      trial.writeTo(production.target);
      if (diesFirst) refused.replaceArchiverAtItsNextPoint();
      trial.cluster.until(
          "the trial stores a point",
          () -> !ofProduction.containsAll(production.folder("points").keySet()));
      assertThatThrownBy(production::reader).hasMessageContaining("--history must name");

      together(1000, production, trial);
      trial.put("trial", "1");
      together(6000, production, trial);
      assertThat(production.folder("points").keySet()).containsAll(ofProduction);
      assertThat(restore(production, trial)).isEqualTo(Map.of("shared", "1", "trial", "1"));
      assertThat(production.replay(production.reader(history).points().getLast()))
          .isEqualTo(Map.of("shared", "1", "production", "1"));
    }
  }

  /** The trial has claimed its term, and the target refuses its points. */
  static void trialWithoutPoints(ArchivedCluster production) throws IOException {
    try (ArchivedCluster trial = production.twin()) {
      trial.keep = Duration.ofMillis(1);
      RefusedPoints refused = new RefusedPoints(trial);
      start(production);
      start(trial);
      production.put("production", "1");
      production.restoreNext();
      Set<String> ofProduction = Set.copyOf(production.folder("points").keySet());
      production
          .cluster
          .members()
          .forEach(each -> production.cluster.machines().crash(each, 600_000));
      trial.cluster.members().forEach(machine -> trial.cluster.machines().crash(machine, 20));
      trial.writeTo(production.target);
      refused.isOn = true;
      together(7000, production, trial);
      assertThat(production.folder("points").keySet()).isEqualTo(ofProduction);
    }
  }

  /** Two archivers in a row die during an upload, and the first of the uploads arrives late. */
  static void latePoint(ArchivedCluster archive) throws IOException {
    RefusedPoints refused = new RefusedPoints(archive);
    start(archive);
    refused.replaceArchiverAtItsNextPoint();
    refused.replaceArchiverAtItsNextPoint();
    archive.restoreNext();
    Map.Entry<String, byte[]> late = refused.files.firstEntry();
    archive.target.put(late.getKey(), late.getValue());
    assertThat(archive.reader().points()).anyMatch(point -> late.getKey().endsWith(point.file()));
  }

  /** The archiver is replaced while all disks are too full to take the name of a point. */
  static void fullDisks(ArchivedCluster archive) throws IOException {
    start(archive);
    archive.put("last", "1");
    archive.cluster.members().forEach(machine -> machine.disk().showAtMost(500_000));
    archive.cluster.pass(10_000);
    replaceArchiver(archive);
    archive.cluster.members().forEach(machine -> machine.disk().showAtMost(Long.MAX_VALUE));
    assertThat(archive.restoreNext()).containsKey("last");
    archive.reader().check(done -> {});
  }

  /** Lets the target refuse the points of a cluster, and keeps them. */
  private static final class RefusedPoints {
    final NavigableMap<String, byte[]> files = new TreeMap<>();
    boolean isOn;
    private final ArchivedCluster archive;

    RefusedPoints(ArchivedCluster archive) {
      this.archive = archive;
      archive.beforePut =
          (name, content) -> {
            if (!isOn || !name.contains("/points/")) return;
            files.put(name, content);
            throw new IOException("no answer");
          };
    }

    void replaceArchiverAtItsNextPoint() {
      int before = files.size();
      isOn = true;
      archive.cluster.until("a point is refused", () -> files.size() > before);
      replaceArchiver(archive);
      // A call outlives its node.
      archive.cluster.pass(10);
      isOn = false;
    }
  }

  /**
   * The command that ends the fork has a wrong clock, and so overlooks that the trial still runs.
   */
  static void endedTooSoon(ArchivedCluster production) throws IOException {
    try (ArchivedCluster trial = production.twin()) {
      start(production);
      start(trial);
      trial.cluster.members().forEach(machine -> trial.cluster.machines().crash(machine, 20));
      trial.writeTo(production.target);
      together(6000, production, trial);
      Instant muchLater = Instant.ofEpochMilli(production.cluster.millis()).plusSeconds(600);
      assertThat(production.reader(historyOf(production)).endFork(muchLater)).isNotEmpty();
      trial.put("trial", "1");
      production.put("production", "1");
      together(6000, production, trial);

      assertThatThrownBy(production::reader).hasMessageContaining("--history must name");
      assertThat(restore(production, production))
          .isEqualTo(Map.of("shared", "1", "production", "1"));
    }
  }

  /**
   * The target has lost all files, and with them the claim by which a trial would notice
   * production.
   */
  static void lostClaim(ArchivedCluster archive) throws IOException {
    start(archive);
    Set<String> claims = Set.copyOf(archive.folder("terms").keySet());
    archive.target.contents.clear();
    archive.cluster.pass(3000);
    assertThat(archive.folder("terms").keySet()).isNotEmpty().isSubsetOf(claims);
  }

  /**
   * The trial first has a target of its own, in which it goes through another term.
   *
   * @param sharesTerm production goes through a term with the same number
   */
  static void trialWithAPast(ArchivedCluster production, boolean sharesTerm) throws IOException {
    try (ArchivedCluster trial = production.twin()) {
      start(production);
      start(trial);
      if (sharesTerm) replaceArchiver(production);
      replaceArchiver(trial);
      together(3000, production, trial);
      production.put("production", "1");
      for (int times = 0; times < 40; times++) {
        trial.put("trial", "1");
        trial.cluster.pass(300);
      }
      trial.cluster.members().forEach(machine -> trial.cluster.machines().crash(machine, 20));
      trial.writeTo(production.target);
      together(6000, production, trial);

      assertThatThrownBy(production::reader).hasMessageContaining("--history must name");
      assertThat(restore(production, production))
          .isEqualTo(Map.of("shared", "1", "production", "1"));
      assertThat(restore(production, trial)).isEqualTo(Map.of("shared", "1", "trial", "1"));
    }
  }

  /** The archiver is cut off. It finds the claim of the next one before it steps down. */
  static void deposedArchiver(ArchivedCluster archive) throws IOException {
    SplitStoryCluster cluster = archive.cluster;
    cluster.timing = FarNodeTest.TIMING;
    cluster.start(1);
    archive.restoreNext();
    SimulatedMachine leader = cluster.members().get(cluster.catalogLeader());
    for (SimulatedMachine other : cluster.members()) {
      if (other.equals(leader)) continue;
      cluster.world.network().cut(leader.address(), other.address());
      cluster.world.network().cut(other.address(), leader.address());
    }
    cluster.pass(12_000);
    assertThat(archive.folder("terms").keySet())
        .hasSizeGreaterThan(1)
        .noneMatch(file -> file.endsWith("-fork"));
  }
}
