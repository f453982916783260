package folkmoot.deploy.client;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.StubNode;
import folkmoot.deploy.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RetryingClientTest {
  private static final StubNode.Answer LOST = new StubNode.Answer(0, "");
  private static final StubNode.Answer TOO_OLD =
      new StubNode.Answer(
          409,
          "{\"code\":\"stamp_too_old\",\"outcome\":\"not_applied\",\"logTime\":9000000000000}");

  @TempDir Path home;

  @Test
  void aStampChangesOnlyWhileNoAttemptCanHaveBeenApplied() throws IOException {
    Iterator<StubNode.Answer> answers = List.of(TOO_OLD, LOST, TOO_OLD).iterator();
    try (StubNode node = new StubNode(asked -> answers.next());
        RetryingClient client =
            new RetryingClient(
                List.of(node.as("node-1", home)),
                0,
                Duration.ofMinutes(1),
                "test",
                perhapsApplied -> {})) {
      assertThat(client.deliver("PUT", "/key/a", new byte[] {'1'}).code())
          .isEqualTo(ExitCode.UNKNOWN_OUTCOME);
      List<Long> stamps = node.stamps();
      assertThat(stamps).hasSize(3);
      assertThat(stamps.get(0)).isLessThan(9_000_000_000_000_000L);
      assertThat(stamps.get(1))
          .isGreaterThanOrEqualTo(9_000_000_000_000_000L)
          .isEqualTo(stamps.get(2));
      assertThat(node.keys()).containsOnly(node.keys().get(0));
    }
  }
}
