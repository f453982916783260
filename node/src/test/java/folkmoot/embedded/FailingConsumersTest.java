package folkmoot.embedded;

import static folkmoot.embedded.Nodes.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.client.ConsumerOptions;
import folkmoot.client.KeyspaceClient;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityEvent;
import folkmoot.entity.EntityType;
import folkmoot.node.Poll;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("long")
class FailingConsumersTest {
  record Book(int times) {}

  record Booked(int price) {}

  private static final ConsumerOptions QUICK =
      ConsumerOptions.DEFAULT.backoff(Duration.ofMillis(5), Duration.ofMillis(50));

  private static final EntityType<Book, Integer, Integer> EUROS =
      EntityType.of(
              "show",
              Book.class,
              Integer.class,
              Integer.class,
              0,
              (context, booked, book) -> {
                for (int step = 1; step <= book.times(); step++)
                  context.emit(new Booked(booked + step));
                return Effect.persist(booked + book.times(), 0);
              })
          .events(Duration.ofDays(30));

  private static final EntityType<Book, Integer, Integer> CENTS =
      EUROS.migrateTo(2, (version, state) -> state);

  private static EmbeddedNode node;
  private final KeyspaceClient shows = node.client().keyspace("shows-" + UUID.randomUUID());
  private final Queue<EntityEvent> seen = new ConcurrentLinkedQueue<>();
  private final List<AutoCloseable> consumers = new ArrayList<>();
  private final CompletableFuture<Void> mayEnd = new CompletableFuture<>();
  private final AtomicInteger calls = new AtomicInteger();

  @BeforeAll
  static void start(@TempDir Path folder) {
    node = Nodes.builder(folder, "").entities(CENTS).start();
    within(node.ready());
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @BeforeEach
  void create() {
    within(
        node.client().createKeyspace(shows.name(), Map.of("content", "entities", "partitions", 2)));
  }

  @AfterEach
  void drop() throws Exception {
    mayEnd.complete(null);
    for (AutoCloseable consumer : consumers) consumer.close();
    within(node.client().call("DELETE", "/v1/keyspaces/" + shows.name(), ""));
  }

  private void book(String id, int times) {
    within(shows.entity(CENTS, id).ask(new Book(times)));
  }

  private void consume(
      EntityType<?, ?, ?> type, ConsumerOptions options, Consumer<List<EntityEvent>> handler) {
    consumers.add(shows.consume(type, "report", handler, options));
  }

  private HttpResponse<String> lock(String suffix) {
    return Nodes.send(node, "GET", "/v1/locks/feed:" + shows.name() + ":show:report" + suffix, "");
  }

  private void failAt(String id, List<EntityEvent> events) {
    calls.incrementAndGet();
    if (events.stream().anyMatch(event -> event.entityId().equals(id)))
      throw new IllegalStateException("refused");
    seen.addAll(events);
  }

  /** Counts the interrupts in {@link #calls}, and goes on waiting. */
  private void hang() {
    while (!mayEnd.isDone()) {
      try {
        mayEnd.get();
      } catch (InterruptedException | ExecutionException interrupted) {
        calls.incrementAndGet();
      }
    }
  }

  @Test
  void newerEventsAreLeftToANewerInstance() {
    consume(EUROS, QUICK, events -> calls.incrementAndGet());
    Poll.until("the old instance has the lock", () -> lock("").statusCode() == 200);
    consume(CENTS, QUICK, seen::addAll);
    Poll.until("the new instance is known", () -> lock(":v2").statusCode() == 200);
    book("a", 3);
    Poll.until("the new instance reads", () -> seen.size() == 3);
    assertThat(calls).hasValue(0);
  }

  @Test
  void anOlderServiceRefusesAnEventIfAMigrationLiesBetween() {
    book("a", 1);
    consume(EUROS, QUICK, seen::addAll);
    Poll.until("it reads", () -> !seen.isEmpty());
    assertThatThrownBy(() -> seen.peek().as(Booked.class))
        .hasMessageContainingAll("version 2", "a migration lies between");
  }

  @Test
  void aFailingInstanceGivesTheLockAway() {
    book("a", 2);
    consume(CENTS, QUICK, events -> failAt("a", events));
    Poll.until("the first instance fails", () -> calls.get() > 0);
    consume(CENTS, QUICK, seen::addAll);
    Poll.until("the second instance reads", () -> seen.size() == 2);
  }

  @Test
  void theOtherPartitionGoesOnIfAllInstancesFail() {
    book("bad", 1);
    consume(CENTS, QUICK, events -> failAt("bad", events));
    consume(CENTS, QUICK, events -> failAt("bad", events));
    Poll.until("both fail again and again", () -> calls.get() > 10);
    for (int id = 0; id < 12; id++) book("e" + id, 1);
    Poll.until("the other partition is read", () -> !seen.isEmpty());
  }

  @Test
  void pagesShrinkUntilTheyGetThrough() {
    for (int round = 0; round < 50; round++) book("a", 60);
    consume(
        CENTS,
        QUICK,
        events -> {
          for (EntityEvent event : events) {
            if (calls.incrementAndGet() % 1000 == 0) throw new IllegalStateException("refused");
            seen.add(event);
          }
        });
    Poll.until(
        "the last event passes", () -> seen.stream().anyMatch(event -> event.number() == 3000));
    assertThat(seen.stream().map(EntityEvent::number).distinct()).hasSize(3000).isSorted();
    assertThat(calls).hasValueLessThan(15_000);
  }

  @Test
  void aBadEventIsNamedAndShowsAsLag() {
    List<String> lines = new CopyOnWriteArrayList<>();
    Logger log = Logger.getLogger("folkmoot.client");
    log.setFilter(line -> lines.add(line.getMessage()));
    try {
      book("a", 20);
      consume(
          CENTS,
          QUICK,
          events -> {
            if (events.stream().anyMatch(event -> event.number() == 13))
              throw new IllegalStateException("refused");
            seen.addAll(events);
          });
      Poll.untilAsserted(() ->
          assertThat(lines)
              .anyMatch(line ->
                  line.matches(
                      ".*in the partition \\d at the event \\w+ .Booked, number 13 of the entity a.*")));
    } finally {
      log.setFilter(null);
    }
    assertThat(seen).hasSize(12);
    Poll.until(
        "the gauge rises",
        () -> Nodes.metric(node, "folkmoot_entities_consumer_lag_seconds", shows.name()) > 0);

    String feed = "/v1/keyspaces/" + shows.name() + "/feeds/show/report?reset=";
    assertThat(Nodes.send(node, "PUT", feed + "later", "").body()).contains("oldest or now");
    within(node.client().call("PUT", feed + "now", ""));
    Poll.until(
        "the gauge falls",
        () -> Nodes.metric(node, "folkmoot_entities_consumer_lag_seconds", shows.name()) == 0);
    book("a", 1);
    Poll.until("it goes on", () -> seen.stream().anyMatch(event -> event.number() == 21));
    within(node.client().call("PUT", feed + "oldest", ""));
    Poll.until("it begins again", () -> seen.size() == 12 + 1 + 12);
  }

  @Test
  void aHandlerThatHangsLosesItsPageAndItsLock() {
    book("a", 1);
    consume(CENTS, QUICK.pageTimeout(Duration.ofMillis(500)), events -> hang());
    Poll.until("it is interrupted", () -> calls.get() == 1);
    consume(CENTS, QUICK, seen::addAll);
    Poll.until("the other instance reads", () -> seen.size() == 1);
  }

  @Test
  void aHandlerThatHangsDoesNotKeepTheCloseFromEnding() throws Exception {
    book("a", 1);
    consume(
        CENTS,
        QUICK.drain(Duration.ofMillis(100)),
        events -> {
          seen.addAll(events);
          hang();
        });
    Poll.until("the page runs", () -> !seen.isEmpty());
    consumers.get(0).close();
    Poll.until("it is interrupted", () -> calls.get() == 1);
    consume(CENTS, QUICK, seen::addAll);
    Poll.until("the event comes again", () -> seen.size() == 2);
  }

  @Test
  void optionsOutOfBoundsAreRefused() {
    assertThatThrownBy(() -> QUICK.pageTimeout(Duration.ZERO))
        .hasMessageContaining("from 1 ms to 30 days");
    assertThatThrownBy(() -> QUICK.backoff(Duration.ofSeconds(2), Duration.ofSeconds(1)))
        .hasMessageContaining("longest pause");
  }
}
