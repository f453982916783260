package folkmoot.node;

import static folkmoot.node.JsonCalls.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Uses queues of locks, lists, metadata of events and results of sagas over HTTP. */
@Tag("slow")
@Tag("long")
@Timeout(600)
class ServiceFeaturesTest {
  private static final List<String> CALLS = new CopyOnWriteArrayList<>();
  private static final Set<String> CALL_KEYS = ConcurrentHashMap.newKeySet();
  private static final ExecutorService CLIENTS = Executors.newCachedThreadPool();
  private static HttpServer shop;
  private static LocalNodes nodes;
  private static JsonCalls http;

  /** The participant answers with the field {@code answer} of each request. */
  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    shop = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    shop.createContext(
        "/",
        exchange -> {
          JsonNode body = json(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
          // A call may be repeated with its key, as after a change of the leader.
          if (CALL_KEYS.add(exchange.getRequestHeaders().getFirst("Idempotency-Key")))
            CALLS.add(
                exchange.getRequestURI().getRawPath()
                    + (body.has("answer") ? "" : " " + body.toString().replace('"', '\'')));
          exchange.sendResponseHeaders(
              exchange.getRequestURI().getPath().startsWith("/refuse") ? 422 : 200, 0);
          exchange
              .getResponseBody()
              .write(
                  (body.path("answer").isTextual()
                          ? body.get("answer").asText()
                          : body.path("answer").toString())
                      .getBytes(UTF_8));
          exchange.close();
        });
    shop.start();
    nodes =
        new LocalNodes(
            3,
            folder,
            Map.of(
                "folkmoot.participants.shop.url",
                "http://127.0.0.1:" + shop.getAddress().getPort(),
                "folkmoot.gateway.lock-queue-lease",
                "10m"));
    http = new JsonCalls(nodes, 1);
  }

  @AfterAll
  static void stop() throws IOException {
    CLIENTS.shutdownNow();
    shop.stop(0);
    nodes.close();
  }

  private static String wish(String owner, int waitMillis) {
    return "{'owner':'" + owner + "','ttlMs':600000,'waitMs':" + waitMillis + "}";
  }

  private static void awaitWaiters(String lock, int count) {
    Poll.until(count + " waiters", () -> http.get(lock).get("waiters").asInt() == count);
  }

  private static CompletableFuture<JsonNode> waitAt(
      int node, String lock, String owner, String... headers) {
    return CompletableFuture.supplyAsync(
        () -> http.at(node).send(200, "PUT " + lock, wish(owner, 30_000), headers), CLIENTS);
  }

  @Test
  void waitersAreServedInTheOrderOfTheirArrival() throws IOException {
    String lock = "/v1/locks/fair";
    long token = http.send(200, "PUT " + lock, wish("first", 0)).get("fencingToken").asLong();
    List<CompletableFuture<JsonNode>> waiters = new ArrayList<>();
    for (int waiter = 0; waiter < 4; waiter++) {
      waiters.add(waitAt(waiter % 3, lock, "w" + waiter));
      awaitWaiters(lock, waiter + 1);
    }
    try (Socket watch = http.open("GET " + lock + "/watch", "")) {
      Iterator<String> all = JsonCalls.events(watch);
      Iterator<String> events =
          Stream.generate(all::next).filter(event -> !event.startsWith("progress")).iterator();
      assertThat(events.next()).isEqualTo("held {'name':'fair','owner':'first','data':null}");
      for (int waiter = 0; waiter < 4; waiter++) {
        http.send(
            200, "DELETE " + lock + (waiter == 2 ? "?force=true" : "?fencingToken=" + token), "");
        http.refused(409, "lock_held", "PUT " + lock, wish("newcomer", 0));
        http.refused(
            409,
            "lock_lost",
            "POST " + lock + "/renew",
            "{'fencingToken':" + token + ",'ttlMs':1}");
        long next = waiters.get(waiter).join().get("fencingToken").asLong();
        assertThat(next).isGreaterThan(token);
        token = next;
        assertThat(events.next() + events.next())
            .isEqualTo(
                "free {'name':'fair'}held {'name':'fair','owner':'w" + waiter + "','data':null}");
      }
    }
    http.send(200, "DELETE " + lock + "?fencingToken=" + token, "");
    http.send(200, "PUT " + lock, wish("newcomer", 0));
  }

  @Test
  void aWaiterLeavesWithItsConnection() throws IOException {
    String lock = "/v1/locks/left";
    http.send(200, "PUT " + lock, wish("first", 0));
    // The wait of the earlier one would end first, so only the closed connection ends the other.
    try (Socket earlier = http.open("PUT " + lock, wish("earlier", 30_000))) {
      awaitWaiters(lock, 1);
      Socket gone = http.open("PUT " + lock, wish("gone", 30_000));
      awaitWaiters(lock, 2);
      gone.close();
      awaitWaiters(lock, 1);
      assertThat(earlier.getInputStream().available()).as("bytes of an answer").isZero();
    }
    awaitWaiters(lock, 0);
  }

  @Test
  void aWaiterComesBackToItsPlaceWithItsKey() {
    String lock = "/v1/locks/back";
    long token = http.send(200, "PUT " + lock, wish("first", 0)).get("fencingToken").asLong();
    http.send(409, "PUT " + lock, wish("back", 1), "Idempotency-Key", "back");
    CompletableFuture<JsonNode> later = waitAt(0, lock, "later");
    Poll.until("both wait", () -> later.isDone() || http.get(lock).get("waiters").asInt() == 2);
    CompletableFuture<JsonNode> back = waitAt(2, lock, "back", "Idempotency-Key", "back");
    http.send(200, "DELETE " + lock + "?fencingToken=" + token, "");
    CompletableFuture.anyOf(back, later).join();
    assertThat(later).as("the waiter that came later").isNotDone();
    http.send(
        200,
        "POST " + lock + "/renew",
        "{'fencingToken':" + back.join().get("fencingToken") + ",'ttlMs':1}");
    assertThat(later.join().has("fencingToken")).as("the end of the TTL wakes it").isTrue();
  }

  @Test
  void locksStreamsAndConsumersAreListedInPages() {
    for (String name : List.of("listed", "listed-1", "listed-2")) {
      http.send(200, "PUT /v1/locks/" + name, "{'owner':'ann','ttlMs':1000,'graceMs':600000}");
      http.send(
          200, "POST /v1/streams/" + name + "/events", "{'events':[{'type':'a'},{'type':'b'}]}");
      http.send(200, "PUT /v1/consumers/" + name, "{'position':1}");
    }
    for (String service : List.of("locks", "streams", "consumers")) {
      String path = "/v1/" + service + "?prefix=listed&limit=2";
      JsonNode first = http.get(path);
      assertThat(first.get(service)).hasSize(2);
      JsonNode last = http.get(path + "&cursor=" + first.get("cursor").asText());
      assertThat(last.get(service).toString())
          .contains("listed-2")
          .doesNotContain("listed-1", "fencingToken");
      assertThat(last.get("cursor").isNull()).isTrue();
    }
    assertThat(http.get("/v1/locks/listed").get("remainingMs").asLong())
        .isBetween(300_000L, 601_000L);
    assertThat(http.get("/v1/streams?prefix=listed-1").get("streams"))
        .isEqualTo(json("[{'id':'listed-1','version':2}]"));
    http.send(404, "GET /v1/locks/liste", "");
  }

  @Test
  void eventsKeepTheirMetadataAndSubscribersLearnWhatWasTrimmed() throws IOException {
    String events = "/v1/streams/cart/events";
    http.send(
        200,
        "POST " + events,
        "{'events':[{'type':'a'},{'type':'b'},{'type':'c','id':'e-3','metadata':{'by':'ann'}}]}");
    JsonNode newest = http.get(events + "?reverse=true&limit=2");
    assertThat(newest.get("events").findValuesAsText("type")).containsExactly("c", "b");
    assertThat(newest.at("/events/0/id").asText() + newest.at("/events/0/metadata/by").asText())
        .isEqualTo("e-3ann");
    assertThat(
            http.get(events + "?reverse=true&from=" + newest.get("next"))
                .get("events")
                .findValuesAsText("type"))
        .containsExactly("a");
    http.send(200, "DELETE " + events + "?before=3", "");
    Poll.until(
        "this copy", () -> http.get(events + "?consistency=eventual").get("events").size() == 1);
    try (Socket subscription = http.open("GET /v1/streams/cart/subscribe?from=1", "")) {
      Iterator<String> all = JsonCalls.events(subscription);
      String behind = "progress {'caughtUp':false}";
      assertThat(all.next()).isEqualTo(behind);
      // Heartbeats repeat that until the first events are read.
      Iterator<String> told = Stream.generate(all::next).dropWhile(behind::equals).iterator();
      assertThat(told.next()).isEqualTo("progress {'caughtUp':false,'oldest':3}");
      assertThat(told.next()).startsWith("event ");
      assertThat(told.next()).isEqualTo("progress {'caughtUp':true}");
    }
  }

  @Test
  void aNodeWithoutAMajoritySendsItsSubscribersAway(@TempDir Path folder) throws IOException {
    try (LocalNodes pair =
        new LocalNodes(2, folder, Map.of("folkmoot.gateway.leader-wait", "10s"))) {
      JsonCalls survivor = new JsonCalls(pair, 0);
      survivor.send(200, "PUT /v1/locks/chief", wish("ann", 0));
      long begun = System.nanoTime();
      try (Socket stream = survivor.open("GET /v1/streams/subscribe", "");
          Socket lock = survivor.open("GET /v1/locks/chief/watch", "")) {
        List<Iterator<String>> feeds = List.of(JsonCalls.events(stream), JsonCalls.events(lock));
        for (Iterator<String> feed : feeds) assertThat(feed.next()).doesNotStartWith("end");
        pair.node(1).crash();
        for (Iterator<String> feed : feeds) {
          Poll.until("the end", () -> feed.next().equals("end {'reason':'unavailable'}"));
          assertThat(Duration.ofNanos(System.nanoTime() - begun))
              .as("it waits for a leader as long as a request does")
              .isGreaterThan(Duration.ofSeconds(10));
        }
      }
    }
  }

  private static String call(String path, String more) {
    return "{'call':{'participant':'shop','path':'" + path + "'," + more + "}}";
  }

  private static String order(String answer, String shipping) {
    String input = "'inputs':{'id':'/reserve/ids/0'}";
    return "{'name':'order','steps':[{'name':'reserve','keepResult':true,'retries':0,'action':"
        + call("/reserve", "'body':{'answer':" + answer + "}")
        + ",'compensation':"
        + call("/release", input)
        + "},{'name':'ship','action':"
        + call(shipping, "'body':{'kg':1}," + input)
        + ",'compensation':"
        + call("/recall/{id}", input)
        + "}]}";
  }

  private static JsonNode run(String saga) {
    CALLS.clear();
    return http.get(
        "/v1/sagas/" + http.send(202, "POST /v1/sagas", saga).get("id").asText() + "?waitMs=30000");
  }

  @Test
  void laterStepsAndCompensationsUseResults() {
    assertThat(run(order("{'ids':['r é']}", "/labels/{id}")).get("results"))
        .isEqualTo(json("{'reserve':{'ids':['r é']}}"));
    assertThat(CALLS).containsExactly("/reserve", "/labels/r%20%C3%A9 {'kg':1,'id':'r é'}");
    assertThat(run(order("{'ids':[7]}", "/refuse")).get("state").asText()).isEqualTo("compensated");
    assertThat(CALLS)
        .containsExactly(
            "/reserve", "/refuse {'kg':1,'id':7}", "/recall/7 {'id':7}", "/release {'id':7}");
  }

  @Test
  void aValueThatAResultLacksStopsTheActionAndTheCompensation() {
    JsonNode saga = run(order("{'ids':[]}", "/labels/{id}"));
    assertThat(saga.get("state").asText()).isEqualTo("stuck");
    assertThat(saga.get("cause").asText()).contains("has no value");
    assertThat(CALLS).containsExactly("/reserve");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "{'ids':['..']}|'..'|cannot be a segment",
        "{'ids':['a/b']}|'a/b'|cannot be a segment",
        "{'ids':[null]}|null|cannot be a segment",
        "'no JSON'|null|is no JSON"
      })
  void anUnusableValueFailsTheActionBeforeItIsSent(String answer, String released, String cause) {
    JsonNode saga = run(order(answer, "/labels/{id}"));
    assertThat(saga.get("state").asText()).isEqualTo("compensated");
    assertThat(saga.get("cause").asText()).contains(cause);
    assertThat(CALLS).containsExactly("/reserve", "/release {'id':" + released + "}");
  }

  @Test
  void aStepMayBeSlowAndItsResultAsLargeAsAMessage() {
    String patient = "'keepResult':true,'timeoutMs':600000";
    String large = order("{'ids':[7],'text':'" + "x".repeat(30_000) + "'}", "/labels/{id}");
    assertThat(run(large.replace("'keepResult':true", patient)).get("state").asText())
        .isEqualTo("completed");
    assertThat(run(order("['" + "x".repeat(39_996) + "']", "/labels/{id}")).get("cause").asText())
        .contains("it has 40000 bytes, and the limit is 32768");
  }

  @Test
  void inputsThatCanHaveNoValueAreRefused() {
    String order = order("1", "/labels/{id}");
    for (String wrong :
        List.of(
            order.replace("/reserve/ids", "/ship/ids"),
            order.replace("/reserve/ids", "reserve"),
            order.replace("'keepResult':true,", ""),
            order.replace("/release", "/release/{id}"),
            order.replace("/labels/{id}", "/labels/{other}"),
            order.replace("{'kg':1}", "[1]"),
            order.replace("'kg'", "'id'")))
      http.refused(400, "invalid_saga", "POST /v1/sagas", wrong);
  }
}
