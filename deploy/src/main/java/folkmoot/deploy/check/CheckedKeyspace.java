package folkmoot.deploy.check;

import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.deploy.client.ClusterClient;
import folkmoot.deploy.client.ClusterSnapshot;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.client.KeyPath;
import folkmoot.deploy.cluster.Cluster;
import folkmoot.deploy.cluster.ClusterNode;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.protocol.catalog.KeyspaceContent;
import folkmoot.protocol.catalog.Partitioning;
import folkmoot.protocol.engine.raft.RaftStrategy;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The keyspace that is checked, as the nodes describe it. */
public record CheckedKeyspace(Cluster cluster, String name) {
  /** The keyspace that every cluster has. */
  public static final String DEFAULT = "default";

  private static final List<String> MAJORITIES = List.of("majority", "strong", "all");

  /**
   * Returns what clients can ask for.
   *
   * @throws Failure if there is no such keyspace, or no node answers
   */
  public Offer offer() {
    return Offer.of(description());
  }

  /**
   * Refuses a workload that cannot judge it.
   *
   * @throws Failure with the workloads that can
   */
  public void requireSuitableFor(String workload) {
    WorkloadNeeds.require(workload, description());
  }

  /**
   * Returns the write concern that writes must name, if that of a Raft keyspace may be below a
   * majority. A strong read may miss such a write, and a failover may lose it.
   */
  public Optional<String> concern() {
    JsonNode description = description();
    boolean hasRaftLog =
        Stream.of(RaftStrategy.values())
            .anyMatch(each -> each.strategy().equals(description.path("strategy").asText()));
    return hasRaftLog && !MAJORITIES.contains(description.path("w").asText())
        ? Optional.of("majority")
        : Optional.empty();
  }

  public boolean hasEntities() {
    return !name.equals(DEFAULT)
        && KeyspaceContent.of(description().path(KeyspaceContent.OPTION).asText())
            == KeyspaceContent.ENTITIES;
  }

  /** How it treats writes. */
  public Workload.Writes writes() {
    if (name.equals(DEFAULT)) return Workload.Writes.ORDERED;
    return switch (description().path("conflicts").asText("")) {
      case "siblings" -> Workload.Writes.SIBLINGS;
      case "lww" -> Workload.Writes.LATEST;
      default -> Workload.Writes.ORDERED;
    };
  }

  /** The node that leads it, or its first partition; empty if no node says so. */
  Optional<ClusterNode> leader() {
    if (name.equals(DEFAULT))
      return ClusterSnapshot.of(cluster).leader().map(ClusterSnapshot.Finding::node);
    try {
      String leader = description().at("/groups/0/leader").asText("");
      return cluster.nodes().stream().filter(node -> node.id().equals(leader)).findFirst();
    } catch (Failure unavailable) {
      return Optional.empty();
    }
  }

  /**
   * Returns where its keys are now.
   *
   * @throws Failure if there is no such keyspace, or no node answers
   */
  Placement placement() {
    JsonNode description = description();
    return new Placement(
        Partitioning.of(description.path(Partitioning.OPTION).asText()),
        description.path("groups").valueStream().map(this::members).toList());
  }

  private List<ClusterNode> members(JsonNode group) {
    List<String> ids = group.path("members").valueStream().map(JsonNode::asText).toList();
    return cluster.nodes().stream().filter(node -> ids.contains(node.id())).toList();
  }

  private JsonNode description() {
    return description(ClusterSnapshot.running(cluster));
  }

  private JsonNode description(List<ClusterNode> nodes) {
    String path = "/v1/keyspaces/" + KeyPath.segmentOf(name);
    ClusterClient.Reply reply = new ClusterClient(nodes).read(path);
    HttpAnswer answer = reply.answer();
    // A node that lacks the plug-in of the keyspace offers nothing.
    JsonNode features = answer.json().path("features");
    if (features.isArray() && features.isEmpty()) {
      if (nodes.size() > 1)
        return description(nodes.stream().filter(node -> !node.equals(reply.node())).toList());
      throw Failure.unavailable("no node that runs has the plug-in of the keyspace " + name);
    }
    if (answer.ok()) return answer.json();
    ExitCode code = answer.status() == 404 ? ExitCode.NOT_FOUND : ExitCode.UNAVAILABLE;
    throw Failure.of(code, "the keyspace " + name + ": " + answer.error());
  }
}
