package folkmoot.deploy.docs;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import com.typesafe.config.ConfigFactory;
import folkmoot.embedded.EmbeddedNode;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityType;
import folkmoot.node.Poll;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends each request twice, without and with the defaults of {@code openapi.yaml}, and compares the
 * answers. The word {@code twin} gives each of the two its own key or name.
 */
@Tag("slow")
@Tag("long")
class OpenApiDefaultsTest {
  record Count() {}

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String TXN =
      "{'keyspace':'default','compare':[{'key':'k1','value':1}],'then':[{'increment':{'key':'twin-saga'}}]}";
  private static final String CALLS =
      "POST /v1/sagas {'name':'a','steps':[{'name':'a','action':{'call':{'participant':'shop','path':'/take'}},"
          + "'compensation':{'call':{'participant':'shop','path':'/undo'}}},"
          + "{'name':'b','action':{'call':{'participant':'shop','path':'/refuse'}}}]}";

  /** It writes more keys and events than a page has. */
  private static final String SETUP =
      """
      POST /v1/keyspaces {'name':'crdt','strategy':'crdt'}
      POST /v1/keyspaces {'name':'quorum','strategy':'quorum'}
      POST /v1/keyspaces {'name':'streams','content':'streams'}
      POST /v1/keyspaces {'name':'things','content':'entities'}
      POST /v1/keyspaces {'name':'split','partitions':2}
      POST /v1/keyspaces/crdt/keys/k/ops {'type':'flag','op':'enable'}
      PUT /v1/keyspaces/quorum/keys/k 1
      POST /v1/keyspaces/default/batch {'updates':{KEYS}}
      POST /v1/streams/long/events {'events':[EVENTS]}
      POST /v1/streams/long/events {'events':[EVENTS]}
      POST /v1/keyspaces/streams/streams/long/events {'events':[EVENTS]}
      POST /v1/keyspaces/streams/streams/long/events {'events':[EVENTS]}
      PUT /v1/locks/k1 {'owner':'a','ttlMs':600000}
      PUT /v1/consumers/k1 {'position':2}
      PUT /key/twin-a-gone 1
      PUT /key/twin-b-gone 1
      PUT /v1/keyspaces/split/keys/k 1
      """;

  private static final String REQUESTS =
      """
      GET /v1/keyspaces/default/keys
      GET /v1/keyspaces/default/keys?from=k5
      GET /v1/keyspaces/crdt/keys
      GET /v1/keyspaces/quorum/keys
      GET /v1/keyspaces/quorum/keys/k
      GET /v1/keyspaces/crdt/keys/k
      GET /v1/keyspaces/default/keys/k1/replicas
      GET /v1/keyspaces/default/watch?from=0
      GET /v1/keyspaces/crdt/watch
      GET /v1/keyspaces/split/export
      GET /v1/locks
      GET /v1/locks/k1/watch
      GET /v1/streams
      GET /v1/consumers
      GET /v1/streams/long/events
      GET /v1/streams/long/events?reverse=true
      GET /v1/streams/long/subscribe
      GET /v1/streams/subscribe
      GET /v1/streams/subscribe?consumer=k1
      GET /v1/keyspaces/streams/streams
      GET /v1/keyspaces/streams/streams/long/events
      GET /v1/keyspaces/streams/streams/long/events?reverse=true
      GET /v1/keyspaces/streams/streams/long/subscribe
      GET /v1/keyspaces/streams/streams/subscribe
      POST /v1/keyspaces/things/entities/thing/twin/Count {}
      GET /v1/keyspaces/things/entities/thing
      GET /v1/keyspaces/things/entities/thing?index=all&value=a
      GET /v1/keyspaces/things/watch?entityType=thing&from=0
      DELETE /v1/keyspaces/default/keys?prefix=twin-gone
      DELETE /v1/keyspaces/default/keys?from=x&to=y
      POST /v1/keyspaces/default/keys/twin/increment {}
      POST /v1/keyspaces/default/txn {'compare':[{'key':'k1','value':1}],'then':[{'increment':{'key':'twin'}}]}
      POST /v1/keyspaces/default/txn {'compare':[{'key':'k1','version':0}],'else':[{'increment':{'key':'twin'}}]}
      POST /v1/keyspaces/crdt/keys/twin/ops {'type':'g_counter','op':'increment'}
      GET /v1/keyspaces/crdt/keys/twin
      POST /v1/keyspaces/crdt/keys/twin-set/ops {'type':'or_set','op':'add','value':1}
      POST /v1/keyspaces/crdt/keys/twin-seats/ops {'type':'bounded_counter','op':'increment','by':5}
      POST /v1/keyspaces/split/import?versions=new
      POST /v1/keyspaces {'name':'twin-raft'}
      POST /v1/keyspaces {'name':'twin-crdt','strategy':'crdt'}
      POST /v1/keyspaces {'name':'twin-quorum','strategy':'quorum'}
      POST /v1/keyspaces {'name':'twin-multi','strategy':'multi_master'}
      POST /v1/keyspaces {'name':'twin-single','strategy':'single'}
      POST /v1/keyspaces {'name':'twin-primary','strategy':'primary_replica'}
      PUT /v1/locks/twin {'owner':'a','ttlMs':600000}
      PUT /v1/consumers/twin {'position':2}
      PUT /v1/consumers/twin {'position':1}
      GET /v1/sagas
      POST /v1/sagas {'name':'a','steps':[{'name':'a','action':{'txn':TXN},'compensation':{'txn':TXN}}]}
      POST /v1/faults {'kind':'delay','delayMs':1}
      POST /v1/faults {'kind':'duplicate','probability':0.1}
      """;

  /** A node refuses these, and must do so in the same way with the defaults. */
  private static final String REFUSED =
      """
      POST /v1/keyspaces {'name':'twin-pbft','strategy':'pbft'}
      POST /v1/cluster/recovery {'lost':['nobody']}
      PUT /v1/locks/k1 {'owner':'b','ttlMs':1000}
      POST /v1/locks/k1/renew {'fencingToken':99999,'ttlMs':1000}
      POST /v1/keyspaces/none/cuts
      DELETE /v1/keyspaces/none
      GET /v1/sagas/none
      """;

  private static final String VOLATILE =
      "\"(version|index|fencingToken|id|remainingMs|durable|cursor)\":[^,}]+";

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final SoftAssertions softly = new SoftAssertions();
  private final BlockingQueue<String> called = new LinkedBlockingQueue<>();
  private OpenApiDefaults defaults;
  private String url;

  @Test
  @Timeout(300)
  void aDefaultMeansTheSameAsAnAbsentField(@TempDir Path folder) throws Exception {
    HttpServer shop = shop();
    try (EmbeddedNode node = start(folder, shop.getAddress().getPort())) {
      node.ready().join();
      url = "http://127.0.0.1:" + node.httpPort();
      defaults = new OpenApiDefaults(send("GET /openapi.yaml", "").substring("200 ".length()));
      String keys =
          IntStream.range(0, 101).mapToObj(key -> "'k" + key + "':1").collect(joining(","));
      String events = String.join(",", Collections.nCopies(51, "{'type':'t','data':1}"));
      for (String line : SETUP.replace("KEYS", keys).replace("EVENTS", events).lines().toList())
        assertThat(send(request(line), body(line))).as(line).startsWith("2");

      for (String line : REQUESTS.replace("TXN", TXN).lines().toList())
        softly.assertThat(compare(line)).as(line).startsWith("2");
      for (String line : REFUSED.lines().toList())
        softly.assertThat(compare(line)).as(line).startsWith("4");
      assertThat(compare(CALLS)).startsWith("202");
      List<String> calls = new ArrayList<>();
      while (calls.size() < 6) calls.add(called.take());
      assertThat(Set.copyOf(calls)).containsOnly("POST /take", "POST /refuse", "POST /undo");
      compareTheOtherTimeouts();

      softly.assertThat(defaults.unsent()).as("defaults without a request here").isEmpty();
      softly.assertAll();
    } finally {
      shop.stop(0);
    }
  }

  /** An operation may refuse this request for other reasons, but not for its timeout. */
  private void compareTheOtherTimeouts() throws IOException, InterruptedException {
    for (String unsent : defaults.unsent()) {
      if (!unsent.endsWith(" ?timeout")) continue;
      String request =
          request(unsent).replace("{keyspace}", "split").replaceAll("\\{\\w+}", "none");
      String bare = send(request, "");
      softly
          .assertThat(send(defaults.withQuery(request), ""))
          .as(request)
          .startsWith(bare.startsWith("200") ? "200" : bare);
    }
  }

  private HttpServer shop() throws IOException {
    HttpServer shop =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    shop.createContext(
        "/",
        call -> {
          String path = call.getRequestURI().getPath();
          called.add(call.getRequestMethod() + " " + path);
          call.sendResponseHeaders(path.equals("/refuse") ? 400 : 200, -1);
          call.close();
        });
    shop.start();
    return shop;
  }

  private static EmbeddedNode start(Path folder, int shopPort) {
    return EmbeddedNode.builder(folder)
        .settings(
            ConfigFactory.parseMap(
                Map.of(
                    "folkmoot.faults.enabled",
                    true,
                    "folkmoot.participants.shop.url",
                    "http://127.0.0.1:" + shopPort)))
        .entities(
            EntityType.of(
                    "thing",
                    Count.class,
                    Long.class,
                    Long.class,
                    0L,
                    (context, count, command) -> Effect.persist(count + 1, count))
                .index("all", count -> "a"))
        .start();
  }

  /** Returns the answer to the request without defaults. */
  private String compare(String line) throws IOException, InterruptedException {
    String first = line.replace("twin", "twin-a");
    String second = line.replace("twin", "twin-b");
    String filled =
        body(second).isEmpty()
            ? ""
            : defaults.withFields(request(second), JSON.readTree(body(second))).toString();
    String bare = comparable(send(request(first), body(first)));
    String full = comparable(send(defaults.withQuery(request(second)), filled));
    softly.assertThat(full).as(line).isEqualTo(bare);
    return bare;
  }

  private static String comparable(String answer) {
    return answer.replace("twin-b", "twin-a").replaceAll(VOLATILE, "$1");
  }

  private static String request(String line) {
    List<String> parts = List.of(line.split(" ", 3));
    return parts.get(0) + " " + parts.get(1);
  }

  private static String body(String line) {
    return line.substring(request(line).length()).strip().replace('\'', '"');
  }

  /** A new keyspace or index is not ready at once, and a new node allows no recovery yet. */
  private String send(String request, String body) {
    String[] answer = {""};
    Poll.until(
        () -> request + ": " + answer[0],
        () -> {
          answer[0] = sendOnce(request, body);
          return !answer[0].startsWith("503 ");
        });
    return answer[0];
  }

  /** Returns the status and the body, or the first event of a stream. */
  private String sendOnce(String request, String body) throws IOException, InterruptedException {
    int space = request.indexOf(' ');
    HttpResponse<Stream<String>> answer =
        http.send(
            HttpRequest.newBuilder(URI.create(url + request.substring(space + 1)))
                .method(request.substring(0, space), HttpRequest.BodyPublishers.ofString(body))
                .build(),
            HttpResponse.BodyHandlers.ofLines());
    try (Stream<String> lines = answer.body()) {
      boolean isStream =
          answer.headers().firstValue("Content-Type").orElse("").contains("event-stream");
      Stream<String> shown =
          isStream
              ? lines
                  .filter(line -> line.startsWith("data:") && !line.contains("caughtUp"))
                  .limit(1)
              : lines;
      return answer.statusCode() + " " + String.join("\n", shown.toList());
    }
  }
}
