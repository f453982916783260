package folkmoot.deploy.endtoend;

import static folkmoot.deploy.endtoend.ThreeNodesIT.ground;
import static folkmoot.node.Poll.PATIENCE;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.client.ClusterSnapshot;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.client.RetryingClient;
import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.deploy.cluster.NodeProcess;
import folkmoot.deploy.cluster.ProcessIdentity;
import folkmoot.deploy.endtoend.LocalClusterExtension.Command;
import folkmoot.deploy.endtoend.LocalClusterExtension.Said;
import folkmoot.deploy.lifecycle.Shutdown;
import folkmoot.node.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Uses sagas, locks and streams while nodes and clients are killed or paused. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class ServicesScenarios {
  private static final String SECRET = "q7Zk2-w9Xv4";
  private static final int TOO_MUCH = 1000;
  private static final String ORDER =
      """
      {"name":"order","deadlineMs":600000,"steps":[
       {"name":"reserve","timeoutMs":1000,
        "action":{"txn":{"keyspace":"stock","compare":[{"key":"sku","op":"ge","value":1}],
                         "then":[{"increment":{"key":"sku","by":-1}}]}},
        "compensation":{"txn":{"keyspace":"stock","then":[{"increment":{"key":"sku","by":1}}]}}},
       %s, %s]}\
      """;
  private static final String CALL =
      """
      {"name":"%1$s","timeoutMs":30000,
       "action":{"call":{"participant":"%1$s","method":"POST","path":"/charges","body":{"amount":%2$d}}},
       "compensation":{"call":{"participant":"%1$s","method":"POST","path":"/refunds"}}}\
      """;

  private static ExampleParticipant payments;

  /** Its balance is the number of parcels that it can take. */
  private static ExampleParticipant shipping;

  /** Has the only copy of the stock. While it is paused, a step on the stock is under way. */
  private static ClusterNode warehouse;

  /** Must be called before the nodes start. */
  static void prepareNodes() throws IOException {
    payments = new ExampleParticipant(ground, 100);
    shipping = new ExampleParticipant(ground, 10);
    Files.writeString(
        ground.file("participants.conf"),
        """
        folkmoot.participants {
          pay { url = "%s", headers.Authorization = ${PAY_TOKEN} }
          ship.url = "%s"
        }\
        """
            .formatted(payments.url(), shipping.url()));
    String option = "-Dconfig.file=" + ground.file("participants.conf");
    ground.export("MOOT_NODE_OPTS", ground.nodeOptionsWith(option));
    ground.export("PAY_TOKEN", SECRET);
  }

  @BeforeAll
  static void fillTheStock() {
    moot("keyspace create stock --replicas 1");
    moot("put sku 5 --keyspace stock");
    moot("lock first -- true");
    warehouse = leaderOf("stock");
  }

  static void stopParticipants() {
    Stream.of(payments, shipping).filter(Objects::nonNull).forEach(ExampleParticipant::close);
  }

  @Test
  void theExampleDoesItsDuties() throws IOException {
    int before = payments.balance();
    byte[] one = "{\"amount\":1}".getBytes(UTF_8);
    assertThat(payments.call("/charges", "a.do", "a", one).text())
        .isEqualTo(payments.call("/charges", "a.do", "a", one).text());
    assertThat(payments.balance()).isEqualTo(before - 1);
    assertThat(payments.call("/refunds", "a.undo", "a", one).status()).isEqualTo(200);
    assertThat(payments.call("/refunds", "b.undo", "b", one).status()).isEqualTo(200);
    assertThat(payments.call("/charges", "b.do", "b", one).status()).isEqualTo(409);
    assertThat(payments.balance()).isEqualTo(before);
  }

  @Test
  void eachActionHappensOnceThoughItsCoordinatorIsKilled() throws IOException {
    Books before = books();
    payments.withhold("/charges");
    shipping.withhold("/charges");
    pauseWarehouse();
    String id = order(30, 1);
    killCoordinatorAtTheStock(id, "running");
    payments.during("/charges", ServicesScenarios::killCoordinator);
    shipping.during("/charges", ServicesScenarios::killCoordinator);
    assertEnds(id, "completed");
    assertThat(books())
        .isEqualTo(new Books(before.stock() - 1, before.money() - 30, before.parcels() - 1));
  }

  @Test
  void eachCompensationHappensOnceThoughItsCoordinatorIsKilled() throws IOException {
    Books before = books();
    payments.withhold("/refunds");
    shipping.withhold("/refunds");
    String id = order(30, TOO_MUCH);
    shipping.during(
        "/refunds",
        () -> {
          assertThat(books())
              .isEqualTo(new Books(before.stock() - 1, before.money() - 30, before.parcels()));
          killCoordinator();
        });
    payments.during("/refunds", ServicesScenarios::killCoordinator);
    assertEnds(id, "compensated");
    assertThat(books()).isEqualTo(before);
  }

  @Test
  void aFailedPaymentGetsStuckIsResolvedAndReturnsItsStockThoughTheCoordinatorIsKilled()
      throws IOException {
    Books before = books();
    payments.rejectRefunds(true);
    String id = order(TOO_MUCH, 1);
    assertEnds(id, "stuck");
    payments.rejectRefunds(false);
    assertThat(books().stock()).isEqualTo(before.stock() - 1);
    assertThat(moot("saga list --state stuck").out()).contains(id, "status 409");
    assertThat(ground.moot("saga", "cancel", id).code()).isEqualTo(4);
    pauseWarehouse();
    assertThat(moot("saga resolve --name order --as retry --note repaired").out())
        .contains("resolved 1 of 1");
    killCoordinatorAtTheStock(id, "compensating");
    assertEnds(id, "compensated");
    assertThat(moot("saga show " + id).out())
        .contains("cause: pay: status 402", "pay was resolved as retry: repaired");
    assertThat(books()).isEqualTo(before);
    for (ClusterNode node : ground.cluster().nodes())
      assertThat(node.log()).content().doesNotContain(SECRET);
  }

  @Test
  void theWriteOfAHolderThatWasPausedPastItsTtlIsRefused() throws Exception {
    moot("put fence 0");
    Command holder = hold("report", "30s");
    long old = tokenOf(holder);
    List<ProcessHandle> children = holder.process().descendants().toList();
    assertThat(writeFenced(old)).isTrue();
    ProcessIdentity paused = ProcessIdentity.of(holder.process().pid()).orElseThrow();
    paused.signal("STOP");
    // Its TTL ends now, so that it can be long enough for a busy machine.
    insist("POST", "/v1/locks/report/renew", "{\"fencingToken\":" + old + ",\"ttlMs\":1}");
    assertThat(writeFenced(nextToken("report"))).isTrue();
    assertThat(writeFenced(old)).isFalse();
    paused.signal("CONT");
    assertThat(LocalClusterExtension.await(holder).code()).isEqualTo(6);
    assertThat(children).isNotEmpty().noneMatch(ProcessHandle::isAlive);
  }

  @Test
  void aSubscriberResumesAndALockLastsWhenTheLeaderIsKilled() throws IOException {
    Command holder = hold("lasting", "30s");
    tokenOf(holder);
    ClusterNode leader = leaderOf("_services");
    List<Integer> ports =
        Stream.concat(Stream.of(leader), running().stream())
            .distinct()
            .map(ClusterNode::port)
            .toList();
    append(0);
    try (Watcher subscriber = Watcher.ofStream(ports, "orders")) {
      append(1);
      Poll.until("two events", () -> subscriber.changes().size() >= 2);
      kill(leader);
      append(2);
      append(3);
      Poll.until("four events", () -> subscriber.changes().size() >= 4);
      assertThat(subscriber.changes())
          .extracting(Watcher.Change::version)
          .containsExactly(1L, 2L, 3L, 4L);
      assertThat(subscriber.connections()).isGreaterThan(1);
    }
    awaitRenewal("lasting");
    moot("restart " + leader.id());
    assertThat(ground.moot("lock", "lasting", "--", "true").code()).isEqualTo(4);
    holder.process().destroy();
    assertThat(LocalClusterExtension.await(holder).err()).doesNotContain("the lock");
    moot("lock lasting -- true");
  }

  /** The survivor lacks the end of the log, so its indices alone would repeat tokens. */
  @Test
  @Order(Integer.MAX_VALUE)
  void aRecoveryLetsTokensRiseAndCompensatesRunningSagas() throws IOException {
    Books before = books();
    payments.withhold("/charges");
    String id = order(30, 1);
    insist(
        "POST",
        "/v1/streams/replicated/events",
        "{\"expectedVersion\":\"any\",\"events\":[{\"type\":\"mark\",\"data\":1}]}");
    Poll.until(
        "the survivor has the saga",
        () ->
            Http.get(warehouse.port(), "/v1/streams/replicated/events?consistency=eventual")
                .text()
                .contains("mark"));
    payments.during("/charges", () -> kill(warehouse));
    for (int i = 0; i < 100; i++)
      insist("PUT", "/v1/locks/lost-" + i, "{\"owner\":\"test\",\"ttlMs\":600000}");
    long highest = nextToken("recovered");
    List<ClusterNode> lost = running();
    lost.forEach(ServicesScenarios::kill);
    moot("restart " + warehouse.id());
    String recover = "recover --lost " + lost.get(0).id() + "," + lost.get(1).id();
    Poll.untilAsserted(() -> assertThat(moot(recover + " --preview").out()).contains("_services"));
    moot(recover + " --timeout 100");
    assertThat(nextToken("recovered")).isGreaterThan(highest);
    assertEnds(id, "compensated");
    assertThat(read("/v1/sagas/" + id).path("cause").asText()).contains("recovered");
    assertThat(books()).isEqualTo(before);
  }

  private record Books(int stock, int money, int parcels) {}

  private static Books books() {
    return new Books(
        read("/v1/keyspaces/stock/keys/sku?consistency=strong").path("value").asInt(),
        payments.balance(),
        shipping.balance());
  }

  private static String order(int price, int parcels) throws IOException {
    String saga = ORDER.formatted(CALL.formatted("pay", price), CALL.formatted("ship", parcels));
    return moot("saga start " + Files.writeString(ground.file("order.json"), saga)).out().strip();
  }

  private static void assertEnds(String id, String state) {
    Said said = ground.moot("saga", "show", id, "--wait", "1m", "--json");
    assertThat(said.json().path("state").asText()).as("%s", said).isEqualTo(state);
  }

  private static void pauseWarehouse() {
    moot("pause " + warehouse.id());
    leaderOf("_services");
  }

  /** The transaction of the killed coordinator arrives when the warehouse resumes. */
  private static void killCoordinatorAtTheStock(String id, String state) {
    String path = "/v1/sagas/" + id;
    Poll.until(
        () -> "it waits: " + read(path),
        () -> read(path).path("waitsFor").asText().equals("stock"));
    assertThat(read(path).path("state").asText()).isEqualTo(state);
    ClusterNode coordinator = leaderOf("_services");
    kill(coordinator);
    moot("resume " + warehouse.id());
    moot("restart " + coordinator.id());
  }

  private static void killCoordinator() {
    ClusterNode coordinator = leaderOf("_services");
    kill(coordinator);
    moot("restart " + coordinator.id());
  }

  @Test
  void aLockedCommandGetsTheEnvironmentAndTheDescriptorsOfItsCaller() throws IOException {
    String script =
        """
        export archive=/srv/b.tar home=h root=r java=j LC_ALL=C bytes="$(printf 'a\\377\\nb')"
        shown='tr "\\0" "\\n" </proc/$$/environ | grep -av -e ^MOOT_FENCE= -e ^MOOT_RUN= | sort; ls /proc/$$/fd; ulimit -n; cat <&5'
        ulimit -Sn 512
        echo piped | env a.b=1 sh -c "$shown" 5<&0 >"$0.direct"
        echo piped | env a.b=1 "$1" lock same -- sh -c "$shown" 5<&0 >"$0.locked"
        exec diff -a "$0.direct" "$0.locked"
        """;
    Path shell = Files.writeString(ground.file("caller"), "#!/bin/sh\nexec sh -c \"$@\"\n");
    assertThat(shell.toFile().setExecutable(true)).isTrue();

    Said said =
        ground.mootOfVersion(
            shell, script, ground.file("seen").toString(), System.getProperty("moot.launcher"));

    assertThat(said.code()).as(said.toString()).isZero();
    assertThat(Files.readString(ground.file("seen.locked"), ISO_8859_1))
        .contains("archive=/srv/b.tar", "a.b=1", "piped");
  }

  @ParameterizedTest
  @ValueSource(strings = {"USR1", "KILL"})
  void aLockedCommandDoesNotOutliveMoot(String signal) throws Exception {
    Command holder = hold("until-" + signal, "60s");
    tokenOf(holder);
    List<ProcessIdentity> children =
        holder
            .process()
            .descendants()
            .flatMap(child -> ProcessIdentity.of(child.pid()).stream())
            .toList();

    assertThat(ProcessIdentity.of(holder.process().pid()).orElseThrow().signal(signal)).isTrue();

    assertThat(children).isNotEmpty();
    Poll.until("the command has ended", () -> children.stream().noneMatch(ProcessIdentity::lives));
  }

  private static Command hold(String lock, String ttl) {
    return ground.start(
        Map.of(),
        "lock",
        lock,
        "--ttl",
        ttl,
        "--",
        "sh",
        "-c",
        "echo $MOOT_FENCE; exec tail -f /dev/null");
  }

  private static long tokenOf(Command holder) throws IOException {
    Poll.until("a token", () -> Files.size(holder.out()) > 0);
    return Long.parseLong(Files.readString(holder.out()).strip());
  }

  private static void awaitRenewal(String lock) {
    AtomicLong before = new AtomicLong(Long.MAX_VALUE);
    Poll.until(
        "a renewal",
        () -> {
          long now = insist("GET", "/v1/locks/" + lock, "").get("remainingMs").asLong();
          return now - 1000 > before.getAndSet(now);
        });
  }

  private static long nextToken(String lock) {
    return Long.parseLong(moot("lock " + lock + " --wait 1m -- printenv MOOT_FENCE").out().strip());
  }

  private static boolean writeFenced(long token) {
    String write =
        """
        {"compare":[{"key":"fence","op":"le","value":%1$d}],
         "then":[{"put":{"key":"fence","value":%1$d}},{"put":{"key":"report","value":"by %1$d"}}]}\
        """;
    return insist("POST", "/v1/keyspaces/default/txn", write.formatted(token))
        .get("succeeded")
        .asBoolean();
  }

  private static void append(int version) {
    insist(
        "POST",
        "/v1/streams/orders/events",
        "{\"expectedVersion\":" + version + ",\"events\":[{\"type\":\"placed\",\"data\":1}]}");
  }

  private static ClusterNode leaderOf(String keyspace) {
    List<ClusterNode> found = new ArrayList<>();
    Poll.until(
        "a leader of " + keyspace,
        () -> {
          String id = read("/v1/keyspaces/" + keyspace).at("/groups/0/leader").asText();
          return found.addAll(running().stream().filter(node -> node.id().equals(id)).toList());
        });
    return found.get(0);
  }

  private static JsonNode read(String path) {
    return insist("GET", path, "");
  }

  private static JsonNode insist(String method, String path, String body) {
    try (RetryingClient client =
        new RetryingClient(running(), 0, PATIENCE, "test", perhapsApplied -> {})) {
      HttpAnswer answer = client.insist(method, path, body.getBytes(UTF_8));
      assertThat(answer.ok()).as(answer.text()).isTrue();
      return answer.json();
    }
  }

  private static List<ClusterNode> running() {
    return ClusterSnapshot.running(ground.cluster());
  }

  private static void kill(ClusterNode node) {
    Shutdown.now(List.of(new NodeProcess(node)));
  }

  private static Said moot(String line) {
    Said said = ground.moot(line.split(" "));
    assertThat(said.code()).as(said.toString()).isZero();
    return said;
  }
}
