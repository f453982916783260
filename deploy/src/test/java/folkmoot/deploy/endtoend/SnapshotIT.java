package folkmoot.deploy.endtoend;

import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.node.InProcessNode;
import folkmoot.node.Poll;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A node is away while the others let go of the part of the log that it lacks: it comes back by a
 * snapshot, and has what they have.
 */
@Tag("long")
class SnapshotIT {
  private static final String GROUP = "group=\"default.1.0\"";
  private static final int KEYS = 60;
  private static final String LARGE = "x".repeat(200_000);

  /** They keep next to nothing for others, so that little has to be written. */
  @RegisterExtension
  static final LocalClusterExtension ground =
      LocalClusterExtension.unhurried(
          3,
          "-Dfolkmoot.raft.log-retained-entries=5",
          "-Dfolkmoot.raft.log-spare-bytes=64KiB",
          "-Dfolkmoot.journal.segment-bytes=1MiB",
          "-Dfolkmoot.journal.batch-bytes=1MiB");

  @Test
  void whoLacksWhatIsCompactedCatchesUpByASnapshot() {
    List<InProcessNode> nodes = ground.startInThisJvm(3);
    write(nodes.get(0), 0);
    InProcessNode away =
        nodes.stream().filter(node -> node.role().equals("follower")).findFirst().orElseThrow();
    InProcessNode here = nodes.stream().filter(node -> node != away).findFirst().orElseThrow();
    away.crash();
    long had = number(here, "commitIndex");

    long written = 0;
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    while (logBegin(here) <= had || logBegin(other(nodes, away, here)) <= had) {
      assertThat(System.nanoTime()).as("the log is let go of in time").isLessThan(deadline);
      write(here, ++written);
    }
    away.start().awaitReady();
    long committed = number(here, "commitIndex");
    Poll.until(away::toString, () -> number(away, "appliedIndex") >= committed);

    assertThat(away.log()).contains("default.1.0: fetches a snapshot through");
    assertThat(number(away, "totalKeys")).isEqualTo(number(here, "totalKeys"));
    for (int key = 0; key < KEYS; key++) {
      JsonNode there = read(here, key);
      assertThat(read(away, key).path("value")).isEqualTo(there.path("value"));
      assertThat(read(away, key).path("version")).isEqualTo(there.path("version"));
    }
    metricsTellOfIt(away, List.of(here, other(nodes, away, here)));
    other(nodes, away, here).crash();
    Poll.untilAsserted(() -> write(away, -1));
  }

  private static void metricsTellOfIt(InProcessNode fetched, List<InProcessNode> others) {
    for (String each : List.of("installed_total", "fetched_bytes_total")) {
      assertThat(metric(fetched, "folkmoot_snapshot_" + each)).as(each).isPositive();
    }
    assertThat(metric(fetched, "folkmoot_snapshot_installation_seconds_sum")).isPositive();
    assertThat(metric(fetched, "folkmoot_raft_first_index")).isGreaterThan(1);
    // Which of them has sent it is theirs to choose; and it hears last that all has come.
    for (String each : List.of("sent_total", "sent_bytes_total")) {
      Poll.until(
          () -> each + " of " + others,
          () ->
              others.stream().mapToDouble(node -> metric(node, "folkmoot_snapshot_" + each)).sum()
                  > 0);
    }
    for (InProcessNode node : others) {
      assertThat(metric(node, "folkmoot_raft_compactions_total")).isPositive();
    }
  }

  /** The sample of the group that is written to. */
  private static double metric(InProcessNode node, String sample) {
    String text = Http.get(node.port(), "/metrics").text();
    return text.lines()
        .filter(line -> line.startsWith(sample + "{") && line.contains(GROUP))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
        .sum();
  }

  private static InProcessNode other(
      List<InProcessNode> nodes, InProcessNode one, InProcessNode two) {
    return nodes.stream().filter(node -> node != one && node != two).findFirst().orElseThrow();
  }

  private static void write(InProcessNode node, long round) {
    int key = (int) Math.floorMod(round, (long) KEYS);
    String value = "\"%d %s\"".formatted(round, round > 0 ? LARGE : "");
    HttpAnswer put = Http.put(node.port(), "/key/key-" + key, value);
    assertThat(put.status()).as(put.text()).isEqualTo(200);
  }

  /** What this node itself has. */
  private static JsonNode read(InProcessNode node, int key) {
    JsonNode answer = Http.get(node.port(), "/key/key-" + key + "?consistency=eventual").json();
    assertThat(answer.path("servedBy").asText(node.id())).isEqualTo(node.id());
    return answer;
  }

  private static long logBegin(InProcessNode node) {
    return number(node, "commitIndex") - number(node, "logLength");
  }

  private static long number(InProcessNode node, String field) {
    return Http.status(node.port()).map(status -> status.path(field).asLong(-1)).orElse(-1L);
  }
}
