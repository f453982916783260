package folkmoot.deploy.endtoend;

import static folkmoot.deploy.endtoend.ThreeNodesIT.ground;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.client.FolkmootClient;
import folkmoot.client.KeyspaceClient;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.endtoend.LocalClusterExtension.Said;
import folkmoot.node.Poll;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Splits keyspaces of real nodes while clients use them. No call may fail. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class SplitScenarios {
  private static final int RUNNERS = 8;
  private static final String TIMEOUT = " --timeout " + Poll.PATIENCE.toSeconds();

  /** Must be called before the nodes start. */
  static void prepareNodes() throws IOException {
    PluginJar.install(Runners.class, ground.file("plugins"));
  }

  @AfterEach
  void drop() {
    ground.dropKeyspaces();
  }

  @Test
  @Order(1)
  void timersActivitiesAsksMessagesAndIndexesGoOn() {
    moot("keyspace create track --content entities");
    String[] urls = GrowingData.urls(ground, 3);
    try (FolkmootClient client = FolkmootClient.builder(urls).timeout(Poll.PATIENCE).build();
        Rounds laps = new Rounds(() -> startLaps(client.keyspace("track")))) {
      laps.awaitMore();
      for (int partitions : List.of(2, 4)) {
        assertThat(moot("keyspace alter track --partitions " + partitions + TIMEOUT).out())
            .contains(partitions + " partitions");
        laps.awaitMore();
      }
      String count = Integer.toString(laps.end() * Runners.COMMANDS_PER_LAP);
      for (String query : List.of("", "?index=count&value=" + count))
        Poll.untilAsserted(() -> {
          HttpAnswer found =
              Http.get(ground.port(1), "/v1/keyspaces/track/entities/runner" + query);
          assertThat(found.json().findValuesAsText("state"))
              .as(found.text())
              .hasSize(RUNNERS)
              .containsOnly(count);
        });
    }
    moot("verify track");
    JsonNode alerts = Http.get(ground.port(1), "/v1/cluster").json().get("alerts");
    assertThat(alerts)
        .filteredOn(alert ->
            alert
                .get("name")
                .asText()
                .matches("order_violation|copy_differs|entity_(parked|index_failed)"))
        .hasSize(4)
        .noneMatch(alert -> alert.get("state").asText().equals("firing"));
  }

  private static void startLaps(KeyspaceClient track) {
    for (int runner = 0; runner < RUNNERS; runner++)
      track
          .entity(Runners.TYPE, "r" + runner)
          .ask(new Runners.Start("r" + ((runner + 1) % RUNNERS)))
          .join();
  }

  @Test
  @Order(2)
  void aCheckOfSeveralPartitionsPassesThroughASplit() {
    moot("keyspace create orders --partitions 4");
    CompletableFuture<JsonNode> check =
        CompletableFuture.supplyAsync(() ->
            CheckRuns.passedWithMoreThan(
                100, 3, seconds -> moot("check --keyspace orders --json --seconds " + seconds)));
    Poll.until(
        "the check has written a key",
        () ->
            check.isDone()
                || Http.get(ground.port(1), "/v1/keyspaces/orders/keys").text().contains("check-"));
    moot("keyspace alter orders --partitions 8" + TIMEOUT);
    assertThat(check.join().get("verdicts").findValuesAsText("promise"))
        .contains("linearizable", "written", "convergence");
  }

  @Test
  @Order(3)
  void aBankKeepsEachBalanceWhileNodesAreKilled() throws Exception {
    new BankUnderSplits(ground).assertEachBalanceIsKept(Release.previous());
  }

  private static Said moot(String line) {
    Said said = ground.moot(line.split(" ", -1));
    assertThat(said.code()).as("%s", said).isZero();
    return said;
  }
}
