package folkmoot.deploy.endtoend;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.cluster.Folders;
import folkmoot.deploy.cluster.Installation;
import folkmoot.deploy.command.Shell;
import folkmoot.node.InProcessNode;
import folkmoot.node.LocalNodes;
import folkmoot.node.Poll;
import folkmoot.node.Unhurried;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Makes the data folders of nodes that have crashed, and runs the nodes on copies of them. Older
 * values are only in table files, and newer ones only in logs. A key is named {@code keyspace/key}.
 */
final class FilledNodes {
  /** Only the first node has this keyspace. */
  static final String SINGLE = "orders";

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Map<String, String> SETTINGS =
      Map.of("folkmoot.journal.segment-bytes", "1MiB", "folkmoot.journal.batch-bytes", "1MiB");
  private static final Map<String, String> SHORT_LOGS =
      Map.of("folkmoot.raft.log-retained-entries", "1");

  private final SortedMap<String, JsonNode> values = new TreeMap<>();
  private final List<InProcessNode> nodes;
  private final int firstPort;
  private final int count;
  private final Path image;
  private final Path folder;

  /**
   * @param root gets the folder in which the nodes run, and the image of their data
   */
  FilledNodes(Path root, int count) throws IOException {
    this.image = root.resolve("image");
    this.folder = root.resolve("nodes");
    this.count = count;
    LocalNodes cluster = LocalNodes.unstarted(count, folder, Unhurried.with(SETTINGS));
    nodes = IntStream.range(0, count).mapToObj(cluster::node).toList();
    firstPort = nodes.get(0).port();
    startAll(SHORT_LOGS);
    for (String keyspace :
        List.of(
            "{'name':'files','partitions':2}",
            "{'name':'orders','strategy':'single','members':['node-1']}",
            "{'name':'carts','strategy':'quorum'}",
            "{'name':'likes','strategy':'crdt'}"))
      await(0, "POST", "/v1/keyspaces", keyspace.replace('\'', '"'), "keyspace_exists");
    write("old");
    startAll(SHORT_LOGS);
    for (String group : List.of("system", "files.", "orders."))
      Poll.until("the log of " + group + " is compacted", () -> isCompacted(group));
    startAll(Map.of());
    write("new");
    nodes.get(0).crash();
    stop();
    Files.move(folder, image);
  }

  private void startAll(Map<String, String> changes) {
    stop();
    nodes.forEach(node -> node.start(changes));
    nodes.forEach(InProcessNode::awaitReady);
  }

  private boolean isCompacted(String group) {
    return Http.get(firstPort, "/metrics")
        .text()
        .lines()
        .filter(line -> line.startsWith("folkmoot_raft_compactions_total{group=\"" + group))
        .anyMatch(line -> !line.endsWith(" 0.0"));
  }

  private void write(String age) throws IOException {
    for (String keyspace : List.of("files", SINGLE, "carts")) {
      for (int number = 0; number < 4; number++) {
        String key = keyspace + "/" + age + number;
        byte[] noise = new byte[number == 0 ? 15_000 : 2_000];
        new Random(key.hashCode()).nextBytes(noise);
        String value = '"' + Base64.getEncoder().encodeToString(noise) + '"';
        Poll.until(key, () -> send(0, "PUT", path(key) + "?w=all", value).ok());
        values.put(key, JSON.readTree(value));
      }
    }
    update("likes/" + age + "-set", "{'type':'or_set','op':'add','value':1}", "[1]");
    update(
        "likes/" + age + "-text", "{'type':'text','op':'insert','position':0,'text':'é'}", "'é'");
  }

  private void update(String key, String operation, String value) throws IOException {
    Poll.until(key, () -> send(0, "GET", path(key) + "?r=all", "").status() == 404);
    HttpAnswer answer = send(0, "POST", path(key) + "/ops?w=all", operation.replace('\'', '"'));
    assertThat(answer.ok()).as(answer.text()).isTrue();
    values.put(key, JSON.readTree(value.replace('\'', '"')));
  }

  /** Gives the nodes a new copy of the image, and returns the data folder of the first. */
  Path reset() throws IOException {
    Folders.remove(folder);
    copy(image, folder);
    return nodes.get(0).data();
  }

  private static void copy(Path from, Path to) throws IOException {
    Files.createDirectories(to.getParent());
    try (Stream<Path> all = Files.walk(from)) {
      for (Path file : all.toList()) Files.copy(file, to.resolve(from.relativize(file)));
    }
  }

  /** Returns why the node does not start; nothing if it does. */
  String start(int node) {
    return nodes.get(node).start().awaitStart() ? "" : nodes.get(node).toString();
  }

  boolean runs(int node) {
    return nodes.get(node).lives();
  }

  /** Damage may end a node while it stops, so any end will do. */
  void stop(int node) {
    nodes.get(node).askToStop();
    Poll.until(nodes.get(node)::log, () -> !runs(node));
  }

  void stop() {
    nodes.forEach(InProcessNode::askToStop);
    for (int node = 0; node < count; node++) stop(node);
  }

  SortedSet<String> keys() {
    return new TreeSet<>(values.keySet());
  }

  SortedSet<String> keysOf(String keyspace) {
    return new TreeSet<>(values.subMap(keyspace + "/", keyspace + "0").keySet());
  }

  /** Reads each key until it is right, the node names damage, or it has ended. */
  SortedSet<String> unreadAt(int node, String about) {
    SortedSet<String> unread = new TreeSet<>();
    for (String key : values.keySet()) {
      AtomicReference<String> last = new AtomicReference<>("");
      Poll.until(
          () -> about + ": " + key + ": " + last,
          () -> {
            if (runs(node) && isRead(node, key, last, about)) return true;
            return (!runs(node) || namesDamage(key, last.get())) && unread.add(key);
          });
    }
    return unread;
  }

  /** A replica without another copy never ends the recovery of its log. */
  private boolean namesDamage(String key, String answer) {
    boolean isOnlyCopy = count == 1 || key.startsWith(SINGLE);
    return answer.contains("damaged") || (isOnlyCopy && answer.contains("recovering"));
  }

  void awaitReplicatedKeysAt(int node, String about) {
    for (String key : values.keySet()) {
      AtomicReference<String> last = new AtomicReference<>("");
      if (!key.startsWith(SINGLE))
        Poll.until(() -> about + ": " + key + ": " + last, () -> isRead(node, key, last, about));
    }
  }

  private boolean isRead(int node, String key, AtomicReference<String> last, String about) {
    String level = key.startsWith("likes") || key.startsWith("carts") ? "&r=majority" : "";
    HttpAnswer answer;
    try {
      answer = send(node, "GET", path(key) + "?timeout=300" + level, "");
    } catch (UncheckedIOException restarting) {
      return false;
    }
    last.set(answer.text());
    if (answer.ok()) assertThat(answer.json().path("value")).as(about).isEqualTo(values.get(key));
    else assertThat(answer.status()).as("%s: %s: %s", about, key, last).isIn(503, 504);
    return answer.ok();
  }

  /** Checks every record of a backup, and returns which of these keys it lacks. */
  SortedSet<String> missingIn(Path backup, Set<String> wanted, String about) throws IOException {
    SortedSet<String> missing = new TreeSet<>(wanted);
    try (ZipFile zip = new ZipFile(backup.toFile())) {
      for (ZipEntry entry : Collections.list(zip.entries())) {
        if (!entry.getName().endsWith(".jsonl")) continue;
        for (JsonNode record :
            JSON.readerFor(JsonNode.class)
                .<JsonNode>readValues(zip.getInputStream(entry))
                .readAll()) {
          String key = entry.getName().replaceFirst("[^/]*$", "") + record.path("key").asText();
          if (record.path("value").equals(values.get(key))) missing.remove(key);
          // An earlier state of a CRDT is all that its other rows can give.
          else assertThat(about).as(record.toString()).contains("or their latest updates");
        }
      }
    }
    return missing;
  }

  String url() {
    return GrowingData.url(firstPort);
  }

  Shell moot(Set<Integer> exitCodes, String... words) {
    Shell shell = new Shell(image.resolve("home"), new Installation(image.resolve("none")));
    int code = shell.run(words);
    assertThat(code).as(shell.err()).isIn(exitCodes);
    return shell;
  }

  private void await(int node, String method, String target, String body, String text) {
    Poll.until(target + body, () -> send(node, method, target, body).text().contains(text));
  }

  private HttpAnswer send(int node, String method, String target, String body) {
    return Http.send(firstPort + node, method, target, body);
  }

  private static String path(String key) {
    return "/v1/keyspaces/" + key.replace("/", "/keys/");
  }

  static String text(Path file) {
    try {
      return Files.readString(file, ISO_8859_1);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
