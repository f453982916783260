package folkmoot.protocol.data;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Names a part of a JSON value (RFC 6901). */
public record JsonPointer(List<String> segments) {
  /** Returns none for a malformed text, and for the pointer to the whole value. */
  public static Optional<JsonPointer> parse(String text) {
    if (!text.startsWith("/")
        || text.replace("~0", "").replace("~1", "").contains("~")
        || text.contains("~~")) return Optional.empty();
    return Optional.of(
        new JsonPointer(
            Stream.of(text.substring(1).split("/", -1))
                .map(segment -> segment.replace("~1", "/").replace("~0", "~"))
                .toList()));
  }

  public Optional<JsonValue> find(JsonValue root) {
    JsonValue value = root;
    for (String segment : segments) {
      if (value instanceof JsonValue.Fields object) value = object.values().get(segment);
      else if (value instanceof JsonValue.Items list
          && segment.matches("0|[1-9][0-9]{0,8}")
          && Integer.parseInt(segment) < list.values().size())
        value = list.values().get(Integer.parseInt(segment));
      else return Optional.empty();
    }
    return Optional.ofNullable(value);
  }
}
