package folkmoot.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three new nodes pin the oldest format, and two of them unpin it. */
@Tag("slow")
@Tag("long")
class HeldClusterTest {

  @Test
  void aNewClusterHasAllFeaturesAlsoWithAPinnedMemberDown(@TempDir Path folder) throws IOException {
    try (LocalNodes nodes = LocalNodes.unstarted(3, folder, Map.of())) {
      for (int node = 0; node < 3; node++) nodes.node(node).start(Map.of("MAX_FORMAT", 20));
      for (int node = 0; node < 3; node++) nodes.node(node).awaitReady();
      nodes.restart(1);
      Poll.until("two pins", () -> heldBy(nodes, 1).equals("[\"node-1\",\"node-3\"]"));
      nodes.stop(2);
      nodes.restart(0);

      Poll.until("the pin of the node that is down", () -> heldBy(nodes, 1).equals("[\"node-3\"]"));
      assertThat(nodes.status(1).at("/format/inUse").asInt()).isEqualTo(20);
      assertThat(nodes.status(1).at("/format/wayBackOpen").asBoolean()).isTrue();
      assertThat(nodes.send("GET", 1, "/metrics", "").body())
          .containsPattern("folkmoot_format_in_use\\S* 20")
          .containsPattern("folkmoot_format_held_at\\S* 20");
      String lock = "{\"owner\":\"ann\",\"ttlMs\":60000}";
      assertThat(nodes.send("PUT", 0, "/v1/locks/door?timeout=30000", lock).statusCode())
          .isEqualTo(200);
      assertThat(
              nodes
                  .send("GET", 0, "/v1/keyspaces/default/keys?from=a&timeout=30000", "")
                  .statusCode())
          .isEqualTo(200);
    }
  }

  private static String heldBy(LocalNodes nodes, int node) {
    return nodes.status(node).at("/format/heldBy").toString();
  }
}
