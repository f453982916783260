package folkmoot.deploy.lock;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.StubNode;
import folkmoot.deploy.terminal.Failure;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Gives the requests about a lock the answers of a script. */
class LockClientTest {
  private static final Duration LONG = Duration.ofMinutes(10);

  @TempDir Path home;

  private LockClient clientOf(StubNode node) {
    return new LockClient(List.of(node.as("node-1", home)), "a", LONG);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          503:no_leader:not_applied lost ok     | taken        | kka
          lost 409:lock_held:not_applied ok     | taken        | kak
          lost 401:unauthorized:not_applied     | PRECONDITION | ka
          409:stamp_too_old:not_applied ok      | taken        | kk
          lost 409:stamp_too_new:not_applied ok | taken        | kaa
          lost 409:stamp_too_old:not_applied    | UNAVAILABLE  | ka
          """)
  void allAttemptsToTakeALockHaveOneKey(String script, String result, String attempts)
      throws IOException {
    try (StubNode node = StubNode.answering(script)) {
      assertThat(acquire(node)).isEqualTo(result);
      // The renewal that confirms the lock has no key.
      assertThat(node.attempts()).matches(attempts + (result.equals("taken") ? "-+" : ""));
      assertThat(node.keys()).containsOnly(node.keys().get(0));
    }
  }

  private String acquire(StubNode node) {
    try {
      clientOf(node).acquire("ann", LONG);
      return "taken";
    } catch (Failure failure) {
      return failure.exitCode().name();
    }
  }

  @ParameterizedTest
  @CsvSource({"lost 504:timeout:unknown ok, 200", "lost 409:lock_lost:not_applied, 409"})
  void aRenewalIsRepeatedWithoutAKey(String script, int status) throws IOException {
    try (StubNode node = StubNode.answering(script)) {
      assertThat(clientOf(node).renew(1).orElseThrow().answer().status()).isEqualTo(status);
      assertThat(node.attempts()).matches("--+");
    }
  }
}
