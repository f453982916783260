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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The keyspace that is checked, as the nodes describe it. */
public record CheckedKeyspace(Cluster cluster, String name) {
  /** The keyspace that every cluster has. */
  public static final String DEFAULT = "default";

  /**
   * Returns what clients can ask for.
   *
   * @throws Failure if there is no such keyspace, or no node answers
   */
  public Offer offer() {
    JsonNode description = description();
    return new Offer(texts(description.path("readLevels")), texts(description.path("features")));
  }

  private static List<String> texts(JsonNode array) {
    List<String> texts = new ArrayList<>();
    array.forEach(each -> texts.add(each.asText()));
    return texts;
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
   * The nodes that have a copy of every key.
   *
   * @throws Failure if there is no such keyspace, or no node answers
   */
  List<ClusterNode> members() {
    if (name.equals(DEFAULT)) return cluster.nodes();
    JsonNode groups = description().path("groups");
    return cluster.nodes().stream().filter(node -> isInAll(groups, node.id())).toList();
  }

  private static boolean isInAll(JsonNode groups, String node) {
    for (JsonNode group : groups) {
      boolean isMember = false;
      for (JsonNode member : group.path("members")) isMember |= member.asText().equals(node);
      if (!isMember) return false;
    }
    return true;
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
