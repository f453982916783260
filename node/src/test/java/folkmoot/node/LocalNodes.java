package folkmoot.node;

import static folkmoot.node.Await.PATIENCE;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import folkmoot.node.plugin.EnginePlugin;
import folkmoot.node.plugin.Plugins;
import folkmoot.protocol.raft.RaftRules;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.Assertions;

/** Whole nodes in this process, on free ports of the loopback address. */
final class LocalNodes implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final SortedMap<Integer, RunningNode> running = new TreeMap<>();
  private final List<Integer> ports;
  private final int count;
  private final Path folder;
  private final List<EnginePlugin> engines;
  private final RaftRules rules;
  private final Map<String, ?> moreSettings;

  /** Starts {@code count} nodes and waits until all serve. */
  LocalNodes(int count, Path folder) throws IOException {
    this(count, folder, List.of());
  }

  /** The same with more engines than nodes have: the objects serve one node only. */
  LocalNodes(int count, Path folder, List<EnginePlugin> engines) throws IOException {
    this(count, folder, engines, RaftRules.paper());
  }

  /** Starts nodes that decide by other rules. */
  LocalNodes(int count, Path folder, List<EnginePlugin> engines, RaftRules rules)
      throws IOException {
    this(count, folder, engines, rules, Map.of());
  }

  LocalNodes(int count, Path folder, Map<String, ?> moreSettings) throws IOException {
    this(count, folder, List.of(), RaftRules.paper(), moreSettings);
  }

  private LocalNodes(
      int count,
      Path folder,
      List<EnginePlugin> engines,
      RaftRules rules,
      Map<String, ?> moreSettings)
      throws IOException {
    this.moreSettings = moreSettings;
    this.rules = rules;
    this.count = count;
    this.folder = folder;
    this.engines = engines;
    ports = Stream.generate(FreePorts::next).limit(2L * count).toList();
    for (int node = 0; node < count; node++) running.put(node, run(node));
    for (int node = 0; node < count; node++) awaitReady(node);
  }

  /** Starts a node that was stopped, and waits until it serves. */
  void start(int node) throws IOException {
    running.put(node, run(node));
    awaitReady(node);
  }

  /** Starts a node that must end by itself. */
  ExitReason runToItsEnd(int node) throws IOException {
    try {
      running.put(node, run(node));
    } catch (RunningNode.EndedAtStart early) {
      return early.how();
    }
    return awaitEnd(node);
  }

  /** Returns why a running node ends, and frees what it has. */
  ExitReason awaitEnd(int node) throws IOException {
    ExitReason how =
        running.get(node).ending().orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
    if (how instanceof ExitReason.Planned) stop(node);
    else running.remove(node).release();
    return how;
  }

  void restart(int node) throws IOException {
    stop(node);
    start(node);
  }

  private void awaitReady(int node) {
    Await.until("node " + node, () -> isReady(node));
  }

  private boolean isReady(int node) {
    try {
      return send("GET", node, "/health/ready", "").statusCode() == 200;
    } catch (UncheckedIOException restarting) {
      // Nodes that do not hear each other for a while form their cluster again.
      return false;
    }
  }

  ActorSystem<?> system(int node) {
    return running.get(node).system();
  }

  private RunningNode run(int node) throws IOException {
    List<String> peers = new ArrayList<>();
    for (int peer = 0; peer < count; peer++) {
      if (peer != node)
        peers.add(id(peer) + "=127.0.0.1:%d/%d".formatted(http(peer), remote(peer)));
    }
    Config settings =
        ConfigFactory.parseMap(
            Map.of(
                "folkmoot.node-id",
                id(node),
                "folkmoot.http-port",
                http(node),
                "folkmoot.remote-port",
                remote(node),
                "folkmoot.peers",
                String.join(",", peers),
                "folkmoot.data-dir",
                folder.resolve(id(node)).toString(),
                "folkmoot.faults.enabled",
                true,
                // A busy machine is no reason to refuse a request, or to change the leader.
                "folkmoot.gateway.default-timeout",
                "30s",
                "folkmoot.gateway.leader-wait",
                "30s",
                "folkmoot.raft.slow-disk-timeout",
                "10m",
                // Writes wait for the batch before them, so a test can see them in the metrics.
                "folkmoot.raft.batch-delay",
                "50ms"));
    Config config =
        ConfigFactory.parseMap(moreSettings)
            .withFallback(settings)
            .withFallback(ConfigFactory.load());
    return RunningNode.start(config, rules, Plugins.of(config, engines, Assertions::fail));
  }

  static String id(int node) {
    return "node-" + (node + 1);
  }

  int http(int node) {
    return ports.get(2 * node);
  }

  int remote(int node) {
    return ports.get(2 * node + 1);
  }

  HttpResponse<String> send(String method, int node, String path, String body, String... headers) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + http(node) + path))
            .method(
                method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body))
            .timeout(PATIENCE);
    if (headers.length > 0) request.headers(headers);
    try {
      return http.send(request.build(), BodyHandlers.ofString());
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    } catch (InterruptedException interrupted) {
      throw new IllegalStateException(interrupted);
    }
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
    try {
      return JSON.readTree(send("GET", node, "/status", "").body());
    } catch (IOException invalid) {
      throw new UncheckedIOException(invalid);
    }
  }

  /** A node that says that it leads, or the first that does not. */
  int withRole(boolean leader) {
    IntPredicate matches = node -> status(node).get("role").asText().equals("leader") == leader;
    Await.until("a role", () -> running.keySet().stream().anyMatch(matches::test));
    return running.keySet().stream().filter(matches::test).findFirst().orElseThrow();
  }

  void stop(int node) throws IOException {
    running.remove(node).stop();
  }

  @Override
  public void close() throws IOException {
    for (RunningNode node : running.values()) node.stop();
  }
}
