package folkmoot.node;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.node.plugin.EnginePlugin;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Runs a cluster of {@link InProcessNode}s on free ports, and sends requests to it. Nodes count
 * from 0.
 */
public final class LocalNodes implements AutoCloseable {
  private static final Map<String, String> SETTINGS =
      Map.of(
          "FAULTS_ENABLED", "true",
          // A busy machine is no reason to refuse a request, or to change the leader.
          "folkmoot.gateway.default-timeout", "30s",
          "folkmoot.gateway.leader-wait", "30s",
          "folkmoot.raft.slow-disk-timeout", "10m",
          // Writes wait for the batch before them, so a test can see them in the metrics.
          "folkmoot.raft.batch-delay", "50ms");

  private final List<InProcessNode> nodes;

  /** Starts {@code count} nodes and waits until all serve. */
  LocalNodes(int count, Path folder) {
    this(count, folder, Map.of());
  }

  /** The same with more engines than nodes have: the objects serve one node only. */
  LocalNodes(int count, Path folder, List<EnginePlugin> engines) {
    this(unstarted(count, folder, engines, NodeRules.STANDARD, Map.of()));
    startAll();
  }

  /** Starts nodes that decide by other rules. */
  LocalNodes(int count, Path folder, Map<String, ?> moreSettings, NodeRules rules) {
    this(unstarted(count, folder, List.of(), rules, moreSettings));
    startAll();
  }

  public LocalNodes(int count, Path folder, Map<String, ?> moreSettings) {
    this(count, folder, moreSettings, NodeRules.STANDARD);
  }

  private LocalNodes(List<InProcessNode> nodes) {
    this.nodes = nodes;
  }

  /** Returns a cluster of which no node runs yet. */
  public static LocalNodes unstarted(int count, Path folder, Map<String, ?> moreSettings) {
    return new LocalNodes(unstarted(count, folder, List.of(), NodeRules.STANDARD, moreSettings));
  }

  private static List<InProcessNode> unstarted(
      int count,
      Path folder,
      List<EnginePlugin> engines,
      NodeRules rules,
      Map<String, ?> moreSettings) {
    int firstPort = FreePorts.row(count);
    List<InProcessNode> nodes = new ArrayList<>();
    for (int node = 0; node < count; node++) {
      List<String> peers = new ArrayList<>();
      for (int peer = 0; peer < count; peer++)
        if (peer != node) peers.add(id(peer) + "=127.0.0.1:" + (firstPort + peer));
      Map<String, Object> settings = new TreeMap<>(SETTINGS);
      settings.put("NODE_ID", id(node));
      settings.put("PORT", firstPort + node);
      settings.put("PEERS", String.join(",", peers));
      settings.put("DATA_DIR", folder.resolve(id(node)).toString());
      settings.putAll(moreSettings);
      nodes.add(new InProcessNode(settings, engines, rules));
    }
    return nodes;
  }

  private void startAll() {
    nodes.forEach(InProcessNode::start);
    try {
      nodes.forEach(InProcessNode::awaitReady);
    } catch (AssertionError failed) {
      close();
      throw failed;
    }
  }

  public InProcessNode node(int node) {
    return nodes.get(node);
  }

  /** Starts a node that was stopped, and waits until it serves. */
  void start(int node) {
    node(node).start().awaitReady();
  }

  void restart(int node) {
    stop(node);
    start(node);
  }

  ActorSystem<?> system(int node) {
    return node(node).system();
  }

  static String id(int node) {
    return "node-" + (node + 1);
  }

  int http(int node) {
    return node(node).port();
  }

  int remote(int node) {
    return http(node) + FreePorts.REMOTE_OFFSET;
  }

  HttpResponse<String> send(String method, int node, String path, String body, String... headers) {
    return node(node).send(method, path, body, headers);
  }

  /** Of the node, and of its replica of the keyspace {@code default}. */
  Exposition metrics(int node) {
    return metrics(node, "default.1.0");
  }

  /** Of the node, and of its replica of this group. */
  Exposition metrics(int node, String group) {
    return Exposition.parse(send("GET", node, "/metrics", "").body()).ofGroup(group);
  }

  JsonNode status(int node) {
    return node(node).json("/status");
  }

  /** Returns a node that says that it leads, or the first that does not. */
  int withRole(boolean leader) {
    AtomicInteger found = new AtomicInteger();
    Poll.until(
        "a role",
        () -> {
          found.set(
              IntStream.range(0, nodes.size())
                  .filter(node -> node(node).lives())
                  .filter(node -> node(node).role().equals("leader") == leader)
                  .findFirst()
                  .orElse(-1));
          return found.get() >= 0;
        });
    return found.get();
  }

  void stop(int node) {
    node(node).stop();
  }

  /** Stops all nodes in good order. */
  @Override
  public void close() {
    InProcessNode.stopAll(nodes);
  }
}
