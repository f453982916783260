package folkmoot.embedded;

import static folkmoot.embedded.Nodes.failure;
import static folkmoot.embedded.Nodes.within;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.client.KeyspaceClient;
import folkmoot.client.Publishers;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityType;
import folkmoot.node.Poll;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** New code that would give an old state another meaning is refused. */
@Tag("slow")
@Tag("long")
class DoubtfulMigrationsTest {
  record Add(long amount) {}

  record Account(long balance, String status) {}

  private static final EntityType<Add, Account, Long> EUROS =
      EntityType.of(
          "account",
          Add.class,
          Account.class,
          Long.class,
          new Account(0, "paid"),
          (context, account, add) -> {
            long sum = account.balance() + add.amount();
            return Effect.persist(new Account(sum, account.status()), sum);
          });
  private static final EntityType<Add, Account, Long> CENTS =
      EUROS.migrateTo(
          2,
          (from, json) -> ((ObjectNode) json).put("balance", 100 * json.get("balance").asLong()));

  @TempDir private Path folder;
  private EmbeddedNode node;
  private EntityType<Add, Account, Long> deployed;

  private void deploy(EntityType<Add, Account, Long> type) {
    if (node != null) node.close();
    deployed = type;
    node = Nodes.builder(folder, "").entities(type).start();
    within(node.ready());
    within(node.client().ensureKeyspace("bank", Map.of("content", "entities")));
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private CompletableFuture<Long> add(String id, long amount) {
    return node.client().keyspace("bank").entity(deployed, id).ask(new Add(amount));
  }

  private boolean hasRecordedItsSteps() {
    return Nodes.send(node, "GET", "/v1/keyspaces/bank/export", "").body().contains("m/account");
  }

  @Test
  void codeThatHasLostAStepIsRefused() {
    deploy(EUROS);
    for (String id : List.of("ann", "bob")) within(add(id, 5));
    deploy(CENTS);
    assertThat(within(add("ann", 1))).isEqualTo(501);
    Poll.until("the partition has recorded the step", this::hasRecordedItsSteps);

    deploy(EUROS.version(3));
    assertThat(within(add("ann", 1))).isEqualTo(502);
    assertThat(failure(add("bob", 1))).hasMessageContaining("needs the migration to version 2");
    KeyspaceClient bank = node.client().keyspace("bank");
    assertThat(within(bank.entity(deployed, "ann").state())).isPresent();
    for (CompletableFuture<?> read :
        List.of(
            bank.entity(deployed, "bob").state(), Publishers.list(bank.entities(deployed, "b"))))
      assertThat(failure(read)).hasMessageContaining("needs the migration to version 2");
    deploy(EUROS.version(3).withoutMigrationTo(2));
    assertThat(within(add("bob", 1))).isEqualTo(6);
  }

  @Test
  void aStateThatIsSetNamesItsVersionIfTheTypeHasAMigration() {
    deploy(EUROS);
    assertThat(setFiveEuros("ann", "").statusCode()).isEqualTo(200);
    deploy(CENTS);
    HttpResponse<String> unnamed = setFiveEuros("bob", "");
    assertThat(unnamed.statusCode()).isEqualTo(400);
    assertThat(unnamed.body()).contains("--state-version");
    assertThat(setFiveEuros("bob", "?stateVersion=1").statusCode()).isEqualTo(200);
    assertThat(within(add("bob", 1))).isEqualTo(501);
  }

  private HttpResponse<String> setFiveEuros(String id, String query) {
    String path = "/v1/keyspaces/bank/entities/account/" + id + query;
    return Nodes.send(node, "PUT", path, "{\"balance\":5}", "If-None-Match", "*");
  }

  @Test
  void aStepThatForgetsAFieldIsRefused() {
    deploy(EUROS);
    within(add("ann", 500));
    EntityType<Add, Account, Long> forgetful =
        EUROS.migrateTo(
            2, (from, json) -> JsonNodeFactory.instance.objectNode().put("status", "open"));

    deploy(forgetful);
    assertThat(failure(add("ann", 1))).hasMessageContaining("leaves out the field Account.balance");
    assertThat(failure(node.client().keyspace("bank").entity(forgetful, "ann").state()))
        .hasMessageContaining("Account.balance");
    deploy(EUROS);
    assertThat(within(add("ann", 1))).isEqualTo(501);
  }
}
