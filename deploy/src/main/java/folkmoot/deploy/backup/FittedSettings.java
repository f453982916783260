package folkmoot.deploy.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.protocol.catalog.KeyspaceContent;
import folkmoot.protocol.catalog.Partitioning;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Fits the settings of a keyspace to the nodes of another cluster. Partitions stay, so keys that
 * shared a transaction still do.
 */
final class FittedSettings {
  private static final int USUAL_REPLICAS = 3;
  private static final int LEAST_PBFT_REPLICAS = 4;

  private FittedSettings() {}

  /**
   * @param notes gets a sentence for each change
   */
  static ObjectNode of(String name, ObjectNode stored, List<String> nodes, Consumer<String> notes) {
    ObjectNode settings = stored.deepCopy();
    String strategy = settings.path("strategy").asText();
    if (strategy.equals("crdt")) return settings.retain("strategy");
    List<String> members = new ArrayList<>();
    settings.path("members").forEach(member -> members.add(member.asText()));
    if (!nodes.containsAll(members)) {
      notes.accept(
          name
              + " may be on any node, since this cluster does not have all of "
              + String.join(", ", members));
      settings.remove("members");
      members.clear();
    }
    int eligible = members.isEmpty() ? nodes.size() : members.size();
    int before = settings.path("replicas").asInt();
    int replicas = Math.min(before, eligible);
    if (strategy.equals("pbft")) {
      if (replicas < LEAST_PBFT_REPLICAS)
        throw Failure.of(
            ExitCode.PRECONDITION,
            name
                + " needs 4 nodes for pbft, and there are "
                + eligible
                + ": add nodes, or make it a raft keyspace first with `moot keyspace create "
                + name
                + "`");
      replicas -= (replicas - 1) % 3;
    }
    if (replicas < before)
      notes.accept(name + " gets replicas=" + replicas + " instead of " + before);
    if (replicas < Math.min(USUAL_REPLICAS, eligible) && !strategy.equals("single"))
      notes.accept(
          name + " keeps replicas=" + replicas + "; for more, create it before the restore");
    for (String level : List.of("w", "r")) {
      String asked = settings.path(level).asText();
      if (copies(asked) <= replicas) continue;
      notes.accept(name + " gets " + level + "=" + replicas + " instead of " + asked);
      settings.put(level, Integer.toString(replicas));
    }
    return settings.put("replicas", replicas);
  }

  /** Returns 0 for a level that follows the number of copies. */
  private static int copies(String level) {
    return level.matches("[0-9]{1,9}")
        ? Integer.parseInt(level)
        : List.of("one", "two", "three").indexOf(level) + 1;
  }

  /** Gives {@code notes} a sentence for each setting in which a keyspace that exists differs. */
  static void nameDifferences(
      String name, ObjectNode stored, JsonNode existing, Consumer<String> notes) {
    // A backup has only the settings that were chosen.
    ObjectNode all = stored.deepCopy();
    all.putIfAbsent(Partitioning.OPTION, all.textNode(Partitioning.KEY.label()));
    if (all.path("strategy").asText().equals("raft"))
      all.putIfAbsent("w", all.textNode("majority"));
    for (Map.Entry<String, JsonNode> setting : all.properties()) {
      String wanted = text(setting.getValue());
      JsonNode found = existing.path(setting.getKey());
      if (found.isMissingNode() || wanted.equals(text(found))) continue;
      notes.accept(
          String.format(
              Locale.ROOT,
              "%s exists, and keeps %s=%s instead of %s as in the backup",
              name,
              setting.getKey(),
              text(found),
              wanted));
    }
  }

  private static String text(JsonNode value) {
    return value.isValueNode() ? value.asText() : value.toString();
  }

  /** Refuses a keyspace that exists with settings under which the records would not fit. */
  static void requireCompatible(String name, ObjectNode stored, JsonNode existing) {
    KeyspaceContent content = KeyspaceContent.of(stored.path(KeyspaceContent.OPTION).asText());
    boolean hasOtherPartitions =
        stored.path("partitions").asInt() != existing.path("partitions").asInt();
    // Each partition counts its own positions.
    if (content != KeyspaceContent.of(existing.path(KeyspaceContent.OPTION).asText())
        || (content != KeyspaceContent.KEYS && hasOtherPartitions))
      throw Failure.of(
          ExitCode.PRECONDITION,
          name
              + " exists, but not with content="
              + content.label()
              + " and partitions="
              + stored.path("partitions")
              + " as in the backup: drop it, or restore under another name");
    String field = "conflicts";
    if (stored.has(field) && !stored.get(field).equals(existing.get(field)))
      throw Failure.of(
          ExitCode.PRECONDITION,
          name
              + " exists, but not with "
              + field
              + "="
              + stored.get(field)
              + " as in the backup: drop it, or restore under another name");
  }
}
