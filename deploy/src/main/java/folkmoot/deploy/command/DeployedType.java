package folkmoot.deploy.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.Optional;

/** Reads one type of the answer to {@code GET /entity-types}. An unknown type has version 0. */
record DeployedType(JsonNode json) {
  static DeployedType in(JsonNode answer, String name) {
    for (JsonNode type : answer.path("types"))
      if (type.path("name").asText().equals(name)) return new DeployedType(type);
    return new DeployedType(MissingNode.getInstance());
  }

  int newestVersion() {
    return json.path("nodes").findValues("version").stream()
        .mapToInt(JsonNode::asInt)
        .max()
        .orElse(0);
  }

  /** Says why older code may still need the older states. */
  Optional<String> obstacleToMigration() {
    if (json.hasNonNull("pin")) return Optional.of("it is pinned; use `moot entity unpin` first");
    for (JsonNode node : json.path("nodes"))
      if (node.path("version").asInt() < newestVersion())
        return Optional.of(node.path("id").asText() + " has older code; update it first");
    return Optional.ofNullable(json.path("stuck").get(0))
        .map(node -> node.asText() + " is stuck or stopping, so its version is unknown");
  }
}
