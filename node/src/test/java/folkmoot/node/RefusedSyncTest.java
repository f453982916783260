package folkmoot.node;

import static folkmoot.node.journal.FolderSyncs.refusalOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.node.journal.FolderSyncs;
import folkmoot.node.memory.MemoryEngine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * A refused sync in the data folder stops a node with one line, and one at its archive does not.
 */
@Tag("slow")
@Tag("long")
class RefusedSyncTest {
  @RegisterExtension final FolderSyncs syncs = new FolderSyncs();
  @TempDir Path data;
  private InProcessNode node;

  @BeforeEach
  void describe() {
    node =
        new InProcessNode(
            Map.of(
                "NODE_ID",
                "node-1",
                "PORT",
                FreePorts.row(1),
                "DATA_DIR",
                data.toString(),
                "folkmoot.gateway.default-timeout",
                "30s"),
            List.of(new MemoryEngine()),
            NodeRules.STANDARD);
  }

  @AfterEach
  void stop() {
    node.stop();
  }

  /** The node may end before it answers. */
  private void sendLast(String method, String path, String body) {
    try {
      node.send(method, path, body);
    } catch (UncheckedIOException cut) {
      node.awaitEnd();
    }
  }

  private void assertStopsFor(Path folder) {
    Poll.until(node::log, () -> !node.lives());
    assertThat(node.awaitEnd())
        .isInstanceOfSatisfying(
            ExitReason.Failed.class,
            failed ->
                assertThat(failed.cause().orElseThrow()).hasMessageMatching(refusalOf(folder)));
  }

  @Test
  void theStartIsRefused() {
    syncs.fail(data, new AccessDeniedException(data.toString()));
    assertThat(node.start().awaitStart()).isFalse();
    assertThatThrownBy(node::awaitEnd).cause().hasMessageMatching(refusalOf(data));
  }

  @Test
  void aPlugInIsNotJustLeftOut() {
    syncs.refuse(data.resolve("plugins"));
    assertThat(node.start().awaitStart()).isFalse();
    assertStopsFor(data.resolve("plugins"));
  }

  @Test
  void theNextSegmentOfTheJournalStopsTheNode() {
    node.start(
            Map.of(
                "folkmoot.journal.segment-bytes", "64 KiB",
                "folkmoot.journal.batch-bytes", "64 KiB"))
        .awaitReady();
    syncs.refuse(data.resolve("journal"));
    for (String key : List.of("a", "b"))
      sendLast("PUT", "/key/" + key, '"' + "x".repeat(40_000) + '"');
    assertStopsFor(data.resolve("journal"));
  }

  @Test
  void theFirstQuorumKeyspaceStopsTheNode() {
    node.start().awaitReady();
    syncs.refuse(data);
    sendLast("POST", "/v1/keyspaces", "{\"name\":\"carts\",\"strategy\":\"quorum\"}");
    assertStopsFor(data);
  }

  @Test
  void anArchiveFailsOnlyItsWrites(@TempDir Path archive) {
    syncs.fail(archive, new IOException("Invalid argument"));
    node.start(Map.of("ARCHIVE", archive.toString(), "folkmoot.archive.every", "1s")).awaitReady();
    Poll.untilAsserted(() -> assertThat(node.log()).containsPattern(refusalOf(archive)));
    assertThat(node.send("PUT", "/key/a", "1").statusCode()).isEqualTo(200);
  }
}
