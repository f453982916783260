package folkmoot.deploy.endtoend;

import static folkmoot.node.Poll.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.client.KeyPath;
import folkmoot.deploy.cluster.Folders;
import folkmoot.deploy.cluster.NodeProcess;
import folkmoot.deploy.endtoend.LocalClusterExtension.Said;
import folkmoot.node.Poll;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.FlushOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** Grows a cluster from one node to five, and uses the commands for ranges, copies and backups. */
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class StoreIT {
  @RegisterExtension
  static final LocalClusterExtension cluster = LocalClusterExtension.unhurried(5);

  private static final int KEYS = 2500;

  private static Said moot(String line) {
    Said said = cluster.moot(line.split(" "));
    assertThat(said.code()).as(said.toString()).isZero();
    return said;
  }

  private static JsonNode keyspace(String name) {
    return Http.get(cluster.port(1), "/v1/keyspaces/" + name).json();
  }

  @Test
  @Order(1)
  void keyspacesWithoutReplicasGrowWithTheCluster() {
    moot("up -n 1");
    moot("keyspace create grows");
    moot("keyspace create raft --replicas 1 --partitions 2");
    moot("keyspace create quorum --strategy quorum --replicas 1");
    moot("put a 1 --keyspace grows");

    for (int node = 2; node < 5; node++) moot("node add --timeout 100");

    assertThat(moot("node add --timeout 100").out())
        .contains("quorum", "raft")
        .doesNotContain("grows");
    assertThat(keyspace("grows").path("replicas").asInt()).isEqualTo(3);
    assertThat(keyspace("raft").path("replicas").asInt()).isOne();
    assertThat(moot("get a --keyspace grows").out()).startsWith("1");
  }

  @Test
  @Order(2)
  void replicasChangeUnderLoadAndNoWriteFails() {
    List<Integer> ports = IntStream.rangeClosed(1, 5).mapToObj(cluster::port).toList();
    for (String name : List.of("raft", "quorum")) {
      KeyWriter writer = new KeyWriter(name, name, ports, Duration.ofSeconds(30));
      try (writer) {
        for (int replicas : List.of(3, 5, 3)) {
          writer.awaitMoreWrites();
          moot("keyspace alter " + name + " --timeout 100 --replicas " + replicas);
          assertThat(keyspace(name).path("canLoseNodes").asInt()).isEqualTo(replicas / 2);
        }
        writer.awaitMoreWrites();
      }
      writer.assertNothingLost(ports);
      assertThat(writer.failures()).as(name).isEmpty();
    }
    Said refused = cluster.moot("keyspace", "alter", "raft", "--replicas", "6");
    assertThat(refused.code()).isEqualTo(2);
    assertThat(refused.err()).contains("replicas");
  }

  @Test
  @Order(3)
  void rangesAreLoadedScannedWatchedAndDeleted() throws IOException {
    moot("keyspace create shop --partitions 2 --partition-by tag");
    Path file = cluster.file("keys.ndjson");
    Files.write(
        file,
        IntStream.range(0, KEYS)
            .mapToObj(n -> "{\"key\":\"k%04d\",\"value\":%d}".formatted(n, n))
            .toList());
    moot("load --keyspace shop " + file);

    assertThat(moot("scan --keyspace shop --keys-only").lines()).hasSize(KEYS).isSorted();
    assertThat(moot("scan --keyspace shop --from k0010 --to k0012 --reverse").lines())
        .containsExactly("k0011\t11", "k0010\t10");

    assertThat(moot("delete --keyspace shop --from k0002").out())
        .contains("deleted " + (KEYS - 2) + " keys");
    moot("put watched 1");
    String index =
        Http.get(cluster.port(2), "/v1/keyspaces/default/keys").json().path("index").asText();
    moot("delete --prefix watch");
    assertThat(moot("watch --prefix watch --limit 1 --after " + index).lines())
        .containsExactly("delete	watched");
    assertThat(cluster.moot("delete", "--keyspace", "shop").code()).isEqualTo(2);
  }

  @Test
  @Order(4)
  void aBackupKeepsFieldsLifetimesAndStreamsAndFillsOtherPartitions() {
    moot("keyspace create users --strategy quorum --conflicts merge");
    String ann = KeyPath.ofKeyspace("users", "ann");
    assertThat(Http.put(cluster.port(1), ann + "?w=all", "{\"email\":\"a\"}").ok()).isTrue();
    assertThat(Http.send(cluster.port(2), "PATCH", ann + "?ttl=3600000", "{\"phone\":1}").ok())
        .isTrue();
    long end = Http.get(cluster.port(3), ann).json().path("expiresAt").asLong();
    moot("keyspace create events --content streams --partitions 2");
    String streams = "/v1/keyspaces/events/streams/";
    String made = "{\"events\":[{\"type\":\"made\",\"data\":\"ж\"}]}";
    for (String id : List.of("a", "b", "zz", "a"))
      assertThat(Http.send(cluster.port(1), "POST", streams + id + "/events", made).ok()).isTrue();
    assertThat(Http.put(cluster.port(1), streams + "zz/keys/state", "7").ok()).isTrue();
    JsonNode events = Http.get(cluster.port(2), streams + "a/events").json();
    Path backup = cluster.file("backup");
    moot("backup " + backup);
    for (String name : List.of("events", "users", "shop", "raft", "quorum", "grows"))
      moot("keyspace drop " + name);
    moot("keyspace create shop --partitions 5");

    moot("keyspace create other --content streams");
    assertThat(cluster.moot("restore", backup.toString(), "--keyspace", "events=other").err())
        .contains("partitions=2");
    Path missing = cluster.file("missing");
    assertThat(
            cluster.moot(Map.of("TMPDIR", missing.toString()), "restore", backup.toString()).err())
        .contains("other partitions need room for shop in " + missing, "TMPDIR");
    Said loaded =
        cluster.moot(
            "load", cluster.file("keys.ndjson").toString(), "--keyspace=other", "--skip-bad");
    assertThat(loaded.code()).isEqualTo(2);
    assertThat(loaded.err()).contains("it holds streams");
    moot("restore --keep-positions " + backup);

    assertThat(Http.get(cluster.port(3), streams + "a/events").json()).isEqualTo(events);
    assertThat(Http.get(cluster.port(3), streams + "zz/keys/state").json().path("value").asInt())
        .isEqualTo(7);
    assertThat(
            Http.send(cluster.port(1), "POST", streams + "b/events", made)
                .json()
                .path("position")
                .asInt())
        .isEqualTo(4);

    assertThat(moot("scan --keyspace shop").lines()).containsExactly("k0000\t0", "k0001\t1");
    JsonNode restored = Http.get(cluster.port(4), ann).json();
    assertThat(restored.path("value")).hasToString("{\"email\":\"a\",\"phone\":1}");
    assertThat(restored.path("expiresAt").asLong()).isCloseTo(end, within(PATIENCE.toMillis()));
  }

  @Test
  @Order(5)
  void aDeletedCrdtKeyTakesAnotherType() {
    moot("keyspace create likes --strategy crdt");
    moot("crdt likes post g_counter increment 3 --w all");

    moot("delete post --keyspace likes --w all");

    assertThat(Http.get(cluster.port(4), KeyPath.ofKeyspace("likes", "post")).status())
        .isEqualTo(404);
    assertThat(moot("scan --keyspace likes").out()).isEmpty();
    moot("crdt likes post flag enable");
  }

  @Test
  @Order(6)
  void aChangedValueWithAValidChecksumIsFoundAndRepaired() throws RocksDBException, IOException {
    for (String name : List.of("raft", "quorum", "shop")) moot("keyspace drop " + name);
    moot("keyspace create ledger --strategy pbft");
    moot("put a 1 --keyspace ledger");
    moot("put balance 100 --w all");
    assertThat(moot("verify").lines())
        .contains("default: all copies are equal", "ledger: all copies are equal");
    assertThat(cluster.moot("verify", "likes").code()).isEqualTo(2);
    NodeProcess second = new NodeProcess(cluster.cluster().node("n2"));
    assertThat(second.signal("TERM") && second.awaitDeath(PATIENCE)).isTrue();
    changeLastDigit(cluster.cluster().node("n2").data().resolve("state"), "balance");
    moot("restart n2 --timeout 120");
    String local = "/key/balance?consistency=eventual";
    Poll.untilAsserted(() ->
        assertThat(Http.get(cluster.port(2), local).json().path("value").asInt()).isEqualTo(109));

    assertThat(moot("verify default").out())
        .contains("the copy of node-2 differs, and is being rebuilt");

    Poll.untilAsserted(() ->
        assertThat(cluster.moot("verify").out())
            .contains("default: all copies are equal", "ledger: all copies are equal"));
    assertThat(Http.get(cluster.port(2), local).json().path("value").asInt()).isEqualTo(100);

    Path replaced = cluster.cluster().node("n2").data().resolve("state.replaced");
    assertThat(replaced).isDirectoryContaining("glob:**.sst");
    Poll.untilAsserted(() ->
        assertThat(Http.get(cluster.port(4), "/v1/alerts").text())
            .containsAnyOf("state.replaced", "node-2 rebuilds its own"));
    Folders.remove(replaced);
    Poll.untilAsserted(() ->
        assertThat(Http.get(cluster.port(4), "/v1/alerts").text())
            .contains("No copy is known to differ"));
  }

  private static void changeLastDigit(Path state, String key) throws RocksDBException {
    byte[] stored = ("\1" + key).getBytes(StandardCharsets.UTF_8);
    List<ColumnFamilyHandle> families = new ArrayList<>();
    try (Options options = new Options();
        RocksDB database =
            RocksDB.open(
                state.toString(),
                RocksDB.listColumnFamilies(options, state.toString()).stream()
                    .map(ColumnFamilyDescriptor::new)
                    .toList(),
                families)) {
      for (ColumnFamilyHandle family : families) {
        byte[] value = database.get(family, stored);
        if (value != null) {
          value[value.length - 1] = '9';
          database.put(family, stored, value);
          try (FlushOptions flush = new FlushOptions()) {
            database.flush(flush, family);
          }
        }
        family.close();
      }
    }
  }

  @Test
  @Order(8)
  void aLoadJoinsThePartsOfItsBatches() throws IOException {
    Path file =
        Files.write(
            cluster.file("joined.jsonl"),
            IntStream.range(0, 300)
                .mapToObj(key -> "{\"key\":\"ж" + key + "\",\"value\":\"\\\"\"}")
                .toList());
    int before = multiRequestsOfFirstNode();
    for (String keyspace : List.of("spread --partitions 3", "loose --strategy quorum")) {
      String name = keyspace.substring(0, keyspace.indexOf(' '));
      moot("keyspace create " + keyspace);
      moot("load " + file + " --node n1 --keyspace " + name);
      assertThat(moot("get ж299 --keyspace " + name).out()).startsWith("\"\\\"\"");
    }
    assertThat(multiRequestsOfFirstNode() - before).isEqualTo(6);
  }

  /** An earlier load has gone to the leader, which may have been this node. */
  private static int multiRequestsOfFirstNode() {
    return Pattern.compile("route=\"/v1/multi\",status=\"200\"} (\\d+)")
        .matcher(Http.get(cluster.port(1), "/metrics").text())
        .results()
        .mapToInt(found -> Integer.parseInt(found.group(1)))
        .sum();
  }

  @Test
  @Order(7)
  void aNodeWithoutACopyOfDefaultIsReadyAndServes() {
    moot("keyspace alter default --members n1,n2,n3 --replicas 3 --timeout 100");
    moot("restart n5");

    Poll.until("node-5 is ready", () -> Http.ready(cluster.port(5)));
    assertThat(Http.status(cluster.port(5)).orElseThrow().path("keepsDefault").asBoolean(true))
        .isFalse();
    assertThat(Http.put(cluster.port(5), "/key/a?timeout=30000", "1").ok()).isTrue();
    Poll.untilAsserted(() -> moot("status"));
  }
}
