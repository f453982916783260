package folkmoot.embedded;

import static folkmoot.embedded.Nodes.failure;
import static folkmoot.embedded.Nodes.within;
import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.client.EventStream;
import folkmoot.client.KeyspaceClient;
import folkmoot.client.NewEvent;
import folkmoot.client.Txn;
import folkmoot.client.WriteOptions;
import folkmoot.entity.Activity;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityType;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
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
  void onlyTheKeysOfCallersPushOutThatOfACallerAndThatRaisesAnAlert() {
    try (EmbeddedNode node = Nodes.ready(folder, FEW_KEYS)) {
      within(node.client().keyspace("default").increment("balance", 100, PAYMENT));
    }
    try (EmbeddedNode node = Nodes.ready(folder, FEW_KEYS)) {
      KeyspaceClient keys = node.client().keyspace("default");
      for (int call = 0; call < 3 * REMEMBERED; call++) within(keys.increment("other", 1));
      assertThat(within(keys.increment("balance", 100, PAYMENT))).isEqualTo(100);
      assertThat(Nodes.alert(node, "idempotency_short")).isEmpty();

      for (int call = 0; call < REMEMBERED; call++)
        within(keys.increment("other", 1, WriteOptions.idempotencyKey("other-" + call)));
      Nodes.awaitAlert(node, "idempotency_short", "default");
    }
  }

  record Place(String item) {}

  private static final Activity<String, Void> CHARGE =
      Activity.of("charge", String.class, Void.class);

  /** The second cluster stands for a restore that has lost the order. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aLostOrderThatIsPlacedAgainChargesUnderTheSameKeyIfItsTypeAsks(boolean asks)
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
    EntityType<Place, String, String> type = asks ? plain.keysFromCommands() : plain;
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
    assertThat(keys).doesNotContainNull().hasSize(asks ? 2 : 4);
  }
}
