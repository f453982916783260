package folkmoot.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The members of a PBFT group show what they execute, and who of them lies. */
@Tag("slow")
@Tag("long")
class PbftMetricsTest {
  static final String PREFIX = "folkmoot_pbft_";

  private static final String GROUP = "ledger.2.0";

  /** The fewest that can have a PBFT keyspace. */
  private static final int NODES = 4;

  /** So many members have executed whatever a client is told. */
  private static final int BELIEVED = 2;

  private static final int WRITES = 20;

  @TempDir Path folder;

  @Test
  void eachMetricInTheDocumentationIsThereAndMoves() throws IOException {
    try (LocalNodes nodes = new LocalNodes(NODES, folder)) {
      create(nodes);
      SortedSet<String> promised = MetricsTest.promised();
      promised.removeIf(each -> !each.startsWith(PREFIX));
      for (int node = 0; node < NODES; node++) {
        int member = node;
        Poll.until("member " + member, () -> there(nodes, member).equals(promised));
      }
      for (int i = 0; i < WRITES; i++) write(nodes, 0, "k" + i);
      assertThat(sum(nodes, "operations_executed_total")).isGreaterThanOrEqualTo(BELIEVED * WRITES);
      Poll.until("batches", () -> sum(nodes, "batches_executed_total") >= BELIEVED);
      Poll.until("a latency", () -> sum(nodes, "execution_latency_seconds_count") > 0);
      theOthersReplaceAPrimaryThatLies(nodes);
    }
  }

  private static void create(LocalNodes nodes) {
    String ledger = "{\"name\":\"ledger\",\"strategy\":\"pbft\"}";
    HttpResponse<String> answer = nodes.send("POST", 0, "/v1/keyspaces?timeout=30000", ledger);
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(201);
  }

  private static void theOthersReplaceAPrimaryThatLies(LocalNodes nodes) {
    int primary = (int) shown(nodes, 0, "view") % NODES;
    int other = (primary + 1) % NODES;
    double view = shown(nodes, other, "view");
    double changes = shown(nodes, other, "view_changes_total");
    String lie =
        "{\"kind\":\"byzantine\",\"mode\":\"lie\",\"groups\":[[\"%s\"]],\"durationSeconds\":600}"
            .formatted(LocalNodes.id(primary));
    assertThat(nodes.send("POST", primary, "/v1/faults", lie).statusCode()).isEqualTo(201);
    write(nodes, other, "k");
    Poll.until("a view", () -> shown(nodes, other, "view") > view);
    Poll.until("a view change", () -> shown(nodes, other, "view_changes_total") > changes);
    String liar = LocalNodes.id(primary);
    Poll.until("a lie", () -> shown(nodes, other, "invalid_messages_total", "peer", liar) > 0);
    Exposition once = nodes.metrics(other, GROUP);
    assertThat(once.sum(PREFIX + "invalid_messages_total"))
        .as("nobody else is accused")
        .isEqualTo(once.sum(PREFIX + "invalid_messages_total", "peer", liar));
  }

  private static SortedSet<String> there(LocalNodes nodes, int node) {
    SortedSet<String> there = new TreeSet<>(nodes.metrics(node).families().keySet());
    there.removeIf(each -> !each.startsWith(PREFIX));
    return there;
  }

  private static void write(LocalNodes nodes, int node, String key) {
    String path = "/v1/keyspaces/ledger/keys/" + key;
    Poll.until(key, () -> nodes.send("PUT", node, path, "1").statusCode() == 200);
  }

  private static double shown(LocalNodes nodes, int node, String name, String... labels) {
    return nodes.metrics(node, GROUP).sum(PREFIX + name, labels);
  }

  private static double sum(LocalNodes nodes, String name) {
    return IntStream.range(0, NODES).mapToDouble(node -> shown(nodes, node, name)).sum();
  }
}
