package folkmoot.node;

import static folkmoot.node.JsonCalls.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Uses ranges, tags, fields, lifetimes and changes of keyspaces over HTTP, on five nodes. */
@Tag("slow")
@Tag("long")
@Timeout(600)
class KeyspaceRoutesTest {
  private static final String CONTEXT = "X-Causal-Context";
  private static LocalNodes nodes;
  private static JsonCalls http;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    nodes = new LocalNodes(5, folder, Unhurried.SETTINGS);
    http = new JsonCalls(nodes, 1);
  }

  /** Even idle groups cost processor time. */
  @AfterEach
  void dropKeyspaces() {
    for (JsonNode keyspace : http.get("/v1/keyspaces").get("keyspaces")) {
      String name = keyspace.get("name").asText();
      if (!name.equals("default") && !name.equals("_services"))
        http.send(200, "DELETE /v1/keyspaces/" + name, "");
    }
  }

  @AfterAll
  static void stop() throws IOException {
    nodes.close();
  }

  /** Follows the cursors, with two keys a page. */
  private static String keys(String keyspace, String query) {
    List<String> keys = new ArrayList<>();
    String cursor = "";
    do {
      JsonNode page =
          http.get(
              keyspace + "/keys?limit=2&" + query + (cursor.isEmpty() ? "" : "&cursor=" + cursor));
      keys.addAll(page.get("items").findValuesAsText("key"));
      cursor = page.get("cursor").asText("");
    } while (!cursor.isEmpty());
    return String.join(" ", keys);
  }

  /** Only a lasting key takes another order, so this shows that its mark reaches each log. */
  @ParameterizedTest
  @ValueSource(strings = {"raft", "pbft"})
  void aPutIsRepeatedAtEachNodeWithItsFieldsInAnotherOrder(String strategy) {
    String put =
        "PUT " + http.create("once-" + strategy, "'strategy':'" + strategy + "'") + "/keys/a";
    JsonNode first = http.send(200, put, "{'a':1,'b':2}", "Idempotency-Key", "once");
    for (int node = 0; node < 5; node++) {
      JsonNode again =
          new JsonCalls(nodes, node).send(200, put, "{'b':2,'a':1}", "Idempotency-Key", "once");
      assertThat(again.required("version")).isEqualTo(first.required("version"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"raft", "quorum", "pbft", "crdt"})
  void scansAndDeletesRanges(String strategy) {
    boolean hasLog = strategy.equals("raft") || strategy.equals("pbft");
    String path =
        http.create(
            "ranges-" + strategy,
            "'strategy':'"
                + strategy
                + "'"
                + (strategy.equals("raft") || strategy.equals("quorum") ? ",'partitions':3" : ""));
    for (String key : List.of("a", "b", "b1", "b2", "b%C3%A9", "c", "d"))
      if (strategy.equals("crdt"))
        http.send(200, "POST " + path + "/keys/" + key + "/ops", "{'type':'flag','op':'enable'}");
      else http.send(200, "PUT " + path + "/keys/" + key + (hasLog ? "" : "?w=all"), "1");
    assertThat(keys(path, "from=b&to=d")).isEqualTo("b b1 b2 bé c");
    assertThat(keys(path, "from=b&to=d&reverse=true")).isEqualTo("c bé b2 b1 b");
    assertThat(keys(path, "prefix=b&reverse=true")).isEqualTo("bé b2 b1 b");
    assertThat(keys(path, "prefix=b&from=a&to=b2")).isEqualTo("b b1");
    assertThat(keys(path, "prefix=b&from=c") + keys(path, "from=b&to=b&reverse=true")).isEmpty();
    assertThat(http.get(path + "/keys?values=false").at("/items/0").has("value")).isFalse();
    assertThat(keys(path, "from=c&to=b") + keys(path, "from=c&to=b&reverse=true")).isEmpty();
    http.refused(400, "invalid_parameter", "GET " + path + "/keys?reverse=1", "");
    http.refused(
        400, hasLog ? "invalid_range" : "not_offered", "DELETE " + path + "/keys?prefix=", "");
    assertThat(keys(path, "prefix=b&from=&to=")).isEqualTo("b b1 b2 bé");
    if (!hasLog) return;
    http.refused(400, "invalid_range", "DELETE " + path + "/keys?from=b&to=", "");
    http.refused(400, "invalid_range", "DELETE " + path + "/keys?prefix=b&to", "");
    http.send(200, "DELETE " + path + "/keys?prefix=&from=&to=a", "");
    String delete = "DELETE " + path + "/keys?prefix=b";
    assertThat(http.send(200, delete, "", "Idempotency-Key", "once"))
        .isEqualTo(json("{'deleted':4,'more':false}"));
    http.send(200, "PUT " + path + "/keys/b3", "1");
    assertThat(http.send(200, delete, "", "Idempotency-Key", "once").get("deleted").asInt())
        .isEqualTo(4);
    assertThat(keys(path, "to=d")).isEqualTo("a b3 c");
  }

  @Test
  void aDeletionTakesAThousandKeysAndWatchersSeeEach() throws IOException {
    String path = http.create("many", "'partitions':1");
    http.send(
        200,
        "POST " + path + "/batch",
        IntStream.range(1000, 2000)
            .mapToObj(key -> "'k" + key + "':0")
            .collect(Collectors.joining(",", "{'updates':{", "}}")));
    http.send(200, "PUT " + path + "/keys/k2000", "0");
    try (Socket watch =
        http.open(
            "GET "
                + path
                + "/watch?prefix=k1999&from="
                + http.get(path + "/keys?limit=1").get("index"),
            "")) {
      assertThat(http.send(200, "DELETE " + path + "/keys?from=k", ""))
          .isEqualTo(json("{'deleted':1000,'more':true}"));
      assertThat(http.send(200, "DELETE " + path + "/keys?from=k", ""))
          .isEqualTo(json("{'deleted':1,'more':false}"));
      Iterator<String> events = JsonCalls.events(watch);
      assertThat(
              Stream.generate(events::next)
                  .filter(event -> !event.startsWith("progress"))
                  .findFirst()
                  .orElseThrow())
          .startsWith("delete ")
          .contains("'key':'k1999'");
    }
  }

  @Test
  void keysWithOneTagShareAPartition() {
    String batch =
        IntStream.range(0, 20)
            .mapToObj(key -> "'{ann}" + key + "':0")
            .collect(Collectors.joining(",", "{'updates':{", "}}"));
    String plain = http.create("untagged", "'partitions':4");
    assertThat(http.get(plain).get("partitionBy").asText()).isEqualTo("key");
    assertThat(http.send(400, "POST " + plain + "/batch", batch, "X-Forward", "never").toString())
        .contains("cross_group", "partitionBy");
    String path = http.create("tagged", "'partitions':4,'partitionBy':'tag'");
    assertThat(http.send(200, "POST " + path + "/batch", batch).get("version").asLong())
        .isPositive();
    assertThat(
            http.send(200, "POST " + path + "/batch", batch.replace("{ann}", "{}{ann}"))
                .has("versions"))
        .isTrue();
    JsonNode page = http.get(path + "/keys?prefix={ann}");
    assertThat(page.get("items")).hasSize(20);
    assertThat(page.get("index").isNumber()).as("one partition has answered").isTrue();
    assertThat(http.get(path + "/keys?prefix={an").get("items")).hasSize(20);
    assertThat(
            http.refused(
                400, "invalid_keyspace", "POST /v1/keyspaces", "{'name':'x','partitionBy':'hash'}"))
        .contains("key or tag");
  }

  @Test
  void objectsMergeByField() {
    String key = http.create("profiles", "'strategy':'quorum','conflicts':'merge'") + "/keys/ann";
    http.send(200, "PUT " + key, "{'email':'a','phone':1,'old':true}");
    String context = http.exchange("GET " + key, "").headers().firstValue(CONTEXT).orElseThrow();
    http.at(2).send(200, "PUT " + key, "{'email':'b','phone':1}", CONTEXT, context);
    http.at(3)
        .send(200, "PUT " + key + "?w=all", "{'email':'a','phone':2,'old':true}", CONTEXT, context);
    http.at(4)
        .send(
            200,
            "PATCH " + key,
            "{'city':{'name':'Oslo'}}",
            "Content-Type",
            "application/merge-patch+json");
    assertThat(http.get(key).get("value"))
        .isEqualTo(json("{'email':'b','phone':2,'city':{'name':'Oslo'}}"));
    for (int node = 1; node <= 5; node++)
      http.at(node - 1)
          .send(
              200,
              "PATCH " + key,
              "{'city':{'%d':null,'%d':true}}".formatted(node - 1, node),
              "Content-Type",
              node % 2 == 0
                  ? "application/merge-patch+json"
                  : "Application/Merge-Patch+JSON; charset=utf-8");
    assertThat(http.get(key).at("/value/city")).isEqualTo(json("{'name':'Oslo','5':true}"));
    http.send(200, "PATCH " + key, "{'city':{'zip':null}}");
    assertThat(http.get(key).at("/value/city")).isEqualTo(json("{'zip':null}"));
    http.refused(400, "invalid_value", "PUT " + key, "[1]");
    http.refused(
        400,
        "invalid_value",
        "PATCH " + key,
        IntStream.range(0, 127)
            .mapToObj(field -> "'" + field + "':0")
            .collect(Collectors.joining(",", "{", "}")));
    http.refused(400, "not_offered", "PATCH /v1/keyspaces/default/keys/a", "{}");
    http.send(
        200,
        "DELETE " + key,
        "",
        CONTEXT,
        http.exchange("GET " + key, "").headers().firstValue(CONTEXT).orElseThrow());
    http.send(404, "GET " + key, "");
  }

  @ParameterizedTest
  @ValueSource(strings = {"lww", "siblings", "merge"})
  void aValueExpiresAndUncoversNothing(String policy) {
    String path =
        http.create(
            "brief-" + policy, "'strategy':'quorum','w':'all','conflicts':'" + policy + "'");
    http.send(200, "PUT " + path + "/keys/a", "{'old':1}");
    http.send(200, "PUT " + path + "/keys/b?ttl=600000", "{}");
    http.send(200, "PUT " + path + "/keys/a?ttl=1", "{'old':1,'new':2}");
    Poll.until(
        "the expiry", () -> http.exchange("GET " + path + "/keys/a", "").statusCode() == 404);
    assertThat(keys(path, "prefix=")).isEqualTo("b");
    assertThat(http.get(path + "/keys/b").get("expiresAt").asLong())
        .isGreaterThan(System.currentTimeMillis());
    assertThat(http.exchange("GET " + path + "/export?partition=0", "").body())
        .contains("\"value\":{},\"expiresAt\":");
    http.refused(400, "invalid_ttl", "PUT " + path + "/keys/a?ttl=0", "{}");
  }

  private static void awaitCopies(String path, int copies) {
    Poll.until(
        copies + " copies",
        () -> http.get("/v1/cluster/nodes").get("moves").isEmpty() && !http.get(path).has("next"));
    assertThat(http.get(path).get("groups"))
        .allSatisfy(group -> assertThat(group.get("members")).hasSize(copies));
  }

  @ParameterizedTest
  @ValueSource(strings = {"raft", "quorum"})
  void replicasChangeUnderLoadWithoutAFailedWrite(String strategy) {
    String path =
        http.create(
            "altered-" + strategy, "'strategy':'" + strategy + "','replicas':1,'partitions':2");
    AtomicBoolean isOver = new AtomicBoolean();
    CompletableFuture<Integer> writer =
        CompletableFuture.supplyAsync(() -> {
          int count = 0;
          for (; !isOver.get(); count++) {
            http.at(count % 5).send(200, "PUT " + path + "/keys/k" + count, "1");
            http.at((count + 1) % 5).get(path + "/keys/k" + count);
          }
          return count;
        });
    try {
      for (int replicas : List.of(3, 5, 3)) {
        http.send(202, "PATCH " + path, "{'replicas':" + replicas + "}");
        awaitCopies(path, replicas);
        assertThat(http.get(path).get("canLoseNodes").asInt()).isEqualTo(replicas / 2);
      }
    } finally {
      isOver.set(true);
    }
    assertThat(writer.join()).isPositive();
    for (int key = 0; key < writer.join(); key++) http.get(path + "/keys/k" + key);
  }

  @Test
  void aSplitThatCannotBeChangesNothing() {
    String even = http.create("even", "'partitions':2,'replicas':1");
    for (String wrong : List.of("0", "1", "3", "258", "2.5", "'4'", "null", "4,'replicas':3"))
      assertThat(
              http.refused(
                  400, "invalid_keyspace", "PATCH " + even, "{'partitions':" + wrong + "}"))
          .startsWith("partitions: ");
    String streams = http.create("sliced", "'content':'streams','replicas':1");
    assertThat(http.refused(400, "invalid_keyspace", "PATCH " + streams, "{'partitions':3}"))
        .contains("power of two");
    http.send(200, "PUT /v1/locks/unsplit", "{'owner':'ann','ttlMs':1000}");
    for (String name : List.of("default", "_services"))
      assertThat(
              http.refused(
                  400, "invalid_keyspace", "PATCH /v1/keyspaces/" + name, "{'partitions':2}"))
          .contains("always has one partition");
    http.refused(404, "keyspace_not_found", "PATCH /v1/keyspaces/nothing", "{'partitions':2}");
    JsonNode same = http.send(202, "PATCH " + even, "{'partitions':2}");
    assertThat(same.fieldNames())
        .toIterable()
        .doesNotContain("split", "splitFailure", "formerPartitions");
  }

  @Test
  void aSplitWaitsForAllReplicasAndExcludesOtherChanges() throws IOException {
    // The monitor tells only what differs from its last view of the catalog, so it needs a first
    // view, and each step below waits until it has been told.
    Poll.until(
        "the monitor has seen the catalog",
        () -> !http.get("/v1/cluster").get("keyspaces").isEmpty());
    String path = http.create("split", "'members':['node-1','node-2','node-5']");
    String moving = http.create("moving", "'members':['node-1','node-2'],'replicas':2");
    String load =
        http.send(200, "POST " + path + "/stage?step=open&name=0000000000000001", "")
            .get("load")
            .asText();
    eventsOfKeyspace("split", 1);
    nodes.stop(4);
    try {
      http.send(202, "PATCH " + moving, "{'members':['node-1','node-2','node-5'],'replicas':3}");
      assertThat(http.refused(409, "splitting", "PATCH " + moving, "{'partitions':2}"))
          .contains("are moving");
      http.send(202, "PATCH " + path, "{'partitions':4}");
      http.send(202, "PATCH " + path, "{'partitions':4}");
      Poll.untilAsserted(() ->
          assertThat(http.get(path).get("split"))
              .isEqualTo(
                  JsonCalls.json(
                      "{'partitions':4,'phase':'filling','percent':0,'waitsFor':['node-5']}")));
      assertThat(http.get("/v1/cluster").get("splits"))
          .isEqualTo(JsonCalls.json("[{'keyspace':'split','partitions':4,'phase':'filling'}]"));
      assertThat(http.exchange("GET /metrics", "").body())
          .contains("folkmoot_cluster_splits{phase=\"filling\"} 1");
      for (String other : List.of("{'partitions':8}", "{'w':1}"))
        http.refused(409, "splitting", "PATCH " + path, other);
      eventsOfKeyspace("split", 2);
      JsonNode cancelled = http.send(202, "PATCH " + path, "{'partitions':1}");
      assertThat(cancelled.has("split")).isFalse();
      assertThat(cancelled.get("splitFailure").asText()).contains("cancelled");
      assertThat(http.get("/v1/cluster").get("splits")).isEmpty();
      eventsOfKeyspace("split", 3);
      assertThat(http.send(202, "PATCH " + path, "{'partitions':2}").has("splitFailure")).isFalse();
      assertThat(http.get("/v1/cluster").get("splits")).hasSize(1);
      eventsOfKeyspace("split", 4);
    } finally {
      nodes.start(4);
    }
    Poll.until("the end of the split", () -> !http.get(path).has("split"));
    assertThat(http.get(path).get("formerPartitions")).hasToString("[1]");
    assertThat(http.get(path).get("groups")).hasSize(2);
    http.send(200, "POST " + path + "/verify", "");
    http.refused(
        409,
        "load_refused",
        "POST " + path + "/stage?step=adopt&records=1&hash=0000000000000001&load=" + load,
        "");
    assertThat(eventsOfKeyspace("split", 5))
        .containsExactly(
            "was created.",
            "is being split into 4 partitions.",
            "was not split. A request has cancelled the split.",
            "is being split into 2 partitions.",
            "was split into 2 partitions.");
  }

  /** Waits for the first events of a keyspace. The stream has no end, so this has a deadline. */
  private static List<String> eventsOfKeyspace(String name, int count) throws IOException {
    long deadline = System.nanoTime() + Poll.PATIENCE.toNanos();
    try (Socket socket = http.open("GET /v1/events", "")) {
      List<String> events =
          Stream.generate(JsonCalls.events(socket)::next)
              .takeWhile(event -> System.nanoTime() - deadline < 0)
              .flatMap(event ->
                  Pattern.compile("The keyspace " + name + " ([^']*)").matcher(event).results())
              .map(found -> found.group(1))
              .limit(count)
              .toList();
      assertThat(events).as("the events of %s", name).hasSize(count);
      return events;
    }
  }

  @Test
  void newLevelsCountWhenTheCopiesAreThere() {
    String path = http.create("levels", "'strategy':'quorum','replicas':1");
    JsonNode accepted = http.send(202, "PATCH " + path, "{'replicas':3,'w':3,'r':'one'}");
    assertThat(accepted.get("w").asText() + " " + accepted.at("/next/w").asText())
        .isEqualTo("quorum three");
    awaitCopies(path, 3);
    Poll.until(
        "the new level",
        () -> http.send(200, "PUT " + path + "/keys/a", "1").get("copies").size() == 3);
    assertThat(http.refused(400, "invalid_keyspace", "PATCH " + path, "{'replicas':2}"))
        .startsWith("w: is at most 2");
    assertThat(http.refused(400, "invalid_keyspace", "PATCH " + path, "{'replicas':6}"))
        .isEqualTo("replicas: is 1 to 5");
    assertThat(http.refused(400, "invalid_keyspace", "PATCH " + path, "{'partitions':2}"))
        .contains("only keyspaces of Raft groups can be split");
    http.refused(400, "invalid_keyspace", "PATCH " + path, "{}");
    assertThat(http.refused(400, "invalid_keyspace", "PATCH " + path, "{'w':'1x'}"))
        .startsWith("w: ");
    http.refused(400, "invalid_keyspace", "PATCH /v1/keyspaces/default", "{'r':'one'}");
    http.refused(404, "keyspace_not_found", "PATCH /v1/keyspaces/nothing", "{'w':1}");
  }

  @Test
  void nodesWithoutACopyOfDefaultAndOfTheServicesServeBoth() throws IOException {
    http.send(200, "PUT /key/kept", "1");
    http.send(200, "PUT /v1/locks/kept", "{'owner':'ann','ttlMs':600000}");
    for (String name : List.of("default", "_services")) {
      http.send(202, "PATCH /v1/keyspaces/" + name, "{'members':['node-1','node-2','node-3']}");
      awaitCopies("/v1/keyspaces/" + name, 3);
    }
    nodes.restart(4);
    JsonCalls outsider = http.at(4);
    assertThat(outsider.get("/status").get("keepsDefault").asBoolean()).isFalse();
    outsider.get("/key/kept");
    outsider.refused(
        409, "lock_held", "PUT /v1/locks/kept", "{'owner':'bob','ttlMs':1,'waitMs':100}");
  }
}
