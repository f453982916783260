package folkmoot.embedded;

import static folkmoot.embedded.Nodes.failure;
import static folkmoot.embedded.Nodes.within;
import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.client.EventStream;
import folkmoot.client.FolkmootClient;
import folkmoot.client.FolkmootException;
import folkmoot.client.HeldLock;
import folkmoot.client.KeyspaceClient;
import folkmoot.client.NewEvent;
import folkmoot.embedded.LossyProxy.Fate;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The remote client loses answers of a node that remembers only 100 idempotency keys. */
@Tag("slow")
@Tag("long")
class LostAnswersTest {
  private static EmbeddedNode node;

  private LossyProxy proxy;
  private FolkmootClient client;

  @BeforeAll
  static void start(@TempDir Path folder) {
    node = Nodes.ready(folder, "folkmoot.raft.idempotency-keys = 100");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @BeforeEach
  void connect() throws IOException {
    proxy = new LossyProxy(node.httpPort());
    client = FolkmootClient.builder(proxy.url()).timeout(PATIENCE).build();
  }

  @AfterEach
  void disconnect() throws IOException {
    client.close();
    proxy.close();
  }

  private static KeyspaceClient create(String name, String strategy) {
    within(node.client().createKeyspace(name, Map.of("strategy", strategy)));
    return node.client().keyspace(name);
  }

  private void loseNextAnswer(Runnable meanwhile) {
    AtomicBoolean isLost = new AtomicBoolean();
    proxy.answers =
        () -> {
          if (isLost.getAndSet(true)) return Fate.PASSES;
          meanwhile.run();
          return Fate.CLOSES;
        };
  }

  @Test
  void aRepetitionGetsTheFirstAnswerOrIsUnknown() {
    KeyspaceClient local = create("few", "raft");
    loseNextAnswer(() -> {});
    assertThat(within(client.keyspace("few").increment("count", 1))).isOne();

    loseNextAnswer(() ->
        IntStream.range(0, 100)
            .mapToObj(key -> local.put("other", key))
            .toList()
            .forEach(Nodes::within));
    assertThat(failure(client.keyspace("few").increment("count", 1)))
        .returns("idempotency_key_forgotten", FolkmootException::code)
        .returns(FolkmootException.Outcome.UNKNOWN, FolkmootException::outcome);
    assertThat(within(local.get("count", Integer.class)).orElseThrow().value()).isEqualTo(2);
  }

  @Test
  void noIncrementOfManyCountsTwice() {
    KeyspaceClient local = create("many", "raft");
    AtomicInteger answers = new AtomicInteger();
    proxy.answers = () -> answers.incrementAndGet() % 5 == 0 ? Fate.CLOSES : Fate.PASSES;
    List<CompletableFuture<Long>> sums =
        IntStream.range(0, 2000)
            .mapToObj(key -> client.keyspace("many").increment("k" + key, 1))
            .toList();
    for (CompletableFuture<Long> sum : sums) {
      if (within(sum.handle((value, failed) -> failed == null))) assertThat(sum.join()).isOne();
      else assertThat(failure(sum).outcome()).isEqualTo(FolkmootException.Outcome.UNKNOWN);
    }
    assertThat(answers.get()).isGreaterThan(5);
    assertThat(Collector.all(local.scan("k", Integer.class)))
        .isNotEmpty()
        .allMatch(key -> key.value() == 1);
  }

  @Test
  void anAppendOfUniqueEventsFindsThemInTheStream() {
    within(node.client().createKeyspace("events", Map.of("content", "streams")));
    EventStream local = node.client().keyspace("events").stream("cart");
    EventStream remote = client.keyspace("events").stream("cart");
    List<NewEvent> ours =
        IntStream.range(0, 300)
            .mapToObj(id -> new NewEvent("added", Map.of("id", (long) id)))
            .toList();
    assertThat(within(remote.version())).isZero();
    loseNextAnswer(() -> within(local.append(300, List.of(new NewEvent("later", 1)))));
    assertThat(within(remote.appendUnique(0, ours))).isEqualTo(300);

    assertThat(failure(remote.appendUnique(0, ours)))
        .returns("version_mismatch", FolkmootException::code)
        .returns(FolkmootException.Outcome.NOT_APPLIED, FolkmootException::outcome);
    loseNextAnswer(() -> {});
    assertThat(failure(remote.appendUnique(300, ours.subList(0, 1))).code())
        .isEqualTo("version_mismatch");

    loseNextAnswer(() -> within(local.trim(303)));
    assertThat(failure(remote.appendUnique(301, ours.subList(0, 1))).outcome())
        .isEqualTo(FolkmootException.Outcome.UNKNOWN);
    assertThat(within(local.version())).isEqualTo(302);
  }

  @Test
  void anUpdateThatNoLogRemembersIsNotRepeated() {
    KeyspaceClient local = create("crdt", "crdt");
    loseNextAnswer(() -> {});
    assertThat(failure(client.keyspace("crdt").counter("count").increment(1)).outcome())
        .isEqualTo(FolkmootException.Outcome.UNKNOWN);
    assertThat(within(local.counter("count").get())).isOne();
  }

  @Test
  void aLockIsTakenAlthoughTheAnswerIsLost() {
    within(within(node.client().lock("warm", "bob", PATIENCE)).orElseThrow().release());
    loseNextAnswer(() -> {});
    HeldLock lock = within(client.lock("taken", "ann", Duration.ofHours(1))).orElseThrow();
    assertThat(lock.isHeld()).isTrue();
    within(lock.release());
  }

  /** The holder may wait, so its client takes the lock anew if the short TTL has run out first. */
  @Test
  void aHolderThatIsCutOffKnowsOfItsLossBeforeTheNextGrant() {
    within(within(node.client().lock("other", "bob", PATIENCE)).orElseThrow().release());
    String name = "cut-off";
    loseNextAnswer(() -> {});
    HeldLock first =
        within(client.lock(name, "ann", Duration.ofSeconds(1), PATIENCE)).orElseThrow();
    CompletableFuture<Boolean> overlaps =
        node.client()
            .lock(name, "bob", PATIENCE, PATIENCE)
            .thenApply(next -> next.isEmpty() || first.isHeld());
    proxy.requests = () -> Fate.VANISHES;
    within(first.lost());
    assertThat(within(overlaps)).isFalse();
  }
}
