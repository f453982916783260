package folkmoot.deploy.endtoend;

import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.typesafe.config.ConfigFactory;
import folkmoot.client.NewEvent;
import folkmoot.deploy.StubNode;
import folkmoot.deploy.backup.BackupFile;
import folkmoot.deploy.cluster.Installation;
import folkmoot.deploy.command.Shell;
import folkmoot.embedded.EmbeddedNode;
import folkmoot.entity.Activity;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityRef;
import folkmoot.entity.EntityType;
import folkmoot.node.Poll;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restore sets nothing in motion, and an application that has started is no obstacle. */
@Tag("slow")
@Tag("long")
class RestoreEffectsTest {
  record Bill(long amount) {}

  private static final Activity<Long, Void> CHARGE = Activity.of("charge", Long.class, Void.class);
  private static final EntityType<Bill, Long, Long> EUROS =
      EntityType.of(
              "customer",
              Bill.class,
              Long.class,
              Long.class,
              0L,
              (EntityContext<Bill> context, Long sum, Bill bill) -> {
                if (bill.amount() == 0) context.run(CHARGE, 5L, Duration.ofDays(1));
                context.emit(bill);
                return Effect.persist(sum + bill.amount(), sum + bill.amount());
              })
          .events(Duration.ofDays(1));
  private static final EntityType<Bill, Long, Long> CENTS =
      EUROS.migrateTo(2, (from, euros) -> new LongNode(100 * euros.asLong()));

  @TempDir private Path folder;

  private EmbeddedNode start(String name, EntityType<?, ?, ?> type) {
    return start(name, type, "");
  }

  private EmbeddedNode start(String name, EntityType<?, ?, ?> type, String settings) {
    EmbeddedNode node =
        EmbeddedNode.builder(folder.resolve(name))
            .settings(ConfigFactory.parseString(settings))
            .timeout(PATIENCE)
            .entities(type)
            .activities(
                CHARGE.with((attempt, amount) -> {
                  throw new IOException("the bank is down");
                }))
            .start();
    node.ready().join();
    node.client().ensureKeyspace("shop", Map.of("content", "entities")).join();
    return node;
  }

  private Shell moot(EmbeddedNode node, int code, String... words) {
    Shell shell = new Shell(folder.resolve("home"), new Installation(folder.resolve("moot")));
    shell.export("MOOT_URL", GrowingData.url(node.httpPort()));
    assertThat(shell.run(words)).as(shell::err).isEqualTo(code);
    return shell;
  }

  private static int statusOfMailer(EmbeddedNode node, String stream) throws IOException {
    String path = ("/v1/streams/" + stream + "/subscribe?consumer=mailer").replace("//", "/");
    var connection =
        (HttpURLConnection)
            URI.create(GrowingData.url(node.httpPort()) + path).toURL().openConnection();
    try {
      return connection.getResponseCode();
    } finally {
      connection.disconnect();
    }
  }

  private static AutoCloseable consume(EmbeddedNode node, List<Long> amounts) {
    return node.client()
        .keyspace("shop")
        .consume(
            CENTS,
            "report",
            events -> events.forEach(event -> amounts.add(event.as(Bill.class).amount())));
  }

  @Test
  @SuppressWarnings("try") // A consumer runs until it is closed.
  void aConsumerThatHasStartedOnEmptyDisksGoesOnFromTheBackup() throws Exception {
    String file = folder.resolve("backup.zip").toString();
    List<Long> amounts = new CopyOnWriteArrayList<>();
    try (EmbeddedNode node = start("old", CENTS)) {
      EntityRef<Bill, Long, Long> ann = node.client().keyspace("shop").entity(CENTS, "ann");
      try (AutoCloseable report = consume(node, amounts)) {
        ann.ask(new Bill(1)).join();
        Poll.until("the report has the event", () -> amounts.contains(1L));
      }
      ann.ask(new Bill(2)).join();
      node.client().keyspace("default").stream("orders")
          .append(0, List.of(new NewEvent("a", 1)))
          .join();
      assertThat(statusOfMailer(node, "orders")).isEqualTo(200);
      node.client().call("PUT", "/v1/consumers/mailer", "{\"position\":1}").join();
      moot(node, 0, "backup", file);
    }
    amounts.clear();
    try (EmbeddedNode node = start("new", CENTS);
        AutoCloseable report = consume(node, amounts)) {
      Poll.until(
          "the consumer has its lock",
          () -> !node.client().call("GET", "/v1/locks", "").join().get("locks").isEmpty());
      node.client().call("PUT", "/v1/consumers/other", "{\"position\":0}").join();
      assertThat(statusOfMailer(node, "refunds")).isEqualTo(200);

      Shell restore = moot(node, 0, "restore", file);

      assertThat(restore.err())
          .containsPattern("consumers of shop go back.*report")
          .containsPattern("consumers of _services go back.*mailer");
      Poll.until("the report has the next event", () -> amounts.contains(2L));
      assertThat(amounts).containsOnly(2L);
      assertThat(statusOfMailer(node, "refunds")).isEqualTo(409);
      assertThat(statusOfMailer(node, "orders")).isEqualTo(200);
    }
  }

  /** Single quotes in the body stand for double ones. */
  private static JsonNode call(EmbeddedNode node, String method, String path, String body) {
    return node.client().call(method, path, body.replace('\'', '"')).join();
  }

  private static String state(EmbeddedNode node, String saga) {
    return call(node, "GET", "/v1/sagas/" + saga, "").get("state").asText();
  }

  /** Starts a saga that takes an item and then waits for the bank, and returns its id. */
  private static String order(EmbeddedNode node, String compensationOfPayment) {
    String add = "{'txn':{'keyspace':'default','then':[{'increment':{'key':'stock','by':%d}}]}}";
    String steps =
        """
        {'name':'order','deadlineMs':3600000,'steps':[{'name':'take','action':%s,'compensation':%s},
         {'name':'pay','retries':100,'action':{'call':{'participant':'bank','path':'/charges'}}%s},
         {'name':'pack','action':%s,'compensation':%s}]}
        """
            .formatted(
                add.formatted(-1),
                add.formatted(1),
                compensationOfPayment,
                add.formatted(-1),
                add.formatted(1));
    String id = call(node, "POST", "/v1/sagas", steps).get("id").asText();
    Poll.until(
        "the saga waits for the bank",
        () -> call(node, "GET", "/v1/sagas/" + id, "").get("step").asInt() == 1);
    return id;
  }

  private static String bankAt(StubNode bank) {
    return "folkmoot.participants.bank.url=\"http://127.0.0.1:" + bank.port() + '"';
  }

  @Test
  void nothingLeavesTheClusterUntilTheOperatorSaysSo() throws IOException {
    String file = folder.resolve("backup.zip").toString();
    String refunded;
    String internal;
    try (StubNode bank = new StubNode(asked -> new StubNode.Answer(503, ""));
        EmbeddedNode node = start("old", EUROS, bankAt(bank))) {
      node.client().keyspace("shop").entity(EUROS, "ann").ask(new Bill(0)).join();
      refunded = order(node, ",'compensation':{'call':{'participant':'bank','path':'/refunds'}}");
      internal = order(node, "");
      moot(node, 0, "backup", file);
    }
    try (StubNode bank = new StubNode(asked -> new StubNode.Answer(200, "{}"));
        EmbeddedNode node = start("new", EUROS, bankAt(bank))) {
      assertThat(moot(node, 0, "restore", file, "--dry-run", "--resume").out())
          .doesNotContain("resume");

      assertThat(moot(node, 0, "restore", file).out().lines().toList().getLast())
          .endsWith("`moot entity resume shop && moot saga resume`");

      assertThat(call(node, "GET", "/v1/keyspaces/shop/entity-pause", "").get("paused"))
          .hasToString("true");
      Poll.until("a saga without calls ends", () -> state(node, internal).equals("compensated"));
      assertThat(state(node, refunded)).isEqualTo("stuck");
      assertThat(bank.asked()).isEmpty();

      assertThat(moot(node, 0, "saga", "resume").out()).contains("resolved 1 of 1");
      Poll.until("the other saga ends", () -> state(node, refunded).equals("compensated"));
      assertThat(bank.asked()).extracting(StubNode.Asked::path).containsExactly("/refunds");
      assertThat(call(node, "GET", "/v1/keyspaces/default/keys/stock", "").get("value"))
          .hasToString("0");
    }
  }

  @Test
  void pinsAndConcurrentValuesComeBack() {
    String file = folder.resolve("backup.zip").toString();
    String moods = "/v1/keyspaces/moods/keys/ann";
    try (EmbeddedNode node = start("old", CENTS)) {
      moot(node, 0, "entity", "pin", "shop", "customer", "2");
      moot(node, 0, "keyspace", "create", "moods", "--strategy=crdt");
      call(node, "POST", moods + "/ops", "{'type':'mv_register','op':'set','value':1}");
      call(node, "POST", moods + "/ops", "{'type':'mv_register','op':'add','value':2}");
      moot(node, 0, "backup", file);
    }
    // The pinned code is not deployed yet.
    try (EmbeddedNode node = start("new", EUROS)) {
      moot(node, 0, "restore", file);
      assertThat(call(node, "GET", moods, "").get("value")).hasToString("[1,2]");
      assertThat(pinnedVersion(node)).isEqualTo(2);

      moot(node, 0, "entity", "pin", "shop", "customer", "1");
      assertThat(moot(node, 0, "restore", file).err()).contains("keeps its pin of customer");
      assertThat(pinnedVersion(node)).isOne();
    }
  }

  private static int pinnedVersion(EmbeddedNode node) {
    return call(node, "GET", "/v1/keyspaces/shop/entity-types", "")
        .at("/types/0/pin/version")
        .asInt();
  }

  /** Takes, renews and releases a lock, and returns its token. */
  private static long useLock(EmbeddedNode node) {
    long token = BackupSample.lock(node.httpPort(), "report");
    call(node, "POST", "/v1/locks/report/renew", "{'ttlMs':600000,'fencingToken':" + token + "}");
    call(node, "DELETE", "/v1/locks/report?fencingToken=" + token, "");
    return token;
  }

  @Test
  void fencingTokensRiseOverRestoresOfOneFileAndOverAnUpgrade() throws IOException {
    String first = folder.resolve("first.zip").toString();
    String second = folder.resolve("second.zip").toString();
    String pinned = "folkmoot.max-format=20";
    List<Long> tokens = new ArrayList<>();
    try (EmbeddedNode node = start("a", EUROS, pinned)) {
      moot(node, 0, "backup", first);
      tokens.add(useLock(node));
      assertThat(moot(node, 0, "restore", first).out()).contains("--above-token");
      tokens.add(BackupSample.lock(node.httpPort(), "held"));
      assertThat(tokens.getLast() >>> 40).as("the generation that 1.1.0 reads").isOne();
    }
    try (EmbeddedNode node = start("a", EUROS)) {
      Poll.until(
          "the format rises",
          () -> call(node, "GET", "/status", "").at("/format/inUse").asInt() > 20);
      tokens.add(useLock(node));
      call(node, "DELETE", "/v1/locks/held?fencingToken=" + tokens.get(1), "");
      assertThat(moot(node, 0, "restore", first).out()).doesNotContain("--above-token");
      tokens.add(useLock(node));
    }
    try (EmbeddedNode node = start("b", EUROS)) {
      moot(node, 0, "restore", first);
      tokens.add(useLock(node));
      moot(node, 0, "backup", second);
    }
    try (BackupFile file = BackupFile.open(Path.of(second), second)) {
      assertThat(file.manifest().format()).as("a format that 1.1.0 refuses").isEqualTo(4);
    }
    assertThat(tokens).isSorted().doesNotHaveDuplicates().allMatch(token -> token < 1L << 53);
  }

  @Test
  void aStateThatIsNotMigratedIsNotCopiedWithoutItsVersion() {
    try (EmbeddedNode node = start("node", EUROS)) {
      for (int call = 0; call < 2; call++)
        moot(
            node,
            0,
            "entity",
            "ask",
            "shop",
            "customer",
            "ann",
            "Bill",
            "{\"amount\":5}",
            "--key=a");
    }
    try (EmbeddedNode node = start("node", CENTS)) {
      Shell old = moot(node, 0, "entity", "get", "shop", "customer", "ann");
      assertThat(old.out().strip()).isEqualTo("5");
      assertThat(
              moot(node, 2, "entity set shop customer bob 5 --if-version 0".split(" ", -1)).err())
          .contains("--state-version");
      node.client().keyspace("shop").entity(CENTS, "ann").ask(new Bill(1)).join();

      for (int call = 0; call < 2; call++)
        assertThat(moot(node, 0, "increment", "sum", "--key=b", "--json").out())
            .contains("\"value\":1");
      for (String list :
          List.of("list shop custmer", "calls shop --type=custmer", "parked shop --type=custmer"))
        assertThat(moot(node, 3, ("entity " + list).split(" ", -1)).err())
            .contains("has the entity type custmer");
      assertThat(moot(node, 2, "put", "a", "1", "--key", "two words").err())
          .contains("visible ASCII");
    }
  }
}
