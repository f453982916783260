package folkmoot.deploy.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import folkmoot.deploy.cluster.Cluster;
import folkmoot.deploy.cluster.Installation;
import folkmoot.deploy.command.Shell;
import folkmoot.embedded.EmbeddedNode;
import folkmoot.node.FreePorts;
import folkmoot.node.Poll;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Flips a bit of one value under running nodes, and follows the advice of docs/disks.md. */
@Tag("slow")
@Tag("long")
class DamagedValueTest {
  private static final int KEYS = 8;
  private static final int DAMAGED = 3;

  /** The logs are compacted at once, and the history has no copies of the values. */
  private static final String SETTINGS =
      """
      folkmoot.raft { log-retained-entries = 1, log-spare-bytes = 64KiB, history-bytes = 64KiB, slow-disk-timeout = 10m }
      folkmoot.gateway { default-timeout = 30s, leader-wait = 30s }
      """;

  @TempDir private Path folder;
  private final int firstPort = FreePorts.row(3);
  private final SortedMap<Integer, EmbeddedNode> nodes = new TreeMap<>();
  private int count;
  private String settings = SETTINGS;

  @AfterEach
  void stop() {
    nodes.values().forEach(EmbeddedNode::close);
  }

  @Test
  void theOnlyCopyServesOnAndIsBackedUp() throws IOException {
    fillAndDamage(1);
    await("GET", key("files", DAMAGED), "", "\"code\":\"damaged\"");
    await("GET", "/v1/alerts", "", "moot backup");
    Path earlier = Files.writeString(folder.resolve("backup.zip"), "earlier");
    assertBackupWithGap(earlier);
    assertThat(earlier).hasContent("earlier");

    start(0);
    await("GET", "/v1/alerts", "", "moot backup");
    await("PUT", key("files", 0), value("files", 0), "version");
    // The outcome of this entry depends on the damaged record.
    await("DELETE", key("files", DAMAGED) + "?timeout=1000", "", "it has stopped");
    assertIntact("orders", -1);
    assertBackupWithGap(earlier);

    await("DELETE", "/v1/keyspaces/files", "", "keyspace_not_found");
    moot(7, "restore", earlier + ".gaps-2", "--keyspace", "files");
    assertThat(moot(0, "restore", earlier + ".gaps-2", "--keyspace", "files", "--allow-gaps").err())
        .contains("the key 'k3'");
    assertIntact("files", DAMAGED);
  }

  @Test
  void onlyTheDamagedGroupIsRebuilt() throws IOException {
    fillAndDamage(3);
    await("GET", key("files", DAMAGED) + "?consistency=eventual", "", "\"servedBy\":\"node-1\"");
    await("GET", "/metrics", "", "folkmoot_store_damaged_total 1");
    assertIntact("files", -1);
    assertIntact("orders", -1);
    Poll.until("nothing is aside", () -> !Files.exists(folder.resolve("0/state.damaged")));
  }

  /** The state that is ahead cannot even be opened, and the third copy stays down. */
  @Test
  void aCopyThatIsBehindIsEnoughForARebuild() throws IOException {
    count = 3;
    settings = SETTINGS.replace("log-retained-entries = 1,", "log-retained-entries = 10,");
    for (int node = 0; node < count; node++) start(node);
    await("POST", "/v1/keyspaces", "{\"name\":\"files\"}", "keyspace_exists");
    // Each fills a block of the table, so the last key shares one with what an opening reads.
    for (int key = 10; key < 25; key++)
      await(
          "PUT",
          key("files", key) + "?w=all",
          value("files", key).substring(0, 5000) + '"',
          "version");
    nodes.remove(1).close();
    String missed = value("files", 9).substring(0, 100) + '"';
    await("PUT", key("files", 9), missed, "version");
    await("GET", key("files", 9), "", missed);
    start(0);
    awaitCompaction("files.");
    nodes.remove(0).close();
    nodes.remove(2).close();
    flip(".sst", missed.substring(40, 56));

    start(0);
    start(1);
    await("PUT", key("files", 0), "1", "version");
    await("GET", key("files", 9), "", missed);
    await("GET", "/metrics", "", "folkmoot_store_damaged_total 1");
  }

  @Test
  void aMissingTemporaryFolderIsNamed() {
    for (String command : List.of("backup", "restore")) {
      Shell shell = shell().export("TMPDIR", folder.resolve("missing"));
      assertThat(shell.run(command, "-", "--url", GrowingData.url(firstPort))).isEqualTo(5);
      assertThat(shell.err()).contains(folder.resolve("missing").toString(), "TMPDIR");
    }
  }

  private void assertBackupWithGap(Path file) {
    Shell backup = moot(7, "backup", file.toString());
    assertThat(backup.err()).contains("partition 0 of files is damaged, and lacks the key 'k3'");
    assertThat(backup.out()).contains("files: 7 records", "orders: 8 records");
  }

  private void assertIntact(String keyspace, int except) {
    for (int key = 0; key < KEYS; key++)
      if (key != except) await("GET", key(keyspace, key), "", value(keyspace, key));
  }

  private void fillAndDamage(int nodeCount) throws IOException {
    count = nodeCount;
    for (int node = 0; node < count; node++) start(node);
    await("POST", "/v1/keyspaces", "{\"name\":\"files\"}", "keyspace_exists");
    await(
        "POST",
        "/v1/keyspaces",
        "{\"name\":\"orders\",\"strategy\":\"single\",\"members\":[\"node-1\"]}",
        "keyspace_exists");
    await(
        "POST", "/v1/keyspaces", "{\"name\":\"carts\",\"strategy\":\"quorum\"}", "keyspace_exists");
    for (String keyspace : List.of("files", "orders")) {
      for (int key = 0; key < KEYS; key++)
        await("PUT", key(keyspace, key), value(keyspace, key), "version");
      assertIntact(keyspace, -1);
    }
    start(0);
    for (String group : List.of("files.", "orders.")) awaitCompaction(group);
    flip(".blob", value("files", DAMAGED).substring(100, 116));
  }

  private void awaitCompaction(String group) {
    Poll.until(
        "the log is compacted",
        () ->
            Http.get(firstPort, "/metrics")
                .text()
                .lines()
                .anyMatch(line ->
                    line.startsWith("folkmoot_raft_compactions_total{group=\"" + group)
                        && !line.endsWith(" 0.0")));
  }

  /** Flips a bit of a text in the files of the first node. */
  private void flip(String suffix, String mark) throws IOException {
    try (Stream<Path> files = Files.list(folder.resolve("0/state"))) {
      for (Path file : files.filter(each -> each.toString().endsWith(suffix)).toList()) {
        int at = Files.readString(file, StandardCharsets.ISO_8859_1).indexOf(mark);
        if (at < 0) continue;
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
          bytes.seek(at);
          bytes.write(mark.charAt(0) ^ 1);
        }
      }
    }
  }

  /** Stops the node first if it runs. */
  private void start(int node) {
    if (nodes.containsKey(node)) nodes.remove(node).close();
    nodes.put(
        node,
        EmbeddedNode.builder(folder.resolve(Integer.toString(node)))
            .nodeId("node-" + (node + 1))
            .ports(firstPort + node, firstPort + node + Cluster.REMOTE_OFFSET)
            .peers(
                IntStream.range(0, count)
                    .mapToObj(peer -> "127.0.0.1:" + (firstPort + peer))
                    .toArray(String[]::new))
            .settings(ConfigFactory.parseString(settings))
            .start());
  }

  /** Repeats a request at the first node until its answer has a text. No answer may miss a key. */
  private void await(String method, String target, String body, String text) {
    AtomicReference<String> answer = new AtomicReference<>();
    Poll.until(
        () -> target + ": " + answer,
        () -> {
          try {
            answer.set(Http.send(firstPort, method, target, body).text());
          } catch (UncheckedIOException restarting) {
            return false;
          }
          assertThat(answer.get()).doesNotContain("key_not_found", "\"code\":\"invalid");
          return answer.get().contains(text);
        });
  }

  private Shell shell() {
    return new Shell(folder.resolve("home"), new Installation(folder.resolve("installation")));
  }

  private Shell moot(int exitCode, String... words) {
    Shell shell = shell();
    int code =
        shell.run(
            Stream.concat(Stream.of(words), Stream.of("--url", GrowingData.url(firstPort)))
                .toArray(String[]::new));
    assertThat(code).as(shell.err()).isEqualTo(exitCode);
    return shell;
  }

  private static String key(String keyspace, int number) {
    return "/v1/keyspaces/" + keyspace + "/keys/k" + number;
  }

  private static String value(String keyspace, int number) {
    byte[] noise = new byte[30_000];
    new Random(key(keyspace, number).hashCode()).nextBytes(noise);
    return '"' + Base64.getEncoder().encodeToString(noise) + '"';
  }
}
