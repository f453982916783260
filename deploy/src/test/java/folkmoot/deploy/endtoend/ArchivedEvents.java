package folkmoot.deploy.endtoend;

import static folkmoot.deploy.endtoend.ClusterUnderLoad.requireSuccess;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.client.HttpAnswer;
import folkmoot.node.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;

/** Notes points of an archive in a folder, and restores {@link PinnedEvents} from them. */
record ArchivedEvents(LocalClusterExtension ground, Path target, PinnedEvents events) {
  /** A test need not wait long for the next point. */
  static final String FREQUENT_POINTS = "-Dfolkmoot.archive.every=2s";

  /** The archive has so many steps of the events at this time. */
  record Point(Instant time, int steps) {}

  /** The round of the next point may have begun before the last step, so it waits for two. */
  Point awaitPoint() {
    return new Point(awaitPointAfter(awaitProgress()), events.steps());
  }

  /** Returns the time of a new point. */
  Instant awaitProgress() {
    return awaitPointAfter(Instant.now());
  }

  /**
   * Takes the folder away, and waits until the archiver is stuck, so that it takes no cuts. All
   * images must be stored first: one that fails gives the same message, but the cuts go on.
   */
  void interrupt() throws IOException {
    awaitPoint();
    Files.move(target, absentTarget());
    Poll.untilAsserted(() -> assertThat(status().text()).contains("there is no folder"));
  }

  /** Gives the folder back, and waits until the archive has caught up. */
  void resume() throws IOException {
    Files.move(absentTarget(), target);
    awaitProgress();
  }

  private Path absentTarget() {
    return target.resolveSibling("absent");
  }

  private HttpAnswer status() {
    return Http.get(ground.port(1), "/v1/cluster/archive");
  }

  private Instant awaitPointAfter(Instant time) {
    AtomicReference<Instant> latest = new AtomicReference<>();
    Poll.untilAsserted(() -> {
      HttpAnswer answer = status();
      String text = answer.json().path("latest").textValue();
      latest.set(text == null ? null : Instant.parse(text));
      assertThat(latest.get()).as(answer.text()).isAfter(time);
    });
    return latest.get();
  }

  /** The {@code moot} of this version replays the log up to a point, and restores it as a copy. */
  void assertRestoredBy(Path version, Point point) {
    String copy = "copy-" + point.steps();
    String file = ground.file(copy + ".zip").toString();
    String keyspace = "--keyspace=" + events.keyspace();
    requireSuccess(
        ground.mootOfVersion(
            version, "backup", file, "--archive=" + target, "--at=" + point.time(), keyspace));
    requireSuccess(ground.mootOfVersion(version, "restore", file, keyspace + "=" + copy));
    PinnedEvents.assertRestored(ground.port(1), copy, point.steps());
    requireSuccess(ground.moot("keyspace", "drop", copy));
  }

  /** Reads every file that any release has stored. */
  void assertIntact() {
    requireSuccess(ground.moot("archive", target.toString(), "--check"));
  }
}
