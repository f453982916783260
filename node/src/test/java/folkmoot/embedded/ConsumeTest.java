package folkmoot.embedded;

import static folkmoot.embedded.Nodes.within;
import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.client.Change;
import folkmoot.client.ConsumerOptions;
import folkmoot.client.FolkmootClient;
import folkmoot.client.KeyspaceClient;
import folkmoot.client.Publishers;
import folkmoot.client.Versioned;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityEvent;
import folkmoot.entity.EntityType;
import folkmoot.node.Poll;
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
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("long")
class ConsumeTest {
  record Add(int times) {}

  record Sum(int total, String unit) {}

  record OldSum(int total) {}

  sealed interface Fact {}

  record Added(int total) implements Fact {}

  private static final EntityType<Add, Sum, String> TYPE =
      EntityType.of(
              "sum",
              Add.class,
              Sum.class,
              String.class,
              new Sum(0, ""),
              (context, sum, add) -> {
                for (int step = 1; step <= add.times(); step++)
                  context.emit(new Added(sum.total() + step));
                return Effect.persist(new Sum(sum.total() + add.times(), "cents"), "");
              })
          .version(3)
          .compatibleWith(2)
          .events(Duration.ofDays(1))
          .index("all", sum -> "yes");

  private static EmbeddedNode node;
  private static FolkmootClient remote;

  private final Queue<EntityEvent> seen = new ConcurrentLinkedQueue<>();
  private final List<AutoCloseable> consumers = new ArrayList<>();
  private final CompletableFuture<Void> mayGoOn = new CompletableFuture<>();
  private final KeyspaceClient sums = node.client().keyspace("sums-" + UUID.randomUUID());

  @BeforeAll
  static void start(@TempDir Path folder) {
    node = Nodes.builder(folder, "").entities(TYPE).start();
    within(node.ready());
    remote = FolkmootClient.builder(Nodes.url(node.httpPort())).timeout(PATIENCE).build();
  }

  @AfterAll
  static void stop() {
    remote.close();
    node.close();
  }

  @BeforeEach
  void create() {
    within(
        node.client().createKeyspace(sums.name(), Map.of("content", "entities", "partitions", 2)));
  }

  @AfterEach
  void drop() throws Exception {
    mayGoOn.complete(null);
    for (AutoCloseable consumer : consumers) consumer.close();
    call("DELETE", "", "");
  }

  private JsonNode call(String method, String path, String body) {
    return within(node.client().call(method, "/v1/keyspaces/" + sums.name() + path, body));
  }

  private String lock() {
    return "/v1/locks/feed:" + sums.name() + ":sum:report";
  }

  private void add(String id, int times) {
    within(sums.entity(TYPE, id).ask(new Add(times)));
  }

  private void consume(Consumer<List<EntityEvent>> handler) {
    consumers.add(remote.keyspace(sums.name()).consume(TYPE, "report", handler));
  }

  private void consumeAndBlock() {
    consumers.add(
        sums.consume(
            TYPE,
            "report",
            events -> {
              seen.addAll(events);
              mayGoOn.join();
            },
            ConsumerOptions.DEFAULT.drain(PATIENCE)));
    Poll.until("a batch runs", () -> !seen.isEmpty());
  }

  private List<Long> numbersUpTo(String id, long last) {
    Poll.until(
        "the last event comes",
        () ->
            seen.stream().anyMatch(event -> event.entityId().equals(id) && event.number() == last));
    return seen.stream()
        .filter(event -> event.entityId().equals(id))
        .map(EntityEvent::number)
        .toList();
  }

  @Test
  void anEntityPublishesItsEventsAcrossPages() {
    String id = "a/b?ü";
    for (int round = 0; round < 40; round++) add(id, 60);

    List<EntityEvent> events = within(Publishers.list(sums.entity(TYPE, id).events(5)));
    assertThat(events)
        .map(event -> event.as(Fact.class))
        .isEqualTo(IntStream.rangeClosed(6, 2400).mapToObj(Added::new).toList());
    assertThat(events).map(EntityEvent::id).doesNotHaveDuplicates();
    assertThat(events.get(0))
        .extracting(
            EntityEvent::entityId, EntityEvent::name, EntityEvent::typeVersion, EntityEvent::kind)
        .containsExactly(id, "Added", 3, EntityEvent.Kind.EMITTED);
    assertThatThrownBy(() -> events.get(0).as(Add.class)).hasMessageContainingAll("Added", "alias");
    assertThat(within(Publishers.list(sums.entity(TYPE, "none").events(0)))).isEmpty();
    assertThat(Nodes.failure(Publishers.list(sums.entity(TYPE, id).events(-1))).status())
        .isEqualTo(400);
    consume(seen::addAll);
    assertThat(numbersUpTo(id, 2400)).hasSize(2400).isSorted();
  }

  @Test
  void aBatchThatFailsComesAgainAndHoldsUpOnlyItsPartition() {
    AtomicInteger failures = new AtomicInteger();
    List<Throwable> logged = new CopyOnWriteArrayList<>();
    Logger log = Logger.getLogger("folkmoot.client");
    log.setFilter(line -> !line.getMessage().contains(sums.name()) || logged.add(line.getThrown()));
    long began = System.nanoTime();
    for (int id = 0; id < 12; id++) add("e" + id, 2);
    consume(events -> {
      if (!mayGoOn.isDone() && events.stream().anyMatch(event -> event.entityId().equals("e0")))
        throw new AssertionError("failure " + failures.incrementAndGet());
      seen.addAll(events);
    });
    Poll.until("the other partition is read", () -> failures.get() > 2 && !seen.isEmpty());
    log.setFilter(null);
    assertThat(logged).hasSizeBetween(1, 2 + (int) ((System.nanoTime() - began) / 10_000_000_000L));
    mayGoOn.complete(null);
    for (int id = 0; id < 12; id++) assertThat(numbersUpTo("e" + id, 2)).containsExactly(1L, 2L);
  }

  @Test
  void theCloseWaitsForTheBatchAndTheNextProcessGoesOnBehindIt() throws Exception {
    add("a", 2);
    consumeAndBlock();
    consume(seen::addAll);
    Poll.until(
        "the second one waits",
        () -> within(remote.call("GET", lock(), "")).path("waiters").asInt() == 1);
    FutureTask<Void> closing =
        new FutureTask<>(() -> {
          consumers.get(0).close();
          return null;
        });
    Thread closer = new Thread(closing);
    closer.start();
    Poll.until("the close waits", () -> closer.getState() == Thread.State.WAITING);
    add("a", 1);
    mayGoOn.complete(null);
    closing.get();
    assertThat(numbersUpTo("a", 3)).containsExactly(1L, 2L, 3L);
  }

  @Test
  void aSplitDuringABatchLosesNothing() {
    for (int id = 0; id < 24; id++) add("e" + id, 1);
    consumeAndBlock();
    call("PATCH", "", "{\"partitions\":4}");
    Poll.until(
        "the split ends",
        () ->
            Nodes.send(
                        node,
                        "GET",
                        "/v1/keyspaces/" + sums.name() + "/feeds/sum/report?partition=3",
                        "")
                    .statusCode()
                == 200);
    for (int id = 0; id < 24; id++) add("e" + id, 1);
    mayGoOn.complete(null);
    for (int id = 0; id < 24; id++) assertThat(numbersUpTo("e" + id, 2)).startsWith(1L).isSorted();
  }

  @Test
  void aLostLockIsTakenAgain() {
    add("a", 1);
    consume(seen::addAll);
    numbersUpTo("a", 1);
    within(remote.call("DELETE", lock() + "?force=true", ""));
    Poll.until("it holds the lock", () -> Nodes.send(node, "GET", lock(), "").statusCode() == 200);
    add("a", 1);
    assertThat(numbersUpTo("a", 2)).containsExactly(1L, 2L);
  }

  @Test
  void aKeyspaceThatComesBackWithoutTheConsumerIsReadFromItsStart() {
    add("a", 5);
    consumeAndBlock();
    call("DELETE", "", "");
    within(
        node.client().createKeyspace(sums.name(), Map.of("content", "entities", "partitions", 1)));
    add("b", 2);
    mayGoOn.complete(null);
    assertThat(numbersUpTo("b", 2)).containsExactly(1L, 2L);
  }

  @Test
  void aBadNameFailsAtOnce() {
    for (String name : List.of("", "a/b", "..", "a".repeat(65)))
      assertThatThrownBy(() -> sums.consume(TYPE, name, seen::addAll))
          .hasMessageContaining("1 to 64");
  }

  @Test
  void anOlderClientSkipsTheFieldsOfCompatibleCodeOnly() {
    var oldest =
        EntityType.of(
            "sum",
            Add.class,
            OldSum.class,
            String.class,
            new OldSum(0),
            (context, sum, add) -> Effect.reply(""));
    var older = oldest.version(2);
    List<Change<OldSum>> changes = new CopyOnWriteArrayList<>();
    var watching = Publishers.forEach(sums.watch(older, ""), changes::add);
    Poll.until("the watch begins", () -> !changes.isEmpty());
    var awaited = sums.entity(older, "a").await(any -> true, PATIENCE);
    add("a", 1);
    OldSum one = new OldSum(1);
    assertThat(within(awaited)).isEqualTo(one);
    assertThat(within(sums.entity(older, "a").state())).contains(one);
    for (var list : List.of(sums.entities(older, ""), sums.find(older, "all", "yes")))
      assertThat(within(Publishers.list(list))).map(Versioned::value).containsExactly(one);
    Poll.until(
        "the watch shows it", () -> changes.stream().map(Change::value).anyMatch(one::equals));
    watching.cancel(false);
    assertThat(Nodes.failure(sums.entity(oldest, "a").state())).hasMessageContaining("unit");
  }
}
