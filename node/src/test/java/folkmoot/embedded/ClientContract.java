package folkmoot.embedded;

import static folkmoot.embedded.Nodes.failure;
import static folkmoot.embedded.Nodes.within;
import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.client.Change;
import folkmoot.client.Consistency;
import folkmoot.client.Crdt;
import folkmoot.client.EventStream;
import folkmoot.client.FolkmootClient;
import folkmoot.client.FolkmootException;
import folkmoot.client.HeldLock;
import folkmoot.client.KeyspaceClient;
import folkmoot.client.NewEvent;
import folkmoot.client.Range;
import folkmoot.client.Siblings;
import folkmoot.client.StoredEvent;
import folkmoot.client.Txn;
import folkmoot.client.TxnResult;
import folkmoot.client.Versioned;
import folkmoot.client.WriteOptions;
import folkmoot.node.Poll;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Holds for the client of an embedded node and for the remote one. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ClientContract {
  record User(String city, BigDecimal balance) {}

  private static final User ANN = new User("Oslo", new BigDecimal("0.10000000000000000000010"));
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Duration HOUR = Duration.ofHours(1);

  private EmbeddedNode node;
  private FolkmootClient client;
  private KeyspaceClient keys;

  abstract FolkmootClient clientOf(EmbeddedNode started);

  @BeforeAll
  void start(@TempDir Path folder) {
    // A watch that nobody has closed must not end by itself while a test waits for its end.
    node = Nodes.ready(folder, "folkmoot.watch { heartbeat = 200ms, idle-client-timeout = 10m }");
    client = clientOf(node);
    keys = client.keyspace("default");
  }

  @AfterAll
  void callsFailAfterTheClose() throws InterruptedException {
    Collector<Change<Integer>> watch = new Collector<>(keys.watch("never", Integer.class));
    watch.next(any -> true);
    HeldLock lock = within(client.lock("at the end", "ann", MINUTE)).orElseThrow();
    client.close();
    node.close();
    assertThat(failure(keys.put("a", 1)))
        .returns("closed", FolkmootException::code)
        .returns(FolkmootException.Outcome.NOT_APPLIED, FolkmootException::outcome);
    assertThat(failure(watch.ended()).code()).isEqualTo("closed");
    within(lock.lost());
  }

  private KeyspaceClient create(String name, Map<String, ?> settings) {
    within(client.createKeyspace(name, settings));
    return client.keyspace(name);
  }

  @Test
  void anyKeyAndValueComeBackAsTheyWere() {
    List<String> names =
        List.of("..", ".", "a/b/increment", "a+b %20?&#\"\\", "größe😀\u2028\n\0", "{}");
    List<CompletableFuture<Long>> puts =
        names.stream().map(key -> keys.put(key, List.of(key, "\ud800"))).toList();
    for (int i = 0; i < names.size(); i++) {
      String key = names.get(i);
      long version = within(puts.get(i));
      assertThat(within(keys.get(key, Object.class)))
          .contains(new Versioned<>(key, List.of(key, "\ud800"), version));
    }
    within(keys.put("ann", ANN));
    assertThat(
            within(keys.get("ann", User.class, Consistency.boundedStaleness(MINUTE)))
                .orElseThrow()
                .value())
        .isEqualTo(ANN);
    String large = "\"ж".repeat(200_000);
    within(keys.put("large", large));
    assertThat(within(keys.get("large", String.class)).orElseThrow().value()).isEqualTo(large);
    assertThat(within(keys.delete("ann"))).isTrue();
    assertThat(within(keys.delete("ann"))).isFalse();
    assertThat(within(keys.get("ann", User.class, Consistency.EVENTUAL))).isEmpty();
  }

  @Test
  void badCallsNameTheirCauseAndWriteNothing() {
    assertThat(failure(keys.put("bad", new Object())))
        .hasMessageContaining("java.lang.Object")
        .returns("invalid_value", FolkmootException::code);
    assertThat(failure(keys.put("bad\ud800", 1)).code()).isEqualTo("invalid_call");
    assertThat(failure(keys.put("bad", 1, WriteOptions.idempotencyKey("a\r\nb"))).code())
        .isEqualTo("invalid_call");
    assertThat(failure(keys.put("bad", "x".repeat(1 << 20))).status()).isEqualTo(413);
    assertThat(failure(keys.put("", 1)).code()).isEqualTo("empty_key");
    assertThat(failure(keys.put("k".repeat(9000), 1)).code()).isEqualTo("key_too_long");
    assertThat(failure(client.keyspace("none").get("bad", String.class)).code())
        .isEqualTo("keyspace_not_found");
    assertThat(
            failure(new Collector<>(client.keyspace("none").watch("", String.class)).ended())
                .code())
        .isEqualTo("keyspace_not_found");
    assertThat(failure(client.call("GET", "/a b", null)).code()).isEqualTo("invalid_call");
    assertThat(failure(client.createKeyspace("default", Map.of())).code())
        .isEqualTo("keyspace_exists");
    assertThat(within(keys.get("bad", JsonNode.class))).isEmpty();
    within(keys.put("text", "no user"));
    assertThat(failure(keys.get("text", User.class)).code()).isEqualTo("invalid_value");
  }

  @Test
  void aValueThatACallCannotUseIsRefused() {
    within(keys.put("stays", 1));
    EventStream stream = create("unused", Map.of("content", "streams")).stream("a");

    assertThat(failure(keys.delete("stays", WriteOptions.ttl(HOUR)))).hasMessageContaining("ttl");
    assertThat(failure(stream.delete("a", WriteOptions.ttl(HOUR)))).hasMessageContaining("ttl");
    assertThat(within(keys.get("stays", Integer.class))).isPresent();
    assertThat(failure(client.createKeyspace("one", Map.of("name", "other"))))
        .hasMessageContainingAll("one", "other");
  }

  @Test
  void anExtendTellsTheVersionThatItsKeyKeeps() {
    for (KeyspaceClient any : List.of(keys, create("extended", Map.of("partitions", 2)))) {
      long old = within(any.put("old", 1));
      Txn txn = Txn.when().then(Txn.extend("old", HOUR), Txn.extend("missing", HOUR));
      for (String key : List.of("new-1", "new-2", "new-3", "new-4"))
        txn = txn.then(Txn.put(key, 1), Txn.extend(key, HOUR));

      TxnResult result = within(any.transact(txn));

      assertThat(List.of(result.version(0), result.version(1))).containsExactly(old, 0L);
      for (int put = 2; put < result.steps(); put += 2)
        assertThat(result.version(put + 1)).isEqualTo(result.version(put));
    }
  }

  @Test
  void conditionsAndKeysOfWritesHold() {
    long first = within(keys.put("once", 1, WriteOptions.ifAbsent().and(WriteOptions.ttl(HOUR))));
    assertThat(failure(keys.put("once", 2, WriteOptions.ifAbsent())))
        .returns(412, FolkmootException::status)
        .returns(FolkmootException.Outcome.NOT_APPLIED, FolkmootException::outcome);
    WriteOptions options =
        WriteOptions.ifVersion(first)
            .and(WriteOptions.idempotencyKey("mine"))
            .and(WriteOptions.concern("all"));
    assertThat(within(keys.put("once", 3, options)))
        .isGreaterThan(first)
        .isEqualTo(within(keys.put("once", 3, options)));
    assertThat(failure(keys.delete("once", WriteOptions.ifVersion(first))).code())
        .isEqualTo("precondition_failed");
  }

  @Test
  void aTransactionTakesOneBranch() {
    within(keys.increment("stock", 1));
    Txn sale =
        Txn.when(Txn.value("stock", Txn.Is.GE, 1), Txn.absent("sold"), Txn.version("none", 0))
            .then(
                Txn.increment("stock", -1),
                Txn.put("sold", ANN, MINUTE),
                Txn.delete("none"),
                Txn.extend("sold", MINUTE))
            .otherwise(Txn.get("sold"), Txn.get("none"));
    TxnResult first = within(keys.transact(sale));
    assertThat(first.succeeded()).isTrue();
    assertThat(first.get(0, Integer.class).orElseThrow().value()).isZero();
    assertThat(List.of(first.found(2), first.found(3))).containsExactly(false, true);
    TxnResult second = within(keys.transact(sale));
    assertThat(second.succeeded()).isFalse();
    assertThat(second.get(0, User.class)).contains(new Versioned<>("sold", ANN, first.version(1)));
    assertThat(second.get(1, User.class)).isEmpty();
  }

  @Test
  void rangesSpanPagesAndPartitions() {
    KeyspaceClient parts = create("parts", Map.of("partitions", 2));
    List<String> names = IntStream.range(1000, 3300).mapToObj(number -> "k" + number).toList();
    names.stream().map(key -> parts.put(key, 1)).toList().forEach(Nodes::within);
    assertThat(Collector.all(parts.scan("k", Integer.class)))
        .extracting(Versioned::key)
        .isEqualTo(names);
    assertThat(Collector.all(parts.scan(Range.between("k1001", "k1003").reverse(), Integer.class)))
        .extracting(Versioned::key)
        .containsExactly("k1002", "k1001");
    assertThat(within(parts.deleteAll(Range.prefix("k")))).isEqualTo(2300);
    assertThat(Collector.all(parts.scan("", Integer.class))).isEmpty();
  }

  @Test
  void aWatchTellsEachChangeAndGoesOnFromAnId() throws InterruptedException {
    // With the services comes the watch of the saga scheduler.
    within(
        client
            .lock("for the services", "ann", MINUTE)
            .thenCompose(held -> held.orElseThrow().release()));
    try (Collector<Change<User>> watch = new Collector<>(keys.watch("w &", User.class))) {
      assertThat(watch.next(any -> true).kind()).isEqualTo(Change.Kind.PROGRESS);
      long version = within(keys.put("w &1", ANN, WriteOptions.ttl(Duration.ofMillis(1))));
      Change<User> put = watch.next(ClientContract::isChange);
      assertThat(put).isEqualTo(new Change<>(Change.Kind.PUT, "w &1", ANN, version, put.id()));
      assertThat(watch.next(ClientContract::isChange).kind()).isEqualTo(Change.Kind.EXPIRE);
      try (Collector<Change<User>> later =
          new Collector<>(keys.watch("w &", User.class, put.id()))) {
        assertThat(later.next(ClientContract::isChange).kind()).isEqualTo(Change.Kind.EXPIRE);
      }
    }
    Poll.until(
        "the node frees the watches", () -> Nodes.metric(node, "folkmoot_watch_open ", "") == 1);
  }

  static boolean isChange(Change<?> change) {
    return change.kind() != Change.Kind.PROGRESS;
  }

  @Test
  void eachCrdtTypeHasItsCalls() {
    KeyspaceClient values = create("values", Map.of("strategy", "crdt"));
    Crdt.Counter counter = values.counter("counter").at(Consistency.MAJORITY);
    assertThat(within(counter.get())).isZero();
    within(counter.increment(5).thenCompose(done -> counter.decrement(7)));
    assertThat(within(counter.get())).isEqualTo(-2);
    within(values.growOnlyCounter("grows").increment(1));
    assertThat(failure(values.boundedCounter("seats").decrement(1)).code()).isEqualTo("oversell");
    Crdt.ValueSet<String> set = values.set("set", String.class);
    within(set.add("a").thenCompose(done -> set.add("b")).thenCompose(done -> set.remove("a")));
    assertThat(within(set.get())).containsExactly("b");
    within(values.growOnlySet("all", Integer.class).add(1));
    Crdt.FieldMap<Integer> map = values.map("map", Integer.class);
    within(
        map.put("a\"", 1)
            .thenCompose(done -> map.put("b", 2))
            .thenCompose(done -> map.remove("b")));
    assertThat(within(map.get())).isEqualTo(Map.of("a\"", 1));
    assertThat(within(values.register("one", String.class).get())).isEmpty();
    assertThat(within(values.register("one", JsonNode.class).get())).isEmpty();
    assertThat(within(values.register("one", long.class).get())).isEmpty();
    within(values.register("one", String.class).set("x"));
    assertThat(within(values.register("one", String.class).get())).contains("x");
    within(values.multiRegister("many", String.class).set("y"));
    assertThat(within(values.multiRegister("many", String.class).get())).containsExactly("y");
    within(values.flag("flag").enable());
    assertThat(within(values.flag("flag").get())).isTrue();
    Crdt.SharedText text = values.text("text");
    within(text.insert(0, "a😀c").thenCompose(done -> text.delete(0, 1)));
    assertThat(within(text.get())).isEqualTo("😀c");
    assertThat(failure(values.counter("text").get()).code()).isEqualTo("another_type");
    assertThat(within(values.delete("text"))).isTrue();
    assertThat(within(text.get())).isEmpty();
  }

  @Test
  void siblingsAreReplacedWithTheirContext() {
    KeyspaceClient carts = create("carts", Map.of("strategy", "multi_master"));
    assertThat(within(carts.siblings("cart", String.class)).values()).isEmpty();
    for (String value : List.of("milk", "bread"))
      within(carts.put("cart", value, WriteOptions.context("")));
    assertThat(failure(carts.get("cart", String.class)).code()).isEqualTo("conflict");
    Siblings<String> both = within(carts.siblings("cart", String.class, Consistency.ALL));
    assertThat(both.values()).containsExactlyInAnyOrder("milk", "bread");
    within(carts.put("cart", "both", WriteOptions.context(both.context())));
    assertThat(within(carts.get("cart", String.class)).orElseThrow().value()).isEqualTo("both");
  }

  /** A slow machine may let the lock expire. {@code LockRenewalTest} shows that it is renewed. */
  @Test
  void aHolderOfAShortLockKnowsWhenItHasLostIt() {
    Duration ttl = Duration.ofSeconds(1);
    HeldLock lock = within(client.lock("short", "ann", ttl, PATIENCE)).orElseThrow();
    Optional<HeldLock> other = within(client.lock("short", "bob", HOUR, ttl.plusMillis(500)));
    assertThat(other.isPresent() && lock.isHeld()).as("both hold it").isFalse();
    // This is refused if the lock has just expired, which is a loss as well.
    within(client.call("DELETE", "/v1/locks/short?force=true", "").exceptionally(expired -> null));
    within(lock.lost());
    assertThat(lock.isHeld()).isFalse();
    within(lock.release());
  }

  @Test
  void aLockPassesOn() {
    HeldLock first = within(client.lock("a/b", "ann", HOUR)).orElseThrow();
    assertThat(first.isHeld()).isTrue();
    CompletableFuture<Optional<HeldLock>> waiting = client.lock("a/b", "bob", HOUR, PATIENCE);
    within(first.release());
    HeldLock second = within(waiting).orElseThrow();
    assertThat(second.fencingToken()).isGreaterThan(first.fencingToken());
    assertThat(first.isHeld()).isFalse();
    assertThat(first.lost()).isNotDone();

    within(client.call("DELETE", "/v1/locks/a%2Fb?force=true", ""));
    within(second.release());
  }

  @Test
  void aStreamIsReadFollowedAndTrimmed() throws InterruptedException {
    EventStream stream = keys.stream("cart 7");
    List<NewEvent> events =
        IntStream.rangeClosed(1, 250)
            .mapToObj(number -> new NewEvent("added", Map.of("sku", number)))
            .toList();
    assertThat(within(stream.append(0, events))).isEqualTo(250);
    assertThat(failure(stream.append(0, events)).code()).isEqualTo("version_mismatch");
    assertThat(Collector.all(stream.read(2)))
        .extracting(event -> event.data().path("sku").asLong())
        .isEqualTo(LongStream.rangeClosed(2, 250).boxed().toList());
    try (Collector<StoredEvent> live = new Collector<>(stream.subscribe(250))) {
      assertThat(live.next(any -> true).version()).isEqualTo(250);
      within(stream.append(EventStream.ANY_VERSION, List.of(new NewEvent("paid", null))));
      assertThat(live.next(any -> true))
          .returns("paid", StoredEvent::type)
          .returns("cart 7", StoredEvent::stream);
    }
    within(stream.trim(251));
    assertThat(Collector.all(stream.read(0)))
        .extracting(StoredEvent::version)
        .containsExactly(251L);
  }

  @Test
  void aSessionRunsItsCallsInOrderWithItsToken() {
    KeyspaceClient mine = client.session().keyspace("default");
    List<CompletableFuture<Long>> sums =
        IntStream.range(0, 20).mapToObj(call -> mine.increment("in order", 1)).toList();
    assertThat(within(mine.get("in order", Long.class, Consistency.SESSION)).orElseThrow().value())
        .isEqualTo(20);
    assertThat(sums.stream().map(Nodes::within)).isSorted();
  }

  @Test
  void moreCallbacksThanThreadsMayWaitForAPut() {
    List<CompletableFuture<Long>> versions =
        Stream.generate(
                () -> keys.get("waits", Long.class).thenApply(v -> within(keys.put("waits", 1))))
            .limit(400)
            .toList();
    assertThat(versions.stream().map(Nodes::within)).allMatch(version -> version > 0);
  }

  @Test
  void aValueBeyondTheLimitsOfTheMapperIsNamed() throws InterruptedException {
    Collector<Change<Object>> watch = new Collector<>(keys.watch("digits", Object.class));
    watch.next(any -> true);
    within(keys.put("digits", new BigDecimal("1".repeat(1001))));
    for (CompletableFuture<?> read :
        List.<CompletableFuture<?>>of(
            watch.ended(),
            keys.get("digits", Object.class),
            new Collector<>(keys.scan("digits", Object.class)).ended()))
      assertThat(failure(read))
          .returns("invalid_value", FolkmootException::code)
          .returns("digits", FolkmootException::key);
    within(keys.delete("digits"));
  }

  @Test
  void callbacksMayBlock() {
    Semaphore free = new Semaphore(0);
    Thread test = Thread.currentThread();
    List<CompletableFuture<Long>> blocked =
        IntStream.range(0, 20)
            .mapToObj(call ->
                keys.put("blocks", call)
                    .thenApply(version -> {
                      if (!Thread.currentThread().equals(test)) free.acquireUninterruptibly();
                      return keys.increment("woken", 1).join();
                    }))
            .toList();
    within(keys.put("goes on", 1));
    free.release(20);
    assertThat(blocked.stream().map(Nodes::within)).contains(20L);
  }
}
