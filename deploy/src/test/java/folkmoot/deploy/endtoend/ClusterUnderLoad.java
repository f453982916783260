package folkmoot.deploy.endtoend;

import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.client.FolkmootClient;
import folkmoot.client.FolkmootException;
import folkmoot.client.KeyspaceClient;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.endtoend.LocalClusterExtension.Said;
import folkmoot.node.Poll;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Four nodes have keyspaces of all engines, to which clients write while the format or the release
 * changes. The tests of a subclass share these nodes, and each continues the one before it.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class ClusterUnderLoad {
  /** PBFT needs so many. */
  static final int NODES = 4;

  /** Its keys are in both partitions of {@code parts}. */
  static final String SAGA_ACROSS_PARTITIONS =
      """
      {"name":"across","steps":[{"name":"put","action":{"txn":{"keyspace":"parts","then":[
        {"put":{"key":"a","value":7}},{"put":{"key":"b","value":7}},{"put":{"key":"c","value":7}},
        {"put":{"key":"d","value":7}},{"put":{"key":"e","value":7}},{"put":{"key":"f","value":7}}]}}}]}
      """;

  final List<KeyWriter> writers = new ArrayList<>();
  final List<GrowingData> data = new ArrayList<>();
  List<Integer> ports;

  private final LocalClusterExtension ground;

  ClusterUnderLoad(LocalClusterExtension ground) {
    this.ground = ground;
  }

  @BeforeAll
  void findPorts() {
    ports = IntStream.rangeClosed(1, NODES).mapToObj(ground::port).toList();
  }

  @AfterAll
  void stopWriters() {
    writers.forEach(KeyWriter::close);
  }

  void startWriters() {
    for (String strategy : List.of("raft", "crdt", "quorum", "pbft")) {
      create(strategy, "strategy", strategy);
      writers.add(KeyWriter.unhurried(strategy, strategy, ports));
    }
  }

  void addALockAndAStream() {
    String holder = "{\"owner\":\"ann\",\"ttlMs\":3600000}";
    awaitAnswer("PUT", "/v1/locks/held", holder, "lock_held");
    data.add(new GrowingData.Events("/v1/streams/cart"));
  }

  /** The nodes that run now write the entries of these keyspaces into the catalog. */
  void addStreamsAndEntities(String streams, String entities) {
    create(streams, "content", "streams");
    create(entities, "content", "entities");
    data.add(new GrowingData.Events("/v1/keyspaces/" + streams + "/streams/cart"));
    data.add(new GrowingData.Orders(ground, entities));
  }

  void addAKeyspaceUnderAUsedName() {
    create("reused", "content", "streams");
    awaitAnswer("DELETE", "/v1/keyspaces/reused", "", "keyspace_not_found");
    create("reused", "content", "streams");
    data.add(new GrowingData.Events("/v1/keyspaces/reused/streams/cart"));
  }

  void create(String keyspace, String setting, String value) {
    String settings = "{\"name\":\"%s\",\"%s\":\"%s\"}".formatted(keyspace, setting, value);
    awaitAnswer("POST", "/v1/keyspaces", settings, "keyspace_exists");
  }

  /** Repeats a request at the second node until its answer has this text. */
  void awaitAnswer(String method, String target, String body, String text) {
    Poll.untilAsserted(
        () -> assertThat(Http.send(ports.get(1), method, target, body).text()).contains(text));
  }

  void growAll() {
    data.forEach(each -> each.grow(ports.get(0)));
    writers.forEach(KeyWriter::awaitMoreWrites);
  }

  void assertNothingLost() {
    writers.forEach(writer -> writer.assertNothingLost(ports));
    for (GrowingData each : data)
      for (int port : ports) Poll.untilAsserted(() -> each.assertCompleteAt(port));
    awaitAnswer("GET", "/v1/locks/held", "", "\"ann\"");
  }

  void assertCopiesEqual() {
    requireSuccess(ground.moot("verify"));
  }

  /** Its repetition would raise the format. Without that, the client cannot learn the outcome. */
  void loseAnAnswerOfTheTypedClient() throws IOException {
    try (FaultyProxy proxy = new FaultyProxy(ports.get(0));
        FolkmootClient typed =
            FolkmootClient.builder(GrowingData.url(proxy.port())).timeout(PATIENCE).build()) {
      KeyspaceClient keys = typed.keyspace("default");
      assertThat(keys.increment("lost", 1).join()).isOne();
      proxy.loseNextAnswer();
      assertThatThrownBy(() -> keys.increment("lost", 1).join())
          .hasCauseInstanceOf(FolkmootException.class)
          .hasMessageContaining("the format is held at 6");
    }
  }

  /** Returns a backup that was made without a cut. */
  String assertNothingCrossesPartitions(String reason) {
    awaitAnswer(
        "POST", "/v1/keyspaces", "{\"name\":\"parts\",\"partitions\":2}", "keyspace_exists");
    awaitAnswer("PUT", "/v1/keyspaces/parts/keys/a", "1", "\"success\":true");
    String batch = "{\"updates\":{\"a\":1,\"b\":1,\"c\":1,\"d\":1,\"e\":1,\"f\":1}}";
    awaitAnswer("POST", "/v1/keyspaces/parts/batch", batch, reason);
    String file = ground.file("parts.zip").toString();
    Said backup = ground.moot("backup", file, "--keyspace", "parts,raft");
    requireSuccess(backup);
    assertThat(backup.err()).contains(reason, "parts is not of one instant");
    return file;
  }

  /** The last node prevents format 18. */
  void assertNoSplitBegins() {
    String url = "--url=" + GrowingData.url(ground.port(2));
    Said refused = ground.moot("keyspace", "alter", "parts", "--partitions=4", url, "--json");
    assertThat(refused.out()).contains("\"status\":409", "not_all_updated", "node-4");
    assertThat(Http.get(ground.port(2), "/v1/keyspaces/parts").text())
        .contains("\"partitions\":2")
        .doesNotContain("\"split");
  }

  /** While the last node prevents format 18, the records must reach it through the log. */
  void assertALargeRestoreReachesTheLastNode() {
    awaitAnswer("POST", "/v1/keyspaces", "{\"name\":\"large\",\"replicas\":4}", "keyspace_exists");
    String value = '"' + "v".repeat(800_000) + '"';
    for (String key : List.of("a", "b", "c"))
      awaitAnswer("PUT", "/v1/keyspaces/large/keys/" + key, value, "\"success\":true");
    String file = ground.file("large.zip").toString();
    requireSuccess(ground.moot("backup", file, "--keyspace", "large"));
    requireSuccess(ground.moot("restore", file, "--keyspace", "large=loaded"));
    String restored = "/v1/keyspaces/loaded/keys/c?consistency=eventual";
    Poll.until(
        "the last node has the restored value",
        () -> Http.get(ground.port(NODES), restored).text().contains(value));
    for (String keyspace : List.of("large", "loaded"))
      awaitAnswer("DELETE", "/v1/keyspaces/" + keyspace, "", "keyspace_not_found");
  }

  /** The node is of this version, and others prevent format 19. It needs {@link TallyRounds}. */
  void assertControlsOfEntitiesAreRefused(int node) {
    int port = ground.port(node);
    for (HttpAnswer answer :
        List.of(
            Http.send(port, "POST", TallyRounds.KEYSPACE + "/entity-pause", ""),
            Http.put(port, TallyRounds.KEYSPACE + "/entity-types/tally/pin", "{\"version\":1}"),
            Http.put(port, TallyRounds.KEYSPACE + "/feeds/tally/report", ""))) {
      assertThat(answer.status()).as(answer.text()).isEqualTo(409);
      assertThat(answer.code()).isEqualTo("not_all_updated");
    }
    String url = "--url=" + GrowingData.url(port);
    Said erased =
        ground.moot("entity", "erase", "tallies", "tally", "z", "--if-version=0", url, "--json");
    assertThat(erased.out()).contains("\"status\":409", "not_all_updated");
  }

  void awaitFormat(String part) {
    Poll.untilAsserted(() ->
        assertThat(ground.moot("status", "--json").json().path("format").toString())
            .contains(part));
  }

  static String heldAt(int format, String nodes) {
    return "\"heldAt\":%d,\"heldBy\":[%s],\"wayBackOpen\":true}".formatted(format, nodes);
  }

  static void requireSuccess(Said said) {
    assertThat(said.code()).as(said.toString()).isZero();
  }
}
