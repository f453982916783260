package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Reads the nodes and the moves in an answer of the cluster. */
record MemberList(JsonNode body) {
  private static final String LOST = "lost";
  private static final int NAMED_GROUPS = 3;

  /** Returns the state of a node; empty if it does not belong to the cluster. */
  Optional<String> stateOf(String id) {
    return all(body.path("nodes"))
        .filter(node -> node.path("id").asText().equals(id))
        .map(node -> node.path("state").asText())
        .findFirst();
  }

  /**
   * Tells whether nothing moves, and these nodes are gone.
   *
   * @throws Failure if only moves are left that cannot end
   */
  boolean isSettled(List<String> leaving) {
    if (!groups(false).isEmpty()) return false;
    if (groups(true).isEmpty()) return leaving.stream().allMatch(id -> stateOf(id).isEmpty());
    throw Failure.of(
            ExitCode.PRECONDITION, "these groups cannot move: " + String.join(", ", groups(true)))
        .because(
            List.of(
                "if they have too few nodes: `moot node add`",
                "if they have lost too many copies: `moot recover`, or `moot keyspace drop`"));
  }

  MemberList only(Predicate<String> groups) {
    ObjectNode some = body.deepCopy();
    all(body.path("moves"))
        .filter(move -> groups.test(move.path("group").asText()))
        .forEach(some.putArray("moves")::add);
    return new MemberList(some);
  }

  String progress() {
    List<String> groups = groups(false);
    if (groups.isEmpty()) return "all copies have moved";
    String named = String.join(", ", groups.stream().limit(NAMED_GROUPS).toList());
    int more = groups.size() - NAMED_GROUPS;
    return "moving "
        + named
        + (more > 0 ? " and " + more + " more" : "")
        + lackOfRoom().map(reason -> "; " + reason).orElse("");
  }

  private Optional<String> lackOfRoom() {
    List<String> full =
        all(body.path("moves"))
            .flatMap(move -> all(move.path("waitsForDiskSpaceAt")))
            .map(JsonNode::asText)
            .distinct()
            .toList();
    return full.isEmpty()
        ? Optional.empty()
        : Optional.of("copies wait for disk space at " + String.join(", ", full));
  }

  /** Describes the move whose new copy lacks most, if the answer tells that. */
  String busiest() {
    return all(body.path("moves"))
        .filter(move -> move.path("lag").asLong() > 0)
        .max(Comparator.comparingLong(move -> move.path("lag").asLong()))
        .map(move -> move.path("phase").asText() + ", " + move.path("lag").asLong() + " behind")
        .orElse("");
  }

  List<String> lines() {
    Table nodes = new Table("NODE", "STATE", "ADDRESS", "REGION", "DATACENTER", "DISK");
    for (String list : List.of("nodes", "spares"))
      for (JsonNode node : body.path(list))
        nodes.row(cells(node, "id", "state", "address", "region", "datacenter", "disk"));
    List<String> lines = new ArrayList<>(nodes.lines());
    if (body.path("moves").isEmpty()) return lines;
    Table moves = new Table("GROUP", "ADD", "REMOVE", "PHASE");
    for (JsonNode move : body.path("moves"))
      moves.row(cells(move, "group", "add", "remove", "phase"));
    lines.add("");
    lines.addAll(moves.lines());
    lackOfRoom().ifPresent(lines::add);
    return lines;
  }

  private List<String> groups(boolean lost) {
    return all(body.path("moves"))
        .filter(move -> move.path("phase").asText().equals(LOST) == lost)
        .map(move -> move.path("group").asText())
        .toList();
  }

  private static Object[] cells(JsonNode object, String... fields) {
    return Stream.of(fields)
        .map(object::path)
        .map(cell ->
            cell.isArray()
                ? String.join(",", all(cell).map(JsonNode::asText).toList())
                : cell.asText(""))
        .toArray();
  }

  private static Stream<JsonNode> all(JsonNode array) {
    return StreamSupport.stream(array.spliterator(), false);
  }
}
