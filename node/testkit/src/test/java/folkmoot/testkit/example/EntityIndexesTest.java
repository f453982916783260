package folkmoot.testkit.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import folkmoot.client.Change;
import folkmoot.client.Versioned;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityType;
import folkmoot.testkit.EntityCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("long")
class EntityIndexesTest {
  sealed interface Order {}

  record Open(String city) implements Order {}

  record Shipped(String city, int parcels) implements Order {}

  record Sent(String city, int parcels) implements Order {}

  /** Without an order it sets only a timer. */
  record Become(Optional<Order> order) {}

  private static final EntityType<Become, Order, Order> PLAIN =
      EntityType.of(
          "order", Become.class, Order.class, Order.class, new Open(""), EntityIndexesTest::handle);

  private static final EntityType<Become, Order, Order> BY_CITY =
      PLAIN.version(2).index("city", EntityIndexesTest::city);

  private static Effect<Order, Order> handle(
      EntityContext<Become> context, Order state, Become become) {
    if (become.order().isEmpty()) context.schedule("later", Duration.ofDays(1), become);
    if (become.order().equals(Optional.of(new Open("nowhere")))) return Effect.delete(state);
    return become.order().map(next -> Effect.persist(next, next)).orElse(Effect.reply(state));
  }

  private static String city(Order order) {
    if (order.equals(new Open("Atlantis"))) throw new IllegalStateException("it has sunk");
    return order instanceof Open open ? open.city() : null;
  }

  private static CompletableFuture<Order> become(EntityCluster cluster, String id, Order order) {
    return cluster.entity(PLAIN, id).ask(new Become(Optional.ofNullable(order)));
  }

  private static List<String> ids(
      EntityCluster cluster, CompletableFuture<List<Versioned<Order>>> found) {
    return cluster.await(found).stream().map(Versioned::key).toList();
  }

  private static void upgradeAll(EntityCluster cluster, EntityType<?, ?, ?> type) {
    for (String node : cluster.nodes()) {
      cluster.upgrade(node, type);
      cluster.run(Duration.ofSeconds(3));
    }
  }

  @ParameterizedTest
  @CsvSource({"raft, 3, 3", "pbft, 4, 1"})
  void anIndexFollowsTheStates(String strategy, int nodes, int partitions) {
    try (EntityCluster cluster =
        EntityCluster.of(nodes).strategy(strategy).partitions(partitions).types(BY_CITY).start()) {
      Map.of("a1", "a", "a2", "a", "a3", "a", "b", "a|b", "c", "", "d", "a").entrySet().stream()
          .sorted(Map.Entry.comparingByKey())
          .forEach(
              each -> cluster.await(become(cluster, each.getKey(), new Open(each.getValue()))));
      cluster.await(become(cluster, "a0", null));
      assertThat(ids(cluster, cluster.find(BY_CITY, "city", "a")))
          .containsExactly("a1", "a2", "a3", "d");
      assertThat(ids(cluster, cluster.find(BY_CITY, "city", ""))).containsExactly("c");
      assertThat(ids(cluster, cluster.entities(BY_CITY, "a"))).containsExactly("a1", "a2", "a3");

      assertThat(cluster.await(become(cluster, "a1", new Shipped("a", 1))))
          .isEqualTo(new Shipped("a", 1));
      cluster.await(become(cluster, "a2", new Open("a|b")));
      cluster.await(become(cluster, "a3", new Open("nowhere")));
      cluster.await(become(cluster, "d", null));
      assertThat(ids(cluster, cluster.find(BY_CITY, "city", "a"))).containsExactly("d");
      assertThat(cluster.await(cluster.find(BY_CITY, "city", "a|b")))
          .extracting(Versioned::value)
          .containsExactly(new Open("a|b"), new Open("a|b"));
      cluster.verify();
    }
  }

  @Test
  void aWatchTellsEachStateOnceWhileNodesCrash() {
    try (EntityCluster cluster = EntityCluster.of(3).partitions(2).types(PLAIN).start()) {
      List<Change<Order>> changes = new ArrayList<>();
      cluster.watch(PLAIN, "a", changes::add);
      List<Order> wanted = new ArrayList<>();
      for (String node : cluster.nodes()) {
        cluster.crash(node);
        for (int parcels = 0; parcels < 20; parcels++)
          wanted.add(cluster.await(become(cluster, "a", new Shipped(node, parcels))));
        cluster.restart(node);
      }
      cluster.await(become(cluster, "b", new Open("Oslo")));
      cluster.await(become(cluster, "a", new Open("nowhere")));
      cluster.run(Duration.ofSeconds(10));
      assertThat(changes.remove(changes.size() - 1).kind()).isEqualTo(Change.Kind.DELETE);
      assertThat(changes).extracting(Change::value).isEqualTo(wanted);
    }
  }

  @Test
  void aValueThatCannotBeIndexedChangesNothing() {
    try (EntityCluster cluster = EntityCluster.of(1).types(BY_CITY).start()) {
      cluster.await(become(cluster, "1", new Open("Oslo")));
      assertThat(ids(cluster, cluster.find(BY_CITY, "city", "Oslo"))).containsExactly("1");
      for (String city : List.of("Atlantis", "x".repeat(129)))
        assertThatThrownBy(() -> cluster.await(become(cluster, "1", new Open(city))))
            .hasMessageContaining("The index city of order");
      assertThat(ids(cluster, cluster.find(BY_CITY, "city", "Oslo"))).containsExactly("1");
    }
  }

  @Test
  void aNewIndexWaitsForAllNodesAndThenCoversTheOlderRecords() {
    try (EntityCluster cluster = EntityCluster.of(3).partitions(2).types(PLAIN).start()) {
      IntStream.range(0, 300)
          .mapToObj(id -> become(cluster, "" + id, new Open("city " + id % 3)))
          .toList()
          .forEach(cluster::await);
      cluster.upgrade("node-1", BY_CITY);
      assertThatThrownBy(() -> cluster.await(cluster.find(BY_CITY, "city", "city 0")))
          .hasMessageContaining("index_building");
      upgradeAll(cluster, BY_CITY);
      assertThat(ids(cluster, cluster.find(BY_CITY, "city", "city 0"))).hasSize(100);

      upgradeAll(cluster, PLAIN);
      cluster.await(become(cluster, "new", new Open("city 0")));
      var again = PLAIN.version(4).index("city", EntityIndexesTest::city);
      upgradeAll(cluster, again);
      assertThat(ids(cluster, cluster.find(again, "city", "city 0"))).hasSize(101);
      cluster.verify();
    }
  }

  @Test
  void anIndexStaysUnfinishedUntilItsFunctionTakesEveryState() {
    try (EntityCluster cluster = EntityCluster.of(1).types(PLAIN).start()) {
      cluster.await(become(cluster, "1", new Open("Atlantis")));
      cluster.await(become(cluster, "2", new Open("Oslo")));
      upgradeAll(cluster, BY_CITY);
      assertThatThrownBy(() -> cluster.await(cluster.find(BY_CITY, "city", "Oslo")))
          .hasMessageContaining("index_building");
      cluster.await(become(cluster, "1", new Open("Oslo")));
      assertThat(ids(cluster, cluster.find(BY_CITY, "city", "Oslo"))).containsExactly("1", "2");
      cluster.verify();
    }
  }

  @Test
  void anEntityThatKeepsSettingItsTimerDoesNotHoldBackTheWalk() {
    try (EntityCluster cluster = EntityCluster.of(3).types(PLAIN).start()) {
      cluster.await(become(cluster, "1", new Open("Oslo")));
      for (int client = 0; client < 8; client++) keepSettingTheTimer(cluster);
      upgradeAll(cluster, BY_CITY);
      assertThat(ids(cluster, cluster.find(BY_CITY, "city", "Oslo"))).containsExactly("1");
    }
  }

  private static void keepSettingTheTimer(EntityCluster cluster) {
    var _ =
        become(cluster, "1", null).whenComplete((reply, failure) -> keepSettingTheTimer(cluster));
  }

  @Test
  void anIndexComesBackWithTheCodeThatHasIt() {
    try (EntityCluster cluster = EntityCluster.of(1).types(BY_CITY).start()) {
      cluster.await(become(cluster, "1", new Open("Oslo")));
      for (int time = 0; time < 2; time++) {
        assertThat(ids(cluster, cluster.find(BY_CITY, "city", "Oslo"))).containsExactly("1");
        upgradeAll(cluster, PLAIN.version(3));
        cluster.await(become(cluster, "1", null));
        upgradeAll(cluster, BY_CITY);
      }
    }
  }

  @Test
  void aMemberOfASealedStateIsReadUnderItsOldName() {
    try (EntityCluster cluster = EntityCluster.of(1).types(PLAIN).start()) {
      cluster.await(become(cluster, "1", new Sent("Oslo", 2)));
      var renamed =
          PLAIN
              .version(2)
              .migrateTo(2, (version, state) -> ((ObjectNode) state).put("@type", "Posted"))
              .alias("Posted", Shipped.class);
      assertThat(cluster.await(cluster.entity(renamed, "1").state()))
          .contains(new Shipped("Oslo", 2));
    }
  }

  static final class Money {
    private final long cents;

    Money(long cents) {
      this.cents = cents;
    }

    @Override
    public String toString() {
      return cents + " cents";
    }
  }

  record Add(Money amount) {}

  @Test
  void aModuleMapsStatesCommandsAndReplies() {
    SimpleModule module =
        new SimpleModule()
            .addSerializer(Money.class, ToStringSerializer.instance)
            .addDeserializer(
                Money.class,
                new JsonDeserializer<>() {
                  @Override
                  public Money deserialize(JsonParser parser, DeserializationContext context)
                      throws IOException {
                    return new Money(Long.parseLong(parser.getText().replace(" cents", "")));
                  }
                });
    EntityType<Add, Money, Money> purse =
        EntityType.of(
                "purse",
                Add.class,
                Money.class,
                Money.class,
                new Money(1),
                (context, state, add) ->
                    Effect.persist(new Money(state.cents + add.amount().cents), state))
            .modules(module);
    try (EntityCluster cluster = EntityCluster.of(1).types(purse).start()) {
      assertThat(cluster.await(cluster.entity(purse, "1").ask(new Add(new Money(2)))))
          .hasToString("1 cents");
      assertThat(cluster.await(cluster.entity(purse, "1").state()).orElseThrow())
          .hasToString("3 cents");
    }
  }
}
