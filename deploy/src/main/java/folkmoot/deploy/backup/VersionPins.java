package folkmoot.deploy.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.client.KeyPath;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Reads and sets the version pins of a keyspace of entities. */
record VersionPins(ClusterAccess cluster, String keyspace) {
  List<Manifest.Pin> read() {
    List<Manifest.Pin> pins = new ArrayList<>();
    for (JsonNode type : cluster.json(keyspace, path()).path("types")) {
      if (!type.hasNonNull("pin")) continue;
      List<Integer> except = new ArrayList<>();
      type.at("/pin/except").forEach(partition -> except.add(partition.asInt()));
      int version = type.at("/pin/version").asInt();
      pins.add(new Manifest.Pin(keyspace, type.path("name").asText(), version, except));
    }
    return pins;
  }

  /**
   * Returns the pins of a backup that a keyspace which exists still lacks. It keeps its own.
   *
   * @param notes gets a sentence for each pin that differs
   */
  List<Manifest.Pin> missing(List<Manifest.Pin> wanted, JsonNode settings, Consumer<String> notes) {
    if (wanted.isEmpty()) return wanted;
    if (settings.path("strategy").asText().equals("pbft"))
      throw Failure.of(
          ExitCode.PRECONDITION,
          keyspace
              + " exists as a pbft keyspace, which cannot take the version pins of the backup: drop it, or restore under another name");
    List<Manifest.Pin> missing = new ArrayList<>(wanted);
    for (Manifest.Pin own : read())
      for (Manifest.Pin pin : wanted) {
        if (!pin.type().equals(own.type())) continue;
        missing.remove(pin);
        if (pin.version() != own.version() || !pin.except().equals(own.except()))
          notes.accept(
              keyspace
                  + " exists, and keeps its pin of "
                  + own.type()
                  + " instead of "
                  + json(pin)
                  + " as in the backup");
      }
    return missing;
  }

  /** Sets a pin even if its code is not deployed yet. Its entities then wait for that code. */
  void set(Manifest.Pin pin) {
    String path = path() + "/" + KeyPath.segmentOf(pin.type()) + "/pin?force=true";
    ClusterAccess.requireOk(
        keyspace, cluster.write(keyspace, "PUT", path, json(pin).getBytes(UTF_8)));
  }

  private static String json(Manifest.Pin pin) {
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("version", pin.version());
    pin.except().forEach(json.putArray("except")::add);
    return json.toString();
  }

  private String path() {
    return ClusterAccess.path(keyspace) + "/entity-types";
  }
}
