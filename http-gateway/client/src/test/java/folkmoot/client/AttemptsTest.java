package folkmoot.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import folkmoot.client.transport.CallStamps;
import folkmoot.client.transport.Request;
import folkmoot.client.transport.Response;
import folkmoot.client.transport.RetryRule;
import folkmoot.client.transport.Transport;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Gives the client the answers of a script. */
@Timeout(600)
class AttemptsTest {
  private static final Response OK =
      new Response(200, Map.of("X-Served-By", "n1"), "{\"value\":1}");

  private final List<Request> sent = new CopyOnWriteArrayList<>();

  /** It has one node, which knows neither bundles nor multi requests. */
  private Transport transport(Function<Request, CompletableFuture<Response>> node) {
    return new Transport() {
      @Override
      public int nodes() {
        return 1;
      }

      @Override
      public CompletableFuture<Response> send(int number, Request request) {
        sent.add(request);
        return node.apply(request);
      }

      @Override
      public CompletableFuture<Feed> open(int number, Request request) {
        sent.add(request);
        return CompletableFuture.completedFuture(
            new Feed() {
              @Override
              public int status() {
                return 413;
              }

              @Override
              public Map<String, String> headers() {
                return Map.of();
              }

              @Override
              public CompletableFuture<Optional<byte[]>> next() {
                return CompletableFuture.completedFuture(Optional.empty());
              }

              @Override
              public void close() {}
            });
      }

      @Override
      public void close() {}
    };
  }

  private static CompletableFuture<Response> answer(String step) {
    List<String> words = List.of(step.split(":", -1));
    return switch (step) {
      case "ok" -> CompletableFuture.completedFuture(OK);
      case "refused" -> CompletableFuture.failedFuture(new Transport.NotSent("refused", null));
      case "reset" -> CompletableFuture.failedFuture(new IOException("reset"));
      case "proxy" -> CompletableFuture.completedFuture(new Response(502, Map.of(), "<html>"));
      default ->
          CompletableFuture.completedFuture(
              new Response(
                  Integer.parseInt(words.get(0)),
                  Map.of(),
                  "{\"error\":\"no\",\"header\":\"Idempotency-Key\",\"code\":\""
                      + words.get(1)
                      + "\",\"outcome\":\""
                      + words.get(2)
                      + "\"}"));
    };
  }

  /** The last column has for each attempt: k for a key, a for a key with an age, and - for none. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          refused 503:no_leader:not_applied ok                 | ok                                     | kkk
          reset refused 504:timeout:unknown ok                 | ok                                     | kaaa
          proxy ok                                             | ok                                     | ka
          401:unauthorized:not_applied                         | unauthorized NOT_APPLIED               | k
          reset 401:unauthorized:not_applied                   | unauthorized UNKNOWN                   | ka
          reset 409:not_all_updated:not_applied                | not_all_updated UNKNOWN                | ka
          reset 409:lock_held:not_applied                      | lock_held UNKNOWN                      | ka
          reset 400:invalid_json:not_applied                   | invalid_json UNKNOWN                   | ka
          reset 409:not_an_integer:not_applied                 | not_an_integer NOT_APPLIED             | ka
          reset 504:idempotency_key_forgotten:unknown          | idempotency_key_forgotten UNKNOWN      | ka
          409:stamp_too_old:not_applied ok                     | ok                                     | kk
          reset 409:stamp_too_old:not_applied                  | idempotency_key_forgotten UNKNOWN      | ka
          reset 409:stamp_too_new:not_applied ok               | ok                                     | kaa
          400:not_offered:not_applied refused ok               | ok                                     | k--
          reset 400:not_offered:not_applied 403:forbidden:     | forbidden NOT_APPLIED                  | ka-
          400:not_offered:not_applied reset                    | no_answer UNKNOWN                      | k-
          """)
  void theOutcomeIsThatOfAllAttempts(String script, String result, String headers) {
    Deque<String> steps = new ArrayDeque<>(List.of(script.split(" ", -1)));
    try (FolkmootClient client =
        Clients.over(
            transport(request -> answer(steps.remove())),
            Duration.ofMinutes(1),
            new ObjectMapper())) {
      String told =
          client
              .keyspace("default")
              .increment("a", 1)
              .handle((sum, failure) ->
                  failure instanceof FolkmootException failed
                      ? failed.code() + " " + failed.outcome()
                      : "ok")
              .join();
      assertThat(told).isEqualTo(result);
    }
    assertThat(
            String.join(
                "",
                sent.stream()
                    .map(Request::headers)
                    .map(each ->
                        each.containsKey(RetryRule.AGE_HEADER)
                            ? "a"
                            : each.containsKey(RetryRule.KEY_HEADER) ? "k" : "-")
                    .toList()))
        .isEqualTo(headers);
    for (int attempt = 1; attempt < headers.length(); attempt++)
      if (headers.charAt(attempt) == 'a')
        assertThat(sent.get(attempt).headers())
            .as("the stamp stays after an attempt that may be applied")
            .containsEntry(
                CallStamps.HEADER, sent.get(attempt - 1).headers().get(CallStamps.HEADER));
    assertThat(
            sent.stream()
                .map(request -> request.headers().get(RetryRule.KEY_HEADER))
                .filter(key -> key != null)
                .distinct())
        .hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"false, false", "true, false", "false, true"})
  void onlyATransactionThatMayWriteHasAKey(boolean writesThen, boolean writesOtherwise) {
    Deque<String> steps = new ArrayDeque<>(List.of("reset", "401:unauthorized:not_applied"));
    Txn txn =
        Txn.when(Txn.exists("a"))
            .then(Txn.get("a"), writesThen ? Txn.extend("a", Duration.ofDays(1)) : Txn.get("b"))
            .otherwise(writesOtherwise ? Txn.delete("b") : Txn.get("b"));
    boolean writes = writesThen || writesOtherwise;
    try (FolkmootClient client =
        Clients.over(
            transport(request -> answer(steps.remove())),
            Duration.ofMinutes(1),
            new ObjectMapper())) {
      assertThat(client.keyspace("default").transact(txn).handle((done, failure) -> failure).join())
          .hasMessageEndingWith(writes ? "(unauthorized, outcome unknown)" : "(unauthorized)");
    }
    assertThat(sent)
        .extracting(request -> request.headers().containsKey(RetryRule.KEY_HEADER))
        .containsExactly(writes, writes);
  }

  @Test
  void aSilentNodeEndsACallAtItsTimeout() {
    try (FolkmootClient client =
        Clients.over(
            transport(request -> new CompletableFuture<>()),
            Duration.ofMillis(200),
            new ObjectMapper())) {
      assertThat(
              client.keyspace("default").put("a", 1).handle((version, failure) -> failure).join())
          .hasMessageContaining("no_answer, outcome unknown");
      assertThat(
              client
                  .keyspace("default")
                  .get("a", String.class)
                  .handle((found, failure) -> failure)
                  .join())
          .hasMessageEndingWith("(no_answer)");
    }
  }

  @Test
  void aNodeThatTakesOnlySmallRequestsGetsPlainOnes() {
    Threads threads = new Threads(Optional.empty());
    CompletableFuture<Response> later = new CompletableFuture<>();
    Transport nodes = transport(request -> later.copy());
    Transport joining = new HttpTransport(nodes, nodes, threads, Duration.ofMinutes(1));
    try (FolkmootClient client =
        DefaultClient.of(joining, threads, Duration.ofMinutes(1), new ObjectMapper())) {
      CompletableFuture<List<CompletableFuture<Long>>> calls = new CompletableFuture<>();
      threads.callBack(() ->
          calls.complete(
              IntStream.range(0, 100)
                  .mapToObj(key -> client.keyspace("default").increment("k" + key, 1))
                  .toList()));
      List<CompletableFuture<Long>> sums = calls.join();
      later.complete(OK);
      assertThat(sums.stream().map(CompletableFuture::join)).containsOnly(1L);
    }
    assertThat(sent.stream().map(Request::path).filter(path -> path.contains("/increment")))
        .hasSize(100)
        .doesNotHaveDuplicates();
  }
}
