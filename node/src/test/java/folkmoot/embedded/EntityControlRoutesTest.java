package folkmoot.embedded;

import static folkmoot.embedded.Nodes.within;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.ConfigFactory;
import folkmoot.entity.Activity;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityRef;
import folkmoot.entity.EntityType;
import folkmoot.gateway.json.BackupLine;
import folkmoot.node.FreePorts;
import folkmoot.node.Poll;
import folkmoot.node.Unhurried;
import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.catalog.Partitioning;
import folkmoot.protocol.entity.CodeVersion;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.EntityLimits;
import folkmoot.protocol.entity.EventKeys;
import folkmoot.protocol.entity.StoredEvent;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.stream.StreamEvent;
import folkmoot.protocol.stream.StreamKeys;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Uses pauses, pins, feeds and erasures over HTTP. Of four nodes, the first has the code, and the
 * second has newer versions. Two keyspaces are named after their strategies. JSON has single
 * quotes.
 */
@Tag("slow")
@Tag("long")
class EntityControlRoutesTest {
  record Act(String what) {}

  record Noted(String what) {}

  private record Api(EmbeddedNode node, String keyspace) {
    /**
     * Sends a method, a path below the keyspace and perhaps a body. Returns the status and the
     * body.
     */
    String send(String request, String... headers) {
      String[] parts = (request.replace('\'', '"') + " ").split(" ", 3);
      HttpResponse<String> response =
          Nodes.send(
              node, parts[0], "/v1/keyspaces/" + keyspace + parts[1], parts[2].strip(), headers);
      return response.statusCode() + " " + response.body().strip().replace('"', '\'');
    }

    JsonNode ok(String request, String... headers) {
      String answer = send(request, headers);
      assertThat(answer).as(request).startsWith("20");
      return json(answer);
    }

    void refuses(String request, int status, String code, String... headers) {
      assertThat(send(request, headers))
          .as(request)
          .startsWith(status + " ")
          .contains("'code':'" + code + "'");
    }

    void await(String request, String part) {
      Poll.untilAsserted(() -> assertThat(send(request)).contains(part));
    }

    /** Returns the version of the code that has run the command. */
    int act(String entity, String what) {
      return ok("POST /entities/" + entity + "/Act {'what':'" + what + "'}").get("reply").asInt();
    }

    long version(String entity) {
      return ok("GET /entities/" + entity + "?details=true").get("version").asLong();
    }

    /** Writes a key as a restore does. */
    String load(String key, byte[] value) {
      ByteArrayOutputStream line = new ByteArrayOutputStream();
      BackupLine.write(new BackupRecord(key, value), line);
      return send("POST /import?partition=0 " + line.toString(UTF_8));
    }

    void put(String key, Object value) {
      assertThat(load(key, value.toString().getBytes(UTF_8))).startsWith("200");
    }

    /** Reads a partition of a feed to its end, in small pages. */
    List<String> consume(String feed, int partition) {
      List<String> seen = new ArrayList<>();
      while (true) {
        JsonNode page = ok("GET " + feed + "?limit=2&partition=" + partition);
        seen.addAll(page.findValuesAsText("what"));
        ok(store(feed, page));
        if (!page.get("advances").asBoolean()) return seen;
      }
    }

    /** Returns the lines of a watch before the first with a text, or its refusal. */
    String watch(String query, String end) {
      try (Stream<String> lines =
          Nodes.lines(node, "/v1/keyspaces/" + keyspace + "/watch?" + query)) {
        return String.join("\n", lines.takeWhile(line -> !line.contains(end)).toList());
      }
    }
  }

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int NODES = 4;
  private static final String[] ANY = {"If-Match", "*"};
  private static final Duration DAY = Duration.ofDays(1);
  private static final Activity<String, String> WORK =
      Activity.of("work", String.class, String.class);
  private static final List<EmbeddedNode> nodes = new ArrayList<>();
  @TempDir private static Path folder;

  private static EntityType<Act, Noted, Integer> type(String name, int version) {
    return EntityType.of(
            name,
            Act.class,
            Noted.class,
            Integer.class,
            new Noted(""),
            (context, state, act) -> {
              switch (act.what()) {
                case "timer" -> context.schedule("soon", Duration.ZERO, new Act("fired"));
                case "park" -> context.schedule("soon", Duration.ZERO, new Act("throw"));
                case "throw" -> throw new IllegalStateException("on purpose");
                case "work" ->
                    context.run("charge", WORK, "", DAY, new Act("done"), new Act("failed"));
                case "quiet" -> {}
                default -> context.emit(new Noted(act.what()));
              }
              return Effect.persist(new Noted(act.what()), version);
            })
        .version(version)
        .events(DAY);
  }

  /** It never ends by itself, so its call stays open. */
  private static String work(Activity.Attempt attempt, String input) throws InterruptedException {
    new CountDownLatch(1).await();
    return input;
  }

  private static EntityType<Act, Noted, Integer> plan(int version) {
    return type("plan", version).compatibleWith(1).index("what", Noted::what);
  }

  @BeforeAll
  static void start() {
    int[] ports = IntStream.generate(FreePorts::next).limit(2 * NODES).toArray();
    String[] peers =
        IntStream.range(0, NODES)
            .mapToObj(peer -> "127.0.0.1:" + ports[peer] + "/" + ports[NODES + peer])
            .toArray(String[]::new);
    String settings =
        """
        folkmoot.gateway.leader-wait = 30s
        folkmoot.placement.balance-after = off
        folkmoot.raft.slow-disk-timeout = 10m
        """;
    for (int node = 0; node < NODES; node++) {
      EmbeddedNode.Builder builder =
          Nodes.builder(folder.resolve("n" + node), settings)
              .settings(ConfigFactory.parseMap(Unhurried.SETTINGS))
              .nodeId("n" + node)
              .ports(ports[node], ports[NODES + node])
              .peers(peers);
      if (node == 0)
        builder
            .entities(
                type("fed", 1),
                type("cart", 2).compatibleWith(1).alias("events", Act.class),
                plan(1),
                type("price", 1).index("what", Noted::what),
                type("bare", 1).index("what", Noted::what),
                migrating("cents"))
            .activities(WORK.with(EntityControlRoutesTest::work));
      if (node == 1)
        builder.entities(
            plan(2).index("extra", Noted::what),
            migrating("price").index("what", Noted::what),
            type("bare", 2).compatibleWith(1));
      nodes.add(builder.start());
    }
    nodes.forEach(node -> within(node.ready()));
    for (String strategy : List.of("raft", "pbft")) create(nodes.get(0), strategy, strategy, 1);
    api("raft").await("GET /entity-types", "{'id':'n1','version':2,'compatibleWith':1}");
  }

  private static EntityType<Act, Noted, Integer> migrating(String name) {
    return type(name, 2)
        .migrateTo(
            2,
            (from, state) ->
                JSON.createObjectNode().put("what", state.get("what").asText() + "00"));
  }

  @AfterAll
  static void stop() {
    nodes.parallelStream().forEach(EmbeddedNode::close);
  }

  private static Api create(EmbeddedNode node, String name, String strategy, int partitions) {
    within(
        node.client()
            .createKeyspace(
                name,
                Map.of("content", "entities", "strategy", strategy, "partitions", partitions)));
    return new Api(node, name);
  }

  private static Api api(String keyspace) {
    return new Api(nodes.get(0), keyspace);
  }

  private static JsonNode json(String answer) {
    try {
      return JSON.readTree(answer.substring(answer.indexOf('{')).replace('\'', '"'));
    } catch (IOException malformed) {
      throw new UncheckedIOException(malformed);
    }
  }

  private static String store(String feed, JsonNode page) {
    return "PUT " + feed + " {'token':" + page.get("token") + "}";
  }

  /** Returns the name of an entity in one of two partitions. */
  private static String entityIn(int partition, String type, String prefix) {
    return IntStream.range(0, 99)
        .mapToObj(number -> type + "|" + prefix + number)
        .filter(name -> Partitioning.KEY.partitionOf(name, 2) == partition)
        .findFirst()
        .orElseThrow()
        .replace('|', '/');
  }

  @ParameterizedTest
  @ValueSource(strings = {"raft", "pbft"})
  void aPauseStopsTimersButNoCommandAndRaisesAnAlert(String keyspace) {
    Api api = api(keyspace);
    api.ok("POST /entity-pause");
    api.act("cart/paused", "timer");

    assertThat(api.send("GET /entity-pause")).isEqualTo("200 {'paused':true,'partitions':[0]}");
    Poll.untilAsserted(() ->
        assertThat(Nodes.send(api.node, "GET", "/v1/alerts", "").body())
            .contains("paused in: " + keyspace));
    assertThat(api.send("GET /entities/cart/paused")).contains("'timer'");

    api.ok("DELETE /entity-pause");
    assertThat(api.send("GET /entity-pause")).isEqualTo("200 {'paused':false,'partitions':[]}");
    api.await("GET /entities/cart/paused", "'fired'");
  }

  @ParameterizedTest
  @ValueSource(strings = {"raft", "pbft"})
  void aConsumerGetsTheEventsOfItsTypeAndKeepsItsPosition(String keyspace) {
    Api api = api(keyspace);
    String feed = "/feeds/fed/report";
    api.act("fed/a", "1");
    for (String other : List.of("work", "x", "x", "x", "x")) api.act("cart/between", other);
    for (int call = 0; call < 4; call++) api.act("cart/call" + call, "work");
    api.act("fed/b", "2");
    api.act("fed/a", "3");
    api.ok("PUT " + feed);
    JsonNode first = api.ok("GET " + feed);

    assertThat(api.ok("GET /feeds/fed").at("/consumers/0/lagMillis").asLong()).isPositive();
    assertThat(api.consume(feed, 0)).containsExactly("1", "2", "3");
    api.refuses(store(feed, first), 412, "precondition_failed");
    api.refuses(store("/feeds/fed/other", first), 400, "invalid_token");
    api.refuses(store("/feeds/cart/report", first), 400, "invalid_token");
    api(keyspace.equals("raft") ? "pbft" : "raft")
        .refuses(store(feed, first), 400, "invalid_token");
    api.ok("PUT " + feed + " {}");
    assertThat(api.consume(feed, 0)).isEmpty();
    assertThat(api.send("GET /feeds/fed")).contains("[{'name':'report','lagMillis':0}]");

    assertThat(api.send("GET /entities/fed/a/events?limit=1"))
        .endsWith("'body':{'what':'1'}}],'more':true}");
    assertThat(
            api.send("GET /entities/fed/a/events?after=1")
                .replaceAll("'id':'\\w{32}','at':\\d{13},", ""))
        .isEqualTo(
            "200 {'events':[{'entityId':'a','number':2,'name':'Noted','typeVersion':1,'kind':'emitted','class':'"
                + Noted.class.getName()
                + "','body':{'what':'3'}}],'more':false}");
    api.ok("DELETE " + feed);
    api.refuses(store(feed, first), 404, "consumer_not_found");
  }

  @ParameterizedTest
  @ValueSource(strings = {"raft", "pbft"})
  void aRestoreStopsAFeedAndEndsItsTokens(String keyspace) {
    Api api = api(keyspace);
    String feed = "/feeds/cart/restored";
    api.ok("POST /entities/cart/restored/events {'what':'a command named events'}");
    api.ok("PUT " + feed);
    String before = store(feed, api.ok("GET " + feed));

    api.put(EntityKeys.PAUSED, true);
    try {
      for (String request :
          List.of(
              before,
              "GET " + feed,
              "DELETE " + feed,
              "PUT /feeds/cart/new",
              "GET /entities/cart/restored/events")) api.refuses(request, 503, "unavailable");
    } finally {
      api.put(EntityKeys.PAUSED, false);
    }

    api.refuses(before, 412, "precondition_failed");
    api.ok("PUT " + feed + "?token=" + api.ok("GET " + feed).get("token").asText());
  }

  /** No node has the type, so nothing deletes its events. */
  @Test
  void aReadSkipsErasedEventsAndATokenFailsIfItsPositionIsGivenAgain() {
    Api api = create(nodes.get(0), "loaded", "raft", 1);
    EntityId ann = new EntityId("gone", "ann");
    String feed = "/feeds/gone/report";
    for (int number = 1; number <= 3; number++)
      loadEvent(api, ann, number, number < 3 ? StoredEvent.Kind.EMITTED : StoredEvent.Kind.ERASED);
    api.ok("PUT " + feed);
    api.put(EventKeys.erasure(ann, 0), 0);
    JsonNode page = api.ok("GET " + feed);

    assertThat(page.findValuesAsText("kind")).containsExactly("erased");
    assertThat(api.ok("GET /entities/gone/ann/events?limit=1").findValuesAsText("kind"))
        .containsExactly("erased");

    loadEvent(api, new EntityId("gone", "bob"), 3, StoredEvent.Kind.EMITTED);
    api.refuses(store(feed, page), 412, "precondition_failed");

    loadEvent(api, ann, 1, StoredEvent.Kind.EMITTED);
    api.put(EntityKeys.PAUSED, false);
    assertThat(api.ok("GET " + feed).findValuesAsText("entityId"))
        .as("after a restore")
        .containsExactly("bob");
    api.ok("DELETE ");
  }

  private static void loadEvent(Api api, EntityId entity, int number, StoredEvent.Kind kind) {
    String key = StreamKeys.event(EventKeys.stream(entity), number);
    byte[] event =
        new StoredEvent(
                kind, new Digest(0, number), CodeVersion.of(1), "Noted", "{}".getBytes(UTF_8), "")
            .encode();
    assertThat(api.load(key, StreamEvent.stored(number, 0, StreamEvent.proposed("", event))))
        .startsWith("200");
    api.put(StreamKeys.position(number), key);
  }

  @Test
  void aTypeHasALimitedNumberOfConsumers() {
    Api api = api("raft");
    for (int number = 0; number < EntityLimits.CONSUMERS; number++)
      api.ok("PUT /feeds/full/c" + number);

    api.refuses("PUT /feeds/full/another", 400, "too_many_consumers");
    api.ok("PUT /feeds/full/c0");
  }

  @ParameterizedTest
  @ValueSource(strings = {"raft", "pbft"})
  void anOperatorMigratesRetriesAndErases(String keyspace) {
    Api api = api(keyspace);
    api.ok("PUT /entities/cents/7?stateVersion=1 {'what':'5'}", "If-None-Match", "*");
    api.refuses("PUT /entities/cents/7?stateVersion=3 {'what':'6'}", 400, "invalid_state", ANY);
    assertThat(api.send("GET /entities/cents/7")).contains("{'what':'500'},'stateVersion':2");

    String details = "GET /entities/cart/ann?details=true";
    for (String what : List.of("address", "work", "park")) api.act("cart/ann", what);
    for (String removal : List.of("POST /parked/ID/retry", "DELETE /parked/ID")) {
      api.await(details, "on purpose");
      api.ok(removal.replace("ID", api.ok(details).at("/parked/0/id").asText()));
    }
    assertThat(api.send(details)).contains("'name':'charge'", "'compatibleWith':1", "'parked':[]");

    api.ok("DELETE /entities/cart/ann?erase=true", ANY);
    api.refuses("GET /entities/cart/ann", 404, "entity_not_found");
    api.refuses("POST /entities/cart/ann/Act {'what':'x'}", 409, "entity_erased");
    assertThat(api.send(details)).contains("'erased':true");
    assertThat(api.send("GET /entities/cart/ann/events"))
        .contains("'kind':'erased'")
        .doesNotContain("body");
    EntityRef<Act, Noted, Integer> ann =
        api.node.client().keyspace(keyspace).entity(type("cart", 2), "ann");
    List<CompletableFuture<Integer>> bundled =
        Stream.generate(() -> ann.ask(new Act("x"))).limit(20).toList();
    assertThat(bundled)
        .allSatisfy(call -> assertThat(Nodes.failure(call).code()).isEqualTo("entity_erased"));
  }

  /** The test writes the start of the history, which a host would write ten minutes later. */
  @Test
  void noWatchReachesBehindAFinishedErasure() {
    try (EmbeddedNode node = alone("watch", type("cart", 1), type("fed", 1))) {
      Api api = create(node, "shop", "raft", 1);
      api.act("fed/other", "kept");
      api.act("cart/ann", "address");
      api.ok("DELETE /entities/cart/ann?erase=true", ANY);
      long erased = api.version("cart/ann");
      for (String type : List.of("cart", "fed")) api.act(type + "/bob", "final");
      assertThat(api.watch("entityType=cart&from=0", "final")).contains("address");

      api.put(EventKeys.historyStart("cart"), erased);
      JsonNode refusal = json(api.watch("entityType=cart&from=0", "final"));
      assertThat(refusal.path("code").asText()).isEqualTo("compacted");
      for (String from : List.of(refusal.get("oldest").asText(), Long.toString(erased - 1)))
        assertThat(api.watch("entityType=cart&from=" + from, "final"))
            .contains("event: delete")
            .doesNotContain("address");
      assertThat(api.watch("entityType=fed&from=0", "final")).contains("kept");
      api.refuses("GET /watch?from=0", 400, "internal_keyspace");

      api.ok("POST /import?partition=0&versions=new");
      assertThat(api.watch("entityType=cart&from=" + api.version("fed/other"), "final"))
          .contains("compacted")
          .doesNotContain("address");
    }
  }

  @Test
  void anOpenWatchPassesTheErasureOfAnotherId() {
    try (EmbeddedNode node = alone("open", type("cart", 1))) {
      Api api = create(node, "shop", "raft", 2);
      String ann = entityIn(0, "cart", "ann");
      try (Stream<String> watch =
          Nodes.lines(node, "/v1/keyspaces/shop/watch?entityType=cart&prefix=bob")) {
        Iterator<String> lines = watch.iterator();
        api.act(ann, "address");
        api.ok("DELETE /entities/" + ann + "?erase=true", ANY);
        api.put(EventKeys.historyStart("cart"), api.version(ann));
        Poll.untilAsserted(() -> {
          api.act(entityIn(1, "cart", "bob"), UUID.randomUUID().toString());
          String id =
              Stream.generate(lines::next)
                  .filter(line -> line.startsWith("id: "))
                  .findFirst()
                  .orElseThrow();
          assertThat(api.watch("entityType=cart&from=" + id.substring(4), "progress"))
              .doesNotContain("compacted");
        });
      }
    }
  }

  @Test
  void aPinChoosesTheCodeOfHostsAndOfFindAndASplitKeepsAllControls() {
    Api api = create(nodes.get(0), "shop", "raft", 2);
    List<String> plans = List.of(entityIn(0, "plan", ""), entityIn(1, "plan", ""));
    api.ok("PUT /entity-types/price/pin {'version':1}");

    api.ok("PUT /entity-types/plan/pin {'version':1,'except':[ 1 ]}");
    for (EmbeddedNode node : nodes)
      new Api(node, "shop").await("GET /entity-types", "'except':[1]");

    assertThat(plans.stream().map(plan -> api.act(plan, "a"))).containsExactly(1, 2);
    assertThat(api.act("price/1", "5")).isOne();
    api.await("GET /entities/price?index=what&value=5", "'typeVersion':1,'migratedVersion':1");
    api.await("GET /entities/plan?index=what&value=a", "'typeVersion':1");
    api.refuses("GET /entities/plan?index=extra&value=a", 400, "unknown_index");

    String feed = "/feeds/plan/report";
    api.ok("PUT " + feed);
    assertThat(api.consume(feed, 0)).containsExactly("a");
    JsonNode unstored = api.ok("GET " + feed + "?partition=1");
    api.ok("POST /entity-pause");
    api.ok("PATCH  {'partitions':4}");
    api.await("GET /entity-types", "'pin':{'version':1,'except':[1,3]}");

    // The catalog names the new partitions before they have elected their leaders.
    api.await("GET /entity-pause", "200 ");
    assertThat(api.send("GET /entity-pause")).contains("[0,1,2,3]");
    api.refuses(store(feed, unstored), 412, "precondition_failed");
    assertThat(Stream.of(0, 1, 2, 3).flatMap(partition -> api.consume(feed, partition).stream()))
        .containsExactly("a");
    api.ok("PATCH  {'replicas':4}");
    assertThat(plans.stream().map(plan -> api.act(plan, "b"))).containsExactly(1, 2);
    api.ok("DELETE /entity-types/plan/pin");
    Poll.until("the newest code hosts", () -> api.act(plans.get(0), "c") == 2);
    api.ok("DELETE ");
  }

  private static EmbeddedNode alone(String name, EntityType<?, ?, ?>... types) {
    EmbeddedNode node = Nodes.builder(folder.resolve(name), "").entities(types).start();
    within(node.ready());
    return node;
  }

  @Test
  void aPinAndTheVersionsOfAStateOutlastTheirCode() {
    try (EmbeddedNode node = alone("alone", type("cart", 1))) {
      create(node, "shop", "raft", 1).act("cart/7", "quiet");
    }
    try (EmbeddedNode node = alone("alone", type("cart", 2).compatibleWith(1))) {
      new Api(node, "shop").ok("PUT /entity-types/cart/pin {'version':1}");
      assertThat(new Api(node, "shop").act("cart/7", "newer")).isEqualTo(2);
    }
    try (EmbeddedNode node = alone("alone")) {
      Api api = new Api(node, "shop");
      assertThat(api.send("GET /entities/cart/7"))
          .contains("'stateVersion':2,'compatibleWith':1,'migratedVersion':1");
      api.await(
          "GET /entity-types",
          "{'name':'cart','nodes':[],'stuck':[],'pin':{'version':1,'except':[]}}");
      api.ok("DELETE /entity-types/cart/pin");
      assertThat(api.send("GET /entity-types")).isEqualTo("200 {'types':[]}");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          400 | invalid_pin           | PUT /entity-types/plan/pin
          400 | invalid_pin           | PUT /entity-types/plan/pin {'version':0}
          400 | invalid_pin           | PUT /entity-types/plan/pin {'version':1,'but':[0]}
          400 | invalid_pin           | PUT /entity-types/plan/pin {'version':1,'except':0}
          400 | invalid_pin           | PUT /entity-types/plan/pin {'version':1,'except':[1]}
          400 | invalid_pin           | PUT /entity-types/plan/pin {'version':1,'except':['0']}
          400 | invalid_json          | PUT /entity-types/plan/pin {'version':
          409 | not_compatible        | PUT /entity-types/plan/pin {'version':3}
          409 | not_compatible        | PUT /entity-types/cents/pin {'version':1}
          409 | not_compatible        | PUT /entity-types/price/pin {'version':1,'except':[0]}
          409 | not_compatible        | PUT /entity-types/bare/pin {'version':1,'except':[0]}
          404 | entity_type_not_found | PUT /entity-types/none/pin {'version':1}
          404 | entity_type_not_found | GET /feeds/a%2Fb
          404 | consumer_not_found    | GET /feeds/plan/none
          404 | consumer_not_found    | DELETE /feeds/plan/none
          400 | invalid_name          | PUT /feeds/plan/a%01
          400 | invalid_token         | PUT /feeds/plan/a?token=
          400 | invalid_token         | PUT /feeds/plan/a?token=_____w
          400 | invalid_token         | PUT /feeds/plan/a {'token':'!'}
          400 | invalid_token         | PUT /feeds/plan/a {'token':null}
          400 | invalid_parameter     | GET /feeds/plan/a?partition=1
          400 | invalid_parameter     | GET /feeds/plan/a?limit=10001
          400 | invalid_parameter     | GET /entities/plan/a/events?after=-1
          400 | invalid_parameter     | PUT /entities/plan/a?stateVersion=0 {}
          400 | invalid_parameter     | DELETE /entities/plan/a?erase=yes
          400 | unknown_parameter     | PUT /entities/plan/a?erase=true {}
          400 | unknown_parameter     | POST /entity-pause?partition=0
          428 | precondition_required | DELETE /entities/plan/a?erase=true
          """)
  void badInputChangesNothing(int status, String code, String request) {
    Api api = api("raft");
    api.refuses(request, status, code);

    assertThat(api.send("GET /entity-types")).doesNotContain("'pin'");
    assertThat(api.ok("GET /feeds/plan").get("consumers")).isEmpty();
  }

  @Test
  void aForeignWebPageMayNeitherPauseNorUnpin() {
    for (String request : List.of("POST /entity-pause", "DELETE /entity-types/plan/pin"))
      api("raft").refuses(request, 403, "origin_not_allowed", "Origin", "https://other.example");
  }

  @Test
  void pbftHasNoPins() {
    api("pbft").refuses("PUT /entity-types/plan/pin {'version':1}", 400, "not_offered");
  }
}
