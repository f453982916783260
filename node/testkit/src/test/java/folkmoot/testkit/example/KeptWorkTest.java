package folkmoot.testkit.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.client.FolkmootException;
import folkmoot.entity.Activity;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityType;
import folkmoot.testkit.EntityCluster;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A type without options loses no work, and a provider can tell a repeat from new work. */
@Tag("slow")
@Tag("long")
class KeptWorkTest {
  record Do(String what, String text) {}

  private static final int MOST_PARKED = 8;
  private static final Duration POLLS = Duration.ofSeconds(12);
  private static final Activity<String, Void> CHARGE =
      Activity.of("charge", String.class, Void.class);
  private static final EntityType<Do, String, Void> CART =
      EntityType.of("cart", Do.class, String.class, Void.class, "", KeptWorkTest::handle);
  private static final EntityType<Do, String, Void> BANK =
      EntityType.of(
          "bank", Do.class, String.class, Void.class, "", (_, _, _) -> Effect.reply(null));

  private static Effect<String, Void> handle(EntityContext<Do> context, String state, Do task) {
    Do paid = new Do("set", state + " is paid");
    switch (task.what()) {
      case "transfer" -> context.send(CART, task.text(), new Do("deposit", "30"));
      case "ask" -> context.ask(BANK, "any", task, paid, paid);
      case "remind" -> context.schedule("mail", Duration.ofSeconds(1), new Do("mail", ""));
      case "mail", "check out" -> context.run(CHARGE, task.what(), Duration.ofDays(1));
      case "erase" -> context.erase();
      default -> {}
    }
    return switch (task.what()) {
      case "set" -> Effect.persist(task.text(), null);
      case "delete", "erase" -> Effect.delete(null);
      case "deposit" ->
          state.equals("closed")
              ? Effect.reject("closed", "It is closed")
              : Effect.persist(state + "+", null);
      default -> Effect.reply(null);
    };
  }

  /** The keys under which the provider has charged. */
  private final Set<String> keys = new LinkedHashSet<>();

  private EntityCluster cluster;

  private void start(EntityCluster.Builder builder) {
    cluster =
        builder
            .activities(
                CHARGE.with((attempt, input) -> {
                  if (input.equals("check out")) keys.add(attempt.idempotencyKey());
                  return null;
                }))
            .start();
  }

  @AfterEach
  void nothingIsLostOrRepeated() {
    try (EntityCluster used = cluster) {
      used.verify();
    }
  }

  private void ask(String id, String what, String text) {
    cluster.await(cluster.entity(CART, id).ask(new Do(what, text)));
  }

  private String state(String id) {
    return cluster.await(cluster.entity(CART, id).state()).orElse("none");
  }

  @Test
  void aTransferToAClosedAccountIsParked() {
    start(EntityCluster.of(1).types(CART));
    ask("bob", "set", "closed");
    ask("ann", "transfer", "bob");
    cluster.verify();
    assertThat(cluster.parked()).singleElement().asString().contains("cart|bob", "closed");
  }

  @Test
  void aLenientTypeDropsIt() {
    start(EntityCluster.of(1).types(CART.lenient()));
    ask("bob", "set", "closed");
    ask("ann", "transfer", "bob");
    cluster.verify();
    assertThat(cluster.parked()).isEmpty();
    assertThat(cluster.rejected()).hasSize(1);
  }

  /** No node has the bank at first, so its answers come when both carts are gone. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLateAnswerIsParkedAfterADeletionAndDroppedAfterAnErasure(boolean isLenient) {
    EntityType<Do, String, Void> type = isLenient ? CART.lenient() : CART;
    start(EntityCluster.of(1).types(type));
    for (String end : List.of("delete", "erase")) {
      ask(end, "set", "5");
      ask(end, "ask", "");
      ask(end, end, "");
    }
    ask("delete", "set", "900");
    cluster.skip(Duration.ofMinutes(11));
    cluster.upgrade("node-1", type, BANK);
    cluster.verify();

    assertThat(List.of(state("delete"), state("erase"))).containsExactly("900", "none");
    assertThat(cluster.parked()).singleElement().asString().contains("cart|delete", "was deleted");
  }

  private void assertRefused(String id, String what, String text) {
    assertThatThrownBy(() -> ask(id, what, text))
        .isInstanceOfSatisfying(
            FolkmootException.class, refusal -> assertThat(refusal.status()).isEqualTo(429));
  }

  /** The senders are in all partitions, and those have different hosts. */
  @Test
  void anEntityWithTooMuchParkedWorkStopsOnlyItselfAndItsSenders() {
    start(EntityCluster.of(3).partitions(3).maxBacklog(MOST_PARKED).types(CART));
    for (String id : List.of("full", "other")) ask(id, "set", "closed");
    ask("ann", "transfer", "other");
    for (int number = 0; number < MOST_PARKED; number++) ask("ann", "transfer", "full");
    cluster.run(POLLS);

    assertRefused("full", "set", "open");
    for (String id : List.of("a", "b", "c", "d", "e", "f")) {
      ask(id, "transfer", "other");
      assertRefused(id, "transfer", "full");
    }
    ask("other", "set", "open");
    cluster.verify();
    assertThat(cluster.parked()).filteredOn(line -> line.contains("|full")).hasSize(MOST_PARKED);
  }

  private void checkOut() {
    cluster.await(cluster.entity(CART, "ann").ask(new Do("check out", ""), "order-1"));
    cluster.verify();
  }

  /** The timer makes a request, too, but not at the same place of both histories. */
  @Test
  void aLostOrderThatIsPlacedAgainIsChargedUnderItsFirstKey() {
    start(EntityCluster.of(1).types(CART));
    ask("ann", "set", "tea");
    checkOut();
    cluster.skip(Duration.ofMinutes(11));
    cluster.backup();
    ask("ann", "remind", "");
    cluster.run(POLLS);
    checkOut();
    assertThat(keys).hasSize(2);

    cluster.restore();
    cluster.skip(Duration.ofMinutes(11));
    checkOut();
    assertThat(keys).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"delete", "erase"})
  void aCartThatIsMadeAgainIsChargedUnderANewKey(String end) {
    start(EntityCluster.of(1).types(CART));
    ask("ann", "set", "tea");
    checkOut();
    ask("ann", end, "");
    cluster.skip(Duration.ofDays(29));
    ask("ann", "set", "tea");
    checkOut();
    assertThat(keys).hasSize(2);
  }

  @Test
  void aCartThatHasRestedForMonthsIsChargedUnderANewKey() {
    start(EntityCluster.of(1).types(CART));
    ask("ann", "set", "tea");
    checkOut();
    cluster.skip(Duration.ofDays(90));
    checkOut();
    assertThat(keys).hasSize(2);
  }
}
