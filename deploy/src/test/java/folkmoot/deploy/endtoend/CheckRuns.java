package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.deploy.cluster.NodeProcess;
import folkmoot.deploy.cluster.ProcessIdentity;
import folkmoot.deploy.endtoend.LocalClusterExtension.Said;
import folkmoot.node.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

/** Runs {@code moot check} on the cluster of a test. */
final class CheckRuns {
  private CheckRuns() {}

  /** It finds no violation while the cluster is killed, paused and cut. */
  static void assertPromisesAreKept(LocalClusterExtension ground) throws IOException {
    Path folder;
    JsonNode result;
    int seconds = 12;
    // A slower machine needs longer for the same work. No run may find a violation.
    do {
      assertThat(seconds).as("seconds for enough work").isLessThan(100);
      folder = ground.file("honest-" + seconds);
      Said said =
          check(
              ground,
              folder,
              "--seconds",
              "" + seconds,
              "--nemesis",
              "partition,kill,pause,throttle");
      assertThat(said.code()).as(said.toString()).isZero();
      result = said.json();
      assertThat(result.get("violations").asInt()).isZero();
      assertThat(result.get("unknown").asInt()).isZero();
      seconds *= 2;
    } while (!isEnoughWork(result));
    allLevelsAreJudged(result);
    assertThat(Files.readString(folder.resolve("check.html")))
        .contains("<canvas")
        .contains("\"kind\":\"partition\"")
        .doesNotContain("@DATA@");
    judgedAgain(ground, folder, "history.jsonl", result);
    judgedAgain(ground, folder, "history.edn", result);
    interrupted(ground, ground.file("interrupted"));
  }

  private static boolean isEnoughWork(JsonNode result) {
    return result.get("operations").asInt() > 500
        && result.get("overlapped").asInt() > 50
        && result.get("faultsByKind").size() == 4
        && result.get("levels").findValues("answered").stream()
            .allMatch(count -> count.asInt() >= 5);
  }

  private static void allLevelsAreJudged(JsonNode result) {
    List<String> levels = new ArrayList<>();
    result
        .get("levels")
        .properties()
        .forEach(level -> {
          levels.add(level.getKey());
          assertThat(level.getValue().get("answered").asInt())
              .as("%s", level)
              .isLessThanOrEqualTo(level.getValue().get("asked").asInt());
        });
    assertThat(levels)
        .containsExactly(
            "bounded_staleness",
            "causal",
            "consistent_prefix",
            "eventual",
            "monotonic_reads",
            "read_your_writes",
            "sequential",
            "session",
            "strong");
    List<String> promises = new ArrayList<>();
    result.get("verdicts").forEach(verdict -> promises.add(verdict.get("promise").asText()));
    assertThat(promises)
        .containsExactly(
            "linearizable",
            "causal",
            "sequential",
            "bounded_staleness",
            "read_your_writes",
            "monotonic_reads",
            "monotonic_writes",
            "writes_follow_reads",
            "written",
            "convergence");
  }

  /** Ctrl-C in the middle of a trouble: it is put right, and what was seen is judged. */
  private static void interrupted(LocalClusterExtension ground, Path folder) throws IOException {
    LocalClusterExtension.Command command =
        ground.start(
            Map.of(),
            "check",
            "--json",
            "--out=" + folder,
            "--fault-interval=300",
            "--fault-duration=60000",
            "--nemesis=pause");
    Poll.until(
        "a node is paused", () -> ground.cluster().nodes().stream().anyMatch(CheckRuns::isPaused));
    ProcessIdentity check = ProcessIdentity.of(command.process().pid()).orElseThrow();
    assertThat(signal(check)).isTrue();
    Said said = LocalClusterExtension.await(command);
    assertThat(said.code()).as(said.toString()).isEqualTo(130);
    assertThat(said.json().get("violations").asInt()).isZero();
    assertThat(folder.resolve("check.html")).exists();
    assertThat(ground.cluster().nodes()).noneMatch(CheckRuns::isPaused);
  }

  private static boolean signal(ProcessIdentity process) throws IOException {
    try {
      return process.signal("INT");
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private static boolean isPaused(ClusterNode node) {
    return new NodeProcess(node).state() == NodeProcess.State.PAUSED;
  }

  private static void judgedAgain(
      LocalClusterExtension ground, Path folder, String history, JsonNode before) {
    Said said =
        check(ground, folder.resolve("again"), "--history", folder.resolve(history).toString());
    assertThat(said.code()).as(said.toString()).isZero();
    for (String count : new String[] {"operations", "faults", "overlapped", "unknownOutcomes"}) {
      assertThat(said.json().get(count)).as(count).isEqualTo(before.get(count));
    }
  }

  /**
   * Returns the result of a check with more than so many operations. A slower machine needs longer
   * for them, and no run may find a violation.
   */
  static JsonNode passedWithMoreThan(
      int operations, int firstSeconds, IntFunction<Said> checkForSeconds) {
    for (int seconds = firstSeconds; ; seconds *= 2) {
      assertThat(seconds).as("seconds for enough work").isLessThan(100);
      Said said = checkForSeconds.apply(seconds);
      assertThat(said.code()).as(said.toString()).isZero();
      if (said.json().get("operations").asInt() > operations) return said.json();
    }
  }

  /** {@code moot check} with frequent faults. */
  static Said check(LocalClusterExtension ground, Path folder, String... words) {
    List<String> line = new ArrayList<>(List.of("check", "--json", "--out", folder.toString()));
    line.addAll(List.of(words));
    if (line.stream().anyMatch(word -> word.startsWith("--nemesis")))
      line.add("--fault-interval=700");
    return ground.moot(line.toArray(String[]::new));
  }
}
