package folkmoot.embedded;

import static folkmoot.embedded.Nodes.failure;
import static folkmoot.embedded.Nodes.within;
import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.entity.Activity;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityRef;
import folkmoot.entity.EntityType;
import folkmoot.node.Poll;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An entity parks the work that nobody waits for. What it must drop raises an alert. */
@Tag("slow")
@Tag("long")
class DroppedWorkTest {
  record Do(String what, String text) {}

  private static final Activity<String, Void> CHARGE =
      Activity.of("charge", String.class, Void.class);
  private static final EntityType<Do, String, String> CART =
      EntityType.of("cart", Do.class, String.class, String.class, "", DroppedWorkTest::handle);
  private static final Do PAID = new Do("paid", "");

  private static Effect<String, String> handle(EntityContext<Do> context, String state, Do task) {
    Do reject = new Do("reject", task.text());
    switch (task.what()) {
      case "send" -> context.send(CART, "other", reject);
      case "timer" -> context.schedule("timer", Duration.ZERO, reject);
      case "named timer" -> context.schedule(task.text(), Duration.ZERO, new Do("ring", ""));
      case "cancel" -> context.cancel(task.text());
      case "ring" -> {
        return state.equals("awake") ? Effect.persist("rung", "") : Effect.reject("asleep", "No");
      }
      case "ask" -> context.ask(CART, "other", reject, PAID, new Do("set", "refused"));
      case "answer" -> context.ask(CART, "other", new Do("set", ""), reject, reject);
      case "charge" -> context.run(CHARGE, task.text(), Duration.ofHours(1), PAID, PAID);
      case "paid" -> {
        return Effect.persist(state + " is paid", "");
      }
      case "reject" -> {
        return Effect.reject(task.text(), "No");
      }
      case "erase" -> {
        context.erase();
        return Effect.delete("");
      }
      case "delete" -> {
        return Effect.delete("");
      }
      default -> {}
    }
    return Effect.persist(task.text(), "");
  }

  @TempDir private Path folder;
  private final Semaphore provider = new Semaphore(0);
  private EmbeddedNode node;

  private void start(EntityType<Do, String, String> type, String settings) {
    node =
        Nodes.builder(folder, settings)
            .entities(type)
            .activities(
                CHARGE.with((attempt, amount) -> {
                  provider.acquire();
                  return null;
                }))
            .start();
    within(node.ready());
    within(node.client().createKeyspace("shop", Map.of("content", "entities")));
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private EntityRef<Do, String, String> cart(String id) {
    return node.client().keyspace("shop").entity(CART, id);
  }

  private void ask(String id, String what, String text) {
    within(cart(id).ask(new Do(what, text)));
  }

  private void awaitState(String id, String state) {
    within(cart(id).await(state::equals, PATIENCE));
  }

  private JsonNode awaitParked(int count) {
    Supplier<JsonNode> parked =
        () ->
            within(node.client().call("GET", "/v1/keyspaces/shop/parked?limit=200", ""))
                .get("parked");
    Poll.untilAsserted(() -> assertThat(parked.get()).hasSize(count));
    return parked.get();
  }

  @Test
  void aRejectionThatNobodyHearsIsParkedUnlessItsEntityIsErased() {
    start(CART.expect("harmless"), "");
    failure(cart("a").ask(new Do("reject", "heard")));
    ask("a", "send", "harmless");
    ask("a", "ask", "heard");
    awaitState("a", "refused");
    for (String way : List.of("send", "timer", "answer")) ask("b", way, "closed_" + way);
    assertThat(awaitParked(3).toString()).contains("closed_send", "closed_timer", "closed_answer");
    assertThat(Nodes.alert(node, "entity_dropped")).isEmpty();

    ask("other", "erase", "");
    ask("b", "send", "late");
    Nodes.awaitAlert(node, "entity_dropped", "cart in shop (entity_erased)");
    assertThat(awaitParked(2).toString()).doesNotContain("closed_send", "late");
  }

  private void replaceTheCartDuringItsCharge() {
    ask("a", "charge", "5");
    ask("a", "delete", "");
    ask("a", "set", "900");
    provider.release();
  }

  @Test
  void anAnswerToAnEarlierLifeIsParkedUntilAnOperatorRetriesIt() {
    start(CART, "");
    ask("b", "charge", "7");
    ask("b", "set", "8");
    provider.release();
    awaitState("b", "8 is paid");

    replaceTheCartDuringItsCharge();
    JsonNode parked = awaitParked(1).get(0);
    assertThat(parked.toString()).contains("deleted after its request");
    assertThat(within(cart("a").state())).contains("900");
    retry(parked);
    awaitState("a", "900 is paid");
  }

  private static String path(JsonNode parked) {
    return "/v1/keyspaces/shop/parked/" + parked.get("id").asText();
  }

  private JsonNode retry(JsonNode parked) {
    return within(node.client().call("POST", path(parked) + "/retry", ""));
  }

  @Test
  void eachParkedTimerCanBeCancelled() {
    start(CART, "");
    for (int timer = 1; timer <= 128; timer++) {
      ask("a", "named timer", "t" + timer);
      if (timer % 16 == 0) awaitParked(timer);
    }
    assertThat(failure(cart("a").ask(new Do("named timer", "t129"))))
        .hasMessageContaining("128 parked timers: retry or delete");
    ask("a", "cancel", "t17");
    ask("a", "set", "awake");

    JsonNode parked = awaitParked(128);
    assertThat(parked).filteredOn(timer -> retry(timer).has("dropped")).hasSize(1);
    awaitState("a", "rung");
  }

  @ParameterizedTest
  @ValueSource(ints = {20, 21})
  void anEntityTakesCommandsAgainWhenItsParkedWorkIsDeleted(int format) {
    start(CART, "folkmoot.entities.max-backlog = 3\nfolkmoot.max-format = " + format);
    for (int parked = 1; parked <= 3; parked++) {
      ask("a", "send", "closed");
      awaitParked(parked);
    }
    Supplier<HttpResponse<String>> command =
        () ->
            Nodes.send(
                node,
                "POST",
                "/v1/keyspaces/shop/entities/cart/other/Do",
                "{\"what\":\"set\",\"text\":\"\"}");
    Poll.until("it is refused", () -> command.get().statusCode() == 429);
    assertThat(command.get().body()).contains("entity_busy", "moot entity parked");
    ask("a", "set", "served");

    within(node.client().call("DELETE", path(awaitParked(3).get(0)), ""));
    Poll.until("it is served", () -> command.get().statusCode() == 200);
  }
}
