package folkmoot.deploy.client;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.StubNode;
import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.deploy.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetryingClientTest {
  private static final StubNode.Answer LOST = new StubNode.Answer(0, "");
  private static final StubNode.Answer TOO_OLD =
      new StubNode.Answer(
          409,
          "{\"code\":\"stamp_too_old\",\"outcome\":\"not_applied\",\"logTime\":9000000000000}");

  @TempDir Path home;

  /** A delivery is settled if the caller gets the last answer, and open if it gets a failure. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          503:no_leader:not_applied ok                        | OK settled              | kk
          503:unavailable: ok                                 | OK settled              | kk
          lost 429:client_rate:not_applied ok                 | OK settled              | kaa
          504:timeout:unknown ok                              | OK settled              | ka
          401:unauthorized:not_applied                        | PRECONDITION settled    | k
          lost 401:unauthorized:not_applied                   | UNKNOWN_OUTCOME open    | ka
          lost 404:keyspace_not_found:                        | UNKNOWN_OUTCOME open    | ka
          lost 404:not_found:                                 | UNKNOWN_OUTCOME open    | ka
          lost 404:key_not_found:                             | NOT_FOUND settled       | ka
          lost 412:precondition_failed:not_applied            | PRECONDITION settled    | ka
          lost 409:lock_held:not_applied                      | PRECONDITION settled    | ka
          lost 400:invalid_json:not_applied                   | USAGE settled           | ka
          lost 413:results_too_large:not_applied              | USAGE settled           | ka
          lost 504:idempotency_key_forgotten:unknown          | UNKNOWN_OUTCOME open    | ka
          lost 409:not_all_updated:                           | UNKNOWN_OUTCOME open    | ka
          409:not_all_updated:not_applied                     | PRECONDITION settled    | k
          409:stamp_too_old:not_applied ok                    | OK settled              | kk
          lost 409:stamp_too_old:not_applied                  | UNKNOWN_OUTCOME open    | ka
          lost 409:stamp_too_new:not_applied ok               | OK settled              | kaa
          400:not_offered: 503:no_leader:not_applied ok       | OK settled              | k--
          400:not_offered: 504:timeout:unknown                | UNKNOWN_OUTCOME settled | k-
          400:not_offered: lost                               | UNKNOWN_OUTCOME open    | k-
          """)
  void theOutcomeIsThatOfAllAttempts(String script, String result, String attempts)
      throws IOException {
    try (StubNode node = StubNode.answering(script);
        RetryingClient client = clientOf(node)) {
      RetryingClient.Delivery delivery = client.deliver("POST", "/v1/sagas", new byte[] {'1'});
      assertThat(delivery.code() + (delivery.settled() ? " settled" : " open")).isEqualTo(result);
      assertThat(node.attempts()).isEqualTo(attempts);
      assertThat(node.keys()).containsOnly(node.keys().get(0));
    }
  }

  @Test
  void aReadHasNoKeyAndGetsItsLastAnswer() throws IOException {
    try (StubNode node = StubNode.answering("lost 504:timeout: 401:unauthorized:");
        RetryingClient client = clientOf(node)) {
      assertThat(client.insist("GET", "/v1/sagas", new byte[0]).status()).isEqualTo(401);
      assertThat(node.attempts()).isEqualTo("---");
    }
  }

  @Test
  void theFirstNodeDoesNotUseUpThePatience() throws IOException {
    try (StubNode sick = StubNode.answering("504:timeout:unknown");
        StubNode sound = StubNode.answering("ok");
        RetryingClient client = clientOf(sick, sound, Duration.ofNanos(1))) {
      assertThat(client.deliver("PUT", "/key/a", new byte[] {'1'}).code()).isEqualTo(ExitCode.OK);
    }
  }

  @ParameterizedTest
  @CsvSource({"504:timeout:unknown", "503:unavailable:not_applied", "lost"})
  void aSingleAttemptLeavesANodeThatCannotServe(String illness) throws IOException {
    try (StubNode sick = StubNode.answering(illness);
        StubNode sound = StubNode.answering("ok");
        RetryingClient client = clientOf(sick, sound, Duration.ZERO)) {
      for (int sent = 0; sent < 3; sent++) client.once("POST", "/v1/sagas", new byte[0]);
      assertThat(sound.asked()).hasSize(2);
    }
  }

  private RetryingClient clientOf(StubNode first, StubNode second, Duration patience) {
    List<ClusterNode> nodes = List.of(first.as("node-1", home), second.as("node-2", home));
    return new RetryingClient(nodes, 0, patience, "test", perhapsApplied -> {});
  }

  private RetryingClient clientOf(StubNode node) {
    return new RetryingClient(
        List.of(node.as("node-1", home)), 0, Duration.ofMinutes(1), "test", perhapsApplied -> {});
  }

  @Test
  void aStampChangesOnlyWhileNoAttemptCanHaveBeenApplied() throws IOException {
    Iterator<StubNode.Answer> answers = List.of(TOO_OLD, LOST, TOO_OLD).iterator();
    try (StubNode node = new StubNode(asked -> answers.next());
        RetryingClient client = clientOf(node)) {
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
