package folkmoot.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes hold the first format, and release it one after the other. */
@Tag("slow")
@Tag("long")
class HeldClusterTest {
  private static final String SCAN_OF_FORMAT_9 = "/v1/keyspaces/default/keys?reverse=true";

  @Test
  void theLastMemberWithTheSettingHoldsTheFormatAlsoWhileItIsDown(@TempDir Path folder)
      throws IOException {
    try (LocalNodes nodes = LocalNodes.unstarted(3, folder, Map.of())) {
      for (int node = 0; node < 3; node++) nodes.node(node).start(Map.of("MAX_FORMAT", 1));
      for (int node = 0; node < 3; node++) nodes.node(node).awaitReady();
      Poll.until("reports, which format 1 lacks", () -> hasReportOfAPeer(nodes));
      assertThat(nodes.send("DELETE", 0, "/v1/cluster/nodes/node-3", "").body())
          .contains("This needs format 5, but the format is held at 1", "not_all_updated");

      nodes.restart(0);
      nodes.restart(1);
      Poll.until("one holder", () -> heldBy(nodes).equals("[\"node-3\"]"));
      nodes.stop(2);
      Poll.until(
          "the refusal",
          () ->
              nodes.send("GET", 0, SCAN_OF_FORMAT_9, "").body().contains("restart node-3 without"));
      assertThat(nodes.status(0).at("/format/wayBackOpen").asBoolean()).isTrue();

      nodes.start(2);
      Poll.until(
          "the release", () -> nodes.send("GET", 0, SCAN_OF_FORMAT_9, "").statusCode() == 200);
      assertThat(heldBy(nodes)).isEqualTo("[]");
    }
  }

  private static String heldBy(LocalNodes nodes) {
    return nodes.status(0).at("/format/heldBy").toString();
  }

  private static boolean hasReportOfAPeer(LocalNodes nodes) {
    try {
      JsonNode view = new ObjectMapper().readTree(nodes.send("GET", 0, "/v1/cluster", "").body());
      return view.at("/nodes/1/reportAgeMs").isNumber();
    } catch (IOException invalid) {
      throw new UncheckedIOException(invalid);
    }
  }
}
