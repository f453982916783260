package folkmoot.deploy.endtoend;

import static folkmoot.deploy.endtoend.ReleasedNodes.FIRST_PORT;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.endtoend.RequestScript.Line;
import folkmoot.node.Poll;
import folkmoot.node.journal.SalvagedLogs;
import folkmoot.protocol.catalog.Partitioning;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.load.LoadPage;
import folkmoot.protocol.store.ContentHash;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Leaves work half done in the nodes of a release, for the {@link Recorder}. Most of it is held up
 * by cut links, so the nodes must stop next. {@link LogTails#openWork} tells whether it was caught.
 */
final class OpenWork {
  private static final String KEYSPACES = "/v1/keyspaces";

  private final int format;
  private final Path folder;
  private final List<RecordedRequest> endings = new ArrayList<>();

  /** The folder has those of the nodes. */
  OpenWork(int format, Path folder) {
    this.folder = folder;
    this.format = format;
  }

  /** Returns the requests that find all work done, or finish it, after the next start. */
  List<RecordedRequest> endings() {
    return endings;
  }

  /** Stages two loads, and lets only the first be adopted. */
  void stageLoads() throws IOException, InterruptedException {
    if (format < Since.STAGED_LOADS) return;
    for (RecordedRequest step : stage("adopted")) step.await(FIRST_PORT, 200);
    endings.addAll(stage("staged"));
  }

  /** Opens a load and sends its page. Returns the steps that finish it. */
  private static List<RecordedRequest> stage(String keyspace)
      throws IOException, InterruptedException {
    create("{\"name\":\"" + keyspace + "\"}");
    String path = KEYSPACES + "/" + keyspace;
    long load =
        post(FIRST_PORT, path + "/stage?step=open&name=0123456789abcdef", "").path("load").asLong();
    byte[] key = "a".getBytes(UTF_8);
    byte[] value = "\"loaded\"".getBytes(UTF_8);
    LoadPage records = new LoadPage();
    records.add(key, value);
    String steps = path + "/stage?load=" + load;
    RecordedRequest page =
        new RecordedRequest(
            "POST",
            steps + "&step=page&page=0",
            Map.of("content-type", "application/octet-stream"),
            new String(records.take(), ISO_8859_1),
            "pages");
    page.await(FIRST_PORT, 200);
    return List.of(
        page,
        request(
            "POST %s&step=adopt&records=1&hash=%016x until \"adopted\":true",
            steps, ContentHash.ofKey(key, load, value)),
        request("GET %s/keys/a?consistency=strong", path));
  }

  /**
   * Cuts the link from one backup of PBFT to another, and all links of the third. Each cut also
   * interrupts the work of two partitions that have one copy each.
   */
  void interrupt(EchoingParticipant participant) {
    if (format < Since.PBFT) return;
    if (format >= Since.ENTITIES) {
      boolean showsAnswer = format >= Since.ASKS;
      String payment = KEYSPACES + "/desk/entities/payment/open";
      post(FIRST_PORT, payment + (showsAnswer ? "/Pay" : "/Donate"), "{\"cents\":5}");
      Poll.until("the call", participant::isCalled);
      endings.add(request("GET %s until %s", payment, showsAnswer ? "echo of" : "donated"));
    }
    create("{\"name\":\"pending\",\"strategy\":\"pbft\"}");
    awaitPut(FIRST_PORT, "committed");
    int primary = numberOf(groupsOf("pending").at("/0/leader"));
    // The first write at a node opens its session.
    awaitPut(portOf(primary), "committed");
    // The third is the primary of the next view, so a view change commits nothing before the stop.
    List<Integer> backups = Stream.of(2, 1, 0).map(later -> (primary + later) % 4 + 1).toList();
    String post =
        format >= Since.ENTITIES
            ? createOn("post", "\"content\":\"entities\",", backups.get(0), backups.get(2))
            : "";
    if (format >= Since.ACROSS_PARTITIONS) interruptTransaction(primary, backups);
    else fault(primary, cut(backups.get(0), backups.get(1)));
    if (format >= Since.ENTITIES) copyWithoutTrim(post, primary, backups.get(0), backups.get(2));
    fault(primary, "\"kind\":\"partition\",\"groups\":[[\"n%d\"]]".formatted(backups.get(2)));
    // Two members prepare this, and a commit would need three.
    Http.put(portOf(primary), KEYSPACES + "/pending/keys/prepared?timeout=1200", "1");
    endings.add(request("GET %s/pending/keys/prepared until", KEYSPACES));
  }

  /** The second partition does not hear that the transaction is committed. */
  private void interruptTransaction(int third, List<Integer> nodes) {
    String pair = createOn("pair", "", nodes.get(0), nodes.get(1));
    int home = numberOf(groupsOf(pair).at("/0/members/0"));
    int other = numberOf(groupsOf(pair).at("/1/members/0"));
    List<String> keys = List.of(nameIn(0, ""), nameIn(1, ""));
    fault(third, delay(home, other, 1500));
    post(
        portOf(home),
        KEYSPACES + "/" + pair + "/txn",
        "{\"then\":[{\"increment\":{\"key\":\"%s\"}},{\"increment\":{\"key\":\"%s\"}}]}"
            .formatted(keys.get(0), keys.get(1)));
    fault(third, cut(home, other));
    for (String key : keys)
      endings.add(request("GET %s/%s/keys/%s?consistency=strong until", KEYSPACES, pair, key));
  }

  /** The source does not hear in time that the target has taken the copy of its message. */
  private void copyWithoutTrim(String keyspace, int third, int source, int target) {
    int from = numberOf(groupsOf(keyspace).at("/0/members/0")) == source ? 0 : 1;
    String tallies = KEYSPACES + "/" + keyspace + "/entities/tally/";
    String sender = tallies + nameIn(from, "tally|");
    String receiver = nameIn(1 - from, "tally|");
    post(portOf(source), sender + "/Add", "{\"amount\":1}");
    post(portOf(target), tallies + receiver + "/Add", "{\"amount\":10}");
    fault(third, delay(target, source, 700));
    String send = "{\"to\":\"%s\",\"amount\":%d}";
    post(portOf(source), sender + "/Send", send.formatted(receiver, 5));
    Poll.until("the copy", () -> hasCopy(keyspace, target));
    // This message follows in the same outbox, so it arrives after any second copy of the first.
    endings.add(request("POST %s/Send %s", sender, send.formatted(receiver, 100)));
    endings.add(request("GET %s%s until \"state\":115", tallies, receiver));
  }

  /** No request shows the copy before the source has heard of it, but the log does. */
  private boolean hasCopy(String keyspace, int node) throws IOException {
    SalvagedLogs logs = LogTails.logsIn(folder.resolve("node-" + node), _ -> 0);
    return logs.storages().stream()
        .filter(storage -> storage.startsWith(keyspace + "."))
        .flatMap(storage -> logs.unapplied(storage).stream())
        .anyMatch(
            entry -> new String(entry.command(), ISO_8859_1).contains(EntityKeys.inbox("tally")));
  }

  /** Returns a name that is in this one of two partitions if it has this prefix. */
  private static String nameIn(int partition, String prefix) {
    return IntStream.range(0, 100)
        .mapToObj(number -> "name-" + number)
        .filter(name -> Partitioning.KEY.partitionOf(prefix + name, 2) == partition)
        .findFirst()
        .orElseThrow();
  }

  /**
   * Creates a keyspace with one partition on each of two nodes, and returns its name. Releases
   * before 1.0.0 place partitions on a ring, so several names may be needed.
   */
  private static String createOn(String prefix, String moreFields, int one, int other) {
    for (int attempt = 1; attempt <= 10; attempt++) {
      String keyspace = prefix + "-" + attempt;
      create(
          "{\"name\":\"%s\",%s\"partitions\":2,\"replicas\":1,\"members\":[\"node-%d\",\"node-%d\"]}"
              .formatted(keyspace, moreFields, one, other));
      JsonNode groups = groupsOf(keyspace);
      if (!groups.at("/0/members").equals(groups.at("/1/members"))) return keyspace;
    }
    throw new IllegalStateException("one node always gets both partitions of " + prefix);
  }

  private static void create(String settings) {
    post(FIRST_PORT, KEYSPACES, settings);
  }

  private static void awaitPut(int port, String key) {
    Poll.until("a put", () -> Http.put(port, KEYSPACES + "/pending/keys/" + key, "1").ok());
  }

  private static JsonNode groupsOf(String keyspace) {
    return Http.get(FIRST_PORT, KEYSPACES + "/" + keyspace).json().path("groups");
  }

  private static String cut(int from, int to) {
    return "\"kind\":\"partition\"," + link(from, to);
  }

  private static String delay(int from, int to, int millis) {
    return "\"kind\":\"delay\",\"delayMs\":" + millis + "," + link(from, to);
  }

  private static String link(int from, int to) {
    return "\"oneWay\":true,\"groups\":[[\"n%d\"],[\"n%d\"]]".formatted(from, to);
  }

  /** The links of this node are neither delayed nor cut. */
  private static void fault(int node, String fields) {
    post(portOf(node), "/v1/faults", "{\"durationSeconds\":600," + fields + "}");
  }

  private static JsonNode post(int port, String target, String body) {
    HttpAnswer answer = Http.send(port, "POST", target, body);
    if (!answer.ok()) throw new IllegalStateException("POST " + target + " gets " + answer.text());
    return answer.json();
  }

  @SuppressWarnings("AnnotateFormatMethod") // The annotation is not on the class path.
  private static RecordedRequest request(String line, Object... parts) {
    return new Line(1, line.formatted(parts)).request();
  }

  private static int numberOf(JsonNode node) {
    return Integer.parseInt(node.asText().replace("node-", ""));
  }

  private static int portOf(int node) {
    return FIRST_PORT + node - 1;
  }
}
