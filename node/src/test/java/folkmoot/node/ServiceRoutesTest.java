package folkmoot.node;

import static folkmoot.node.Poll.PATIENCE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Uses locks, streams and sagas over HTTP, at a node that does not lead them. JSON has single
 * quotes here.
 */
@Tag("slow")
@Tag("long")
@Timeout(600)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ServiceRoutesTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String KEY = "Idempotency-Key";
  private static final String KEYS = "/v1/keyspaces/default/keys/";
  private static final String TXN = "/v1/keyspaces/default/txn";
  private static final String NEVER =
      "{'txn':{'keyspace':'default','compare':[{'key':'never','op':'exists'}],'then':[{'delete':{'key':'never'}}]}}";

  private static LocalNodes nodes;
  private static int leader;
  private static int follower;

  @BeforeAll
  static void startAndCreateTheServicesByTheFirstWrite(@TempDir Path folder) throws IOException {
    nodes = new LocalNodes(3, folder);
    for (String service : List.of("locks", "consumers", "sagas"))
      send(404, "GET /v1/" + service + "/a", "");
    assertThat(get("/v1/sagas")).isEqualTo(json("{'sagas':[],'cursor':null}"));
    assertThat(get("/v1/streams/a/events"))
        .isEqualTo(json("{'version':0,'events':[],'next':null}"));
    send(200, "POST " + TXN, "{'then':[{'increment':{'key':'first'}}]}");
    send(404, "GET /v1/keyspaces/_services", "");
    send(200, "PUT /v1/consumers/first", "{'position':0}");
    List<String> ids = IntStream.range(0, 3).mapToObj(LocalNodes::id).toList();
    Poll.until(
        "a leader of the services",
        () -> {
          leader = ids.indexOf(get("/v1/keyspaces/_services").at("/groups/0/leader").asText());
          return leader >= 0;
        });
    follower = leader == 1 ? 2 : 1;
  }

  @AfterAll
  static void stop() throws IOException {
    nodes.close();
  }

  @Test
  void aTransactionIncrementsAndLetsKeysExpire() {
    JsonNode ran =
        send(
            200,
            "POST " + TXN,
            "{'then':[{'put':{'key':'brief','value':1,'ttl':1}},{'put':{'key':'kept','value':5,'ttl':1}},"
                + "{'extend':{'key':'kept','ttl':600000}},{'increment':{'key':'kept','by':-7}}]}");
    assertThat(ran.at("/results/2"))
        .isEqualTo(
            json("{'extend':{'key':'kept','found':true,'version':" + ran.get("version") + "}}"));
    assertThat(ran.at("/results/3/increment/value").asInt()).isEqualTo(-2);
    refused(
        409,
        "not_an_integer",
        "POST " + TXN,
        "{'then':[{'put':{'key':'kept','value':'a'}},{'increment':{'key':'kept'}}]}");
    Poll.until(
        "the expiry", () -> nodes.send("GET", follower, KEYS + "brief", "").statusCode() == 404);
    assertThat(get(KEYS + "kept").get("value").asInt()).isEqualTo(-2);
  }

  @Test
  void onlyTheTokenRenewsAndReleasesALock() {
    String lock = "/v1/locks/a%2Fb";
    String body = "{'owner':'ann','data':[1],'ttlMs':1,'graceMs':600000}";
    JsonNode taken = send(200, "PUT " + lock, body, KEY, "take");
    long token = taken.get("fencingToken").asLong();
    assertThat(send(200, "PUT " + lock, body, KEY, "take")).isEqualTo(taken);
    refused(409, "idempotency_key_reused", "PUT " + lock, body.replace("ann", "bob"), KEY, "take");
    refused(409, "lock_held", "PUT " + lock, body.replace("}", ",'waitMs':300}"));
    assertThat(((ObjectNode) get(lock)).retain("name", "owner", "data", "waiters"))
        .isEqualTo(json("{'name':'a/b','owner':'ann','data':[1],'waiters':0}"));
    String renewal = "{'ttlMs':600000,'fencingToken':" + token + "}";
    assertThat(send(200, "POST " + lock + "/renew", renewal)).isEqualTo(json(renewal));
    refused(409, "lock_lost", "DELETE " + lock + "?fencingToken=" + (token + 1), "");
    for (int i = 0; i < 2; i++)
      send(200, "DELETE " + lock + "?fencingToken=" + token, "", KEY, "release");
    refused(409, "lock_lost", "POST " + lock + "/renew", renewal);
    refused(404, "lock_not_held", "GET " + lock, "");
  }

  @Test
  void aWaiterGetsAnExpiredLockThoughItsKeyWasRefusedBefore() {
    long first =
        send(200, "PUT /v1/locks/w", "{'owner':'ann','ttlMs':600000}").get("fencingToken").asLong();
    refused(409, "lock_held", "PUT /v1/locks/w", "{'owner':'bob','ttlMs':9}", KEY, "wait");
    send(200, "POST /v1/locks/w/renew", "{'ttlMs':400,'fencingToken':" + first + "}");
    // At the end of its wait it would be refused, so it is the expiry that wakes it.
    JsonNode second =
        send(200, "PUT /v1/locks/w", "{'owner':'bob','ttlMs':9,'waitMs':30000}", KEY, "wait");
    assertThat(second.get("fencingToken").asLong()).isGreaterThan(first);
  }

  @Test
  void aStreamKeepsItsVersionsWhenItIsTrimmed() {
    String events = "/v1/streams/long/events";
    String three =
        "{'expectedVersion':'no_stream','events':[{'type':'a'},{'type':'b','data':{'n':2}},{'type':'c'}]}";
    assertThat(send(200, "POST " + events, three, KEY, "append"))
        .isEqualTo(send(200, "POST " + events, three, KEY, "append"));
    assertThat(send(409, "POST " + events, three).get("currentVersion").asInt()).isEqualTo(3);
    JsonNode page = get(events + "?from=2&limit=1");
    assertThat(page.findValues("data")).containsExactly(json("{'n':2}"));
    assertThat(page.get("next").asInt()).isEqualTo(3);
    String thousand =
        "{'expectedVersion':3,'events':[" + "{'type':'d'},".repeat(999) + "{'type':'e'}]}";
    assertThat(send(200, "POST " + events, thousand).get("first").asInt()).isEqualTo(4);
    assertThat(send(200, "DELETE " + events + "?before=1003&timeout=30000", ""))
        .isEqualTo(json("{'deleted':1002,'more':false}"));
    assertThat(get(events).findValuesAsText("type")).containsExactly("e");
    send(200, "DELETE " + events + "?before=9999", "");
    assertThat(get(events)).isEqualTo(json("{'version':1003,'events':[],'next':null}"));
  }

  @Test
  void subscribersGetOldEventsAndThenNewOnes() throws IOException {
    long position = append("cart", "added");
    append("cart", "paid");
    send(200, "PUT /v1/consumers/mail", "{'position':1}");
    try (BufferedReader one = subscribe("cart/subscribe?consumer=mail", "");
        BufferedReader resumed = subscribe("cart/subscribe?from=1", "Last-Event-ID: 2\r\n");
        BufferedReader all = subscribe("subscribe?types=added,sent&from=" + position, "")) {
      assertThat(next(one)).isEqualTo("2 paid");
      assertThat(next(all)).isEqualTo(position + " added");
      append("cart", "closed");
      append("parcel", "sent");
      assertThat(next(one)).isEqualTo("3 closed");
      assertThat(next(resumed)).isEqualTo("3 closed");
      assertThat(next(all)).isEqualTo((position + 3) + " sent");
    }
  }

  @Test
  void aSubscriptionSaysThatItIsAheadOfItsStream() throws IOException {
    append("short", "added");
    send(200, "PUT /v1/consumers/far", "{'position':5000}");
    refused(409, "ahead_of_stream", "GET /v1/streams/short/subscribe?consumer=far", "");
    send(200, "PUT /v1/consumers/far", "{'position':5000,'reset':true}");
    refused(409, "ahead_of_stream", "GET /v1/streams/subscribe?consumer=far", "");
    try (BufferedReader waiting = subscribe("short/subscribe?from=3", "")) {
      assertThat(waiting.lines().filter(line -> line.startsWith("data:")).findFirst())
          .contains("data: {\"caughtUp\":true,\"ahead\":true,\"last\":1}");
      append("short", "paid");
      append("short", "sent");
      assertThat(next(waiting)).isEqualTo("3 sent");
    }
  }

  @Test
  void aConsumerGoesBackOnlyByAReset() {
    send(200, "PUT /v1/consumers/c", "{'position':10}");
    assertThat(send(200, "PUT /v1/consumers/c", "{'position':9}").get("position").asInt())
        .isEqualTo(10);
    send(200, "PUT /v1/consumers/c", "{'position':9,'reset':true}");
    assertThat(get("/v1/consumers/c")).isEqualTo(json("{'name':'c','position':9}"));
    send(200, "DELETE /v1/consumers/c", "");
    refused(404, "consumer_not_found", "GET /v1/consumers/c", "");
  }

  @Test
  void aSagaRunsOncePerKeyAndIsListed() {
    String saga = saga("sale", step(add("sold"), NEVER));
    String id = create(saga, KEY, "sale");
    assertThat(awaited(id)).isEqualTo("completed 0");
    assertThat(create(saga, KEY, "sale")).isEqualTo(id);
    refused(
        409,
        "idempotency_key_reused",
        "POST /v1/sagas",
        saga.replace("sold", "other"),
        KEY,
        "sale");
    refused(409, "saga_state", "POST /v1/sagas/" + id + "/cancel", "");
    String other = create(saga);
    assertThat(awaited(other)).isEqualTo("completed 0");
    assertThat(get(KEYS + "sold").get("value").asInt()).isEqualTo(2);
    String list = "/v1/sagas?name=sale&state=completed&limit=1";
    JsonNode first = get(list);
    JsonNode second = get(list + "&cursor=" + first.get("cursor").asText());
    assertThat(List.of(first.findValuesAsText("id"), second.findValuesAsText("id")))
        .containsExactlyInAnyOrder(List.of(id), List.of(other));
  }

  @Test
  void aRepeatedResolutionDoesNotSkipTheNextStuckStep() {
    String id =
        create(saga("stuck", step(add("s"), NEVER), step(add("s"), NEVER), step(NEVER, NEVER)));
    String resolve = "POST /v1/sagas/" + id + "/resolve";
    String done = "{'as':'done','note':'by hand','step':'s#0'}";
    assertThat(awaited(id)).isEqualTo("stuck 1");
    assertThat(get("/v1/sagas?state=stuck").findValuesAsText("id")).containsExactly(id);
    Poll.until(
        "the alert", () -> get("/v1/runbooks/stuck-sagas").get("state").asText().equals("found"));
    for (int i = 0; i < 2; i++) {
      send(200, resolve, done.replace("#0", "#1"), KEY, "first");
      assertThat(awaited(id)).isEqualTo("stuck 0");
    }
    send(200, resolve, "{'as':'retry','note':'again'}");
    assertThat(awaited(id)).isEqualTo("stuck 0");
    for (int i = 0; i < 2; i++)
      assertThat(send(200, resolve, done, KEY, "second").findValuesAsText("as"))
          .containsExactly("done", "retry", "done");
    for (int i = 0; i < 2; i++) refused(409, "saga_state", resolve, done, KEY, "third");
    assertThat(awaited(id)).isEqualTo("compensated 0");
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void aSagaThatWaitsForAStoppedNodeCanBeCancelled() throws IOException {
    int other = 3 - leader - follower;
    send(
        201,
        "POST /v1/keyspaces?timeout=30000",
        "{'name':'lone','strategy':'single','members':['" + LocalNodes.id(other) + "']}");
    nodes.stop(other);
    String step = step(add("a"), add("b")).replace("default", "lone");
    String saga = "/v1/sagas/" + create(saga("waits", step));
    assertThat(get(saga + "?waitMs=1").get("state").asText()).isEqualTo("running");
    for (int i = 0; i < 2; i++)
      assertThat(send(200, "POST " + saga + "/cancel", "", KEY, "cancel").get("cause").asText())
          .isEqualTo("cancelled");
    assertThat(get(saga).get("state").asText()).isEqualTo("compensating");
  }

  @Test
  void badInputIsRefusedWithItsCause() {
    refused(400, "invalid_name", "GET /v1/streams/a%01b/events", "");
    refused(400, "invalid_name", "GET /v1/locks/", "");
    refused(400, "invalid_name", "GET /v1/consumers/" + "x".repeat(201), "");
    refused(400, "invalid_json", "PUT /v1/locks/x", "{");
    refused(400, "unknown_parameter", "PUT /v1/locks/x?w=1", "{'owner':'a','ttlMs':1}");
    refused(405, "method_not_allowed", "GET /v1/locks/x/renew", "");
    refused(403, "origin_not_allowed", "POST /v1/sagas", "{}", "Origin", "http://other.example");
    for (String body :
        List.of(
            "[]",
            "{'owner':'a'}",
            "{'owner':1,'ttlMs':1}",
            "{'owner':'a','ttlMs':1e99}",
            "{'owner':'a','ttlMs':1,'waitMs':30001}"))
      refused(400, "invalid_lock", "PUT /v1/locks/x", body);
    for (String events :
        List.of(
            "[]",
            "[{}]",
            "[{'type':'a\\nb'}]",
            "[{'type':'a'}],'expectedVersion':-1",
            "[" + "{'type':'a'},".repeat(1000) + "{'type':'a'}]"))
      refused(400, "invalid_events", "POST /v1/streams/x/events", "{'events':" + events + "}");
    for (String request :
        List.of(
            "DELETE /v1/locks/x",
            "DELETE /v1/streams/x/events",
            "GET /v1/sagas?state=odd",
            "GET /v1/streams/subscribe?from=1&consumer=a",
            "GET /v1/streams/subscribe?types=a,")) refused(400, "invalid_parameter", request, "");
    for (String step : List.of("append", "marker", "extend"))
      refused(400, "invalid_step", "POST " + TXN, "{'then':[{'" + step + "':{'key':'a'}}]}");
    refused(400, "invalid_ttl", "POST " + TXN, "{'then':[{'extend':{'key':'a','ttl':0}}]}");
    for (String request :
        List.of(
            "GET #keys",
            "PUT #keys/a",
            "GET #keys/a/replicas",
            "POST #keys/a/increment",
            "POST #txn",
            "POST #batch",
            "GET #watch"))
      refused(400, "internal_keyspace", request.replace("#", "/v1/keyspaces/%5Fservices/"), "");
    send(400, "DELETE /v1/keyspaces/_services", "");
  }

  private static String add(String key) {
    return "{'txn':{'keyspace':'default','then':[{'increment':{'key':'" + key + "'}}]}}";
  }

  private static String step(String action, String compensation) {
    return "{'name':'s','action':" + action + ",'compensation':" + compensation + "}";
  }

  private static String saga(String name, String... steps) {
    return "{'name':'" + name + "','steps':[" + String.join(",", steps) + "]}";
  }

  private static String create(String saga, String... headers) {
    return send(202, "POST /v1/sagas", saga, headers).get("id").asText();
  }

  /** Returns the state and the step at which a saga comes to rest. */
  private static String awaited(String id) {
    JsonNode saga = get("/v1/sagas/" + id + "?waitMs=30000");
    return saga.get("state").asText() + " " + saga.get("step");
  }

  private static long append(String stream, String type) {
    return send(
            200,
            "POST /v1/streams/" + stream + "/events",
            "{'events':[{'type':'" + type + "','data':[\n]}]}")
        .get("position")
        .asLong();
  }

  private static BufferedReader subscribe(String path, String header) throws IOException {
    Socket socket = new Socket("127.0.0.1", nodes.http(follower));
    socket.setSoTimeout((int) PATIENCE.toMillis());
    socket
        .getOutputStream()
        .write(
            ("GET /v1/streams/" + path + " HTTP/1.1\r\nHost: localhost\r\n" + header + "\r\n")
                .getBytes(UTF_8));
    return new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
  }

  /** Returns the id and the type of the next event. */
  private static String next(BufferedReader lines) throws IOException {
    String id = "";
    for (int i = 0; i < 100; i++) {
      String line = lines.readLine();
      if (line.startsWith("id: ")) id = line.substring("id: ".length());
      if (line.equals("event: event"))
        return id + " " + json(lines.readLine().substring("data: ".length())).get("type").asText();
    }
    throw new AssertionError("no event has come");
  }

  private static JsonNode get(String path) {
    return send(200, "GET " + path, "");
  }

  private static void refused(
      int status, String code, String request, String body, String... headers) {
    assertThat(send(status, request, body, headers).get("code").asText())
        .as(request + " " + body)
        .isEqualTo(code);
  }

  private static JsonNode send(int status, String request, String body, String... headers) {
    String[] parts = request.split(" ");
    HttpResponse<String> response =
        nodes.send(parts[0], follower, parts[1], body.replace('\'', '"'), headers);
    assertThat(response.statusCode()).as(request + ": " + response.body()).isEqualTo(status);
    return parse(response.body());
  }

  private static JsonNode json(String text) {
    return parse(text.replace('\'', '"'));
  }

  private static JsonNode parse(String text) {
    try {
      return JSON.readTree(text);
    } catch (IOException invalid) {
      throw new UncheckedIOException(invalid);
    }
  }
}
