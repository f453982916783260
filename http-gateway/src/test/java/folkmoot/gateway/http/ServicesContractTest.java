package folkmoot.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.lock.LockRule;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.saga.Saga;
import folkmoot.protocol.saga.SagaCodec;
import folkmoot.protocol.saga.SagaStore;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/**
 * Holds the routes of the services against {@code openapi.yaml}. No coordinator runs, and JSON has
 * single quotes here.
 */
class ServicesContractTest {
  private static final String LOCK = "/v1/locks/{name}";
  private static final String EVENTS = "/v1/streams/{id}/events";
  private static final String CONSUMER = "/v1/consumers/{name}";
  private static final String SAGA = "/v1/sagas/{id}";
  private static final String HOLDER = "{'owner':'ann','data':{},'ttlMs':9,'graceMs':1,'waitMs':0}";
  private static final String CALL =
      "{'call':{'participant':'pay','method':'PUT','path':'/a','body':1}}";
  private static final String TXN =
      "{'txn':{'keyspace':'default','then':[{'delete':{'key':'a'}}]}}";

  private static GatewayServerFixture server;
  private static JsonNode contract;
  private static Schema schema;

  private final SortedSet<String> seen = new TreeSet<>();

  @BeforeAll
  static void open() {
    server =
        new GatewayServerFixture(
            "leader-wait = 20 ms", "}", "folkmoot.participants.pay { url = \"http://127.0.0.1:1\"");
    contract =
        new ObjectMapper()
            .valueToTree(
                new Yaml(new SafeConstructor(new LoaderOptions()))
                    .load(server.get("/openapi.yaml").body()));
    schema = new Schema(contract);
  }

  @AfterAll
  static void close() {
    server.close();
  }

  @Test
  void allAnswersAreDescribedAndAllThatAreDescribedOccur() {
    locks();
    streams();
    keyspaceOfStreams();
    sagas();
    for (String response : schema.responses("services"))
      if (response.endsWith(" default"))
        probe(400, response.replace(" default", "?odd=1"), "a", "");
    assertThat(seen).isEqualTo(schema.responses("services"));
  }

  private void locks() {
    JsonNode token = probe(200, "PUT " + LOCK, "a", HOLDER).get("fencingToken");
    probe(409, "PUT " + LOCK, "a", HOLDER);
    probe(200, "GET " + LOCK, "a", "");
    assertThat(probe(200, "GET /v1/locks", "", "").get("locks")).hasSize(1);
    for (int status : List.of(200, 409)) {
      probe(status, "POST " + LOCK + "/renew", "a", "{'ttlMs':9,'fencingToken':" + token + "}");
      probe(status, "DELETE " + LOCK + "?fencingToken=" + token, "a", "");
    }
    probe(404, "GET " + LOCK, "a", "");
    probe(413, "PUT " + LOCK, "a", HOLDER.replace("{}", "1".repeat(2049)));
    for (String method : List.of("GET ", "PUT ")) {
      String body = method.equals("PUT ") ? HOLDER : "";
      probe(429, method + LOCK, "!overloaded", body);
      probe(503, method + LOCK, "!unavailable", body);
      probe(504, method + LOCK + "?timeout=50", "!silence", body);
    }
  }

  private void streams() {
    for (int status : List.of(200, 409))
      probe(
          status,
          "POST " + EVENTS,
          "s",
          "{'expectedVersion':0,'events':[{'type':'a','data':1},{'type':'b'}]}");
    for (String query : List.of("?limit=1", "?consistency=bounded_staleness&max_lag=1"))
      assertThat(probe(200, "GET " + EVENTS + query, "s", "").get("events")).isNotEmpty();
    probe(200, "DELETE " + EVENTS + "?before=2", "s", "");
    for (String path :
        List.of("/v1/streams/{id}/subscribe", "/v1/streams/subscribe", LOCK + "/watch")) {
      HttpResponse<String> head = server.send("HEAD", path.replaceFirst("\\{\\w+}", "s"), "");
      assertThat(head.headers().firstValue("Content-Type")).contains("text/event-stream");
      seen.add("GET " + path + " " + head.statusCode());
    }
    probe(200, "PUT " + CONSUMER, "c", "{'position':1,'reset':false}");
    for (String kind : List.of("streams", "consumers"))
      assertThat(probe(200, "GET /v1/" + kind, "", "").get(kind)).hasSize(1);
    for (int status : List.of(200, 404))
      for (String method : List.of("GET ", "DELETE ")) probe(status, method + CONSUMER, "c", "");
  }

  private void keyspaceOfStreams() {
    server.send("POST", "/v1/keyspaces", "{\"name\":\"a\",\"content\":\"streams\"}");
    String streams = "/v1/keyspaces/{keyspace}/streams";
    for (int status : List.of(200, 409))
      probe(
          status,
          "POST " + streams + "/{id}/events",
          "a",
          "{'expectedVersion':0,'events':[{'type':'a'}]}");
    assertThat(probe(200, "GET " + streams + "/{id}/events", "a", "").get("events")).hasSize(1);
    probe(200, "DELETE " + streams + "/{id}/events?before=2", "a", "");
    for (String path : List.of(streams + "/{id}/subscribe", streams + "/subscribe"))
      seen.add(
          "GET "
              + path
              + " "
              + server.send("HEAD", path.replaceAll("\\{\\w+}", "a"), "").statusCode());
    for (String method : List.of("PUT ", "GET ", "DELETE "))
      probe(200, method + streams + "/{id}/keys/{key}", "a", method.equals("PUT ") ? "1" : "");
    probe(200, "GET " + streams, "a", "");
    probe(200, "DELETE " + streams + "/{id}", "a", "");
  }

  private void sagas() {
    String id =
        probe(202, "POST /v1/sagas", "", saga(CALL, CALL), "Idempotency-Key", "k")
            .get("id")
            .asText();
    probe(409, "POST /v1/sagas", "", saga(TXN, TXN), "Idempotency-Key", "k");
    JsonNode begun = probe(200, "GET " + SAGA, id, "");
    assertThat(begun.get("deadlineAt").asLong() - begun.get("createdAt").asLong())
        .isEqualTo(Duration.ofDays(1).toMillis() + GatewayServerFixture.DOUBT_MILLIS);
    probe(404, "GET " + SAGA, "none", "");
    for (int status : List.of(200, 409, 404))
      probe(status, "POST " + SAGA + "/cancel", status == 404 ? "none" : id, "");
    Saga.Header header = new Saga.Header(id, "order", Digest.of(), 2, 1, 2);
    store(
        SagaStore.SAGAS + id,
        SagaCodec.encode(
            new Saga(
                header, Saga.State.STUCK, 0, 1, "pay", "400", "cancelled", List.of(), List.of())));
    probe(200, "GET /v1/sagas", "", "");
    for (int status : List.of(200, 409, 404))
      probe(
          status,
          "POST " + SAGA + "/resolve",
          status == 404 ? "none" : id,
          "{'as':'retry','note':'n'}");
    store(SagaStore.COUNT, Counters.encode(SagaStore.MAX_UNFINISHED));
    probe(429, "POST /v1/sagas", "", saga(TXN, TXN));
    store(SagaStore.COUNT, Counters.encode(1));
  }

  @Test
  void aSagaFromBeforeARecoveryIsCancelledFromItsLastStep() {
    String before = probe(202, "POST /v1/sagas", "", saga(TXN, TXN)).get("id").asText();
    store(LockRule.GENERATION, Counters.encode(1));
    String after = probe(202, "POST /v1/sagas", "", saga(TXN, TXN)).get("id").asText();
    assertThat(probe(200, "POST " + SAGA + "/cancel", before, "").get("step").asInt()).isOne();
    assertThat(probe(200, "POST " + SAGA + "/cancel", after, "").get("step").asInt()).isZero();
  }

  @Test
  void aStepMayCrossPartitions() {
    server.send("POST", "/v1/keyspaces", "{\"name\":\"wide\",\"partitions\":16}");
    String narrow = TXN.replace("default", "wide");
    String wide = narrow.replace("]", ",{'delete':{'key':'b'}},{'delete':{'key':'c'}}]");

    probe(202, "POST /v1/sagas", "", saga(narrow, wide));
  }

  @Test
  void aSagaThatCouldNotRunIsRefusedWithItsCause() {
    server.send("POST", "/v1/keyspaces", "{\"name\":\"likes\",\"strategy\":\"crdt\"}");
    server.send("POST", "/v1/keyspaces", "{\"name\":\"split\",\"partitions\":16}");
    String split = TXN.replace("default", "split");
    refused(saga(CALL, TXN), "steps[0] must have two calls");
    refused(saga(split, TXN), "both transactions on one keyspace");
    refused(
        saga(TXN, TXN.replace("then", "else")), "steps[0].compensation.txn has the unknown field");
    refused(saga(TXN.replace("delete", "get"), TXN), "must have no get");
    refused(saga(TXN.replace("default", "likes"), TXN), "a crdt keyspace does not");
    refused(saga(TXN.replace("default", "_services"), TXN), "must not be internal");
    refused(saga(TXN.replace("default", "none"), TXN), "unknown_keyspace");
    refused(saga(CALL, CALL.replace("pay", "other")), "unknown_participant");
    refused(
        saga(CALL, CALL.replace("/a", "/../a")), "steps[0].compensation.call.path is not allowed");
    refused(saga(CALL.replace("PUT", "CONNECT"), CALL), "must be one of POST");
    refused(saga("{}", CALL), "either txn or call");
    refused(
        saga(CALL, CALL).replace("86400000", "86400001"),
        "deadlineMs must be a whole number from 1 to 86400000");
  }

  private void refused(String saga, String cause) {
    assertThat(probe(400, "POST /v1/sagas", "", saga).toString()).contains(cause);
  }

  private static String saga(String action, String compensation) {
    String step =
        "{'name':'s','timeoutMs':1,'retries':0,'action':"
            + action
            + ",'compensation':"
            + compensation
            + "}";
    return "{'name':'order','deadlineMs':86400000,'steps':[" + step + "," + step + "]}";
  }

  private static void store(String key, byte[] value) {
    CompletableFuture<Optional<ClientReply>> reply = new CompletableFuture<>();
    server.services.submit(
        new Operation.Put(key, value, new WriteConcern.Majority()), reply::complete);
    assertThat(reply.join()).isPresent();
  }

  /** Sends a request, which is a method and a path of the contract with a query. */
  private JsonNode probe(int status, String request, String name, String body, String... headers) {
    String[] parts = request.split("[ ?]");
    String text = body.replace('\'', '"');
    HttpResponse<String> response =
        server.send(parts[0], request.split(" ")[1].replaceAll("\\{\\w+}", name), text, headers);
    assertThat(response.statusCode()).as(request + ": " + response.body()).isEqualTo(status);
    JsonNode operation = contract.get("paths").get(parts[1]).get(parts[0].toLowerCase(Locale.ROOT));
    String described = operation.get("responses").has("" + status) ? "" + status : "default";
    seen.add(parts[0] + " " + parts[1] + " " + described);
    if (status < 300 && !body.isEmpty()) conforming(operation.get("requestBody"), text, request);
    return conforming(operation.get("responses").get(described), response.body(), request);
  }

  private static JsonNode conforming(JsonNode message, String text, String request) {
    JsonNode value = GatewayServerFixture.json(text);
    assertThat(
            schema.violations(
                schema.resolve(message).requiredAt("/content/application~1json/schema"),
                value,
                request))
        .isEmpty();
    return value;
  }
}
