package folkmoot.testkit.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.entity.Activity;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityEvent;
import folkmoot.entity.EntityType;
import folkmoot.testkit.EntityCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Deploys a second version of a type, and goes back. */
@Tag("slow")
@Tag("long")
@SuppressWarnings("SameNameButDifferent") // Both versions must have the same commands.
class EntityRollbackTest {
  private static final Duration DAY = Duration.ofDays(1);
  private static final Activity<Long, Void> CHARGE = Activity.of("charge", Long.class, Void.class);

  private static final class Old {
    record Add(long amount) {}

    record Line(long amount) {}

    record Order(long total, List<Line> lines) {}

    static final EntityType<Add, Order, Integer> TYPE =
        EntityType.of(
                "order",
                Add.class,
                Order.class,
                Integer.class,
                new Order(0, List.of()),
                (context, order, add) ->
                    Effect.persist(
                        new Order(
                            order.total() + add.amount(),
                            add.amount() < 0 ? List.of() : order.lines()),
                        1))
            .index("total", order -> "" + order.total());
  }

  private static final class New {
    record Add(long amount, String note) {}

    record Line(long amount, int discount) {}

    record Order(long total, List<Line> lines, String note) {}

    static final EntityType<Add, Order, Integer> TYPE =
        EntityType.of(
                "order",
                Add.class,
                Order.class,
                Integer.class,
                new Order(0, List.of(), null),
                New::handle)
            .index("total", order -> "" + order.total())
            .events(DAY)
            .version(2);

    private static Effect<Order, Integer> handle(EntityContext<Add> context, Order order, Add add) {
      if ("charge".equals(add.note())) context.run(CHARGE, add.amount(), DAY);
      if ("flood".equals(add.note()))
        for (int id = 0; id < 60; id++)
          context.send(COMPATIBLE, add.amount() + "/" + id, new Add(1, "gift"));
      if ("later".equals(add.note())) {
        context.schedule("plain", Duration.ofHours(1), new Add(10, null));
        context.schedule("noted", Duration.ofHours(2), new Add(100, "gift"));
      }
      return Effect.persist(
          new Order(order.total() + add.amount(), List.of(new Line(1, 5)), add.note()), 2);
    }
  }

  private static final EntityType<New.Add, New.Order, Integer> COMPATIBLE =
      New.TYPE.compatibleWith(1);
  private static final EntityType<New.Add, New.Order, Integer> IN_CENTS =
      New.TYPE.migrateTo(
          2, (version, json) -> ((ObjectNode) json).put("total", json.get("total").asLong() * 100));

  private final List<String> charges = new ArrayList<>();
  private final EntityCluster cluster =
      EntityCluster.of(3)
          .partitions(2)
          .types(Old.TYPE)
          .activities(
              CHARGE.with((attempt, amount) -> {
                charges.add(amount + " of version " + attempt.typeVersion());
                return null;
              }))
          .start();

  @AfterEach
  void nothingIsLostRepeatedOrParked() {
    try (cluster) {
      cluster.verify();
      assertThat(cluster.parked()).isEmpty();
    }
  }

  private void deploy(EntityType<?, ?, ?>... types) {
    cluster.nodes().forEach(node -> cluster.upgrade(node, types));
    cluster.run(Duration.ofSeconds(12));
  }

  private <C> int ask(EntityType<C, ?, Integer> type, C command) {
    return cluster.await(cluster.entity(type, "1").ask(command));
  }

  private <S> S state(EntityType<?, S, ?> type) {
    return cluster.await(cluster.entity(type, "1").state()).orElseThrow();
  }

  @Test
  void anOldWorkerDoesNotChargeCentsAsEuros() {
    deploy(IN_CENTS);
    cluster.pauseEntities();
    ask(IN_CENTS, new New.Add(500, "charge"));
    deploy(Old.TYPE);
    cluster.resumeEntities();
    cluster.run(Duration.ofSeconds(20));
    assertThat(charges).isEmpty();

    deploy(IN_CENTS);
    assertThat(charges).containsOnly("500 of version 2");
  }

  @Test
  void aRepairMigratesAnOlderStateAndHasAnEventOnlyIfItChangesIt() {
    ask(Old.TYPE, new Old.Add(5));
    deploy(IN_CENTS);
    var order = cluster.entity(IN_CENTS, "1");
    cluster.setState(order, 1, "{\"total\":5,\"lines\":[]}");
    assertThat(state(IN_CENTS).total()).isEqualTo(500);
    assertThat(cluster.events(IN_CENTS)).isEmpty();

    cluster.setState(order, 1, "{\"total\":6,\"lines\":[]}");
    assertThatThrownBy(() -> cluster.setState(order, 3, "{\"total\":7}"))
        .hasMessageContaining("version 3");
    assertThat(state(IN_CENTS).total()).isEqualTo(600);
    assertThat(cluster.events(IN_CENTS)).extracting(EntityEvent::name).containsExactly("set");
  }

  @Test
  void consumersLearnOfAnErasureByCodeWithoutEvents() {
    deploy(COMPATIBLE);
    cluster.setState(cluster.entity(COMPATIBLE, "1"), 2, "{\"total\":5,\"lines\":[]}");
    deploy(Old.TYPE);
    cluster.erase(cluster.entity(Old.TYPE, "1"));
    cluster.run(Duration.ofSeconds(6));
    assertThat(cluster.events(COMPATIBLE)).extracting(EntityEvent::name).containsExactly("erased");
  }

  @Test
  void aRetiredStateIsRefused() {
    ask(Old.TYPE, new Old.Add(5));
    deploy(New.TYPE.retiredBelow(2));
    assertThatThrownBy(() -> ask(New.TYPE, new New.Add(1, null))).hasMessageContaining("retired");
    deploy(Old.TYPE);
    assertThat(state(Old.TYPE).total()).isEqualTo(5);
  }

  @Test
  void olderCodeKeepsNewerFieldsOrLetsTheCommandWait() {
    deploy(COMPATIBLE);
    ask(COMPATIBLE, new New.Add(1, "later"));
    deploy(Old.TYPE);

    assertThat(ask(Old.TYPE, new Old.Add(2))).isEqualTo(1);
    assertThatThrownBy(() -> ask(Old.TYPE, new Old.Add(-1))).hasMessageContaining("discount");
    cluster.skip(Duration.ofMinutes(118));
    // All nodes step in for the timer that waits, again and again.
    cluster.run(Duration.ofMinutes(3));
    assertThat(state(COMPATIBLE))
        .isEqualTo(new New.Order(13, List.of(new New.Line(1, 5)), "later"));

    deploy(COMPATIBLE);
    assertThat(state(COMPATIBLE).total()).isEqualTo(113);
  }

  @Test
  void manyMessagesThatWaitDelayNoOthers() {
    var sender =
        EntityType.of(
            "sender",
            Old.Add.class,
            String.class,
            Integer.class,
            "",
            (context, state, add) -> {
              context.send(Old.TYPE, "1", add);
              return Effect.reply(0);
            });
    deploy(COMPATIBLE);
    cluster.pauseEntities();
    for (int round = 0; round < 40; round++) ask(COMPATIBLE, new New.Add(round, "flood"));
    deploy(Old.TYPE, sender);
    cluster.resumeEntities();
    cluster.run(Duration.ofSeconds(20));
    long total = state(Old.TYPE).total();
    for (int round = 1; round <= 5; round++) {
      ask(sender, new Old.Add(1));
      cluster.run(Duration.ofSeconds(3));
      assertThat(state(Old.TYPE).total()).isEqualTo(total + round);
    }
    deploy(COMPATIBLE);
  }

  private Set<Integer> hostingVersions() {
    cluster.run(Duration.ofSeconds(12));
    Set<Integer> versions = new TreeSet<>();
    for (int id = 0; id < 8; id++)
      versions.add(cluster.await(cluster.entity(COMPATIBLE, "" + id).ask(new New.Add(0, null))));
    assertThat(cluster.await(cluster.find(COMPATIBLE, "total", "0"))).hasSize(8);
    return versions;
  }

  @Test
  void aPinChoosesTheHostsWhileFindGoesOn() {
    var indexed = COMPATIBLE.index("note", New.Order::note);
    cluster.pin(Old.TYPE, 1);
    cluster.upgrade("node-2", indexed);
    assertThat(hostingVersions()).containsExactly(1);
    assertThatThrownBy(() -> ask(COMPATIBLE, new New.Add(1, "gift"))).hasMessageContaining("note");
    cluster.pin(Old.TYPE, 1, 0);
    assertThat(hostingVersions()).containsExactly(1, 2);
    cluster.pin(Old.TYPE, 1);
    deploy(indexed);
    assertThat(hostingVersions()).containsExactly(2);
    cluster.upgrade("node-3", Old.TYPE);
    assertThat(hostingVersions()).containsExactly(1);
    cluster.unpin(Old.TYPE);
    assertThat(hostingVersions()).containsExactly(2);
  }

  @Test
  void aRestoreSetsThePinsOfItsBackup() {
    cluster.pin(Old.TYPE, 1);
    cluster.upgrade("node-2", COMPATIBLE);
    cluster.backup();
    cluster.unpin(Old.TYPE);
    cluster.restore();
    assertThat(hostingVersions()).containsExactly(1);
  }

  @Test
  void aCanaryBuildsAnIndexThatThePinnedCodeHas() {
    cluster.upgrade("node-2", COMPATIBLE.index("all", order -> "yes"));
    cluster.run(Duration.ofSeconds(6));
    cluster.pin(Old.TYPE, 1, 0);
    var indexed = Old.TYPE.index("all", order -> "yes");
    cluster.upgrade("node-1", indexed);
    cluster.upgrade("node-3", indexed);
    assertThat(hostingVersions()).containsExactly(1, 2);
    assertThat(cluster.await(cluster.find(indexed, "all", "yes"))).hasSize(8);
  }

  @Test
  void compatibleCodeWithoutAnIndexHostsIfNoNodeHasThePinnedCode() {
    deploy(Old.TYPE.index("all", order -> "yes"));
    cluster.pin(Old.TYPE, 1);
    deploy(COMPATIBLE);
    assertThat(hostingVersions()).containsExactly(2);
  }

  @Test
  void incompatibleCodeHostsNothingUnderAPin() {
    cluster.pin(Old.TYPE, 1);
    deploy(IN_CENTS);
    assertThatThrownBy(() -> ask(IN_CENTS, new New.Add(1, null)))
        .hasMessageContaining("pinned version 1");
    cluster.unpin(Old.TYPE);
    assertThat(ask(IN_CENTS, new New.Add(1, null))).isEqualTo(2);
  }
}
