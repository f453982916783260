package folkmoot.client;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.client.transport.Request;
import folkmoot.client.transport.Response;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The node {@code n0} has the first URL, and is named as the leader. */
class NodeChoiceTest {
  private static final long MILLI = 1_000_000;

  private final Map<Integer, Response> readiness = new HashMap<>();
  private long nanos;
  private CompletableFuture<Void> delay = CompletableFuture.completedFuture(null);
  private final NodeChoice choice = new NodeChoice(3, this::probe, () -> nanos);

  private static Response answer(int node, int status, String code) {
    return new Response(status, Map.of("X-Served-By", "n" + node), "{\"code\":\"" + code + "\"}");
  }

  private CompletableFuture<Response> probe(int node, Request request) {
    Response well = answer(node, 200, "");
    Response answer = request.path().endsWith("ready") ? readiness.getOrDefault(node, well) : well;
    return delay.thenApply(passed -> answer);
  }

  @BeforeEach
  void learnTheIds() {
    choice.choose("n0");
    nanos += 1000 * MILLI;
  }

  private void refuse(int node, int status, String code) {
    choice.refused(node, Refusal.of(answer(node, status, code)));
  }

  /** Calls each 100 ms, and returns the seconds until a call goes to the leader, at most 60. */
  private long secondsUntilReturn() {
    long began = nanos;
    while (choice.choose("n0") != 0 && nanos - began < 60_000 * MILLI) nanos += 100 * MILLI;
    return (nanos - began) / (1000 * MILLI);
  }

  @Test
  void aReadyNodeThatTimesOutAgainAndAgainIsTriedMoreAndMoreRarely() {
    List<Long> pauses = new ArrayList<>();
    for (int failure = 0; failure < 7; failure++) {
      for (int openCall = 0; openCall < 10; openCall++) refuse(0, 504, "timeout");
      pauses.add(secondsUntilReturn());
      nanos += 5000 * MILLI;
    }
    assertThat(pauses).containsExactly(1L, 2L, 4L, 8L, 16L, 16L, 16L);

    nanos += 60_000 * MILLI;
    refuse(0, 504, "timeout");
    assertThat(secondsUntilReturn()).isEqualTo(1);
  }

  @Test
  void aNodeThatIsNotReadyGetsNoCallUntilItIs() {
    readiness.put(0, answer(0, 503, "not_ready"));
    refuse(0, 503, "unavailable");
    assertThat(secondsUntilReturn()).isEqualTo(60);
    assertThat(choice.after(2)).isEqualTo(1);

    readiness.clear();
    assertThat(secondsUntilReturn()).isLessThanOrEqualTo(1);
  }

  @Test
  void theRefusalsOfAReadyNodeMoveNoCalls() {
    refuse(0, 503, "key_held");
    refuse(0, 504, "idempotency_key_forgotten");
    refuse(0, 429, "client_rate");
    assertThat(List.of(choice.choose("n0"), choice.choose(""))).containsOnly(0);
  }

  @Test
  void aNodeReturnsBehindAProxyThatHidesItsReadiness() {
    readiness.put(0, new Response(503, Map.of(), "<html>"));
    choice.failed(0);
    assertThat(secondsUntilReturn()).isEqualTo(1);
  }

  @Test
  void aLateProbeDoesNotUndoAFailure() {
    delay = new CompletableFuture<>();
    choice.doubt(0);
    choice.failed(0);
    delay.complete(null);
    assertThat(choice.choose("n0")).isEqualTo(1);
  }

  @Test
  void withoutAReadyNodeCallsGoToThoseThatAnswer() {
    for (int node : List.of(0, 2)) {
      readiness.put(node, answer(node, 503, "not_ready"));
      choice.doubt(node);
    }
    choice.failed(1);
    assertThat(List.of(choice.choose("n2"), choice.choose("n1"), choice.after(0)))
        .containsExactly(2, 0, 2);
  }

  @Test
  void ifAllHaveFailedCallsGoToTheLeaderOrInTurn() {
    for (int node = 0; node < 3; node++) choice.failed(node);
    assertThat(List.of(choice.choose("n2"), choice.choose(""))).containsExactly(2, 0);
    choice.failed(0);
    assertThat(choice.choose("")).isEqualTo(1);
  }
}
