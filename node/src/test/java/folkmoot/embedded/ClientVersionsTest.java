package folkmoot.embedded;

import static folkmoot.embedded.Nodes.within;
import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.client.FolkmootClient;
import folkmoot.client.KeyspaceClient;
import folkmoot.client.Publishers;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityType;
import folkmoot.node.Poll;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The command {@code Hold} has gained a field with version 2. */
@Tag("slow")
@Tag("long")
class ClientVersionsTest {
  static final class First {
    record Hold(String customer, Set<String> seats) {}

    record Held() {}

    static EntityType<First.Hold, Integer, Integer> type(String name) {
      return EntityType.of(
              name,
              First.Hold.class,
              Integer.class,
              Integer.class,
              0,
              (context, holds, hold) -> Effect.persist(holds + 1, holds + 1))
          .events(Duration.ofDays(1));
    }
  }

  static final class Second {
    record Hold(String customer, boolean isVip, Set<String> seats, Integer discount) {}

    static EntityType<Second.Hold, Integer, Integer> type(String name) {
      return EntityType.of(
              name,
              Second.Hold.class,
              Integer.class,
              Integer.class,
              0,
              (context, holds, hold) -> {
                context.emit(new First.Held());
                return Effect.persist(holds + 1, hold.isVip() ? -1 : holds + 1);
              })
          .events(Duration.ofDays(1))
          .version(2)
          .compatibleWith(1);
    }
  }

  private static final Set<String> SEATS = Set.of("a1", "a2");
  private static final First.Hold OLD = new First.Hold("ann", SEATS);
  private static final Second.Hold NEW = new Second.Hold("ann", false, SEATS, null);

  @TempDir static Path folder;
  private static EmbeddedNode node;
  private static FolkmootClient remote;

  @BeforeAll
  static void start() {
    node = Nodes.builder(folder, "").entities(First.type("old"), Second.type("new")).start();
    within(node.ready());
    remote = FolkmootClient.builder(Nodes.url(node.httpPort())).timeout(PATIENCE).build();
    within(remote.createKeyspace("theater", Map.of("content", "entities", "partitions", 2)));
  }

  @AfterAll
  static void stop() {
    remote.close();
    node.close();
  }

  /** Concurrent commands go in bundles, and those with keys in the lines of one request. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void eachVersionTakesTheCommandsOfTheOther(boolean isRemote) {
    KeyspaceClient theater = (isRemote ? remote : node.client()).keyspace("theater");
    List<CompletableFuture<Integer>> replies = new ArrayList<>();
    for (int at = 0; at < 100; at++) {
      String id = isRemote + "-" + at;
      replies.add(theater.entity(First.type("new"), id).ask(OLD));
      replies.add(theater.entity(Second.type("old"), id).ask(NEW));
      replies.add(theater.entity(First.type("new"), id + "k").ask(OLD, "key"));
      replies.add(theater.entity(Second.type("old"), id + "k").ask(NEW, "key"));
    }
    assertThat(replies).map(Nodes::within).containsOnly(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"old", "new"})
  void aRetryByAnotherVersionIsTheSameCommand(String type) {
    KeyspaceClient theater = remote.keyspace("theater");
    assertThat(within(theater.entity(First.type(type), "retried").ask(OLD, "first"))).isEqualTo(1);
    assertThat(within(theater.entity(Second.type(type), "retried").ask(NEW, "first"))).isEqualTo(1);
    assertThat(within(theater.entity(Second.type(type), "retried").ask(NEW, "second")))
        .isEqualTo(2);
    assertThat(within(theater.entity(First.type(type), "retried").ask(OLD, "second"))).isEqualTo(2);
    assertThat(
            Nodes.failure(
                    theater
                        .entity(First.type(type), "retried")
                        .ask(new First.Hold("bob", SEATS), "second"))
                .code())
        .isEqualTo("idempotency_key_reused");
  }

  @Test
  void aFieldThatMeansSomethingIsNotDropped() {
    var old = remote.keyspace("theater").entity(Second.type("old"), "vip");
    assertThat(Nodes.failure(old.ask(new Second.Hold("ann", true, SEATS, null))))
        .hasMessageContaining("isVip");
    var fresh = remote.keyspace("theater").entity(Second.type("new"), "vip");
    within(fresh.ask(NEW, "key"));
    assertThat(Nodes.failure(fresh.ask(new Second.Hold("ann", false, SEATS, 0), "key")).code())
        .isEqualTo("idempotency_key_reused");
  }

  @Test
  void handWrittenJsonStaysStrict() {
    String hold = "/v1/keyspaces/theater/entities/new/curl/Hold";
    String json = "{\"customer\":\"ann\"}";
    assertThat(Nodes.send(node, "POST", hold, json).statusCode()).isEqualTo(400);
    assertThat(Nodes.send(node, "POST", hold, json, "X-Type-Versions", "new=2:1").statusCode())
        .isEqualTo(400);
    assertThat(Nodes.send(node, "POST", hold, json, "X-Type-Versions", "old=2, new=1").statusCode())
        .isEqualTo(200);
    assertThat(Nodes.send(node, "POST", hold, json, "X-Type-Versions", "new=9999999999").body())
        .contains("invalid_header");
  }

  @Test
  void aStrictTypeReadsCompatibleEventsAfterARollback(@TempDir Path own) {
    try (EmbeddedNode newer = Nodes.builder(own, "").entities(Second.type("seat")).start()) {
      within(newer.ready());
      within(newer.client().createKeyspace("theater", Map.of("content", "entities")));
      within(newer.client().keyspace("theater").entity(Second.type("seat"), "a").ask(NEW));
      within(
          newer
              .client()
              .call("PUT", "/v1/keyspaces/theater/entity-types/seat/pin", "{\"version\":1}"));
    }
    try (EmbeddedNode older = Nodes.builder(own, "").entities(First.type("seat")).start()) {
      within(older.ready());
      var seat = older.client().keyspace("theater").entity(First.type("seat").strict(), "a");
      assertThat(within(Publishers.list(seat.events(0))).get(0).as(First.Held.class))
          .isEqualTo(new First.Held());
    }
    try (EmbeddedNode third =
        Nodes.builder(own, "").entities(First.type("seat").version(3)).start()) {
      within(third.ready());
      Nodes.awaitAlert(third, "entity_waiting", "theater pins it to version 1", "unpin");
      within(third.client().call("DELETE", "/v1/keyspaces/theater/entity-types/seat/pin", ""));
      Poll.until("the alert ends", () -> Nodes.alert(third, "entity_waiting").isEmpty());
    }
  }
}
