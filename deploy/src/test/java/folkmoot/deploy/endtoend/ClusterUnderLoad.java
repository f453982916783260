package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.deploy.endtoend.LocalClusterExtension.Said;
import folkmoot.node.Poll;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Four nodes have keyspaces of all engines, to which clients write while the release changes. The
 * tests of a subclass share these nodes, and each continues the one before it.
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

  void startWriters(String... strategies) {
    for (String strategy : strategies) {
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

  void awaitFormat(String part) {
    Poll.untilAsserted(() ->
        assertThat(ground.moot("status", "--json").json().path("format").toString())
            .contains(part));
  }

  static void requireSuccess(Said said) {
    assertThat(said.code()).as(said.toString()).isZero();
  }
}
