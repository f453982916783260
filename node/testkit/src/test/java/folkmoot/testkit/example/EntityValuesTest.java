package folkmoot.testkit.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.LongNode;
import folkmoot.client.FolkmootException;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityType;
import folkmoot.testkit.EntityCluster;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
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
      SECOND.migrate((stored, euros) -> new LongNode(euros.asLong() * 100));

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
            SECOND.migrate((stored, euros) -> null),
            SECOND.migrate((stored, euros) -> euros.required("cents"))))
      try (EntityCluster cluster = EntityCluster.of(1).types(EUROS).start()) {
        cluster.await(cluster.entity(EUROS, "ann").ask(new Act("add")));
        cluster.upgrade("node-1", broken);
        var ann = cluster.entity(broken, "ann");
        assertFails(cluster, ann.state(), "invalid_value", "version 1", "money", "migration");
        assertFails(
            cluster, ann.ask(new Act("add")), "handler_failed", "version 1", "money", "migration");
      }
  }
}
