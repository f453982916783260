package folkmoot.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import folkmoot.client.transport.Bundle;
import folkmoot.client.transport.Request;
import folkmoot.client.transport.Response;
import folkmoot.client.transport.Transport;
import java.io.IOException;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Gives the attempts of a bundle the answers of a script. */
@Timeout(600)
class BundleAttemptsTest {
  private static final Response END = new Response(200, Map.of(), "");

  private final List<String> sent = new CopyOnWriteArrayList<>();
  private final Set<String> keys = ConcurrentHashMap.newKeySet();
  private final Deque<String> steps = new ConcurrentLinkedDeque<>();
  private final CompletableFuture<Void> isSilent = new CompletableFuture<>();

  private final Transport transport =
      new Transport() {
        @Override
        public int nodes() {
          return 1;
        }

        @Override
        public CompletableFuture<Response> send(int node, Request request) {
          sent.add("alone");
          Map<String, String> headers = Map.of("X-Served-By", "n1");
          return CompletableFuture.completedFuture(new Response(200, headers, "{\"value\":7}"));
        }

        @Override
        public CompletableFuture<Response> send(
            int node, Bundle.Attempt attempt, Consumer<Bundle.Results> onResults) {
          if (attempt.bundle().items().isEmpty()) {
            sent.add("empty");
            return answer(steps.remove(), onResults);
          }
          assertThat(attempt.bundle().items()).hasSize(2);
          keys.add(attempt.key());
          sent.add((attempt.ageMillis() > 0 ? "aged" : "first") + attempt.done());
          return answer(steps.remove(), onResults);
        }

        @Override
        public CompletableFuture<Feed> open(int node, Request request) {
          throw new AssertionError(request);
        }

        @Override
        public void close() {}
      };

  private final Cluster cluster =
      new Cluster(transport, new Threads(Optional.empty()), Duration.ofMinutes(2));

  @AfterEach
  void close() {
    cluster.close();
  }

  /** A step with a comma has the results of the two calls, and one without is about the bundle. */
  private CompletableFuture<Response> answer(String step, Consumer<Bundle.Results> onResults) {
    if (step.contains(",")) {
      String[] results = step.split(",", -1);
      for (int at = 0; at < 2; at++)
        if (!results[at].isEmpty() && !results[at].equals("silent"))
          onResults.accept(new Bundle.Results("", List.of(result(at, results[at]))));
      return step.endsWith(",silent")
          ? new CompletableFuture<>()
          : CompletableFuture.completedFuture(END);
    }
    return switch (step) {
      case "offered" ->
          CompletableFuture.completedFuture(new Response(200, Map.of("X-Served-By", "n1"), ""));
      case "refused" -> CompletableFuture.failedFuture(new Transport.NotSent("refused", null));
      case "reset" -> CompletableFuture.failedFuture(new IOException("reset"));
      case "proxy" -> CompletableFuture.completedFuture(new Response(502, Map.of(), "<html>"));
      case "busy" ->
          CompletableFuture.completedFuture(new Response(429, Map.of("Retry-After", "3600"), "{}"));
      case "silent" -> {
        isSilent.complete(null);
        yield new CompletableFuture<>();
      }
      default -> CompletableFuture.completedFuture(refusal(step));
    };
  }

  private static Bundle.Result result(int position, String step) {
    if (step.equals("ok")) return new Bundle.Result(position, 200, 7, Bundle.Item.NO_VALUE);
    Response refusal = refusal(step);
    return new Bundle.Result(position, refusal.status(), 0, refusal.body().getBytes(UTF_8));
  }

  private static Response refusal(String step) {
    String[] words = step.split(":", -1);
    String outcome = words[0].equals("504") ? "unknown" : "not_applied";
    return new Response(
        Integer.parseInt(words[0]),
        Map.of(),
        "{\"code\":\"%s\",\"outcome\":\"%s\"}".formatted(words[1], outcome));
  }

  private List<BundledCall<Long>> calls() {
    return calls(System.nanoTime());
  }

  private List<BundledCall<Long>> calls(long beganNanos) {
    Calls calls = new Calls(cluster, cluster::run, new Values(new ObjectMapper()));
    Optional<Call.Place> place = Optional.of(new Call.Place("default", Optional.of("k")));
    BundledCall.Form<Long> form =
        new BundledCall.Form<>(
            Bundle.Result::number,
            (alone, item) -> new KeyspaceClient(alone, "default").increment("k", 1));
    Bundle.Item item = new Bundle.Item(Bundle.Verb.INCREMENT, "k", Bundle.Item.NO_VALUE, 0, 1);
    return Stream.generate(
            () -> new BundledCall<>(calls, place, item, form, beganNanos, new UserFuture<>()))
        .limit(2)
        .toList();
  }

  @Test
  void aCommandThatIsLeftOutGoesAloneAlsoAfterALostAnswer() {
    List<BundledCall<Long>> calls = calls();
    start(Bundle.Kind.COMMANDS, calls, "reset ok,303:left_out");
    assertThat(told(calls)).isEqualTo("7 7");
    assertThat(sent).containsExactly("first{}", "aged{}", "alone");
  }

  private void start(List<BundledCall<Long>> calls, String script) {
    start(Bundle.Kind.WRITES, calls, script);
  }

  private void start(Bundle.Kind kind, List<BundledCall<Long>> calls, String script) {
    steps.addAll(List.of(script.split(" ", -1)));
    BundleLane.Address to = new BundleLane.Address("default", kind, 0);
    new BundleAttempts(cluster, to, List.copyOf(calls), () -> {}).start();
  }

  private static String told(List<BundledCall<Long>> calls) {
    return calls.stream()
        .map(call ->
            call.result()
                .handle((sum, failure) ->
                    failure instanceof FolkmootException refusal
                        ? refusal.code() + ":" + refusal.outcome()
                        : "" + sum)
                .join())
        .collect(Collectors.joining(" "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          refused 429:client_rate ok,ok             | 7 7 | first{} first{} first{}
          reset proxy ok,ok                         | 7 7 | first{} aged{} aged{}
          ok,503:no_leader ,ok                      | 7 7 | first{} first{0}
          ok, ,ok                                   | 7 7 | first{} aged{0}
          404:not_found                             | 7 7 | first{} alone alone
          reset 404:not_found ok,ok                 | 7 7 | first{} aged{} aged{}
          503:no_leader,504:timeout 404:not_found ,ok | 7 7 | first{} aged{} alone aged{0}
          400:invalid_json,ok                       | invalid_json:NOT_APPLIED 7 | first{}
          reset 400:invalid_json,412:precondition_failed | invalid_json:UNKNOWN precondition_failed:NOT_APPLIED | first{} aged{}
          409:stamp_too_old,ok                      | 7 7 | first{} alone
          reset 409:stamp_too_new,ok ok,            | 7 7 | first{} aged{} aged{1}
          reset 409:stamp_too_old,ok                | idempotency_key_forgotten:UNKNOWN 7 | first{} aged{}
          reset 504:idempotency_key_forgotten,ok    | idempotency_key_forgotten:UNKNOWN 7 | first{} aged{}
          """)
  void eachCallHasTheOutcomeOfAllAttempts(String script, String results, String attempts) {
    List<BundledCall<Long>> calls = calls();
    start(calls, script);
    assertThat(told(calls)).isEqualTo(results);
    assertThat(String.join(" ", sent)).isEqualTo(attempts);
    assertThat(keys).hasSize(1).doesNotContain("");
  }

  /** Their first attempt may be lost, and then they could never go alone. */
  @ParameterizedTest
  @CsvSource({"reset, alone alone", "404:not_found, alone alone", "offered, first{}"})
  void writesGoAloneUntilAnEmptyBundleHasSucceeded(String answer, String later) {
    steps.addAll(List.of(answer, "ok,ok"));
    BundleLane.Address to = new BundleLane.Address("default", Bundle.Kind.WRITES, 0);
    List<BundledCall<Long>> first = calls();
    cluster.bundles().send(to, List.copyOf(first), () -> {});
    assertThat(told(first)).isEqualTo("7 7");
    assertThat(sent).containsExactly("empty", "alone", "alone");

    sent.clear();
    if (!answer.equals("offered")) steps.addFirst(answer);
    List<BundledCall<Long>> second = calls();
    cluster.bundles().send(to, List.copyOf(second), () -> {});
    assertThat(told(second)).isEqualTo("7 7");
    assertThat(String.join(" ", sent)).endsWith(later);
  }

  /** Single calls would only add to the load of a node that is slow for all partitions. */
  @ParameterizedTest
  @CsvSource({"'ok,silent', true", "silent, false"})
  void onlyAPartitionThatLagsBehindOthersGetsItsCallsAlone(String script, boolean goesAlone) {
    List<BundledCall<Long>> calls = calls();
    long began = System.nanoTime();
    start(calls, script);
    // The timers of a client run in the order of their times.
    CompletableFuture<Void> afterItsTimer = new CompletableFuture<>();
    cluster.threads().after(BundleAttempts.LATE, () -> afterItsTimer.complete(null));
    afterItsTimer.join();
    Optional<Call.Place> place = calls.get(1).place();
    assertThat(
            cluster
                .partitions()
                .of(place)
                .leaderForBundles(Bundle.Kind.WRITES, place, began)
                .isEmpty())
        .isEqualTo(goesAlone);
  }

  @Test
  void aRefusedKindOfBundlesLeavesTheOthersInUse() {
    List<BundledCall<Long>> calls = calls();
    long began = System.nanoTime();
    start(Bundle.Kind.APPENDS, calls, "400:not_offered");
    assertThat(told(calls)).isEqualTo("7 7");
    Optional<Call.Place> place = calls.get(0).place();
    assertThat(Bundle.Kind.values())
        .filteredOn(
            kind -> cluster.partitions().of(place).leaderForBundles(kind, place, began).isEmpty())
        .containsExactly(Bundle.Kind.APPENDS);
  }

  @Test
  void aCallThatRunsOutOfTimeTellsWhatItHasWaitedFor() {
    List<BundledCall<Long>> calls = calls(System.nanoTime() - Duration.ofSeconds(61).toNanos());
    start(calls, "503:key_held,503:no_leader reset busy");
    assertThat(told(calls)).isEqualTo("key_held:UNKNOWN no_leader:UNKNOWN");
  }

  @Test
  void aCancelledCallIsLeftOutUnlessItMayBeApplied() {
    List<BundledCall<Long>> calls = calls();
    calls.get(0).result().cancel(false);
    start(calls, ",ok");
    assertThat(calls.get(1).result().join()).isEqualTo(7);
    assertThat(sent).containsExactly("first{0}");
  }

  @Test
  void theCloseEndsWhatIsSentWithAnUnknownOutcome() {
    List<BundledCall<Long>> calls = calls();
    start(calls, "ok,503:no_leader silent");
    isSilent.join();
    cluster.close();
    assertThat(told(calls)).isEqualTo("7 closed:UNKNOWN");
  }
}
