package folkmoot.embedded;

import static folkmoot.embedded.Nodes.failure;
import static folkmoot.embedded.Nodes.within;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.client.Change;
import folkmoot.client.KeyspaceClient;
import folkmoot.client.Versioned;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityType;
import folkmoot.node.Poll;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Lists, finds and follows entities on a real node, and sees what waits there. */
@Tag("slow")
@Tag("long")
class EntityQueriesTest {
  record Act(String what) {}

  record Ticket(String status) {}

  private static final AtomicBoolean IS_BROKEN = new AtomicBoolean(true);
  private static final Map<String, Object> SETTINGS =
      Map.of("content", "entities", "partitions", 4);
  private static final EntityType<Act, Ticket, String> PLAIN = type("plain");
  private static final EntityType<Act, Ticket, String> ABSENT = type("absent");
  private static final EntityType<Act, Ticket, String> TICKET =
      type("ticket").index("status", Ticket::status);

  private static EmbeddedNode node;
  private static KeyspaceClient desk;

  private static EntityType<Act, Ticket, String> type(String name) {
    return EntityType.of(
        name, Act.class, Ticket.class, String.class, new Ticket("new"), EntityQueriesTest::handle);
  }

  private static Effect<Ticket, String> handle(EntityContext<Act> context, Ticket state, Act act) {
    switch (act.what()) {
      case "delete" -> {
        return Effect.delete("");
      }
      case "set" -> context.schedule("t", Duration.ZERO, new Act("fragile"));
      case "cancel" -> context.cancel("t");
      case "fragile" -> {
        if (IS_BROKEN.get()) throw new IllegalStateException("not yet");
      }
      case "broken" -> throw new IllegalStateException("never");
      case "ask" ->
          context.ask(PLAIN, "other", new Act("broken"), new Act("answered"), new Act("answered"));
      case "answered" -> {
        return Effect.persist(
            new Ticket(context.answer().kind() + " " + context.answer().reason()), "");
      }
      case "send" -> context.send(ABSENT, "1", act);
      default -> {}
    }
    return Effect.persist(new Ticket(act.what()), state.status());
  }

  @BeforeAll
  static void start(@TempDir Path folder) {
    node = Nodes.builder(folder, "").entities(TICKET, PLAIN).start();
    within(node.ready());
    within(node.client().createKeyspace("desk", SETTINGS));
    desk = node.client().keyspace("desk");
    within(desk.entity(PLAIN, "sender").ask(new Act("send")));
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static JsonNode call(EmbeddedNode at, String method, String path) {
    return within(at.client().call(method, path.replace("~", "/v1/keyspaces/desk"), ""));
  }

  private static void act(EntityType<Act, Ticket, String> type, String id, String what) {
    within(desk.entity(type, id).ask(new Act(what)));
  }

  @Test
  void pagesHaveEachEntityOnceInTheOrderOfTheIds() {
    List<String> ids = IntStream.range(0, 2500).mapToObj(id -> "ä/" + (10_000 + id)).toList();
    for (int first = 0; first < ids.size(); first += 100)
      ids.subList(first, first + 100).stream()
          .map(id -> desk.entity(TICKET, id).ask(new Act(id.endsWith("0") ? "{a} b&" : "open")))
          .toList()
          .forEach(Nodes::within);
    assertThat(Collector.all(desk.entities(TICKET, "ä/")))
        .extracting(Versioned::key)
        .isEqualTo(ids);
    assertThat(Collector.all(desk.find(TICKET, "status", "open")))
        .hasSize(2250)
        .extracting(Versioned::key)
        .isSorted();
    assertThat(Collector.all(desk.find(TICKET, "status", "{a} b&"))).hasSize(250);
    JsonNode page = call(node, "GET", "~/entities/ticket?index=status&value=open&limit=2");
    assertThat(page.get("entities").findValuesAsText("id")).containsExactly("ä/10001", "ä/10002");
    assertThat(page.at("/entities/0").fieldNames())
        .toIterable()
        .containsExactlyInAnyOrder("id", "state", "stateVersion", "version");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          entities/ticket?index=owner&value=a         | 400 | offered: status
          entities/plain?index=status&value=a         | 400 | unknown_index
          entities/ticket?index=status                | 400 | needs the parameter value
          entities/ticket?index=status&value=&prefix= | 400 | unknown_parameter
          entities/ticket?value=a                     | 400 | unknown_parameter
          entities/ticket?cursor=x                    | 400 | invalid_cursor
          entities/ticket?prefix=%01                  | 400 | invalid_id
          entities/Ticket                             | 404 | entity_type_not_found
          watch                                       | 400 | internal_keyspace
          watch?entityType=a%7Cb                      | 404 | entity_type_not_found
          """)
  void aBadQueryIsRefused(String target, int status, String text) {
    HttpResponse<String> answer = Nodes.send(node, "GET", "/v1/keyspaces/desk/" + target, "");
    assertThat(answer.statusCode() + answer.body()).startsWith("" + status).contains(text);
  }

  @Test
  void aWatchTellsStatesAndGoesOnAfterAnId() throws InterruptedException {
    String began;
    try (Collector<Change<Ticket>> changes = new Collector<>(desk.watch(PLAIN, "w"))) {
      began = changes.next(any -> true).id();
    }
    act(PLAIN, "w1", "open");
    act(PLAIN, "x", "open");
    act(TICKET, "w1", "other");
    act(PLAIN, "w1", "delete");
    try (Collector<Change<Ticket>> changes = new Collector<>(desk.watch(PLAIN, "w", began))) {
      Predicate<Change<Ticket>> isChange = change -> change.kind() != Change.Kind.PROGRESS;
      assertThat(List.of(changes.next(isChange), changes.next(isChange)))
          .map(change -> change.kind() + " " + change.key() + " " + change.value())
          .containsExactly("PUT w1 Ticket[status=open]", "DELETE w1 null");
    }
  }

  @Test
  void tenThousandWaitsShareAWatch() {
    List<CompletableFuture<Ticket>> waits =
        IntStream.range(0, 10_000)
            .mapToObj(wait ->
                desk.entity(PLAIN, "awaited " + wait % 100)
                    .await(ticket -> ticket.status().equals("done"), Poll.PATIENCE))
            .toList();
    for (int id = 0; id < 100; id++) act(PLAIN, "awaited " + id, "done");
    waits.forEach(wait -> assertThat(within(wait)).isEqualTo(new Ticket("done")));
    assertThat(
            failure(desk.entity(PLAIN, "awaited 1").await(ticket -> false, Duration.ofMillis(50)))
                .code())
        .isEqualTo("timeout");
    assertThat(
            failure(
                    node.client()
                        .keyspace("nothing")
                        .entity(PLAIN, "1")
                        .await(ticket -> true, Poll.PATIENCE))
                .code())
        .isEqualTo("keyspace_not_found");
  }

  private static String parkedOf(EmbeddedNode at, String entity) {
    List<String> found = new ArrayList<>();
    Poll.until(
        "a parked command of " + entity,
        () -> {
          for (String cursor = "0-0"; cursor != null; ) {
            JsonNode page = call(at, "GET", "~/parked?cursor=" + cursor);
            for (JsonNode parked : page.get("parked"))
              if (parked.get("entity").asText().equals(entity))
                found.add(parked.get("id").asText());
            cursor = page.get("cursor").textValue();
          }
          return !found.isEmpty();
        });
    return "~/parked/" + found.get(0);
  }

  @Test
  void aParkedTimerIsRetriedOnlyIfItsEntityStillWantsIt() {
    IS_BROKEN.set(true);
    Map<String, String> parked = new TreeMap<>();
    for (String id : List.of("cancel", "delete", "kept")) {
      act(PLAIN, id, "set");
      parked.put(id, parkedOf(node, id));
      act(PLAIN, id, id);
    }
    IS_BROKEN.set(false);
    parked.forEach((id, path) ->
        assertThat(call(node, "POST", path + "/retry").has("dropped"))
            .as(id)
            .isEqualTo(!id.equals("kept")));
    within(
        desk.entity(PLAIN, "kept")
            .await(ticket -> ticket.status().equals("fragile"), Poll.PATIENCE));
    assertThat(within(desk.entity(PLAIN, "cancel").state())).contains(new Ticket("cancel"));
    assertThat(within(desk.entity(PLAIN, "delete").state())).isEmpty();
  }

  @Test
  void theDeletionOfAParkedAskAnswersIt() {
    act(PLAIN, "asker", "ask");
    call(node, "DELETE", parkedOf(node, "other"));
    assertThat(
            within(
                desk.entity(PLAIN, "asker")
                    .await(ticket -> !ticket.status().equals("ask"), Poll.PATIENCE)))
        .isEqualTo(new Ticket("REJECTED handler_failed"));
  }

  @Test
  void aMessageToATypeThatNoNodeHasIsShown() {
    Poll.until(
        "the alert",
        () ->
            call(node, "GET", "/v1/alerts")
                .toString()
                .contains("for these types of entities: absent"));
    String labels = "queue=\"inbox\",type=\"absent\"";
    assertThat(Nodes.metric(node, "folkmoot_entities_queue_length", labels)).isOne();
    assertThat(Nodes.metric(node, "folkmoot_entities_queue_age_seconds", labels)).isGreaterThan(5);
  }
}
