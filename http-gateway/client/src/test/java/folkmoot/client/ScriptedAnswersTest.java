package folkmoot.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import folkmoot.client.transport.Response;
import folkmoot.client.transport.Transport;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A server gives the remote client the answers of a script, and refuses all further requests. */
@Timeout(600)
class ScriptedAnswersTest {
  private static final Map<String, String> NODE = Map.of("X-Served-By", "n1");
  private static final Response PAGE = new Response(200, Map.of(), "<h1>Back soon</h1>\n");
  private static final Response BUSY = new Response(429, Map.of("Retry-After", "3600"), "");

  private final BlockingQueue<Response> script = new LinkedBlockingQueue<>();
  private final List<String> asked = new CopyOnWriteArrayList<>();
  private final Threads threads = new Threads(Optional.empty());
  private HttpServer server;
  private FolkmootClient client;
  private KeyspaceClient keys;

  @BeforeEach
  void open() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::serve);
    server.start();
    List<URI> urls = List.of(URI.create("http://127.0.0.1:" + server.getAddress().getPort()));
    Duration patience = Duration.ofMinutes(3);
    Transport plain = new HttpNodes(urls, () -> "", Optional.empty(), patience, threads);
    Transport joined = new SocketNodes(urls, () -> "", Optional.empty(), patience, threads);
    client =
        DefaultClient.of(
            new HttpTransport(plain, joined, threads, patience),
            threads,
            patience,
            new ObjectMapper());
    keys = client.keyspace("default");
  }

  @AfterEach
  void close() {
    client.close();
    server.stop(0);
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      exchange.getRequestBody().readAllBytes();
      asked.add(
          exchange.getRequestURI()
              + " after "
              + exchange.getRequestHeaders().getFirst("Last-Event-ID"));
      Response next =
          script.isEmpty() ? new Response(400, NODE, "{\"code\":\"end\"}") : script.remove();
      next.headers().forEach(exchange.getResponseHeaders()::add);
      exchange.sendResponseHeaders(next.status(), 0);
      exchange.getResponseBody().write(next.body().getBytes(StandardCharsets.UTF_8));
    }
  }

  private void play(String body) {
    script.add(new Response(200, NODE, body.replace('\'', '"')));
  }

  private static FolkmootException failure(CompletableFuture<?> call) {
    Throwable thrown = catchThrowable(call::join);
    assertThat(thrown).hasCauseInstanceOf(FolkmootException.class);
    return (FolkmootException) thrown.getCause();
  }

  /**
   * Makes two calls that leave in one request. No thread takes a task while the monitor is held.
   */
  private List<CompletableFuture<Void>> twoUpdates() {
    return CompletableFuture.supplyAsync(
            () -> {
              synchronized (threads) {
                return List.of(keys.counter("a").increment(1), keys.counter("b").increment(1));
              }
            },
            threads::callBack)
        .join();
  }

  @Test
  void aPageCreatesNoKeyspace() {
    script.add(PAGE);
    assertThat(failure(client.createKeyspace("a", Map.of())))
        .hasMessageEndingWith("(invalid_answer, outcome unknown)");
  }

  @Test
  void aPageRenewsNoLock() {
    // A replayed grant is renewed before the caller gets it.
    script.add(
        new Response(
            200, Map.of("X-Served-By", "n1", "Idempotent-Replay", "true"), "{\"fencingToken\":1}"));
    script.add(PAGE);
    assertThat(failure(client.lock("a", "ann", Duration.ofHours(1))).code()).isEqualTo("end");
  }

  @Test
  void aMissingNumberIsNotZero() {
    play("{'status':'maintenance'}");
    assertThat(failure(keys.increment("a", 1)))
        .hasMessageEndingWith("(invalid_answer, outcome unknown)");
  }

  @Test
  void aPageAnswersNoLineOfAMultiRequest() {
    script.add(PAGE);
    for (CompletableFuture<Void> call : twoUpdates())
      assertThat(failure(call)).hasMessageEndingWith("(invalid_answer, outcome unknown)");
  }

  @Test
  void thePauseOfAMultiRequestHoldsForItsLines() {
    script.add(BUSY);
    for (CompletableFuture<Void> call : twoUpdates())
      assertThat(failure(call).status()).isEqualTo(429);
    assertThat(asked).singleElement().asString().startsWith("/v1/multi");
  }

  @Test
  void aWatchObeysThePause() {
    script.add(BUSY);
    assertThat(failure(Drain.of(keys.watch("", Integer.class))).status()).isEqualTo(429);
  }

  @Test
  void aFilteredSubscriptionResumesAfterItsProgress() {
    play("id: 5000\nevent: progress\ndata: {'caughtUp':true}\n\n");
    assertThat(failure(Drain.of(keys.events(EventFilter.ALL.types("rare"), 0))).code())
        .isEqualTo("end");
    assertThat(asked.get(1)).endsWith("after 5000");
  }

  @Test
  void aSubscriptionFromTheOldestEventResumesPastEarlierTrims() {
    play("id: 0\nevent: progress\ndata: {'since':17}\n\nid: 3\nevent: progress\ndata: {}\n\n");
    play("event: compacted\ndata: {'error':'Gone','code':'compacted','oldest':10}\n\n");
    assertThat(failure(Drain.of(keys.events(EventFilter.ALL, 0))))
        .returns("compacted", FolkmootException::code)
        .returns(10L, FolkmootException::oldest);
    assertThat(asked.get(1)).endsWith("since=17 after 3");
  }

  @Test
  void aSubscriptionBeyondTheLastEventKeepsItsStart() {
    play("id: 8\nevent: progress\ndata: {'ahead':true}\n\nevent: progress\ndata: {}\n\n");
    assertThat(failure(Drain.of(keys.stream("a").subscribe(9))).code()).isEqualTo("end");
    assertThat(asked.get(1)).endsWith("from=9 after null");
  }

  @Test
  void aWatchNamesTheChangeThatDoesNotFit() {
    play("id: 17\nevent: put\ndata: {'key':'ann','value':[]}\n\n");
    assertThat(failure(Drain.of(keys.watch("", Integer.class))))
        .hasMessageContainingAll("\"ann\"", "17", "invalid_value")
        .returns("ann", FolkmootException::key)
        .returns("17", FolkmootException::changeId);
  }

  @Test
  void aScanNamesTheKeyThatDoesNotFit() {
    play("{'items':[{'key':'ann','value':[]}]}");
    assertThat(failure(Drain.of(keys.scan("", Integer.class))))
        .hasMessageContainingAll("\"ann\"", "invalid_value");
  }

  @Test
  void aFractionIsNeverCutOff() {
    TypeReference<List<Integer>> numbers = new TypeReference<>() {};
    play("{'key':'a','value':[2.0,1e3]}");
    assertThat(keys.get("a", numbers).join().orElseThrow().value()).containsExactly(2, 1000);
    play("{'key':'a','value':[1.9]}");
    assertThat(failure(keys.get("a", numbers)).code()).isEqualTo("invalid_value");
    play("{'key':'a','value':[2.0,1.00000000000000000001]}");
    assertThat(failure(keys.get("a", long[].class)).code()).isEqualTo("invalid_value");
  }

  @Test
  void noErrorHasThePasswordOfAUrl() {
    for (String url :
        List.of(
            "http://ann:secret@host",
            "ftp://ann:secret@host",
            "http://ann:secret @host",
            "ann:secret@host"))
      assertThatThrownBy(() -> FolkmootClient.builder(url))
          .hasMessageContaining("@host")
          .hasMessageNotContaining("secret")
          .hasNoCause();
  }

  @Test
  void aRangeWithoutAnEndSendsNone() {
    play("{'deleted':2}");
    assertThat(keys.deleteAll(Range.from("log-")).join()).isEqualTo(2);
    assertThat(asked.get(0)).contains("from=log-").doesNotContain("to=");
  }

  /** Returns values that a node accepts, and that Jackson refuses by default. */
  private static List<String> beyondJackson() {
    return List.of(
        "1".repeat(1001),
        "0." + "1".repeat(1001),
        "1e99999999999",
        "{'" + "n".repeat(50_001) + "':1}",
        "[".repeat(2000) + "]".repeat(2000));
  }

  @Test
  void eachReadNamesTheKeyOfAValueBeyondTheLimitsOfItsMapper() {
    String item = "{'key':'ann','stream':'ann','type':'g_set','version':1,'%s':%s}";
    for (String value : beyondJackson()) {
      String found = String.format(Locale.ROOT, item, "value", value);
      String event = String.format(Locale.ROOT, item, "data", value);
      Map<String, Supplier<CompletableFuture<?>>> reads =
          Map.of(
              found,
              () -> keys.get("ann", BigDecimal[].class),
              "id: 7\nevent: put\ndata: " + found + "\n\n",
              () -> Drain.of(keys.watch("", BigDecimal[].class)),
              "{'items':[" + found + "]}",
              () -> Drain.of(keys.scan(Range.prefix(""), BigDecimal[].class)),
              "{'key':'ann','siblings':[" + value + "]}",
              () -> keys.siblings("ann", BigDecimal.class),
              "{'key':'ann','type':'or_set','value':[" + value + "]}",
              () -> keys.set("ann", BigDecimal.class).get(),
              "{'results':[{'get':" + found + "}]}",
              () ->
                  keys.transact(Txn.when().then(Txn.get("ann")))
                      .thenApply(result -> result.get(0, BigDecimal.class)));
      reads.forEach(this::assertNamesAnn);
      // A plain mapper reads this number as an infinite double.
      if (value.contains("e9")) continue;
      assertNamesAnn("{'events':[" + event + "]}", () -> keys.stream("ann").page(1, 1));
      assertNamesAnn(
          "id: 7\nevent: event\ndata: " + event + "\n\n",
          () -> Drain.of(keys.events(EventFilter.ALL, 0)));
    }
  }

  private void assertNamesAnn(String answer, Supplier<CompletableFuture<?>> read) {
    // A feed asks for more before its subscriber fails, and must not take the next answer.
    play(
        answer.startsWith("id:") ? answer + "event: end\ndata: {'reason':'complete'}\n\n" : answer);
    assertThat(failure(read.get()))
        .as(answer.substring(0, 20))
        .returns("invalid_value", FolkmootException::code)
        .returns("ann", FolkmootException::key);
  }

  @Test
  void aMapperWithHigherLimitsGetsTheValue() {
    ObjectMapper mapper = new ObjectMapper();
    mapper
        .getFactory()
        .setStreamReadConstraints(StreamReadConstraints.builder().maxNumberLength(2000).build());
    String digits = "1".repeat(1001);
    Fields item = Fields.of("{\"key\":\"ann\",\"value\":" + digits + "}");
    assertThat(new Values(mapper).valueOf(item, "", ValueType.of(BigDecimal.class)))
        .isEqualTo(digits);
  }

  @Test
  void namesWithOneHashCodeDoNotHideTheirValue() {
    List<String> names = List.of("");
    for (int pairs = 0; pairs < 10; pairs++)
      names = names.stream().flatMap(name -> Stream.of(name + "Ab", name + "BA")).toList();
    String value = "{\"" + String.join("\":1,\"", names) + "\":1}";
    assertThat(Fields.of("{\"value\":" + value + "}").json("value")).isEqualTo(value);
  }

  @Test
  void aChangeThatIsNoJsonFailsTheWatch() {
    play("id: 17\nevent: put\ndata: {'key':'ann','val\n\n");
    assertThat(failure(Drain.of(keys.watch("", Integer.class))).code()).isEqualTo("invalid_answer");
  }
}
