package folkmoot.embedded;

import static folkmoot.embedded.Nodes.within;
import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.client.EventStream;
import folkmoot.client.FolkmootClient;
import folkmoot.client.HeldLock;
import folkmoot.client.KeyspaceClient;
import folkmoot.client.NewEvent;
import folkmoot.client.WriteOptions;
import folkmoot.node.Poll;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Late attempts and wrong stamps come to a node that remembers three idempotency keys. */
@Tag("slow")
@Tag("long")
class StampsTest {
  private static final long HOUR_MICROS = 3_600_000_000L;

  private static EmbeddedNode node;

  @BeforeAll
  static void start(@TempDir Path folder) {
    node =
        Nodes.builder(folder, "folkmoot.raft.idempotency-keys = 3").entities(Accounts.TYPE).start();
    within(node.ready());
    within(node.client().createKeyspace("bank", Map.of("content", "entities")));
    within(node.client().createKeyspace("events", Map.of("content", "streams")));
    within(node.client().createKeyspace("wide", Map.of("partitions", 2)));
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static KeyspaceClient create(String name) {
    within(node.client().createKeyspace(name, Map.of()));
    return node.client().keyspace(name);
  }

  private static void fillTable(KeyspaceClient keyspace) {
    for (int key = 0; key < 20; key++) within(keyspace.put("other" + key, key));
  }

  private static long count(KeyspaceClient keyspace, String key) {
    return within(keyspace.get(key, Long.class)).map(found -> found.value()).orElse(0L);
  }

  private static String send(String request, String body, String... headers) {
    String[] words = request.split(" ", -1);
    HttpResponse<String> response =
        Nodes.send(node, words[0], words[1], body.replace('\'', '"'), headers);
    return response.statusCode() + " " + response.body().replace('"', '\'');
  }

  private static String stamp(long aheadMicros) {
    return Long.toString(System.currentTimeMillis() * 1000 + aheadMicros);
  }

  @Test
  void aFirstAttemptThatComesAfterItsRetryIsNotApplied() throws IOException {
    KeyspaceClient local = create("late");
    try (DelayingProxy proxy = new DelayingProxy(node.httpPort());
        FolkmootClient client = FolkmootClient.builder(proxy.url()).timeout(PATIENCE).build()) {
      assertThat(within(client.keyspace("late").increment("count", 1))).isOne();
      fillTable(local);
      List<String> answers = proxy.deliver();
      assertThat(count(local, "count")).isOne();
      assertThat(answers).singleElement().asString().contains("stamp_too_old", "not_applied");
    }
  }

  /** The client's own stamps are a second old, so it must correct them in the new keyspace. */
  @Test
  void aLateAttemptIsNotAppliedToANewKeyspaceOfTheSameName() throws IOException {
    KeyspaceClient local = create("reused");
    try (DelayingProxy proxy = new DelayingProxy(node.httpPort());
        FolkmootClient client = FolkmootClient.builder(proxy.url()).timeout(PATIENCE).build();
        FolkmootClient other =
            FolkmootClient.builder(Nodes.url(node.httpPort())).timeout(PATIENCE).build()) {
      assertThat(within(client.keyspace("reused").increment("count", 1))).isOne();
      assertThat(send("DELETE /v1/keyspaces/reused", "")).startsWith("20");
      create("reused");
      IntStream.range(0, 100)
          .mapToObj(each -> other.keyspace("reused").increment("new", 1))
          .toList()
          .forEach(Nodes::within);
      assertThat(proxy.deliver()).singleElement().asString().contains("stamp_too_old");
    }
    assertThat(count(local, "count")).isZero();
    assertThat(count(local, "new")).isEqualTo(100);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          wide/import?partition=0&versions=new | POST /v1/keyspaces/wide/batch | {'updates':{'a':1,'b':1,'c':1,'d':1,'e':1}} | key
          bank/import?versions=new | POST /v1/keyspaces/bank/entities/account/b/Deposit | {'amount':1} | key
          events/import?versions=new | POST /v1/keyspaces/events/streams/t/events | {'expectedVersion':0,'events':[{'type':'t','data':1}]} |
          events/import?versions=new | DELETE /v1/keyspaces/events/streams/erased | `` |
          _services/import?stamps=new | PUT /v1/locks/restored | {'owner':'ann','ttlMs':1000} | key
          _services/import?stamps=new | POST /v1/sagas | {'name':'s','steps':[{'name':'a','action':{'txn':{'keyspace':'default','then':[{'put':{'key':'s','value':1}}]}}}]} | key
          """)
  void aRestoreRefusesEarlierStamps(String renewal, String request, String body, String key) {
    String name = UUID.randomUUID().toString();
    Function<String, String> attempt =
        stamp ->
            key == null
                ? send(request, body, "X-Call-Stamp", stamp)
                : send(request, body, "X-Call-Stamp", stamp, "Idempotency-Key", name);
    long before = System.currentTimeMillis();
    Poll.until("the clock moves on", () -> System.currentTimeMillis() > before + 10);
    assertThat(send("POST /v1/keyspaces/" + renewal, "")).startsWith("200 ");
    String late = attempt.apply(before + "000");
    assertThat(late).startsWith("409 ").contains("stamp_too_old", "not_applied");
    assertThat(attempt.apply(late.replaceAll("(?s).*'logTime':(\\d+).*", "$1999")))
        .startsWith("20");
  }

  @Test
  void aLateTransactionAcrossPartitionsIsNotApplied() throws IOException {
    KeyspaceClient local = node.client().keyspace("wide");
    try (DelayingProxy proxy = new DelayingProxy(node.httpPort());
        FolkmootClient client = FolkmootClient.builder(proxy.url()).timeout(PATIENCE).build()) {
      String steps =
          IntStream.range(0, 8)
              .mapToObj(key -> "{\"increment\":{\"key\":\"k" + key + "\",\"by\":1}}")
              .collect(Collectors.joining(","));
      within(client.call("POST", "/v1/keyspaces/wide/txn", "{\"then\":[" + steps + "]}"));
      fillTable(local);
      assertThat(proxy.deliver()).singleElement().asString().contains("stamp_too_old");
      for (int key = 0; key < 8; key++) assertThat(count(local, "k" + key)).isOne();
    }
  }

  @Test
  void lateLinesAndBundlesAreNotApplied() throws IOException {
    KeyspaceClient local = create("joined");
    try (DelayingProxy proxy = new DelayingProxy(node.httpPort());
        FolkmootClient client = FolkmootClient.builder(proxy.url()).timeout(PATIENCE).build()) {
      AtomicInteger keys = new AtomicInteger();
      Poll.until(
          "a multi request and a bundle",
          () -> {
            IntStream.range(0, 50)
                .mapToObj(
                    each -> client.keyspace("joined").increment("k" + keys.getAndIncrement(), 1))
                .toList()
                .forEach(sum -> within(sum.handle((value, failure) -> value)));
            return proxy
                .keptPaths()
                .containsAll(List.of("/v1/multi", "/v1/keyspaces/joined/bundles/writes"));
          });
      fillTable(local);
      proxy.deliver();
      assertThat(Collector.all(local.scan("k", Long.class)))
          .isNotEmpty()
          .allMatch(key -> key.value() == 1);
    }
  }

  @Test
  void aLateTrimSparesNewerEvents() throws IOException {
    EventStream local = node.client().keyspace("events").stream("trimmed");
    List<NewEvent> one = List.of(new NewEvent("added", 1));
    within(local.append(0, one));
    try (DelayingProxy proxy = new DelayingProxy(node.httpPort());
        FolkmootClient client = FolkmootClient.builder(proxy.url()).timeout(PATIENCE).build()) {
      within(client.keyspace("events").stream("trimmed").trim(100));
      within(local.append(1, one));
      assertThat(proxy.deliver()).hasSize(1);
    }
    assertThat(send("GET /v1/keyspaces/events/streams/trimmed/events", ""))
        .contains("'events':[{'stream':'trimmed','version':2,");
  }

  @Test
  void aLateAttemptTakesNoLock() throws IOException {
    Duration ttl = Duration.ofMinutes(1);
    HeldLock other = within(node.client().lock("refused", "bob", ttl)).orElseThrow();
    try (DelayingProxy proxy = new DelayingProxy(node.httpPort());
        FolkmootClient client = FolkmootClient.builder(proxy.url()).timeout(PATIENCE).build()) {
      assertThat(within(client.lock("refused", "ann", ttl))).isEmpty();
      within(other.release());
      within(within(client.lock("released", "ann", ttl)).orElseThrow().release());
      assertThat(proxy.deliver()).isNotEmpty();
    }
    assertThat(send("GET /v1/locks/refused", "")).startsWith("404 ");
    assertThat(send("GET /v1/locks/released", "")).startsWith("404 ");
  }

  @Test
  void aCallThatHasGotTheStoredAnswerIsNotAppliedLater() throws IOException {
    KeyspaceClient local = create("again");
    WriteOptions key = WriteOptions.idempotencyKey("moot~order-1");
    within(local.put("x", 10, key));
    try (DelayingProxy proxy = new DelayingProxy(node.httpPort());
        FolkmootClient client = FolkmootClient.builder(proxy.url()).timeout(PATIENCE).build()) {
      within(client.keyspace("again").put("x", 10, key));
      // Only the first key is dropped. The stamps of the others would keep the attempt out.
      for (String other : List.of("x", "y", "z"))
        within(local.put(other, 20, WriteOptions.idempotencyKey("moot~" + other)));
      assertThat(proxy.deliver()).singleElement().asString().contains("stamp_too_old");
    }
    assertThat(count(local, "x")).isEqualTo(20);
  }

  @Test
  void manyCallersAllSucceed() {
    KeyspaceClient local = create("busy");
    try (FolkmootClient client =
        FolkmootClient.builder(Nodes.url(node.httpPort())).timeout(PATIENCE).build()) {
      IntStream.range(0, 500)
          .mapToObj(each -> client.keyspace("busy").increment("count", 1))
          .toList()
          .forEach(Nodes::within);
    }
    assertThat(count(local, "count")).isEqualTo(500);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          PUT /key/a | 1 | key
          POST /v1/keyspaces/bank/entities/account/a/Deposit | {'amount':1} | key
          POST /v1/keyspaces/events/streams/s/events | {'expectedVersion':0,'events':[{'type':'t','data':1}]} |
          DELETE /v1/keyspaces/events/streams/gone | `` |
          PUT /v1/locks/stamped | {'owner':'ann','ttlMs':1000} | key
          POST /v1/sagas | {'name':'s','steps':[{'name':'a','action':{'txn':{'keyspace':'default','then':[{'put':{'key':'s','value':1}}]}}}]} | key
          """)
  void aWrongStampIsRefusedWithTheTimeOfThePartition(String request, String body, String key) {
    fillTable(node.client().keyspace("default"));
    Function<String, String> attempt =
        stamp ->
            key == null
                ? send(request, body, "X-Call-Stamp", stamp)
                : send(request, body, "X-Call-Stamp", stamp, "Idempotency-Key", key);
    assertThat(attempt.apply(stamp(HOUR_MICROS)))
        .startsWith("409 ")
        .contains("stamp_too_new", "not_applied");
    String old = attempt.apply(stamp(-200 * HOUR_MICROS));
    assertThat(old).startsWith("409 ").contains("stamp_too_old", "not_applied");
    assertThat(attempt.apply(old.replaceAll("(?s).*'logTime':(\\d+).*", "$1999"))).startsWith("20");
  }

  @Test
  void aMalformedStampIsRefused() {
    assertThat(send("PUT /key/bad", "1", "Idempotency-Key", "k", "X-Call-Stamp", "-1"))
        .startsWith("400 ")
        .contains("X-Call-Stamp must be the microseconds");
    assertThat(
            send(
                "POST /v1/multi",
                "{'id':1,'method':'PUT','path':'/key/bad','body':'1'}",
                "X-Call-Stamp",
                "1,2"))
        .startsWith("400 ")
        .contains("has 2 places", "1 lines");
    assertThat(send("GET /key/bad", "")).startsWith("404 ");
  }
}
