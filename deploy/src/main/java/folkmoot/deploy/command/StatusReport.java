package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.client.ClusterSnapshot;
import folkmoot.deploy.client.ClusterSnapshot.Finding;
import folkmoot.deploy.client.Warnings;
import folkmoot.deploy.terminal.Table;
import folkmoot.deploy.terminal.Terminal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** A look at the cluster, for people and for scripts. */
final class StatusReport {
  private static final List<String> COPIED =
      List.of(
          "term",
          "leaderId",
          "commitIndex",
          "appliedIndex",
          "totalKeys",
          "canLoseMoreNodes",
          "region",
          "datacenter",
          "release",
          "commit",
          "level",
          "format");

  private StatusReport() {}

  /** Where everything is. */
  static Table placeTable(ClusterSnapshot clusterSnapshot) {
    Table table = new Table("NODE", "URL", "ROLE", "PID", "DATA");
    for (Finding each : clusterSnapshot.findings()) {
      table.row(each.node().id(), each.node().url(), each.role(), pid(each), each.node().data());
    }
    return table;
  }

  /** How everything is. */
  static Table stateTable(ClusterSnapshot clusterSnapshot) {
    Table table =
        new Table(
            "NODE",
            "URL",
            "ROLE",
            "TERM",
            "LEADER",
            "COMMIT",
            "APPLIED",
            "KEYS",
            "CAN LOSE",
            "PID",
            "RELEASE",
            "LEVEL",
            "STATE");
    for (Finding each : clusterSnapshot.findings()) {
      table.row(
          each.node().id(),
          each.node().url(),
          each.role(),
          text(each, "term"),
          text(each, "leaderId"),
          text(each, "commitIndex"),
          text(each, "appliedIndex"),
          text(each, "totalKeys"),
          text(each, "canLoseMoreNodes"),
          pid(each),
          release(each),
          text(each, "level"),
          state(each));
    }
    return table;
  }

  /**
   * Returns the format of the cluster, unless no node tells it. A node may lag behind, so the
   * highest format and the weakest hold count. Only a hold of nodes that are down counts whoever
   * tells it: a node that has not heard them raises nothing.
   */
  static Optional<ObjectNode> format(ClusterSnapshot clusterSnapshot) {
    List<JsonNode> told =
        clusterSnapshot.findings().stream()
            .map(finding -> finding.status().path("format"))
            .filter(format -> format.path("inUse").isInt())
            .toList();
    int inUse = told.stream().mapToInt(format -> format.get("inUse").asInt()).max().orElse(0);
    Comparator<JsonNode> weakness =
        Comparator.comparingInt(format -> format.path("heldAt").asInt(Integer.MAX_VALUE));
    return told.stream()
        .filter(format -> isHeldBySilentNode(format, clusterSnapshot))
        .max(weakness)
        .or(() -> told.stream().max(weakness))
        .map(weakest -> withFormatInUse(weakest.deepCopy(), inUse));
  }

  private static boolean isHeldBySilentNode(JsonNode format, ClusterSnapshot clusterSnapshot) {
    List<String> answering =
        clusterSnapshot.findings().stream()
            .map(finding -> finding.status().path("nodeId").asText())
            .toList();
    for (JsonNode holder : format.path("heldBy"))
      if (!answering.contains(holder.asText())) return true;
    return false;
  }

  private static ObjectNode withFormatInUse(ObjectNode format, int inUse) {
    JsonNode heldAt = format.path("heldAt");
    if (heldAt.isInt()) format.put("wayBackOpen", inUse <= heldAt.asInt());
    return format.put("inUse", inUse);
  }

  /** Says whether the way back to an older release is open. */
  static String formatLine(JsonNode format) {
    String inUse = "format " + format.path("inUse").asInt() + " is in use";
    if (!format.path("heldAt").isInt())
      return inUse + " and not held: it rises when all nodes know a newer one";
    return String.format(
        Locale.ROOT,
        "%1$s, held at %2$d by %3$s: the way back to a release of format %2$d is %4$s",
        inUse,
        format.path("heldAt").asInt(),
        words(format.path("heldBy")),
        format.path("wayBackOpen").asBoolean() ? "open" : "closed");
  }

  /** A line for each node that is not ready, for each repair, and for each fault in force. */
  static List<String> lines(Warnings warnings) {
    List<String> lines = new ArrayList<>();
    warnings.notReady().forEach((id, reason) -> lines.add(id + " is not ready: " + reason));
    warnings
        .repairs()
        .values()
        .forEach(repair -> lines.add(Terminal.plain(repair.path("text").asText())));
    warnings.faults().values().forEach(fault -> lines.add(line(fault)));
    if (warnings.clusters().size() > 1) {
      lines.add("these nodes are not one cluster:");
      warnings
          .clusters()
          .forEach((id, nodes) ->
              lines.add(Terminal.plain("  " + String.join(", ", nodes) + " in cluster " + id)));
    }
    return lines;
  }

  private static String line(ObjectNode fault) {
    List<String> groups = new ArrayList<>();
    fault.path("groups").forEach(group -> groups.add(words(group)));
    return String.format(
        Locale.ROOT,
        "fault %s: %s %s%s, %.0f s left, in force on %s",
        fault.path("id").asText(),
        fault.path("kind").asText(),
        groups.isEmpty() ? "of all" : String.join(" / ", groups),
        fault.path("oneWay").asBoolean() ? ", one way" : "",
        fault.path("remainingSeconds").asDouble(),
        words(fault.path("on")));
  }

  private static String words(JsonNode list) {
    List<String> words = new ArrayList<>();
    list.forEach(word -> words.add(word.asText()));
    return String.join(",", words);
  }

  /** Everything, as API.md has it and more, and what is out of the ordinary. */
  static ObjectNode json(ClusterSnapshot clusterSnapshot, Warnings warnings) {
    ObjectNode root = json(clusterSnapshot);
    for (JsonNode node : root.get("nodes")) {
      String reason = warnings.notReady().get(node.get("id").asText());
      if (reason != null) ((ObjectNode) node).put("notReady", reason);
    }
    warnings.clusters().keySet().forEach(root.putArray("clusterIds")::add);
    root.set("format", format(clusterSnapshot).orElse(null));
    root.putArray("repairs").addAll(warnings.repairs().values());
    root.putArray("faults").addAll(warnings.faults().values());
    return root;
  }

  /** Everything, as API.md has it and more. */
  static ObjectNode json(ClusterSnapshot clusterSnapshot) {
    ObjectNode root = MootCommand.object();
    ArrayNode nodes = root.putArray("nodes");
    clusterSnapshot.findings().forEach(finding -> add(nodes, finding));
    root.put("leader", clusterSnapshot.leader().map(leader -> leader.node().id()).orElse(null));
    root.put("answering", clusterSnapshot.findings().stream().filter(Finding::answers).count());
    root.set(
        "canLoseMoreNodes",
        clusterSnapshot
            .leader()
            .map(leader -> leader.status().get("canLoseMoreNodes"))
            .orElse(null));
    return root;
  }

  private static void add(ArrayNode nodes, Finding finding) {
    ObjectNode node =
        nodes
            .addObject()
            .put("id", finding.node().id())
            .put("url", finding.node().url())
            .put("role", finding.role())
            .put("pid", finding.pid().orElse(null))
            .put("data", finding.node().data().toString())
            .put("state", finding.state().label());
    if (!finding.problem().isEmpty()) node.put("problem", finding.problem());
    for (String field : COPIED) {
      JsonNode value = finding.status().get(field);
      if (value != null) node.set(field, value);
    }
  }

  /** Joins the version and the commit into one word, so that scripts find the same columns. */
  private static String release(Finding finding) {
    String commit = text(finding, "commit");
    return text(finding, "release")
        + (commit.matches("[0-9a-f]{8,}") ? "+" + commit.substring(0, 8) : "");
  }

  private static String state(Finding finding) {
    boolean silent =
        finding.state() == folkmoot.deploy.cluster.NodeProcess.State.RUNNING && !finding.answers();
    return silent ? "running, silent" : finding.state().label();
  }

  private static String pid(Finding finding) {
    return finding.pid().map(String::valueOf).orElse("");
  }

  private static String text(Finding finding, String field) {
    return finding.status().path(field).asText("").replace("null", "");
  }
}
