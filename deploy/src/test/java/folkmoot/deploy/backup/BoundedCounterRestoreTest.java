package folkmoot.deploy.backup;

import static folkmoot.node.Poll.PATIENCE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.deploy.StubNode;
import folkmoot.deploy.StubNode.Answer;
import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.backup.ExportKind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The rights of a bounded counter belong to one node, so it matters where a restore writes. */
class BoundedCounterRestoreTest {
  private static final Answer OK = new Answer(200, "{}");
  private static final Answer OVERSELL =
      new Answer(409, "{\"code\":\"oversell\",\"error\":\"Insufficient rights\"}");

  private StubNode first;
  private StubNode second;
  private ClusterAccess cluster;

  @BeforeEach
  void start() throws IOException {
    first = new StubNode(asked -> OK);
    second = new StubNode(asked -> OK);
    cluster =
        new ClusterAccess(
            List.of(first.as("n1", Path.of("")), second.as("n2", Path.of(""))), PATIENCE);
  }

  @AfterEach
  void stop() {
    cluster.close();
    first.close();
    second.close();
  }

  private void write(String update) {
    try (PartitionWriter writer = new PartitionWriter(cluster, "carts", 0, ExportKind.CRDT)) {
      writer.write(List.of(new BackupRecord("k", "bounded_counter", update.getBytes(UTF_8), 0)));
      writer.finish();
    }
  }

  private static List<String> updates(StubNode node) {
    return node.asked().stream()
        .filter(asked -> asked.method().equals("POST"))
        .map(StubNode.Asked::body)
        .toList();
  }

  @Test
  void theFirstNodeGetsTheRightsWhoeverLedTheKeyspaceBefore() {
    first.play(asked ->
        asked.path().endsWith("/shop")
            ? new Answer(200, "{\"groups\":[{\"leader\":\"n2\"}]}")
            : OK);
    cluster.turnTo("shop", 0);
    cluster.turnTo("carts", 0);

    write("increment");

    assertThat(updates(first)).containsExactly("increment");
    assertThat(updates(second)).isEmpty();
  }

  @Test
  void aDecrementFindsTheNodeWithTheRights() {
    first.play(asked -> OVERSELL);

    write("decrement");

    assertThat(updates(second)).containsExactly("decrement");
  }

  @Test
  void aDecrementFailsIfNoNodeHasTheRights() {
    first.play(asked -> OVERSELL);
    second.play(asked -> OVERSELL);

    assertThatThrownBy(() -> write("decrement")).hasMessageContaining("Insufficient rights");
  }
}
