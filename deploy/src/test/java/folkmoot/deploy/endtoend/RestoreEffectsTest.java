package folkmoot.deploy.endtoend;

import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.LongNode;
import folkmoot.client.NewEvent;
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
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restore says what it sets in motion, and an application that has started is no obstacle. */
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
    EmbeddedNode node =
        EmbeddedNode.builder(folder.resolve(name))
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

  private static Optional<String> warningOfMailer(EmbeddedNode node, String stream)
      throws IOException {
    String path = ("/v1/streams/" + stream + "/subscribe?consumer=mailer").replace("//", "/");
    URLConnection connection =
        URI.create(GrowingData.url(node.httpPort()) + path).toURL().openConnection();
    connection.getInputStream().close();
    return Optional.ofNullable(connection.getHeaderField("Warning"));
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
      assertThat(warningOfMailer(node, "orders")).isEmpty();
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
      assertThat(warningOfMailer(node, "refunds")).isEmpty();

      Shell restore = moot(node, 0, "restore", file);

      assertThat(restore.err())
          .containsPattern("consumers of shop go back.*report")
          .containsPattern("consumers of _services go back.*mailer")
          .doesNotContain("goes on at once");
      assertThat(restore.out()).contains("--above-token");
      Poll.until("the report has the next event", () -> amounts.contains(2L));
      assertThat(amounts).containsOnly(2L);
      assertThat(warningOfMailer(node, "")).get().asString().contains("the stream orders");
    }
  }

  @Test
  void aRestoreThatNeitherPausesNorResumesCountsWhatGoesOn() {
    String file = folder.resolve("backup.zip").toString();
    try (EmbeddedNode node = start("old", EUROS)) {
      node.client().keyspace("shop").entity(EUROS, "ann").ask(new Bill(0)).join();
      moot(node, 0, "backup", file);
    }
    try (EmbeddedNode node = start("new", EUROS)) {
      for (String choice : List.of("--paused", "--resume"))
        assertThat(moot(node, 0, "restore", file, "--dry-run", choice).err())
            .doesNotContain("goes on at once");
      assertThat(moot(node, 0, "restore", file).err())
          .contains("shop goes on at once", "open calls and activities: 1", "--paused");
    }
  }

  @Test
  void aStateThatIsNotMigratedIsNotCopiedWithoutAWarning() {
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
      assertThat(old.err()).contains("not migrated to version 2", "--state-version 1");
      node.client().keyspace("shop").entity(CENTS, "ann").ask(new Bill(1)).join();
      assertThat(moot(node, 0, "entity", "get", "shop", "customer", "ann").err()).isEmpty();

      for (int call = 0; call < 2; call++)
        assertThat(moot(node, 0, "increment", "sum", "--key=b", "--json").out())
            .contains("\"value\":1");
      for (String list :
          List.of("list shop custmer", "calls shop --type=custmer", "parked shop --type=custmer"))
        assertThat(moot(node, 0, ("entity " + list).split(" ", -1)).err())
            .contains("has the type custmer");
      assertThat(moot(node, 2, "put", "a", "1", "--key", "two words").err())
          .contains("visible ASCII");
    }
  }
}
