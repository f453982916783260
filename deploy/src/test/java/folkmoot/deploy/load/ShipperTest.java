package folkmoot.deploy.load;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.StubNode;
import folkmoot.deploy.client.RetryingClient;
import folkmoot.deploy.cluster.ClusterNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShipperTest {
  @TempDir Path home;

  @Test
  void linesThatHaveTimedOutGoToTheNextNode() throws IOException {
    String late = "{\"id\":0,\"status\":504}\n{\"id\":1,\"status\":504}\n";
    try (StubNode sick = new StubNode(asked -> new StubNode.Answer(200, late));
        StubNode sound = StubNode.answering("ok")) {
      List<ClusterNode> nodes = List.of(sick.as("node-1", home), sound.as("node-2", home));
      try (RetryingClient client =
          new RetryingClient(nodes, 0, Duration.ofMinutes(1), "load", perhapsApplied -> {})) {
        assertThat(
                new Shipper(Destination.DEFAULT, client).refusedOf(List.of(part("a"), part("b"))))
            .isEmpty();
      }
      assertThat(sick.asked()).extracting(StubNode.Asked::path).containsExactly("/v1/multi");
      assertThat(sound.asked()).hasSize(2);
    }
  }

  private static List<Line> part(String key) {
    return List.of(new Line(1, key, new byte[] {'1'}), new Line(2, key + key, new byte[] {'2'}));
  }
}
