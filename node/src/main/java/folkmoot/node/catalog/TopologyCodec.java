package folkmoot.node.catalog;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.Move;
import folkmoot.protocol.catalog.NodeEntry;
import folkmoot.protocol.catalog.NodeLocation;
import folkmoot.protocol.catalog.Topology;
import folkmoot.protocol.raft.Voter;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Encodes what format 2 adds to the catalog.
 *
 * <p>{@code topology} has a {@code revision}, the {@code nodes} by id, and the group {@code system}
 * with its {@code founders}. A keyspace has {@code groups}: those that have changed, by id. Each
 * has a {@code revision}, its {@code members}, and a {@code move} while it moves.
 */
final class TopologyCodec {
  private TopologyCodec() {}

  static void write(Topology topology, ObjectNode json) {
    json.put("revision", topology.revision());
    ObjectNode nodes = json.withObjectProperty("nodes").retain(topology.nodes().keySet());
    topology
        .nodes()
        .forEach((nodeId, node) ->
            nodes
                .withObjectProperty(nodeId)
                .put("diskId", node.disk().diskId())
                .put("address", node.address())
                .put("region", node.location().region())
                .put("datacenter", node.location().datacenter())
                .put("state", node.state().name()));
    ObjectNode system = json.withObjectProperty("system");
    write(topology.system().founders(), system.putArray("founders"));
    write(topology.system(), system);
  }

  static void write(Keyspace.Group group, ObjectNode json) {
    json.put("revision", group.revision());
    write(group.members(), json.putArray("members"));
    if (group.move().isEmpty()) {
      json.remove("move");
      return;
    }
    Move move = group.move().get();
    ObjectNode moving = json.withObjectProperty("move").put("step", move.step());
    write(move.from(), moving.putArray("from"));
    write(move.leaving(), moving.putArray("leaving"));
    move.lost().forEach(moving.putArray("lost")::add);
  }

  static void write(SortedSet<Voter> voters, ArrayNode json) {
    for (Voter voter : voters) json.addArray().add(voter.nodeId()).add(voter.diskId());
  }

  static Topology topology(JsonNode json) {
    SortedMap<String, NodeEntry> nodes = new TreeMap<>();
    for (Map.Entry<String, JsonNode> each : json.required("nodes").properties()) {
      JsonNode node = each.getValue();
      NodeLocation location =
          new NodeLocation(
              new Voter(each.getKey(), node.required("diskId").asText()),
              node.required("region").asText(),
              node.required("datacenter").asText());
      nodes.put(
          each.getKey(),
          new NodeEntry(
              location,
              node.required("address").asText(),
              NodeEntry.State.valueOf(node.required("state").asText())));
    }
    JsonNode system = json.required("system");
    return new Topology(
        json.required("revision").asLong(),
        nodes,
        changed(new Keyspace.Group(Keyspace.SYSTEM, voters(system.required("founders"))), system));
  }

  /**
   * Returns a group with its changes since its creation; {@code json} is missing if there are none.
   */
  static Keyspace.Group changed(Keyspace.Group created, JsonNode json) {
    if (json.isMissingNode()) return created;
    return new Keyspace.Group(
        created.id(),
        created.founders(),
        json.required("revision").asLong(),
        voters(json.required("members")),
        Optional.ofNullable(json.get("move")).map(TopologyCodec::move),
        created.versionBase());
  }

  private static Move move(JsonNode json) {
    SortedSet<String> lost = new TreeSet<>();
    json.required("lost").forEach(nodeId -> lost.add(nodeId.asText()));
    return new Move(
        voters(json.required("from")),
        voters(json.required("leaving")),
        lost,
        json.required("step").asInt());
  }

  static SortedSet<Voter> voters(JsonNode json) {
    SortedSet<Voter> voters = new TreeSet<>();
    for (JsonNode voter : json)
      voters.add(new Voter(voter.required(0).asText(), voter.required(1).asText()));
    return voters;
  }
}
