package folkmoot.deploy.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.client.KeyPath;
import folkmoot.deploy.client.RetryingClient;
import folkmoot.deploy.client.Verdict;
import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Terminal;
import folkmoot.protocol.Format;
import java.io.Closeable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** Sends the requests of a backup or a restore, and repeats them at other nodes. For one thread. */
public final class ClusterAccess implements Closeable {
  private static final int ATTEMPTS = 5;

  /** If a copy is silent for longer, the restore says so and writes through the log. */
  private static final Duration BRIEF = Duration.ofSeconds(15);

  private final List<ClusterNode> nodes;
  private final Duration patience;
  private final Map<String, List<String>> leaders = new HashMap<>();
  private RetryingClient reads;

  /** New connections begin with this node. The threads of parallel writes read it. */
  private volatile int first;

  /**
   * @param patience how long one request is repeated
   */
  public ClusterAccess(List<ClusterNode> nodes, Duration patience) {
    this.nodes = nodes;
    this.patience = patience;
    this.reads = newClient();
  }

  /**
   * The work on a partition must begin again: its export is lost, or the outcome of a write is
   * unknown.
   */
  static final class Interrupted extends RuntimeException {
    private static final long serialVersionUID = 1;

    Interrupted(String reason) {
      super(reason);
    }
  }

  /** Runs it again when it is {@link Interrupted}. */
  static <T> T repeating(Supplier<T> work) {
    for (int attempt = 1; ; attempt++) {
      try {
        return work.get();
      } catch (Interrupted interrupted) {
        if (attempt == ATTEMPTS)
          throw Failure.unavailable(
              ATTEMPTS + " attempts have failed: " + Terminal.plain(interrupted.getMessage()));
      }
    }
  }

  static void repeat(Runnable work) {
    repeating(() -> {
      work.run();
      return true;
    });
  }

  RetryingClient newClient() {
    return newClient(first);
  }

  /** Returns a client that gives up soon. It asks only the node with this id, if one is named. */
  RetryingClient impatientClient(Optional<String> nodeId) {
    List<ClusterNode> asked =
        nodes.stream().filter(node -> nodeId.map(node.id()::equals).orElse(true)).toList();
    Duration brief = patience.compareTo(BRIEF) < 0 ? patience : BRIEF;
    return new RetryingClient(asked, first, brief, "restore", perhapsApplied -> {});
  }

  /** Tells whether the command has an address for each of these nodes. */
  boolean reaches(List<String> nodeIds) {
    return nodes.stream().map(ClusterNode::id).toList().containsAll(nodeIds);
  }

  private RetryingClient newClient(int node) {
    return new RetryingClient(nodes, node, patience, "restore", perhapsApplied -> {});
  }

  /** Asks one node after the other while the answer is this error. Returns the last answer. */
  HttpAnswer askEachWhile(String code, Function<RetryingClient, HttpAnswer> request) {
    for (int node = 0; ; node++) {
      try (RetryingClient client = newClient(node)) {
        HttpAnswer answer = request.apply(client);
        if (!isError(answer, code) || node == nodes.size() - 1) return answer;
      }
    }
  }

  /** Tries each node once at most. Any thread may call it. */
  void postUntilOneConfirms(String path, byte[] body) {
    int start = first;
    for (int tried = 0; tried < nodes.size(); tried++) {
      try (RetryingClient client = newClient(start + tried)) {
        if (client.once("POST", path, body).code() == ExitCode.OK) return;
      }
    }
  }

  /**
   * Sends the next requests to the node that led a partition lately, which saves forwarding their
   * data. Without a leader they go to the first node, which so gets the rights of bounded counters.
   */
  void turnTo(String keyspace, int partition) {
    if (nodes.size() == 1) return;
    List<String> known = leaders.computeIfAbsent(keyspace, this::leaders);
    int leader =
        partition < known.size()
            ? Math.max(
                0, nodes.stream().map(ClusterNode::id).toList().indexOf(known.get(partition)))
            : 0;
    if (leader != first) turnTo(leader);
  }

  int size() {
    return nodes.size();
  }

  void turnToNext() {
    turnTo((first + 1) % nodes.size());
  }

  private void turnTo(int node) {
    first = node;
    reads.close();
    reads = newClient();
  }

  /** Returns none for a keyspace that is hidden or gone. */
  private List<String> leaders(String keyspace) {
    List<String> ids = new ArrayList<>();
    get(keyspace, path(keyspace))
        .json()
        .path("groups")
        .forEach(group -> ids.add(group.path("leader").asText()));
    return ids;
  }

  static String path(String keyspace) {
    return "/v1/keyspaces/" + KeyPath.segmentOf(keyspace);
  }

  /** Returns the first answer that another attempt would not change. */
  HttpAnswer get(String about, String path) {
    return settled(about, reads.deliver("GET", path, new byte[0]));
  }

  /** Does the same for a request that changes no data. */
  HttpAnswer post(String about, String path) {
    return settled(about, reads.deliver("POST", path, new byte[0]));
  }

  boolean hasArchive() {
    try (RetryingClient client = newClient()) {
      return client
          .once("GET", "/v1/cluster/archive", new byte[0])
          .last()
          .filter(reply -> reply.answer().json().path("enabled").asBoolean())
          .isPresent();
    }
  }

  /**
   * Tells whether the token has the role {@code write} in the services. It asks by a saga without a
   * body: a node checks the right first, and then refuses that saga.
   */
  boolean mayStartSagas() {
    HttpAnswer answer =
        repeating(() -> {
          RetryingClient.Delivery asked = reads.once("POST", "/v1/sagas", new byte[0]);
          if (asked.code() == ExitCode.UNAVAILABLE || asked.code() == ExitCode.UNKNOWN_OUTCOME)
            throw new Interrupted("the rights of the token: " + asked.reason().orElseThrow());
          return asked.last().orElseThrow().answer();
        });
    return !isError(answer, "forbidden");
  }

  static HttpAnswer settled(String about, RetryingClient.Delivery delivery) {
    if (delivery.settled()) return delivery.last().orElseThrow().answer();
    throw Failure.unavailable(Terminal.plain(about + ": " + delivery.reason().orElseThrow()));
  }

  /**
   * @throws Interrupted if it may be applied, or not
   */
  static HttpAnswer written(String about, RetryingClient.Delivery delivery) {
    if (delivery.code() == ExitCode.UNKNOWN_OUTCOME)
      throw new Interrupted(about + ": a write was not confirmed");
    return settled(about, delivery);
  }

  static HttpAnswer requireOk(String about, HttpAnswer answer) {
    if (answer.ok()) return answer;
    throw Failure.of(Verdict.of(answer, false), Terminal.plain(about + ": " + answer.error()));
  }

  static boolean isError(HttpAnswer answer, String code) {
    return !answer.ok() && answer.json().path("code").asText().equals(code);
  }

  /** Returns the descriptions of all keyspaces by name. */
  SortedMap<String, JsonNode> keyspaces() {
    SortedMap<String, JsonNode> all = new TreeMap<>();
    json("the keyspaces", "/v1/keyspaces")
        .path("keyspaces")
        .forEach(each -> all.put(each.path("name").asText(), each));
    return all;
  }

  public String clusterId() {
    return json("the cluster", "/v1/cluster").path("clusterId").asText();
  }

  boolean has(Format format) {
    return json("the format", "/status").at("/format/inUse").asInt() >= format.level();
  }

  /** Returns the nodes that can get copies. */
  List<String> members() {
    List<String> members = new ArrayList<>();
    for (JsonNode node : json("the nodes", "/v1/cluster/nodes").path("nodes"))
      if (node.path("state").asText().equals("member")) members.add(node.path("id").asText());
    return members;
  }

  List<String> groups(String keyspace) {
    List<String> ids = new ArrayList<>();
    json(keyspace, path(keyspace))
        .path("groups")
        .forEach(group -> ids.add(group.path("id").asText()));
    return ids;
  }

  JsonNode json(String about, String path) {
    return requireOk(about, get(about, path)).json();
  }

  void create(String name, ObjectNode settings) {
    byte[] body = settings.deepCopy().put("name", name).toString().getBytes(UTF_8);
    HttpAnswer answer = write(name, "POST", "/v1/keyspaces", body);
    if (!isError(answer, "keyspace_exists")) requireOk(name, answer);
  }

  /** Sends a write that may be repeated, until its outcome is known. */
  HttpAnswer write(String about, String method, String path, byte[] body) {
    try (RetryingClient client = newClient()) {
      return repeating(() -> written(about, client.deliver(method, path, body)));
    }
  }

  @Override
  public void close() {
    reads.close();
  }
}
