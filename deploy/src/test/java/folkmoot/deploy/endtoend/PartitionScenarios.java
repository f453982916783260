package folkmoot.deploy.endtoend;

import static folkmoot.deploy.endtoend.ThreeNodesIT.ground;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.node.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * The fault lab on real nodes: who is cut off serves nothing strong, who is many goes on, and when
 * it is over all have the same, Pekko Cluster included.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class PartitionScenarios {
  private static final int NODES = 3;

  private final List<Integer> ports =
      IntStream.rangeClosed(1, NODES).mapToObj(ground::port).toList();

  /** A test that fails must not leave its fault to the next one. */
  @AfterEach
  void heal() {
    ground.moot("heal");
  }

  @Test
  @Order(1)
  void aLeaderThatIsCutOffServesNothingStrongAndTheOthersGoOn() throws IOException {
    ClusterNode former = leader(ports);
    assertThat(Http.put(former.port(), "/key/a", "1").status()).isEqualTo(200);
    List<Integer> many = without(former);

    LocalClusterExtension.Said cut = partition(former.id() + " / " + others(former), "10m");
    assertThat(cut.code()).as(cut.toString()).isZero();
    assertThat(cut.json().path("appliedOn")).hasSize(NODES);
    assertThat(cut.json().path("missing")).isEmpty();

    ClusterNode next = leader(many);
    assertThat(next.id()).isNotEqualTo(former.id());
    for (int port : many) {
      assertThat(served(port, "PUT", "/key/a", "2").status()).isEqualTo(200);
      assertThat(served(port, "GET", "/key/a?consistency=strong", "").json().path("value").asInt())
          .isEqualTo(2);
    }
    // By now it knows that it leads nobody.
    Poll.until(
        "the former leader steps down",
        () -> !Http.status(former.port()).orElseThrow().path("role").asText().equals("leader"));
    refused(Http.get(former.port(), "/key/a?consistency=strong&timeout=1500"));
    HttpAnswer write = Http.put(former.port(), "/key/a?timeout=1500", "3");
    refused(write);
    assertThat(write.json().path("outcome").asText()).isIn("not_applied", "unknown");
    HttpAnswer stale = Http.get(former.port(), "/key/a?consistency=eventual");
    assertThat(stale.json().path("value").asInt()).isEqualTo(1);
    logged(former, "Marking node as UNREACHABLE", 2);
    logged(next, "Marking node as UNREACHABLE", 1);

    LocalClusterExtension.Said heal = ground.moot("heal", "--json");
    assertThat(heal.code()).as(heal.toString()).isZero();
    assertThat(heal.json().path("nodes")).hasSize(NODES);
    converge("a", List.of("2", "3"));
    logged(former, "Marking node as REACHABLE", 2);
    logged(next, "Marking node as REACHABLE", 1);
    assertThat(Files.readString(former.log()))
        .contains("fault " + cut.json().path("id").asText() + " begins", "ends: healed")
        .doesNotContainIgnoringCase("quarantin");
  }

  @Test
  @Order(2)
  void oneWayIsEnoughToLoseTheLeadAndItEndsByItself() throws IOException {
    ClusterNode former = leader(ports);
    Map<String, Integer> before = new TreeMap<>();
    for (ClusterNode node : ground.cluster().nodes()) before.put(node.id(), unreachable(node));
    // It hears all and is heard by nobody: nobody answers it.
    LocalClusterExtension.Said cut =
        ground.moot("partition", former.id(), "--one-way", "--for", "10m", "--json");
    assertThat(cut.code()).as(cut.toString()).isZero();
    assertThat(cut.json().path("appliedOn")).hasSize(NODES);
    ClusterNode next = leader(without(former));
    assertThat(next.id()).isNotEqualTo(former.id());
    assertThat(served(next.port(), "PUT", "/key/b", "1").status()).isEqualTo(200);
    refused(Http.get(former.port(), "/key/b?consistency=strong&timeout=1000"));
    // Pekko Cluster does not hear it either.
    logged(next, "Marking node as UNREACHABLE", before.get(next.id()) + 1);
    assertThat(ground.moot("heal").code()).isZero();
    // Nobody heals this one.
    String brief = "{\"kind\":\"partition\",\"groups\":[[\"n1\"],[\"n2\"]],\"durationSeconds\":2}";
    assertThat(Http.send(former.port(), "POST", "/v1/faults", brief).status()).isEqualTo(201);
    Poll.until("over at all nodes", () -> ports.stream().allMatch(port -> faults(port).isEmpty()));
    assertThat(served(former.port(), "GET", "/key/b?consistency=strong", "").status())
        .isEqualTo(200);
    converge("b", List.of("1"));
  }

  @Test
  @Order(3)
  void lossDuplicationAndDelayLoseNoAcknowledgedWrite() {
    WriteLedger writeLedger = new WriteLedger();
    List<String> keys = List.of("k1", "k2", "k3", "k4", "k5");
    for (String line :
        new String[] {"loss 10%", "duplicate 30%", "delay 5ms --jitter 20ms n1 / n2,n3"}) {
      LocalClusterExtension.Said said = ground.moot((line + " --for 10m --json").split(" "));
      assertThat(said.code()).as(said.toString()).isZero();
    }
    try (Clients clients = Clients.start(writeLedger, keys, ports)) {
      assertThat(clients).isNotNull();
      Poll.until(
          () -> "acknowledged under faults: " + writeLedger.acknowledgedCount(),
          () -> writeLedger.acknowledgedCount() >= 100);
      assertThat(ground.moot("heal").code()).isZero();
      long before = writeLedger.acknowledgedCount();
      Poll.until("more after them", () -> writeLedger.acknowledgedCount() >= before + 25);
    }
    for (String key : keys) {
      for (int port : ports) {
        HttpAnswer answer = served(port, "GET", "/key/" + key + "?consistency=strong", "");
        JsonNode body = answer.json();
        if (answer.status() == 404) writeLedger.absent(key, writeLedger.floor(key));
        else
          writeLedger.read(
              key,
              body.path("value").asText(),
              body.path("version").asLong(),
              writeLedger.floor(key));
      }
    }
    assertThat(writeLedger.violations()).isEmpty();
  }

  @Test
  @Order(4)
  void aClusterKeepsItsPromisesWhileItIsKilledPausedAndCut() throws IOException {
    assertThat(ground.cluster().node("node-1").log()).content().contains("on the event loop");
    assertThat(ground.cluster().node("node-2").log()).content().contains("on a thread pool");
    CheckRuns.assertPromisesAreKept(ground);
  }

  // ---- what is asked

  private LocalClusterExtension.Said partition(String groups, String time) {
    List<String> words = new ArrayList<>(List.of("partition"));
    words.addAll(List.of(groups.split(" ")));
    words.addAll(List.of("--for", time, "--json"));
    return ground.moot(words.toArray(String[]::new));
  }

  private String others(ClusterNode node) {
    return String.join(
        ",",
        ground.cluster().nodes().stream()
            .map(ClusterNode::id)
            .filter(id -> !id.equals(node.id()))
            .toList());
  }

  private List<Integer> without(ClusterNode node) {
    return ports.stream().filter(port -> port != node.port()).toList();
  }

  /** The one leader in the eyes of all of these. */
  private ClusterNode leader(List<Integer> asked) {
    List<ClusterNode> found = new ArrayList<>();
    Poll.until(
        () -> "one leader: " + asked.stream().map(Http::status).toList(),
        () -> {
          SortedSet<String> said = new TreeSet<>();
          for (int port : asked) {
            said.add(Http.status(port).map(status -> status.path("leaderId").asText()).orElse("?"));
          }
          Optional<ClusterNode> leader =
              ground.cluster().nodes().stream()
                  .filter(node -> said.size() == 1 && node.id().equals(said.first()))
                  .filter(node -> asked.contains(node.port()))
                  .filter(node ->
                      Http.status(node.port())
                          .map(status -> status.path("role").asText().equals("leader"))
                          .orElse(false))
                  .findFirst();
          leader.ifPresent(found::add);
          return leader.isPresent();
        });
    return found.get(0);
  }

  /** Asked again while nobody leads. */
  private static HttpAnswer served(int port, String method, String target, String body) {
    List<HttpAnswer> last = new ArrayList<>();
    Poll.until(
        () -> method + " " + target + ": " + last.get(last.size() - 1).text(),
        () -> {
          last.add(Http.send(port, method, target, body));
          return last.get(last.size() - 1).status() < 500;
        });
    return last.get(last.size() - 1);
  }

  private static void refused(HttpAnswer answer) {
    assertThat(answer.status()).as(answer.text()).isIn(503, 504);
  }

  private static JsonNode faults(int port) {
    return Http.get(port, "/v1/faults").json().path("faults");
  }

  private void converge(String key, List<String> allowed) {
    Poll.until(
        () -> "one index: " + ports.stream().map(Http::status).toList(),
        () -> {
          SortedSet<String> indices = new TreeSet<>();
          SortedSet<String> values = new TreeSet<>();
          for (int port : ports) {
            JsonNode status = Http.status(port).orElseThrow();
            indices.add(status.path("commitIndex").asText());
            indices.add(status.path("appliedIndex").asText());
            HttpAnswer read = Http.get(port, "/key/" + key + "?consistency=eventual");
            values.add(read.json().path("value").asText());
          }
          return indices.size() == 1 && values.size() == 1 && allowed.containsAll(values);
        });
  }

  private static int unreachable(ClusterNode node) throws IOException {
    return Files.readString(node.log()).split("Marking node as UNREACHABLE", -1).length - 1;
  }

  private static void logged(ClusterNode node, String words, int times) {
    Poll.until(
        () -> node.id() + " logs " + times + " times: " + words,
        () -> Files.readString(node.log()).split(words, -1).length > times);
  }
}
