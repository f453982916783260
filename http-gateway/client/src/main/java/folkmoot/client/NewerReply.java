package folkmoot.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.Optional;

/** Finds a field that older code expects in a reply, and that newer code has renamed or removed. */
final class NewerReply {
  private NewerReply() {}

  /**
   * Jackson fills a missing field with null, 0 or false. That is right only if the class leaves
   * such a value out when it is written, so the value that was read is written again and compared.
   */
  static Optional<String> missingField(Values values, Object read, String received) {
    return missingField(
        values.read(values.unchecked(read), JsonNode.class), values.read(received, JsonNode.class));
  }

  private static Optional<String> missingField(JsonNode read, JsonNode received) {
    for (int index = 0; read.isArray() && index < read.size(); index++) {
      Optional<String> missing = missingField(read.get(index), received.path(index));
      if (missing.isPresent()) return missing;
    }
    if (!received.isObject()) return Optional.empty();
    for (Map.Entry<String, JsonNode> field : read.properties()) {
      if (!received.has(field.getKey()) && isDefault(field.getValue()))
        return Optional.of(field.getKey());
      Optional<String> missing = missingField(field.getValue(), received.path(field.getKey()));
      if (missing.isPresent()) return missing;
    }
    return Optional.empty();
  }

  private static boolean isDefault(JsonNode value) {
    return value.isNull() || ((value.isNumber() || value.isBoolean()) && value.asDouble() == 0);
  }
}
