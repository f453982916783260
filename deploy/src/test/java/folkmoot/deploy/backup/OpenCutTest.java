package folkmoot.deploy.backup;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.StubNode;
import folkmoot.deploy.StubNode.Answer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OpenCutTest {
  /** Renewals go the same way as the close. */
  @ParameterizedTest
  @CsvSource({"200,0", "410,1", "429,1", "502,1", "503,1"})
  void theNextNodeIsAskedUnlessTheFirstConfirms(int status, int requestsOfNext) throws IOException {
    try (StubNode first = new StubNode(asked -> new Answer(status, "{}"));
        StubNode next = new StubNode(asked -> new Answer(200, "{}"));
        ClusterAccess cluster =
            new ClusterAccess(
                List.of(first.as("n1", Path.of("")), next.as("n2", Path.of(""))), Duration.ZERO)) {
      new OpenCut(cluster, "shop", "id").close();

      assertThat(next.asked())
          .filteredOn(asked -> asked.path().contains("/close"))
          .hasSize(requestsOfNext);
    }
  }
}
