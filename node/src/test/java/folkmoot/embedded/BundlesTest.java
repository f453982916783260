package folkmoot.embedded;

import static folkmoot.embedded.BundleRequests.post;
import static folkmoot.embedded.BundleRequests.text;
import static folkmoot.embedded.Nodes.failure;
import static folkmoot.embedded.Nodes.within;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.client.Change;
import folkmoot.client.EventStream;
import folkmoot.client.FolkmootClient;
import folkmoot.client.KeyspaceClient;
import folkmoot.client.NewEvent;
import folkmoot.client.Versioned;
import folkmoot.client.WriteOptions;
import folkmoot.client.transport.Bundle;
import folkmoot.client.transport.BundleCodec;
import folkmoot.node.Poll;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends bundles to a real node: as bytes, and through the remote and the embedded client. */
@Tag("slow")
@Tag("long")
class BundlesTest {

  private static final byte[] NONE = Bundle.Item.NO_VALUE;

  private static EmbeddedNode node;
  private static FolkmootClient remote;

  @BeforeAll
  static void start(@TempDir Path folder) {
    node = Nodes.ready(folder, "");
    within(node.client().createKeyspace("parts", Map.of("partitions", 4)));
    within(node.client().createKeyspace("log", Map.of("content", "streams", "partitions", 2)));
    within(node.client().createKeyspace("copies", Map.of("strategy", "quorum")));
    remote =
        FolkmootClient.builder(Nodes.url(node.httpPort())).timeout(Duration.ofMinutes(2)).build();
  }

  @AfterAll
  static void stop() {
    remote.close();
    node.close();
  }

  private static Bundle.Item put(String key, String json, long condition) {
    return new Bundle.Item(Bundle.Verb.PUT, key, json.getBytes(UTF_8), condition, 0);
  }

  private static Bundle.Item of(Bundle.Verb verb, String key, long number) {
    return new Bundle.Item(verb, key, NONE, Bundle.Item.ALWAYS, number);
  }

  private static List<Bundle.Result> send(String route, String key, Bundle.Item... items) {
    return BundleRequests.results(post(node, route, key, BundleCodec.write(List.of(items))));
  }

  @Test
  void eachCallHasItsOwnOutcomeAlsoInARepetition() {
    Bundle.Item[] items = {
      put("a", "\"text\"", Bundle.Item.IF_ABSENT),
      put("a", "2", Bundle.Item.IF_ABSENT),
      put("b", "{", Bundle.Item.ALWAYS),
      of(Bundle.Verb.INCREMENT, "a", 1),
      of(Bundle.Verb.INCREMENT, "n", 5),
      of(Bundle.Verb.INCREMENT, "n", 5),
      of(Bundle.Verb.DELETE, "missing", 0),
      put("", "1", Bundle.Item.ALWAYS),
      new Bundle.Item(Bundle.Verb.PUT, "c", "1".getBytes(UTF_8), Bundle.Item.ALWAYS, -1)
    };
    List<Bundle.Result> first = send("parts/bundles/writes", "own", items);
    assertThat(first)
        .extracting(Bundle.Result::status)
        .containsExactly(200, 412, 400, 409, 200, 200, 404, 400, 400);
    assertThat(text(first.get(1))).contains("\"version\":" + first.get(0).number());
    assertThat(text(first.get(2))).contains("invalid_json", "not_applied");
    assertThat(text(first.get(8))).contains("invalid_ttl");
    assertThat(first.get(5).number()).isEqualTo(10);

    assertThat(send("parts/bundles/writes", "own", items))
        .usingRecursiveComparison()
        .isEqualTo(first);
    assertThat(send("parts/bundles/writes?done=df01", "own", items))
        .usingRecursiveComparison()
        .isEqualTo(first.subList(5, 6));
    List<Bundle.Result> read =
        send("parts/bundles/reads", "", of(Bundle.Verb.GET, "n", 0), of(Bundle.Verb.GET, "b", 0));
    assertThat(read).extracting(BundleRequests::text).containsExactly("10", "");
    assertThat(text(send("parts/bundles/writes", "own", items[0]).get(0)))
        .contains("idempotency_key_reused");
  }

  @Test
  void writesToOneKeyHaveVersionsOfTheirOwnAndAWatchMissesNoneOfAnEntry()
      throws InterruptedException {
    KeyspaceClient keys = remote.keyspace("default");
    Collector<Change<Integer>> all = new Collector<>(keys.watch("w", Integer.class));
    all.next(begun -> true);
    List<Bundle.Result> results =
        send(
            "default/bundles/writes", "w", put("w1", "1", 0), put("w2", "2", 0), put("w1", "3", 0));
    assertThat(results.get(1).number()).isEqualTo(results.get(0).number());
    assertThat(results.get(2).number()).isGreaterThan(results.get(0).number());
    Change<Integer> first = nextPut(all);
    assertThat(first.value()).isEqualTo(1);
    Collector<Change<Integer>> rest = new Collector<>(keys.watch("w", Integer.class, first.id()));
    assertThat(List.of(nextPut(rest).value(), nextPut(rest).value())).containsExactly(2, 3);
  }

  private static Change<Integer> nextPut(Collector<Change<Integer>> changes)
      throws InterruptedException {
    return changes.next(change -> change.kind() == Change.Kind.PUT);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          parts/bundles/writes          | k | 0   | 400 | begins with a byte for its version
          parts/bundles/writes          | k | 257 | 400 | at most 256 calls
          parts/bundles/writes          | k | -1  | 400 | Call 1: it is cut short
          parts/bundles/writes          | k | 20000 | 413 | too_large
          parts/bundles/writes          | '' | 1  | 400 | invalid_idempotency_key
          parts/bundles/writes?done=01  | k | 1   | 400 | for every call
          parts/bundles/writes?w=1      | k | 1   | 400 | unknown_parameter
          parts/bundles/reads           | '' | 1  | 400 | a bundle of reads has no verb 2
          parts/bundles/appends         | k | 1   | 400 | holds keys
          log/bundles/writes            | k | 1   | 400 | internal_keyspace
          _services/bundles/writes      | k | 1   | 400 | internal_keyspace
          copies/bundles/writes         | k | 1   | 400 | not_offered
          none/bundles/writes           | k | 1   | 404 | keyspace_not_found
          """)
  void aBadBundleIsRefusedAndWritesNothing(
      String route, String key, int calls, int status, String cause) {
    byte[] body = BundleCodec.write(Collections.nCopies(Math.abs(calls), put("never", "1", 0)));
    int length = calls == 0 ? 0 : body.length + Math.min(0, calls);
    HttpResponse<byte[]> refusal = post(node, route, key, Arrays.copyOf(body, length));
    assertThat(new String(refusal.body(), UTF_8)).contains(cause);
    assertThat(refusal.statusCode()).isEqualTo(status);
    assertThat(within(remote.keyspace("parts").get("never", Integer.class))).isEmpty();
  }

  @Test
  void anAnswerLeavesOutLargeValuesAndTheClientReadsThemAlone() {
    String large = "x".repeat(400_000);
    KeyspaceClient keys = node.client().keyspace("default");
    within(keys.put("large", large));
    Bundle.Item get = of(Bundle.Verb.GET, "large", 0);
    assertThat(send("default/bundles/reads", "", get, get, get))
        .extracting(Bundle.Result::status)
        .containsExactly(200, Bundle.Result.SEND_ALONE, Bundle.Result.SEND_ALONE);
    assertThat(all(8, call -> keys.get("large", String.class)))
        .allMatch(found -> found.orElseThrow().value().equals(large));
  }

  private static <T> List<T> all(int count, IntFunction<CompletableFuture<T>> call) {
    return IntStream.range(0, count).mapToObj(call).toList().stream().map(Nodes::within).toList();
  }

  private static double requests(String route) {
    return Nodes.metric(node, "folkmoot_http_requests_total", route + "\"");
  }

  /** The first writes of a remote client only find out whether bundles are offered. */
  private static void awaitBundles(KeyspaceClient keys) {
    double before = requests("/bundles/writes");
    Poll.until(
        "a bundle with calls",
        () -> {
          all(50, key -> keys.put("first-" + key, key));
          return requests("/bundles/writes") > before + 1;
        });
  }

  /**
   * If a part of a bundle is answered late, the next calls go alone, and may be refused. So each
   * bundle here has only one part: one partition, and no key twice.
   */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void moreCallsThanMaxInFlightPassWithoutARefusal(boolean isRemote) {
    KeyspaceClient keys = (isRemote ? remote : node.client()).keyspace("default");
    awaitBundles(keys);
    double refused = Nodes.metric(node, "folkmoot_http_requests_total", "status=\"429\"");
    assertThat(all(5000, call -> keys.increment(isRemote + "-" + call, 1))).containsOnly(1L);
    assertThat(Nodes.metric(node, "folkmoot_http_requests_total", "status=\"429\""))
        .isEqualTo(refused);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theCallsOfAClientGoInBundlesAndCountOneByOne(boolean isRemote) {
    FolkmootClient client = isRemote ? remote : node.client();
    KeyspaceClient keys = client.keyspace("parts");
    String prefix = isRemote + " \u00e4/";
    awaitBundles(keys);
    double calls = requests("/keys/{key}");

    List<Long> versions = all(600, key -> keys.put(prefix + key, key));
    assertThat(requests("/keys/{key}") - calls).isEqualTo(600);
    assertThat(all(600, key -> keys.get(prefix + key, Integer.class)))
        .isEqualTo(
            IntStream.range(0, 600)
                .mapToObj(key -> Optional.of(new Versioned<>(prefix + key, key, versions.get(key))))
                .toList());

    WriteOptions unchanged = WriteOptions.ifVersion(versions.get(0));
    assertThat(
            all(
                20,
                call ->
                    keys.put(prefix + 0, call, unchanged).handle((done, failed) -> failed == null)))
        .containsOnlyOnce(true);
    assertThat(all(5000, call -> keys.increment(prefix + "sum", 1)))
        .doesNotHaveDuplicates()
        .contains(5000L);
    assertThat(all(20, call -> keys.delete(prefix + 1))).containsOnlyOnce(true);

    EventStream stream = client.keyspace("log").stream("s-" + isRemote);
    List<NewEvent> events = List.of(new NewEvent("a", 1), new NewEvent("b", 2));
    assertThat(all(100, call -> stream.append(EventStream.ANY_VERSION, events)))
        .doesNotHaveDuplicates()
        .contains(2L, 200L);
    assertThat(failure(stream.append(3, events)).code()).isEqualTo("version_mismatch");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void callsGoAloneWhereNoBundlesAreOffered(boolean isRemote) {
    KeyspaceClient keys = (isRemote ? remote : node.client()).keyspace("copies");
    all(40, key -> keys.put(isRemote + "-" + key, key));
    assertThat(all(40, key -> keys.get(isRemote + "-" + key, Integer.class)))
        .map(found -> found.orElseThrow().value())
        .isEqualTo(IntStream.range(0, 40).boxed().toList());
  }

  @Test
  void aBundleAboveTheBurstPassesAsADebt(@TempDir Path folder) {
    String settings = "folkmoot.gateway { client-rate = 1, client-burst = 5 }";
    try (EmbeddedNode limited = Nodes.ready(folder, settings)) {
      byte[] body = BundleCodec.write(Collections.nCopies(256, of(Bundle.Verb.GET, "k", 0)));
      assertThat(post(limited, "default/bundles/reads", "", body).statusCode()).isEqualTo(200);
      assertThat(post(limited, "default/bundles/reads", "", body).statusCode()).isEqualTo(429);
    }
  }
}
