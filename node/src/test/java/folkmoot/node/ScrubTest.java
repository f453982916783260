package folkmoot.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Damages files under running nodes, where no request reads them. */
@Tag("slow")
@Tag("long")
class ScrubTest {
  private static final Map<String, String> OFTEN = Map.of("folkmoot.scrub.interval", "1s");
  private static final String MARK = "q8Zx3Lk0Wv7Tn1Ry";
  private static final String VALUE = '"' + MARK + '"';

  @TempDir private Path folder;

  private static void send(LocalNodes nodes, String method, String path, String body) {
    Poll.until(path, () -> nodes.send(method, 0, path, body).statusCode() / 100 == 2);
  }

  /** Changes the marked value in all files of a folder that have it. */
  private void damage(int node, String part, String suffix) throws IOException {
    int damaged = 0;
    try (Stream<Path> files = Files.list(folder.resolve(LocalNodes.id(node)).resolve(part))) {
      for (Path file : files.filter(each -> each.toString().endsWith(suffix)).toList()) {
        int at = Files.readString(file, StandardCharsets.ISO_8859_1).indexOf(MARK);
        if (at < 0) continue;
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
          bytes.seek(at);
          bytes.write('p');
        }
        damaged++;
      }
    }
    assertThat(damaged).isPositive();
  }

  private static boolean counts(LocalNodes nodes, int node, String series, int least) {
    return nodes
        .send("GET", node, "/metrics", "")
        .body()
        .lines()
        .anyMatch(line ->
            line.startsWith(series + " ")
                && Double.parseDouble(line.substring(series.length())) >= least);
  }

  private static String alerts(LocalNodes nodes, int node) {
    return nodes.send("GET", node, "/v1/alerts", "").body();
  }

  @Test
  void nodesWithOtherCopiesRepairTheirLogAndTheirState() throws IOException {
    try (LocalNodes nodes = new LocalNodes(3, folder, Unhurried.with(OFTEN))) {
      send(nodes, "PUT", "/key/cold?w=all", VALUE);
      String equal = "folkmoot_verify_groups_total{outcome=\"equal\"}";
      for (int node = 0; node < 3; node++) {
        int each = node;
        Poll.until("rounds", () -> counts(nodes, each, "folkmoot_scrub_rounds_total", 2));
      }
      Poll.until(
          "copies are compared unasked",
          () -> IntStream.range(0, 3).anyMatch(node -> counts(nodes, node, equal, 1)));
      Poll.until("no alert", () -> alerts(nodes, 0).contains("No copy is known to differ"));

      damage(2, "journal", ".log");
      assertThat(nodes.node(2).awaitRestartAndStop())
          .isInstanceOfSatisfying(
              ExitReason.Planned.class,
              planned -> assertThat(planned.then()).isInstanceOf(ExitReason.Restart.class));
      nodes.start(2);

      nodes.restart(1);
      damage(1, "state", ".sst");
      assertThat(nodes.node(1).awaitRestartAndStop())
          .isInstanceOfSatisfying(
              ExitReason.Planned.class,
              planned -> assertThat(planned.then()).isInstanceOf(ExitReason.StateDamaged.class));

      damage(0, "journal", ".log");
      Poll.until("the last majority stays", () -> alerts(nodes, 0).contains("Nothing was changed"));
    }
  }

  @Test
  void damagedQuorumDataAreReported() throws IOException {
    try (LocalNodes nodes = new LocalNodes(1, folder, OFTEN)) {
      send(nodes, "POST", "/v1/keyspaces", "{\"name\":\"carts\",\"strategy\":\"quorum\"}");
      send(nodes, "PUT", "/v1/keyspaces/carts/keys/cold", VALUE);
      nodes.restart(0);
      damage(0, "quorum", ".sst");
      Poll.until("the alert", () -> alerts(nodes, 0).contains("Only an operator"));
    }
  }

  @Test
  void aVerificationLeavesTheOnlyStateInPlace() throws IOException {
    Map<String, String> withoutLog =
        Map.of("folkmoot.scrub.interval", "1s", "folkmoot.raft.log-retained-entries", "0");
    try (LocalNodes nodes = new LocalNodes(1, folder, withoutLog)) {
      // A start reads the first and the last block into the cache, where no damage reaches them.
      String block = '"' + "x".repeat(15_000) + '"';
      for (String key : List.of("a", "b", "cold", "d", "e"))
        send(nodes, "PUT", "/key/" + key, key.equals("cold") ? VALUE : block);
      nodes.restart(0);
      Poll.until(
          "the log is compacted",
          () -> counts(nodes, 0, "folkmoot_raft_compactions_total{group=\"default.1.0\"}", 1));
      damage(0, "state", ".sst");
      Poll.until(
          "no hash",
          () ->
              nodes
                  .send("POST", 0, "/v1/keyspaces/default/verify?timeout=1000", "")
                  .body()
                  .contains("\"node-1\":null"));
      Poll.until("the alert", () -> alerts(nodes, 0).contains("Nothing was changed"));
    }
  }

  @Test
  void theOnlyLogIsReportedAndServesOn() throws IOException {
    try (LocalNodes nodes = new LocalNodes(1, folder, OFTEN)) {
      send(nodes, "PUT", "/key/cold", VALUE);
      damage(0, "journal", ".log");
      Poll.until("the alert", () -> alerts(nodes, 0).contains("Nothing was changed"));
      assertThat(nodes.send("GET", 0, "/key/cold", "").body()).contains(MARK);
    }
  }
}
