package folkmoot.deploy.endtoend;

import static folkmoot.deploy.endtoend.FiveNodesIT.ground;
import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.client.HttpConnection;
import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.node.Poll;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A PBFT keyspace on real JVMs: four of five nodes are its members, and all of them serve it. */
abstract class PbftScenarios {
  private static final String KEYSPACES = "/v1/keyspaces/";
  private static final String LEDGER = KEYSPACES + "ledger";

  private static List<ClusterNode> nodes;

  @BeforeAll
  static void start() {
    FiveNodesIT.upUnlessRunning();
    nodes = ground.cluster().nodes();
    String ledger = "{'name':'ledger','strategy':'pbft'}";
    HttpAnswer made = send(nodes.get(0), "POST", "/v1/keyspaces?timeout=30000", ledger);
    assertThat(made.status()).as(made.text()).isEqualTo(201);
  }

  /** A node that lies in a later scenario would make this group change its view, too. */
  @AfterAll
  static void drop() {
    ground.dropKeyspaces();
  }

  private static HttpAnswer send(
      ClusterNode node, String method, String path, String body, Map<String, String> headers) {
    try (HttpConnection connection = HttpConnection.open(node.port(), PATIENCE)) {
      byte[] bytes = body.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
      return connection.exchange(method, path, bytes, PATIENCE, headers);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private static HttpAnswer send(ClusterNode node, String method, String path, String body) {
    return send(node, method, path, body, Map.of());
  }

  private static JsonNode group() {
    return send(nodes.get(0), "GET", LEDGER, "").json().at("/groups/0");
  }

  /** But for who answers, and at which place of the log. */
  @Test
  void anyNodeAnswersAsForARaftKeyspace() {
    JsonNode group = group();
    String primary = group.path("primary").asText();
    List<ClusterNode> asked =
        nodes.stream()
            .filter(node ->
                node.id().equals(primary) || !group.path("members").toString().contains(node.id()))
            .toList();
    assertThat(asked).as("the primary, and the node that is no member").hasSize(2);
    for (ClusterNode node : asked) {
      String a = "/keys/a-" + node.id();
      same(node, "PUT", a, "{'x': 1}", Map.of("If-None-Match", "*"));
      same(node, "PUT", a, "{'x': 2}", Map.of("If-None-Match", "*"));
      same(node, "GET", a, "", Map.of());
      same(node, "PUT", a, "5", Map.of("If-Match", "\"999999\""));
      same(node, "POST", a + "/increment", "{'by':2}", Map.of());
      same(node, "PUT", a + "?w=majority", "5", Map.of());
      Map<String, String> once = Map.of("Idempotency-Key", "sum-" + node.id());
      for (int time = 0; time < 2; time++) same(node, "POST", a + "/increment", "{'by':2}", once);
      same(node, "POST", "/batch", "{'updates':{'b':1,'c':2}}", Map.of());
      String steps = "'then':[{'put':{'key':'b','value':3}}],'else':[{'get':{'key':'c'}}]}";
      for (int time = 0; time < 2; time++)
        same(node, "POST", "/txn", "{'compare':[{'key':'b','value':1}]," + steps, Map.of());
      same(node, "GET", "/keys?limit=2", "", Map.of());
      same(node, "GET", "/keys?limit=2&cursor=Yg", "", Map.of());
      same(node, "DELETE", a, "", Map.of());
      same(node, "DELETE", a, "", Map.of());
    }
  }

  private static void same(
      ClusterNode node, String method, String path, String body, Map<String, String> headers) {
    HttpAnswer raft = send(node, method, KEYSPACES + "default" + path, body, headers);
    HttpAnswer pbft = send(node, method, LEDGER + path, body, headers);
    String what = "%s %s %s at %s".formatted(method, path, body, node.id());
    assertThat(pbft.status() + " " + common(pbft))
        .as(what)
        .isEqualTo(raft.status() + " " + common(raft));
    assertThat(names(pbft)).as(what).isEqualTo(names(raft));
  }

  private static String common(HttpAnswer answer) {
    return answer
        .text()
        .replaceAll("\"(version|index|writeQuorum)\":[0-9]+", "\"$1\":0")
        .replaceAll("\"(servedBy|leaderId|nodeRole)\":\"[^\"]*\"", "\"$1\":\"\"");
  }

  /** Sessions and the age of a state belong to Raft. */
  private static Set<String> names(HttpAnswer answer) {
    TreeMap<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    headers.putAll(answer.headers());
    headers.remove("X-Session-Token");
    headers.remove("X-Staleness-Ms");
    return headers.keySet();
  }

  @Test
  void whatItDoesNotOfferIsRefusedAndNamed() {
    ClusterNode node = nodes.get(0);
    refused(send(node, "GET", LEDGER + "/keys/a?consistency=session", ""), 400, "strong, eventual");
    refused(send(node, "GET", LEDGER + "/watch", ""), 400, "not_offered");
    refused(send(node, "PUT", LEDGER + "/keys/a?w=all", "1"), 400, "invalid_w");
    String large = "'" + "x".repeat(300_000) + "'";
    refused(send(node, "PUT", LEDGER + "/keys/a", large), 413, "256 KiB");
    String three = "'members':['node-1','node-2','node-3']}";
    refused(
        send(node, "POST", "/v1/keyspaces", "{'name':'x','strategy':'pbft'," + three),
        400,
        "replicas");
  }

  private static void refused(HttpAnswer answer, int status, String word) {
    assertThat(answer.status()).as(answer.text()).isEqualTo(status);
    assertThat(answer.text()).contains(word);
  }

  /** Nobody asks the group for anything else: the primary brings the time. */
  @Test
  void eachMemberHasACopyUntilItExpires() {
    ClusterNode node = nodes.get(0);
    String key = LEDGER + "/keys/brief";
    assertThat(send(node, "PUT", key + "?ttl=600000", "1").status()).isEqualTo(200);
    Poll.untilAsserted(() -> assertThat(copies(node, key)).containsOnly("1"));
    assertThat(send(node, "PUT", key + "?ttl=2000", "1").status()).isEqualTo(200);
    Poll.untilAsserted(() -> assertThat(copies(node, key)).containsOnly("null"));
  }

  private static List<String> copies(ClusterNode node, String key) {
    JsonNode replicas = send(node, "GET", key + "/replicas", "").json().path("replicas");
    assertThat(replicas).as("%s", replicas).hasSize(4);
    return replicas.findValues("value").stream().map(JsonNode::toString).toList();
  }

  @Test
  void checkFindsNoViolationWhileThePrimaryIsPaused() {
    JsonNode result =
        CheckRuns.passedWithMoreThan(
            50,
            3,
            seconds ->
                CheckRuns.check(
                    ground,
                    ground.file("check-" + seconds),
                    "--keyspace=ledger",
                    "--seconds=" + seconds,
                    "--fault-duration=1500",
                    "--nemesis=pause"));
    assertThat(result.path("levels").fieldNames())
        .toIterable()
        .containsExactly("eventual", "strong");
  }
}
