package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.client.FolkmootClient;
import folkmoot.client.KeyspaceClient;
import folkmoot.deploy.endtoend.LocalClusterExtension.Said;
import folkmoot.node.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the example bank from {@code PLUGINS_DIR} on real nodes, of which the first lacks it. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("long")
class EntitiesIT {

  @RegisterExtension
  static final LocalClusterExtension ground =
      LocalClusterExtension.unhurried(
          4, LocalClusterExtension.PATIENT, "-Dfolkmoot.entities.example-jar=");

  @BeforeAll
  static void start() throws IOException {
    Files.copy(
        ground.installation().exampleBank(),
        Files.createDirectories(ground.file("plugins")).resolve("bank.jar"));
    PluginJar.install(Tickets.class, ground.file("plugins"));
    PluginJar.install(Imports.class, ground.file("plugins"));
    moot("up -n 4 --timeout 120");
    moot("keyspace create bank --content entities --partitions 2");
  }

  private static JsonNode check(String options) {
    return CheckRuns.passedWithMoreThan(
        10,
        3,
        seconds -> moot("check --json --fault-interval 1000 --seconds " + seconds + " " + options));
  }

  /** Starts nodes with the jar. */
  private static Said moot(String line) {
    Said said =
        line.matches("(up|check) .*")
            ? ground.moot(
                Map.of(
                    "PLUGINS_DIR",
                    ground.file("plugins").toString(),
                    "MOOT_NODE_1_OPTS",
                    "-Dfolkmoot.plugins-dir="),
                line.split(" "))
            : ground.moot(line.replace('\'', '"').split(" "));
    assertThat(said.code()).as("%s", said).isZero();
    return said;
  }

  private static void awaitBalance(String keyspace, String id, int balance) {
    Poll.untilAsserted(() ->
        assertThat(moot("entity get " + keyspace + " bank-account " + id).out())
            .contains("\"balance\":" + balance + ","));
  }

  @Test
  @Order(1)
  void theBankRunsOnRaftAndOnPbft() {
    moot("keyspace create ledger --content entities --strategy pbft");
    for (String keyspace : List.of("bank", "ledger")) {
      String ann = "entity ask " + keyspace + " bank-account ann ";
      assertThat(moot(ann + "Deposit {'amount':10} --retry-for 60").out())
          .contains("{\"balance\":10,\"bookings\":1}");
      moot(ann + "Transfer {'to':'bob','amount':3}");
      moot(ann + "Order {'reference':'rent','transfer':{'to':'bob','amount':4},'delayMillis':100}");
      awaitBalance(keyspace, "bob", 7);
    }
    assertThat(moot("entity types bank").out())
        .contains("node-2", "node-3", "node-4")
        .doesNotContain("node-1");
    assertThat(
            Http.send(
                    ground.port(1),
                    "POST",
                    "/v1/keyspaces/bank/entities/bank-account/bob/Transfer",
                    "{\"to\":\"ann\",\"amount\":8}")
                .text())
        .contains("no_funds");
    assertThat(
            Http.send(
                    ground.port(1),
                    "POST",
                    "/v1/keyspaces/ledger/entities/bank-account/bob/Cancel",
                    "{}")
                .text())
        .contains("no_entity_host");
  }

  @Test
  @Order(2)
  void theCheckFindsNothingWhileAHostIsKilled() {
    JsonNode check = check("--keyspace bank --clients 4 --nemesis kill --fault-duration 1000");
    assertThat(check.get("verdicts").findValuesAsText("verdict"))
        .containsExactly("pass", "pass", "pass");
  }

  @Test
  @Order(2)
  void aBackupUnderTransfersRestoresToTheExactSum() {
    moot("keyspace create busy --content entities --partitions 4");
    String file = ground.file("busy.backup").toString();
    for (int account = 0; account < 8; account++)
      moot(
          "entity ask busy bank-account a"
              + account
              + " Deposit {'amount':1000000} --retry-for 60");
    LocalClusterExtension.Command backup =
        ground.start(Map.of(), "backup", file, "--keyspace=busy", "--json");
    Poll.until(
        "the backup has ended",
        () -> {
          IntStream.range(0, 64)
              .parallel()
              .forEach(turn ->
                  Http.send(
                      ground.port(2),
                      "POST",
                      "/v1/keyspaces/busy/entities/bank-account/a" + turn % 8 + "/Transfer",
                      "{\"to\":\"a" + turn / 8 + "\",\"amount\":" + (turn + 1) + "}"));
          return !backup.process().isAlive();
        });
    assertThat(LocalClusterExtension.await(backup).json().at("/keyspaces/0/consistent").asBoolean())
        .isTrue();

    moot("restore " + file + " --keyspace busy=calm --resume");
    Poll.untilAsserted(() ->
        assertThat(
                Http.get(ground.port(2), "/v1/keyspaces/calm/entities/bank-account")
                    .json()
                    .findValues("balance")
                    .stream()
                    .mapToLong(JsonNode::asLong)
                    .sum())
            .isEqualTo(8_000_000));
    assertThat(moot("backup " + file + " --keyspace busy --no-cut").err())
        .contains("not of one instant");
    moot("keyspace drop busy");
    moot("keyspace drop calm");
  }

  @Test
  @Order(2)
  void transactionsAndCutsAreSerializableWhileANodeIsKilled() {
    moot("keyspace create shop --partitions 4");
    JsonNode check =
        check(
            "--keyspace shop --workload transactions --clients 6 --nemesis cut,kill --fault-duration 500");
    assertThat(check.get("verdicts").findValuesAsText("verdict"))
        .containsExactly("pass", "pass", "pass");
    moot("keyspace drop shop");
  }

  @ParameterizedTest
  @Order(2)
  @CsvSource({"streams,default", "locks,default", "counters,sums"})
  void theOtherWorkloadsPass(String workload, String keyspace) {
    if (workload.equals("counters")) moot("keyspace create sums --strategy crdt");
    JsonNode check =
        moot("check --seconds 2 --clients 4 --keys 2 --json --workload "
                + workload
                + " --keyspace "
                + keyspace)
            .json();
    assertThat(check.get("verdicts").findValuesAsText("verdict")).containsExactly("pass", "pass");
    assertThat(check.get("operations").asInt()).isPositive();
  }

  @Test
  @Order(3)
  void aBackupHasStatesParkedCommandsAndTimers() {
    moot("entity ask bank bank-account cy Deposit {'amount':" + Long.MAX_VALUE + "}");
    moot("entity ask bank bank-account ann Transfer {'to':'cy','amount':1}");
    Poll.untilAsserted(
        () -> assertThat(moot("entity parked bank").out()).contains("cy", "long overflow"));
    moot(
        "entity ask bank bank-account ann Order"
            + " {'reference':'gift','transfer':{'to':'dee','amount':2},'delayMillis':6000}");
    String file = ground.file("bank.backup").toString();
    moot("backup " + file + " --keyspace bank");
    moot("restore " + file + " --keyspace bank=copy --resume");
    awaitBalance("copy", "dee", 2);
    awaitBalance("copy", "ann", 0);
    moot(
        "entity parked copy --delete "
            + moot("entity parked copy --json").json().at("/parked/0/id").asText());
    assertThat(moot("entity parked copy --json").json().get("parked")).isEmpty();
    assertThat(ground.moot("restore", file, "--keyspace", "bank=copy").code())
        .as("the copy has changed")
        .isEqualTo(4);
  }

  @ParameterizedTest
  @ValueSource(strings = {"bank", "ledger"})
  @Order(4)
  void asksActivitiesAndIndexesWorkAndSurviveARestore(String keyspace) throws IOException {
    Path status = ground.file(keyspace + "-status");
    try (FolkmootClient client =
        FolkmootClient.builder(GrowingData.url(ground.port(2))).timeout(Poll.PATIENCE).build()) {
      KeyspaceClient desk = client.keyspace(keyspace);
      CompletableFuture<String> absorbed =
          desk.entity(Tickets.TYPE, "b").await("open"::equals, Poll.PATIENCE);
      for (String id : List.of("a", "c"))
        desk.entity(Tickets.TYPE, id).ask(new Tickets.Mark("open")).join();
      desk.entity(Tickets.TYPE, "b").ask(new Tickets.Absorb("a")).join();
      assertThat(absorbed.join()).isEqualTo("open");
      desk.entity(Imports.TYPE, "d").ask(new Imports.Import(status.toString())).join();
    }
    String file = ground.file(keyspace + "-tickets.backup").toString();
    moot("backup " + file + " --keyspace " + keyspace);
    moot("restore " + file + " --keyspace " + keyspace + "=restored-" + keyspace);
    assertThat(moot("entity types restored-" + keyspace).out()).contains("is paused");
    moot("entity resume restored-" + keyspace);
    Files.move(Files.writeString(ground.file("status"), "imported"), status);

    for (String each : List.of(keyspace, "restored-" + keyspace)) {
      String list = "entity list " + each + " ticket";
      Poll.until(
          "the index is built",
          () -> ground.moot((list + " --index status --value open").split(" ")).code() == 0);
      assertThat(moot(list + " --index status --value open").out().lines())
          .containsExactly("b\t\"open\"", "c\t\"open\"");
      Poll.untilAsserted(
          () -> assertThat(moot("entity list " + each + " import").out()).contains("imported"));
      assertThat(moot(list + " --prefix a").out().lines()).containsExactly("a\t\"closed\"");
      assertThat(moot(list + " --limit 2 --json").json().get("more").asBoolean()).isTrue();
    }
    assertThat(Http.get(ground.port(2), "/v1/keyspaces/ledger/watch?entityType=ticket").text())
        .contains("not_offered");
  }
}
