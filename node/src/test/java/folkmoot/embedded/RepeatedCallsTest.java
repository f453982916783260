package folkmoot.embedded;

import static folkmoot.embedded.Nodes.failure;
import static folkmoot.embedded.Nodes.within;
import static folkmoot.node.Poll.PATIENCE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.client.EventStream;
import folkmoot.client.KeyspaceClient;
import folkmoot.client.NewEvent;
import folkmoot.client.Txn;
import folkmoot.client.WriteOptions;
import folkmoot.client.transport.Bundle;
import folkmoot.client.transport.BundleCodec;
import folkmoot.entity.Activity;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityType;
import folkmoot.node.Poll;
import java.math.BigDecimal;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A call that its caller repeats with its key takes effect once, whatever else is written. */
@Tag("slow")
@Tag("long")
class RepeatedCallsTest {
  private static final int REMEMBERED = 20;
  private static final String FEW_KEYS = "folkmoot.raft.idempotency-keys = " + REMEMBERED;
  private static final WriteOptions PAYMENT = WriteOptions.idempotencyKey("payment-17");

  private static final String KEY = "Idempotency-Key";

  @TempDir private Path folder;

  @Test
  void eachWriteOfTheJavaClientTakesAKey() {
    try (EmbeddedNode node = Nodes.ready(folder, "")) {
      KeyspaceClient keys = node.client().keyspace("default");
      within(node.client().createKeyspace("journal", Map.of("content", "streams")));
      List<NewEvent> paid = List.of(new NewEvent("paid", 1));
      Txn txn = Txn.when().then(Txn.increment("sum", 7));
      for (int call = 0; call < 2; call++) {
        assertThat(within(keys.increment("balance", 100, PAYMENT))).isEqualTo(100);
        within(keys.transact(txn, WriteOptions.idempotencyKey("txn")));
        within(
            node.client()
                .call(
                    "POST",
                    "/v1/keyspaces/default/keys/sum/increment",
                    "{\"by\":1}",
                    WriteOptions.idempotencyKey("call")));
        for (EventStream stream :
            List.of(
                node.client().keyspace("default").stream("a"),
                node.client().keyspace("journal").stream("a")))
          assertThat(within(stream.append(EventStream.ANY_VERSION, paid, PAYMENT))).isEqualTo(1);
      }
      assertThat(within(keys.increment("sum", 0))).isEqualTo(8);
      assertThat(failure(keys.increment("balance", 5, PAYMENT)).code())
          .isEqualTo("idempotency_key_reused");
    }
  }

  @Test
  void noOtherKeyPushesOutThatOfACaller() {
    try (EmbeddedNode node = start(FEW_KEYS)) {
      within(node.client().keyspace("default").increment("balance", 100, PAYMENT));
    }
    try (EmbeddedNode node = start(FEW_KEYS)) {
      KeyspaceClient keys = node.client().keyspace("default");
      for (int call = 0; call < 3 * REMEMBERED; call++) {
        within(keys.increment("other", 1));
        within(keys.increment("other", 1, WriteOptions.idempotencyKey("other-" + call)));
      }
      assertThat(within(keys.increment("balance", 100, PAYMENT))).isEqualTo(100);
    }
  }

  @Test
  void atTheBoundOnlyNewKeysOfCallersAreRefusedOnEachRoute() {
    try (EmbeddedNode node = start("folkmoot.raft.idempotency-keys-of-callers = 1")) {
      KeyspaceClient keys = node.client().keyspace("default");
      within(keys.increment("balance", 100, PAYMENT));

      Map.of(
              "/keys/balance/increment", "{\"by\":1}",
              "/import?partition=0", "{\"key\":\"balance\",\"value\":1}",
              "/txn", "{\"then\":[{\"increment\":{\"key\":\"balance\",\"by\":1}}]}")
          .forEach((route, body) -> {
            var refusal = post(node, "/v1/keyspaces/default" + route, body, "another");
            assertThat(refusal.statusCode()).as(refusal.body()).isEqualTo(429);
            assertThat(refusal.body())
                .contains("too_many_idempotency_keys", "not_applied", "moot~");
          });
      var increment =
          new Bundle.Item(
              Bundle.Verb.INCREMENT, "balance", Bundle.Item.NO_VALUE, Bundle.Item.ALWAYS, 1);
      var bundle =
          BundleRequests.post(
              node, "default/bundles/writes", "another", BundleCodec.write(List.of(increment)));
      assertThat(bundle.body()).asString(UTF_8).contains("too_many_idempotency_keys");

      assertThat(within(keys.increment("balance", 100, PAYMENT))).isEqualTo(100);
      assertThat(within(keys.increment("balance", 1))).isEqualTo(101);
    }
  }

  @Test
  void aKeyOfThePinnedFormatLastsBeyondTheUpgrade() {
    Map<String, Integer> value = inOrder("a", "b");
    WriteOptions once = WriteOptions.idempotencyKey("put");
    long version;
    try (EmbeddedNode node = Nodes.ready(folder, FEW_KEYS + "\nfolkmoot.max-format = 20")) {
      KeyspaceClient keys = node.client().keyspace("default");
      within(keys.increment("early", 1, WriteOptions.idempotencyKey("early")));
      for (int call = 0; call < REMEMBERED; call++)
        within(keys.increment("other", 1, WriteOptions.idempotencyKey("old-" + call)));
      assertThat(within(keys.increment("early", 1, WriteOptions.idempotencyKey("early"))))
          .as("the sum where the entries must apply as in 1.1.0")
          .isEqualTo(2);
      version = within(keys.put("map", value, once));
    }
    try (EmbeddedNode node = start(FEW_KEYS)) {
      KeyspaceClient keys = node.client().keyspace("default");
      for (int call = 0; call < 2 * REMEMBERED; call++)
        within(keys.increment("other", 1, WriteOptions.idempotencyKey("new-" + call)));
      assertThat(within(keys.put("map", value, once))).isEqualTo(version);
    }
  }

  @Test
  void anEmptyKeyIsRefused() {
    try (EmbeddedNode node = start("")) {
      within(node.client().createKeyspace("bank", Map.of("content", "entities")));
      var ann = node.client().keyspace("bank").entity(Accounts.TYPE, "ann");
      KeyspaceClient keys = node.client().keyspace("default");
      WriteOptions empty = WriteOptions.idempotencyKey("");

      for (CompletableFuture<?> call :
          List.of(
              ann.ask(new Accounts.Deposit(1), ""),
              ann.ask(new Accounts.Deposit(1), "", PATIENCE),
              keys.put("a", 1, empty),
              keys.transact(Txn.when().then(Txn.increment("a", 1)), empty),
              keys.stream("a").append(0, List.of(new NewEvent("paid", 1)), empty)))
        assertThat(failure(call).code()).isEqualTo("invalid_idempotency_key");

      assertThat(within(ann.state())).isEmpty();
      assertThat(within(keys.get("a", Long.class))).isEmpty();
    }
  }

  record Basket(Map<String, Integer> counts, Set<Set<String>> bundles, BigDecimal price) {
    static Basket of(String first, String second) {
      Set<String> both = new LinkedHashSet<>(List.of(first, second));
      return new Basket(
          inOrder(first, second),
          new LinkedHashSet<>(List.of(Set.of(first), both, Set.of(second))),
          new BigDecimal("0.10000000000000000001"));
    }
  }

  private static Map<String, Integer> inOrder(String... names) {
    Map<String, Integer> counts = new LinkedHashMap<>();
    for (String name : names) counts.put(name, name.length());
    return counts;
  }

  @Test
  void aRepeatWithEqualMapsAndSetsInAnotherOrderGetsTheFirstAnswer() {
    try (EmbeddedNode node = start("")) {
      within(node.client().createKeyspace("journal", Map.of("content", "streams")));
      KeyspaceClient keys = node.client().keyspace("default");
      EventStream stream = node.client().keyspace("journal").stream("a");
      List<BiFunction<Object, WriteOptions, CompletableFuture<?>>> writes =
          List.of(
              (value, key) -> keys.put("basket", value, key),
              (value, key) -> stream.put("basket", value, key),
              (value, key) ->
                  stream.append(EventStream.ANY_VERSION, List.of(new NewEvent("a", value)), key),
              (value, key) ->
                  keys.transact(
                          Txn.when().then(Txn.put("other", value), Txn.increment("sum", 1)), key)
                      .thenCompose(_ -> keys.increment("sum", 0)));
      Basket first = Basket.of("tea", "milk");
      Basket dearer =
          new Basket(first.counts(), first.bundles(), new BigDecimal("0.10000000000000000002"));
      List<List<Object>> firstEqualAndOther =
          List.of(
              List.of(inOrder("a", "b"), inOrder("b", "a"), inOrder("a", "c")),
              List.of(List.of(1, 2), List.of(1, 2), List.of(2, 1)),
              List.of(first, Basket.of("milk", "tea"), dearer));

      int calls = 0;
      for (var write : writes)
        for (List<Object> values : firstEqualAndOther) {
          WriteOptions key = WriteOptions.idempotencyKey("call-" + ++calls);
          Object answer = within(write.apply(values.get(0), key));
          assertThat(within(write.apply(values.get(1), key)))
              .as("call %d", calls)
              .isEqualTo(answer);
          assertThat(failure(write.apply(values.get(2), key)).code())
              .isEqualTo("idempotency_key_reused");
        }

      assertThat(Nodes.send(node, "GET", "/key/basket", "").body())
          .as("the value in its own order")
          .contains("{\"tea\":3,\"milk\":4}", "[[\"tea\"],[\"tea\",\"milk\"],[\"milk\"]]");
    }
  }

  @Test
  void theOrderOfFieldsAndTheSpacesOfABodyMakeNoOtherRequest() {
    String saga =
        "{'name':'a','steps':[{'name':'a','action':{'txn':{'keyspace':'default','then':[{'put':{'key':'a','value':%s}}]}}}]}";
    try (EmbeddedNode node = start("")) {
      for (String request :
          List.of(
              "POST /v1/sagas " + saga,
              "PUT /v1/locks/a {'owner':'ann','ttlMs':600000,'data':%s}",
              "POST /v1/streams/a/events {'expectedVersion':'any','events':[{'type':'a','data':%s}]}",
              "PUT /key/b %s")) {
        String[] words = request.split(" ", -1);
        List<HttpResponse<String>> answers =
            Stream.of("{'a':1,'b':2}", "{ 'b': 2, 'a': 1 }", "{'a':2,'b':1}")
                .map(value -> words[2].formatted(value).replace('\'', '"'))
                .map(body -> Nodes.send(node, words[0], words[1], body, KEY, words[1]))
                .toList();
        assertThat(answers.get(1).headers().firstValue("Idempotent-Replay"))
            .as(answers.get(1).body())
            .contains("true");
        assertThat(answers.get(2).body()).contains("idempotency_key_reused");
      }
    }
  }

  @Test
  void aChangeThatCannotRememberTheKeyOfACallerRefusesIt() {
    try (EmbeddedNode node = start("")) {
      within(node.client().createKeyspace("bank", Map.of("content", "entities")));
      for (String request :
          List.of(
              "POST entity-pause", "PUT feeds/account/mailer", "DELETE entity-types/account/pin")) {
        String[] words = request.split(" ", -1);
        String path = "/v1/keyspaces/bank/" + words[1];
        assertThat(Nodes.send(node, words[0], path, "", KEY, "mine").body())
            .contains("not_offered", KEY);
        var answer = Nodes.send(node, words[0], path, "", KEY, "moot~" + words[0]);
        assertThat(answer.statusCode()).as(answer.body()).isBetween(200, 201);
      }
    }
  }

  private EmbeddedNode start(String settings) {
    EmbeddedNode node = Nodes.builder(folder, settings).entities(Accounts.TYPE).start();
    within(node.ready());
    Poll.until(
        "the format has risen",
        () -> Nodes.send(node, "GET", "/status", "").body().contains("\"inUse\":21"));
    return node;
  }

  private static HttpResponse<String> post(
      EmbeddedNode node, String path, String body, String key) {
    return Nodes.send(node, "POST", path, body, KEY, key);
  }

  record Place(String item) {}

  private static final Activity<String, Void> CHARGE =
      Activity.of("charge", String.class, Void.class);

  /** The second cluster stands for a restore that has lost the order. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aLostOrderThatIsPlacedAgainChargesUnderTheSameKey(boolean hasKeysFromCommands)
      throws InterruptedException {
    EntityType<Place, String, String> plain =
        EntityType.of(
            "order",
            Place.class,
            String.class,
            String.class,
            "",
            (context, state, place) -> {
              context.run(CHARGE, place.item(), PATIENCE);
              return Effect.persist(place.item(), "");
            });
    EntityType<Place, String, String> type = hasKeysFromCommands ? plain.keysFromCommands() : plain;
    BlockingQueue<String> charged = new LinkedBlockingQueue<>();
    Set<String> keys = new HashSet<>();
    for (String cluster : List.of("lost", "restored"))
      try (EmbeddedNode node =
          Nodes.builder(folder.resolve(cluster), "")
              .entities(type)
              .activities(
                  CHARGE.with((attempt, item) -> {
                    charged.add(attempt.idempotencyKey());
                    return null;
                  }))
              .start()) {
        within(node.ready());
        within(node.client().createKeyspace("shop", Map.of("content", "entities")));
        for (String key : List.of("order-1", "order-2")) {
          within(node.client().keyspace("shop").entity(type, "ann").ask(new Place("tea"), key));
          keys.add(charged.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS));
        }
      }
    assertThat(keys).doesNotContainNull().hasSize(2);
  }
}
