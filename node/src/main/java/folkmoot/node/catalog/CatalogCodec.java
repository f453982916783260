package folkmoot.node.catalog;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.protocol.Invariants;
import folkmoot.protocol.Release;
import folkmoot.protocol.catalog.Ancestry;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.FormerNames;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.catalog.NodeKey;
import folkmoot.protocol.catalog.VersionPin;
import folkmoot.protocol.membership.DiskAssignments;
import folkmoot.protocol.raft.Voter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Encodes the catalog as a JSON object with {@code format}, {@code created}, {@code seal}, {@code
 * disks}, {@code level}, {@code keys} and {@code keyspaces}. A keyspace has its settings and, in
 * {@code placement}, the members of each partition as {@code [node id, disk id]}.
 *
 * <p>{@code formerNames} and a keyspace's {@code versionBase}, {@code sizing}, {@code pins}, {@code
 * even} and {@code next} are absent while they say nothing.
 *
 * <p>Later releases may add fields and strategies to this format. A node keeps fields that it does
 * not know: it writes a catalog on top of the one that it has read. Every release gives each
 * keyspace a {@code name}, {@code number}, {@code strategy}, {@code replicas}, {@code members} and
 * {@code placement}.
 *
 * <p>The first change of the membership writes format 2, see {@link TopologyCodec}.
 */
public final class CatalogCodec {
  private static final int FORMAT = 1;
  private static final int FORMAT_WITH_TOPOLOGY = 2;
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final byte[] EMPTY = "{}".getBytes(StandardCharsets.UTF_8);

  private CatalogCodec() {}

  /** A catalog that replaces none. */
  public static byte[] encode(Catalog catalog) {
    return encode(catalog, EMPTY);
  }

  /**
   * A catalog that replaces another one.
   *
   * @param before the catalog from which it was made, as it was read
   */
  static byte[] encode(Catalog catalog, byte[] before) {
    try {
      ObjectNode root = (ObjectNode) JSON.readTree(before);
      SortedMap<Long, JsonNode> known = new TreeMap<>();
      root.path("keyspaces").forEach(each -> known.put(each.required("number").asLong(), each));
      root.put("format", catalog.topology().isPresent() ? FORMAT_WITH_TOPOLOGY : FORMAT);
      catalog
          .topology()
          .ifPresent(nodes -> TopologyCodec.write(nodes, root.withObject("/topology")));
      root.put("created", catalog.created());
      catalog.seal().ifPresent(seal -> root.put("seal", seal));
      write(catalog.disks(), root.withObject("/disks"));
      root.put("level", catalog.level());
      if (!catalog.keys().isEmpty()) write(catalog.keys(), root.withObject("/keys"));
      SortedSet<String> former = catalog.formerNames().names();
      if (!former.isEmpty()) former.forEach(root.putArray("formerNames")::add);
      ArrayNode keyspaces = root.putArray("keyspaces");
      for (Keyspace keyspace : catalog.keyspaces().values()) {
        JsonNode entry = known.get(keyspace.number());
        keyspaces.add(withChanges(keyspace, entry == null ? entry(keyspace) : (ObjectNode) entry));
      }
      return JSON.writeValueAsBytes(root);
    } catch (IOException impossible) {
      throw new UncheckedIOException("the catalog is no JSON", impossible);
    }
  }

  private static void write(DiskAssignments disks, ObjectNode json) {
    json.put("decisions", disks.decisions());
    ObjectNode byNode = json.putObject("byNode");
    disks.byNode().forEach(byNode::put);
  }

  /** The key of a disk never changes: its entry stays as it was read. */
  private static void write(SortedMap<String, NodeKey> keys, ObjectNode json) {
    keys.forEach((nodeId, key) -> {
      if (json.path(nodeId).path("diskId").asText().equals(key.diskId())) return;
      json.putObject(nodeId).put("diskId", key.diskId()).put("publicKey", key.publicKey());
    });
  }

  private static ObjectNode entry(Keyspace keyspace) {
    KeyspaceSettings settings = keyspace.settings();
    ObjectNode json = JSON.createObjectNode();
    json.put("name", keyspace.name());
    json.put("number", keyspace.number());
    long versionBase = keyspace.groups().get(0).versionBase();
    if (versionBase > 0) json.put("versionBase", versionBase);
    json.put("strategy", settings.strategy().toUpperCase(Locale.ROOT));
    write(settings, json);
    ArrayNode placement = json.putArray("placement");
    for (Keyspace.Group group : keyspace.groups())
      TopologyCodec.write(group.founders(), placement.addArray());
    return json;
  }

  private static void write(KeyspaceSettings settings, ObjectNode json) {
    json.put("replicas", settings.replicas());
    settings.concern().ifPresent(concern -> json.put("w", concern));
    if (!settings.options().isEmpty())
      settings.options().forEach(json.withObjectProperty("options")::put);
    settings.members().forEach(json.putArray("members")::add);
  }

  private static ObjectNode withChanges(Keyspace keyspace, ObjectNode json) {
    write(keyspace.settings(), json);
    if (keyspace.isEven()) json.put("even", true);
    SplitCodec.write(keyspace.splits(), json);
    json.remove(List.of("sizing", "next", "pins"));
    for (Map.Entry<String, VersionPin> each : keyspace.pins().entrySet()) {
      ObjectNode pin = json.withObjectProperty("pins").putObject(each.getKey());
      pin.put("version", each.getValue().version()).put("partitions", each.getValue().partitions());
      each.getValue().except().forEach(pin.putArray("except")::add);
    }
    if (keyspace.sizing() != Keyspace.Sizing.usualOf(keyspace.name()))
      json.put("sizing", keyspace.sizing().name());
    keyspace.next().ifPresent(next -> write(next, json.putObject("next")));
    for (Keyspace.Group group : keyspace.groups())
      if (group.revision() > 0)
        TopologyCodec.write(
            group, json.withObjectProperty("groups").withObjectProperty(group.id()));
    return json;
  }

  /** A catalog that was encoded here; of a later format, this node must not go on. */
  public static Catalog decode(byte[] bytes) {
    try {
      JsonNode root = JSON.readTree(bytes);
      int level = root.path("level").asInt(1);
      if (level > Release.LEVEL) throw new ReleaseTooOldException(level);
      int format = root.required("format").asInt();
      Invariants.check(
          format == FORMAT || format == FORMAT_WITH_TOPOLOGY,
          "the catalog is in format %s, not 1 or 2",
          format);
      SortedMap<String, Keyspace> keyspaces = new TreeMap<>();
      for (JsonNode each : root.required("keyspaces")) {
        Keyspace keyspace = new Ancestry(keyspace(each).with(SplitCodec.read(each))).withSeals();
        keyspace = keyspace.withEven(each.path("even").asBoolean());
        keyspaces.put(keyspace.name(), keyspace.withPins(pins(each.path("pins"))));
      }
      return new Catalog(
          root.required("created").asLong(),
          Optional.ofNullable(root.get("seal")).map(JsonNode::asText),
          disks(root.path("disks")),
          level,
          keys(root.path("keys")),
          keyspaces,
          Optional.ofNullable(root.get("topology")).map(TopologyCodec::topology),
          new FormerNames(names(root.path("formerNames"))));
    } catch (IOException impossible) {
      throw new UncheckedIOException("the catalog is no JSON", impossible);
    }
  }

  /** A catalog from before the first {@code moot node replace} has none. */
  private static DiskAssignments disks(JsonNode from) {
    if (from.isMissingNode()) return DiskAssignments.NONE;
    return new DiskAssignments(from.required("decisions").asLong(), texts(from.required("byNode")));
  }

  private static SortedMap<String, NodeKey> keys(JsonNode from) {
    SortedMap<String, NodeKey> keys = new TreeMap<>();
    for (Map.Entry<String, JsonNode> each : from.properties()) {
      JsonNode key = each.getValue();
      keys.put(
          each.getKey(),
          new NodeKey(key.required("diskId").asText(), key.required("publicKey").asText()));
    }
    return keys;
  }

  private static SortedMap<String, VersionPin> pins(JsonNode from) {
    SortedMap<String, VersionPin> pins = new TreeMap<>();
    for (Map.Entry<String, JsonNode> each : from.properties()) {
      JsonNode pin = each.getValue();
      SortedSet<Integer> except = new TreeSet<>();
      pin.required("except").forEach(partition -> except.add(partition.asInt()));
      int partitions = pin.required("partitions").asInt();
      pins.put(each.getKey(), new VersionPin(pin.required("version").asInt(), except, partitions));
    }
    return pins;
  }

  private static SortedMap<String, String> texts(JsonNode from) {
    SortedMap<String, String> texts = new TreeMap<>();
    from.properties().forEach(each -> texts.put(each.getKey(), each.getValue().asText()));
    return texts;
  }

  private static SortedSet<String> names(JsonNode from) {
    SortedSet<String> names = new TreeSet<>();
    from.forEach(name -> names.add(name.asText()));
    return names;
  }

  private static Keyspace keyspace(JsonNode from) {

    List<SortedSet<Voter>> placement = new ArrayList<>();
    for (JsonNode partition : from.required("placement"))
      placement.add(TopologyCodec.voters(partition));
    String strategy = from.required("strategy").asText().toLowerCase(Locale.ROOT);
    KeyspaceSettings settings = settings(from, strategy, placement.size());
    Keyspace created =
        Keyspace.of(
                from.required("name").asText(),
                from.required("number").asLong(),
                settings,
                placement)
            .startingAt(from.path("versionBase").asLong());
    return new Keyspace(
        created.name(),
        created.number(),
        settings,
        created.groups().stream()
            .map(group -> TopologyCodec.changed(group, from.path("groups").path(group.id())))
            .toList(),
        Keyspace.Sizing.valueOf(from.path("sizing").asText(created.sizing().name())),
        Optional.ofNullable(from.get("next"))
            .map(next -> settings(next, strategy, placement.size())));
  }

  private static KeyspaceSettings settings(JsonNode from, String strategy, int partitions) {
    return new KeyspaceSettings(
        strategy,
        from.required("replicas").asInt(),
        partitions,
        names(from.required("members")),
        Optional.ofNullable(from.get("w")).map(JsonNode::asText),
        texts(from.path("options")));
  }
}
