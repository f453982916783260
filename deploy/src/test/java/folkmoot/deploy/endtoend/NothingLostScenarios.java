package folkmoot.deploy.endtoend;

import static folkmoot.deploy.endtoend.FiveNodesIT.ground;
import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.deploy.cluster.NodeProcess;
import folkmoot.deploy.lifecycle.Shutdown;
import folkmoot.node.Poll;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * Five nodes, clients at all of them, and the worst that may happen to processes: nothing that was
 * acknowledged is lost, nothing that was said not to be is there, no read is stale, and no term has
 * two leaders. The kill of all nodes also hits a PBFT, a quorum and a CRDT keyspace.
 */
abstract class NothingLostScenarios {
  private static final int NODES = 5;
  private static final int MAJORITY = 3;
  private static final int KEYS = 40;
  private static final int LEADERS_KILLED = 1;

  /** Acknowledged after a fault, before the next: the cluster has worked in between. */
  private static final int WORK = 25;

  private static final String PBFT = "/v1/keyspaces/ledger";
  private static final String QUORUM = "/v1/keyspaces/stock";
  private static final String CRDT = "/v1/keyspaces/likes";
  private static final String PATIENTLY = "timeout=30000";

  private static final Duration STILL = Duration.ofSeconds(3);

  private final WriteLedger writeLedger = new WriteLedger();
  private final LeaderHistory leaderHistory = new LeaderHistory();
  private final List<Integer> ports =
      IntStream.rangeClosed(1, NODES).mapToObj(ground::port).toList();

  /** Those of the nodes that are not held still, which would never answer. */
  private final List<Integer> awake = new ArrayList<>(ports);

  private final List<String> keys = IntStream.range(0, KEYS).mapToObj(k -> "key-" + k).toList();

  @BeforeAll
  static void up() {
    FiveNodesIT.upUnlessRunning();
  }

  @AfterAll
  static void drop() {
    ground.dropKeyspaces();
  }

  @Test
  void nothingAcknowledgedIsLostWhateverIsKilled(TestReporter report) throws IOException {
    leader();
    int earlierLeaders = leadersInTheLogs();
    assertThat(earlierLeaders).isPositive();
    try (Clients clients = Clients.start(writeLedger, keys, ports)) {
      assertThat(clients).isNotNull();
      work();
      for (int kill = 1; kill <= LEADERS_KILLED; kill++) killTheLeader();
      holdStill(aFollower());
      holdStill(leader());
      createOtherKeyspaces();
      List<ClusterNode> survivors = incrementBeforeAndAfterThePbftPrimaryIsKilled();
      survivors.forEach(NothingLostScenarios::writeToQuorumAndCrdt);
      killAllAtOnce(survivors);
      otherKeyspacesHaveAllWrites(survivors);
      work();
    }
    everyNodeHasTheSame();
    assertThat(writeLedger.violations()).isEmpty();
    noTermHasTwoLeaders(earlierLeaders);
    assertThat(writeLedger.acknowledgedCount()).isGreaterThan((LEADERS_KILLED + 4) * WORK);
    assertThat(writeLedger.readCount()).isGreaterThan(KEYS * NODES + 100);
    report.publishEntry(
        "%d writes acknowledged, %d unknown, %d not applied; %d reads; terms %s"
            .formatted(
                writeLedger.acknowledgedCount(),
                writeLedger.count(WriteLedger.Fate.UNKNOWN),
                writeLedger.count(WriteLedger.Fate.NOT_APPLIED),
                writeLedger.readCount(),
                leaderHistory.byTerm()));
  }

  // ---- what is done to them

  private void killTheLeader() {
    await("a majority will be left", () -> readyCount() > MAJORITY);
    ClusterNode leader = leader();
    NodeProcess process = new NodeProcess(leader);
    assertThat(process.signal("KILL")).isTrue();
    work();
    assertThat(ground.moot("restart", leader.id()).code()).isZero();
  }

  /** Long enough for an election; then it goes on as if nothing had been. */
  private void holdStill(ClusterNode node) {
    NodeProcess process = new NodeProcess(node);
    awake.remove(Integer.valueOf(node.port()));
    assertThat(process.signal("STOP")).isTrue();
    process.awaitState(NodeProcess.State.PAUSED);
    long until = System.nanoTime() + STILL.toNanos();
    work();
    await("its time is over", () -> System.nanoTime() - until > 0);
    assertThat(process.signal("CONT")).isTrue();
    awake.add(node.port());
    ready(node);
    work();
  }

  /** All nodes have a copy of the stock, so none forwards a write to the one that is killed. */
  private static void createOtherKeyspaces() {
    for (String settings :
        List.of(
            "'ledger','strategy':'pbft'",
            "'stock','strategy':'quorum','replicas':5",
            "'likes','strategy':'crdt'")) {
      String order = ("{'name':" + settings + "}").replace('\'', '"');
      HttpAnswer created = Http.send(ground.port(1), "POST", "/v1/keyspaces?" + PATIENTLY, order);
      assertThat(created.status()).as(created.text()).isEqualTo(201);
    }
    for (ClusterNode node : ground.cluster().nodes())
      for (String keyspace : List.of(PBFT, QUORUM, CRDT))
        Poll.untilAsserted(() ->
            assertThat(Http.get(node, keyspace + "/keys/none").text()).contains("key_not_found"));
  }

  /** Returns the nodes that still run. */
  private static List<ClusterNode> incrementBeforeAndAfterThePbftPrimaryIsKilled() {
    List<ClusterNode> survivors = new ArrayList<>(ground.cluster().nodes());
    Set<Long> sums = new TreeSet<>(Set.of(incrementAt(survivors.get(0))));
    JsonNode before = pbftGroupAt(survivors.get(0));
    ClusterNode primary = ground.cluster().node(before.path("primary").asText());
    assertThat(before.path("members").toString()).contains(primary.id());

    Shutdown.now(List.of(new NodeProcess(primary)));
    survivors.removeIf(node -> node.id().equals(primary.id()));
    for (ClusterNode node : survivors) sums.add(incrementAt(node));
    assertThat(sums).containsExactly(1L, 2L, 3L, 4L, 5L);
    Poll.untilAsserted(() ->
        assertThat(pbftGroupAt(survivors.get(0)).path("view").asLong())
            .isGreaterThan(before.path("view").asLong()));
    return survivors;
  }

  private static JsonNode pbftGroupAt(ClusterNode node) {
    return Http.get(node, PBFT).json().at("/groups/0");
  }

  private static long incrementAt(ClusterNode node) {
    return served(node, "POST", PBFT + "/keys/sum/increment?", "").asLong();
  }

  /** Only the node itself has to have the update of the CRDT when it answers. */
  private static void writeToQuorumAndCrdt(ClusterNode node) {
    served(node, "PUT", QUORUM + "/keys/" + node.id() + "?w=quorum&", "" + node.port());
    String increment = "{\"type\":\"g_counter\",\"op\":\"increment\",\"by\":1}";
    served(node, "POST", CRDT + "/keys/sum/ops?w=local&", increment);
  }

  private static void otherKeyspacesHaveAllWrites(List<ClusterNode> writers) {
    for (ClusterNode node : ground.cluster().nodes()) {
      assertThat(served(node, "GET", PBFT + "/keys/sum?", "").asLong()).isEqualTo(5);
      assertThat(firstAnswer(node, CRDT + "/keys/sum?r=all")).isEqualTo(writers.size());
      for (ClusterNode writer : writers)
        assertThat(firstAnswer(node, QUORUM + "/keys/" + writer.id() + "?r=quorum"))
            .isEqualTo(writer.port());
    }
  }

  /** Returns the value in the answer. The target ends where one more parameter can follow. */
  private static JsonNode served(ClusterNode node, String method, String target, String body) {
    HttpAnswer answer = Http.send(node.port(), method, target + PATIENTLY, body);
    assertThat(answer.status()).as("%s: %s", node.id(), answer.text()).isEqualTo(200);
    return answer.json().path("value");
  }

  /** Asks again only while the node reaches too few copies. */
  private static int firstAnswer(ClusterNode node, String target) {
    List<HttpAnswer> answers = new ArrayList<>();
    Poll.until(
        () -> target + ": " + answers.get(0).text(),
        () -> {
          answers.add(0, Http.get(node, target));
          return answers.get(0).status() < 500;
        });
    HttpAnswer answer = answers.get(0);
    assertThat(answer.status()).as("%s: %s", node.id(), answer.text()).isEqualTo(200);
    return answer.json().path("value").asInt();
  }

  private void killAllAtOnce(List<ClusterNode> running) {
    List<NodeProcess> all = running.stream().map(NodeProcess::new).toList();
    all.forEach(node -> assertThat(node.signal("KILL")).isTrue());
    all.forEach(node -> assertThat(node.awaitDeath(PATIENCE)).isTrue());
    LocalClusterExtension.Said up = ground.moot("up");
    assertThat(up.code()).as(up.toString()).isZero();
  }

  /** Until the clients have got some more acknowledged. */
  private void work() {
    long before = writeLedger.acknowledgedCount();
    await("more is acknowledged", () -> writeLedger.acknowledgedCount() >= before + WORK);
  }

  private long readyCount() {
    return ports.stream().filter(Http::ready).count();
  }

  private void ready(ClusterNode node) {
    await(node.id() + " is ready", () -> Http.ready(node.port()));
  }

  private ClusterNode leader() {
    List<ClusterNode> found = new ArrayList<>();
    await("one leads", () -> currentLeader().map(found::add).orElse(false));
    return found.get(0);
  }

  private Optional<ClusterNode> currentLeader() {
    leaderHistory.look(ports);
    List<JsonNode> said = ports.stream().flatMap(port -> Http.status(port).stream()).toList();
    return said.stream()
        .filter(status -> status.path("role").asText().equals("leader"))
        .max(Comparator.comparingLong(status -> status.path("term").asLong()))
        .map(status -> ground.cluster().node(status.path("nodeId").asText()));
  }

  private ClusterNode aFollower() {
    String leader = leader().id();
    return ground.cluster().nodes().stream()
        .filter(node -> !node.id().equals(leader))
        .findFirst()
        .orElseThrow();
  }

  /** Whoever waits looks who leads, too. */
  private void await(String what, Callable<Boolean> condition) {
    Poll.until(
        () ->
            what + "; " + writeLedger.acknowledgedCount() + " so far, " + writeLedger.violations(),
        () -> {
          leaderHistory.look(awake);
          return condition.call();
        });
  }

  // ---- what must be true then

  private void everyNodeHasTheSame() {
    Poll.until(
        () -> "one index: " + ports.stream().map(Http::status).toList(),
        () ->
            indices("commitIndex").size() == 1
                && indices("appliedIndex").equals(indices("commitIndex")));
    for (String key : keys) {
      SortedSet<String> contents = new TreeSet<>();
      for (int port : ports) {
        HttpAnswer answer = Http.get(port, "/key/" + key + "?consistency=eventual");
        JsonNode body = answer.json();
        contents.add(answer.status() + " " + body.path("value") + " " + body.path("version"));
        if (answer.ok()) {
          long version = body.path("version").asLong();
          writeLedger.read(key, body.path("value").asText(), version, writeLedger.floor(key));
        } else {
          writeLedger.absent(key, writeLedger.floor(key));
        }
      }
      assertThat(contents).as(key).hasSize(1);
    }
  }

  private SortedSet<Long> indices(String name) {
    SortedSet<Long> indices = new TreeSet<>();
    for (int port : ports) {
      indices.add(Http.status(port).map(status -> status.path(name).asLong()).orElse(-1L));
    }
    return indices;
  }

  /** Returns how often a node has begun to lead. */
  private int leadersInTheLogs() throws IOException {
    int begun = 0;
    for (ClusterNode node : ground.cluster().nodes())
      begun += leaderHistory.read(node.id(), node.log());
    return begun;
  }

  private void noTermHasTwoLeaders(int earlierLeaders) throws IOException {
    // One more after each that was killed or held still, and one after all were killed.
    assertThat(leadersInTheLogs()).isGreaterThanOrEqualTo(earlierLeaders + LEADERS_KILLED + 1 + 1);
    for (Map.Entry<Long, SortedSet<String>> term : leaderHistory.byTerm().entrySet()) {
      assertThat(term.getValue()).as("leaders of term " + term.getKey()).hasSize(1);
    }
  }
}
