package folkmoot.testkit.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.LongNode;
import folkmoot.client.FolkmootException;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityType;
import folkmoot.testkit.EntityCluster;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The values of entities stay as they are, also while their code is upgraded. */
class EntityValuesTest {
  record Sku(String text) {}

  record Act(String what, Object extra) {
    Act(String what) {
      this(what, null);
    }

    public boolean isLast() {
      return what.equals("add");
    }
  }

  record Stock(Map<Sku, Integer> counts, Object extra) {}

  sealed interface Outcome {}

  record Added(int count) implements Outcome {}

  enum Plain implements Outcome {
    WAITING
  }

  record Amount(long amount) {}

  record Grown(long amount, String currency) {}

  private static final EntityType<Act, Stock, Outcome> STOCK =
      EntityType.of(
          "stock",
          Act.class,
          Stock.class,
          Outcome.class,
          new Stock(Map.of(), null),
          EntityValuesTest::handle);

  private static final EntityType<Act, Long, Amount> EUROS =
      EntityType.of(
          "money",
          Act.class,
          Long.class,
          Amount.class,
          0L,
          (context, state, act) -> Effect.persist(state + 5, new Amount(state + 5)));

  private static final EntityType<Act, Long, Grown> SECOND =
      EntityType.of(
              "money",
              Act.class,
              Long.class,
              Grown.class,
              0L,
              (context, state, act) ->
                  act.what().equals("query")
                      ? Effect.reply(new Grown(state, "EUR"))
                      : Effect.persist(state, new Grown(state, "EUR")))
          .version(2);

  private static final EntityType<Act, Long, Grown> CENTS =
      SECOND.migrateTo(2, (stored, euros) -> new LongNode(euros.asLong() * 100));

  private static Effect<Stock, Outcome> handle(EntityContext<Act> context, Stock state, Act act) {
    Map<Sku, Integer> counts = new HashMap<>(state.counts());
    switch (act.what()) {
      case "later" -> context.schedule("t", Duration.ZERO, new Act("add"));
      case "bad timer" -> context.schedule("t", Duration.ZERO, new Act("add", new Sku("a")));
      case "bad state" -> {
        return Effect.persist(new Stock(Map.of(), new Sku("a")), Plain.WAITING);
      }
      default -> {
        int count = counts.merge(new Sku("a"), 1, Integer::sum);
        return Effect.persist(new Stock(counts, null), new Added(count));
      }
    }
    return Effect.reply(Plain.WAITING);
  }

  private static void assertFails(
      EntityCluster cluster, CompletableFuture<?> call, String code, String... words) {
    assertThatThrownBy(() -> cluster.await(call))
        .hasMessageContainingAll(words)
        .isInstanceOfSatisfying(
            FolkmootException.class, failure -> assertThat(failure.code()).isEqualTo(code));
  }

  @Test
  void aValueComesBackOrIsRefusedWithItsField() {
    try (EntityCluster cluster = EntityCluster.of(1).types(STOCK).start()) {
      var stock = cluster.entity(STOCK, "s");
      assertThat(cluster.await(stock.ask(new Act("add")))).isEqualTo(new Added(1));
      assertThat(cluster.await(stock.ask(new Act("later")))).isEqualTo(Plain.WAITING);
      assertFails(
          cluster, stock.ask(new Act("bad state")), "handler_failed", "stock", "Stock.extra");
      assertFails(cluster, stock.ask(new Act("bad timer")), "handler_failed", "stock", "Act.extra");
      assertFails(cluster, stock.ask(new Act("add", 5L)), "invalid_value", "stock", "Act.extra");
      cluster.run(Duration.ofSeconds(1));
      cluster.verify();
      assertThat(cluster.parked()).isEmpty();
      assertThat(cluster.await(stock.state())).contains(new Stock(Map.of(new Sku("a"), 2), null));
    }
  }

  record Receipt(Outcome outcome, Object extra) {}

  @Test
  void aReplyComesBackOrItsCommandFails() {
    EntityType<Act, Long, Receipt> till =
        EntityType.of(
            "till",
            Act.class,
            Long.class,
            Receipt.class,
            0L,
            (context, count, act) ->
                Effect.persist(
                    count + 1, new Receipt(new Added(1), act.isLast() ? null : new Sku("a"))));
    try (EntityCluster cluster = EntityCluster.of(1).types(till).start()) {
      var entity = cluster.entity(till, "t");
      assertThat(cluster.await(entity.ask(new Act("add"))))
          .isEqualTo(new Receipt(new Added(1), null));
      assertFails(cluster, entity.ask(new Act("bad")), "handler_failed", "reply", "Receipt.extra");
      assertThat(cluster.await(entity.state())).contains(1L);
    }
  }

  sealed interface Failure {}

  interface Payment {
    record Failed(long cents) implements Failure {}
  }

  interface Refund {
    record Failed(long cents) implements Failure {}
  }

  @Test
  void twoEventsOfOneSimpleNameAreToldApart() {
    EntityType<Act, Long, Void> order =
        EntityType.<Act, Long, Void>of(
                "order",
                Act.class,
                Long.class,
                Void.class,
                0L,
                (context, state, act) -> {
                  context.emit(new Payment.Failed(1));
                  context.emit(new Refund.Failed(2));
                  return Effect.reply(null);
                })
            .events(Duration.ofDays(1));
    try (EntityCluster cluster = EntityCluster.of(1).types(order).start()) {
      cluster.await(cluster.entity(order, "o").ask(new Act("fail")));
      var events = cluster.events(order);
      assertThatThrownBy(() -> events.get(1).as(Payment.Failed.class))
          .hasMessageContaining("it is a " + Refund.Failed.class.getName());
      assertThat(events.get(0).as(Payment.Failed.class)).isEqualTo(new Payment.Failed(1));
      assertThat(events.get(1).as(Failure.class)).isEqualTo(new Refund.Failed(2));
      assertThat(
              cluster
                  .events(order.alias("Failed", Payment.Failed.class))
                  .get(1)
                  .as(Payment.Failed.class))
          .isEqualTo(new Payment.Failed(2));
    }
  }

  @Test
  void aQueryOfNewerCodeLeavesTheWayBackOpen() {
    try (EntityCluster cluster = EntityCluster.of(1).types(EUROS).start()) {
      var old = cluster.entity(EUROS, "ann");
      cluster.await(old.ask(new Act("add")));
      cluster.upgrade("node-1", CENTS);
      assertThat(cluster.await(old.ask(new Act("query")))).isEqualTo(new Amount(500));
      assertThat(cluster.await(cluster.entity(CENTS, "ann").state())).contains(500L);
      cluster.upgrade("node-1", EUROS);
      assertThat(cluster.await(old.ask(new Act("add")))).isEqualTo(new Amount(10));
      cluster.verify();
    }
  }

  record Renamed(long cents) {}

  record Before(List<Amount> items, @JsonInclude(JsonInclude.Include.NON_NULL) String note) {}

  record After(List<JsonNode> items) {}

  @Test
  void olderCodeDoesNotMakeUpAFieldThatANewerReplyLacks() {
    EntityType<Act, Long, Before> before =
        EntityType.of(
            "bill",
            Act.class,
            Long.class,
            Before.class,
            0L,
            (context, state, act) -> Effect.reply(null));
    EntityType<Act, Long, After> after =
        EntityType.of(
                "bill",
                Act.class,
                Long.class,
                After.class,
                0L,
                (context, state, act) ->
                    Effect.reply(
                        new After(
                            List.of(
                                new ObjectMapper()
                                    .valueToTree(
                                        act.what().equals("renamed")
                                            ? new Renamed(50)
                                            : new Grown(0, "EUR"))))))
            .version(2);
    try (EntityCluster cluster = EntityCluster.of(1).types(after).start()) {
      var old = cluster.entity(before, "ann");
      assertThat(cluster.await(old.ask(new Act("grown"))))
          .isEqualTo(new Before(List.of(new Amount(0)), null));
      assertFails(cluster, old.ask(new Act("renamed")), "invalid_value", "version 2", "amount");
    }
  }

  @Test
  void olderCodeReadsANewerStateOnlyIfNoMigrationLiesBetween() {
    try (EntityCluster cluster = EntityCluster.of(3).types(EUROS).start()) {
      var old = cluster.entity(EUROS, "ann");
      cluster.await(old.ask(new Act("add")));
      cluster.upgrade("node-3", SECOND);
      cluster.run(Duration.ofSeconds(2));
      assertThat(cluster.await(cluster.entity(SECOND, "ann").ask(new Act("store"))))
          .isEqualTo(new Grown(5, "EUR"));
      assertThat(cluster.await(old.state())).contains(5L);

      cluster.upgrade("node-3", CENTS);
      cluster.run(Duration.ofSeconds(2));
      assertFails(cluster, old.state(), "invalid_value", "version 2", "version 1", "migration");
      cluster.upgrade("node-3", EUROS);
      cluster.run(Duration.ofSeconds(2));
      assertFails(cluster, old.state(), "invalid_value", "version 2", "version 1", "no node");
    }
  }

  @Test
  void aMigrationThatFailsIsNamed() {
    for (var broken :
        List.of(
            SECOND.migrateTo(2, (stored, euros) -> null),
            SECOND.migrateTo(2, (stored, euros) -> euros.required("cents"))))
      try (EntityCluster cluster = EntityCluster.of(1).types(EUROS).start()) {
        cluster.await(cluster.entity(EUROS, "ann").ask(new Act("add")));
        cluster.upgrade("node-1", broken);
        var ann = cluster.entity(broken, "ann");
        assertFails(cluster, ann.state(), "invalid_value", "version 1", "money", "migration");
        assertFails(
            cluster, ann.ask(new Act("add")), "handler_failed", "version 1", "money", "migration");
      }
  }

  sealed interface Node {}

  record Leaf(Set<String> tags, Optional<Instant> at, Object number) implements Node {
    public boolean isEmpty() {
      return tags.isEmpty();
    }
  }

  record Branch(Map<Sku, Node> children, List<Node> more) implements Node {}

  /** Its tree goes on as a timer, then as a message, and then becomes the state. */
  record Carry(int hops, Node tree) {}

  private static final EntityType<Carry, Node, Integer> RELAY =
      EntityType.of(
          "relay",
          Carry.class,
          Node.class,
          Integer.class,
          new Branch(Map.of(), List.of()),
          EntityValuesTest::relay);

  private static Effect<Node, Integer> relay(
      EntityContext<Carry> context, Node state, Carry carry) {
    Carry next = new Carry(carry.hops() + 1, carry.tree());
    if (carry.hops() == 0) context.schedule("t", Duration.ZERO, next);
    if (carry.hops() == 1) context.send(RELAY, context.id(), next);
    return carry.hops() == 2 ? Effect.persist(carry.tree(), 2) : Effect.reply(carry.hops());
  }

  private static Node tree(Random random, int depth) {
    Set<String> texts =
        random
            .ints(random.nextInt(4), 0, 5)
            .mapToObj(List.of("", "]", "Sku[text=a]", "é😀", "1")::get)
            .collect(Collectors.toCollection(LinkedHashSet::new));
    if (depth == 0 || random.nextInt(3) == 0) {
      List<Object> numbers =
          List.of(random.nextDouble(), random.nextInt(), new BigDecimal("1.123456789012345678"));
      return new Leaf(
          texts,
          Optional.of(Instant.ofEpochSecond(0, random.nextLong()))
              .filter(at -> random.nextBoolean()),
          numbers.get(random.nextInt(3)));
    }
    Map<Sku, Node> children = new LinkedHashMap<>();
    texts.forEach(text -> children.put(new Sku(text), tree(random, depth - 1)));
    return new Branch(children, List.of(tree(random, depth - 1)));
  }

  @Test
  void randomTreesStayTheSameAsCommandsTimersMessagesAndStates() {
    try (EntityCluster cluster = EntityCluster.of(1).types(RELAY).start()) {
      for (int seed = 0; seed < 50; seed++) {
        Node tree = tree(new Random(seed), 3);
        var entity = cluster.entity(RELAY, "seed " + seed);
        cluster.await(entity.ask(new Carry(0, tree)));
        assertThat(cluster.await(entity.await(any -> true, Duration.ofSeconds(10))))
            .as(entity.toString())
            .isEqualTo(tree)
            .hasToString(tree.toString());
      }
    }
  }
}
