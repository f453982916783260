package folkmoot.deploy.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import folkmoot.deploy.cluster.Cluster;
import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.deploy.cluster.NodeProcess;
import folkmoot.deploy.terminal.Terminal;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;

/** A look at all nodes at once: their processes, and what each says of itself. */
public record ClusterSnapshot(List<Finding> findings) {
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  public ClusterSnapshot {
    findings = List.copyOf(findings);
  }

  /**
   * One node.
   *
   * @param pid of its process, while that lives
   * @param status its answer to {@code GET /status}; something missing if there is none
   * @param problem why a node that was asked gave no status, or empty
   */
  public record Finding(
      ClusterNode node,
      NodeProcess.State state,
      Optional<Long> pid,
      JsonNode status,
      String problem) {
    public boolean answers() {
      return !status.isMissingNode();
    }

    /** The role it says it has; {@code offline} if it says nothing. */
    public String role() {
      return status.path("role").asText("offline");
    }

    public boolean leads() {
      return role().equals("leader");
    }
  }

  /** Asks all nodes whose process runs, side by side. */
  public static ClusterSnapshot of(Cluster cluster) {
    return of(cluster.nodes(), ClusterSnapshot::look);
  }

  /** Asks nodes whose processes are not known. Those that answer get the id that they name. */
  public static ClusterSnapshot ofRemote(List<ClusterNode> nodes) {
    return of(
        nodes,
        node -> {
          Finding found = ask(node, NodeProcess.State.UNKNOWN, Optional.empty());
          if (!found.answers()) return found;
          String id = Terminal.plain(found.status().path("nodeId").asText(node.id()));
          return new Finding(
              ClusterNode.remote(id, node.endpoint()),
              NodeProcess.State.RUNNING,
              found.pid(),
              found.status(),
              "");
        });
  }

  private static ClusterSnapshot of(List<ClusterNode> nodes, Function<ClusterNode, Finding> look) {
    ExecutorService threads = Executors.newFixedThreadPool(nodes.size());
    try {
      List<Future<Finding>> looks =
          nodes.stream().map(node -> threads.submit(() -> look.apply(node))).toList();
      return new ClusterSnapshot(looks.stream().map(ClusterSnapshot::join).toList());
    } finally {
      threads.shutdown();
    }
  }

  /** The leader: of several that claim it, the one with the highest term. */
  public Optional<Finding> leader() {
    return findings.stream()
        .filter(Finding::leads)
        .max(Comparator.comparingLong(finding -> finding.status().path("term").asLong()));
  }

  /** True if one node leads and every node with a copy of {@code default} says that it does. */
  public boolean agreed() {
    return findings.stream().filter(Finding::leads).count() == 1
        && findings.stream()
            .filter(finding -> finding.status().path("keepsDefault").asBoolean(true))
            .allMatch(finding ->
                finding
                    .status()
                    .path("leaderId")
                    .asText("")
                    .equals(leader().orElseThrow().node().id()));
  }

  /**
   * Nodes to be asked, in their order, without those whose process is paused or gone. Those that
   * are being added or removed come last.
   */
  public static List<ClusterNode> running(Cluster cluster) {
    return cluster.nodes().stream()
        .filter(node -> new NodeProcess(node).state() == NodeProcess.State.RUNNING)
        .sorted(Comparator.comparing(node -> cluster.changes().of(node.id()).isPresent()))
        .toList();
  }

  private static Finding look(ClusterNode node) {
    NodeProcess process = new NodeProcess(node);
    NodeProcess.State state = process.state();
    if (state == NodeProcess.State.RUNNING) {
      Finding found = ask(node, state, process.pid());
      if (!found.answers()) state = process.state(); // it may have gone meanwhile
      if (state == NodeProcess.State.RUNNING) return found;
    }
    return new Finding(node, state, process.pid(), JsonNodeFactory.instance.missingNode(), "");
  }

  private static Finding ask(ClusterNode node, NodeProcess.State state, Optional<Long> pid) {
    JsonNode none = JsonNodeFactory.instance.missingNode();
    try {
      HttpAnswer answer = ClusterClient.ask(node, "/status", PATIENCE);
      return answer.ok()
          ? new Finding(node, state, pid, answer.json(), "")
          : new Finding(node, state, pid, none, answer.error());
    } catch (IOException e) {
      return new Finding(node, state, pid, none, String.valueOf(e.getMessage()));
    }
  }

  private static Finding join(Future<Finding> look) {
    try {
      return look.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    } catch (java.util.concurrent.ExecutionException e) {
      throw new IllegalStateException(e.getCause());
    }
  }
}
