package folkmoot.protocol.quorum;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.protocol.data.JsonValue;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Applies a JSON Merge Patch (RFC 7396) below the top level, and marks such a patch for the way to
 * its coordinator.
 *
 * <p>An older coordinator ignores unknown parameters, and takes an unknown verb for a deletion. But
 * it refuses a body that is no JSON object. So the mark is a first byte that no JSON has.
 */
public final class MergePatch {
  /** Older coordinators refuse a marked patch with these words, and later ones never do. */
  public static final String OLDER_REFUSAL =
      "A value of this keyspace must be a JSON object with at most 128 fields";

  private static final byte MARK = '~';

  private MergePatch() {}

  /** Marks a valid patch that has a nested object. All releases treat any other one alike. */
  public static byte[] markIfNested(byte[] json) {
    if (!(JsonValue.parse(json).orElse(null) instanceof JsonValue.Fields patch)
        || patch.values().size() > FieldRule.MAX_FIELDS
        || patch.values().values().stream().noneMatch(JsonValue.Fields.class::isInstance))
      return json;
    return ByteBuffer.allocate(1 + json.length).put(MARK).put(json).array();
  }

  public static boolean isMarked(byte[] body) {
    return body.length > 0 && body[0] == MARK;
  }

  public static byte[] withoutMark(byte[] body) {
    return isMarked(body) ? Arrays.copyOfRange(body, 1, body.length) : body;
  }

  /** Returns the new value of each top-level field that a patch names. A JSON null removes one. */
  public static SortedMap<String, byte[]> changedFields(
      SortedMap<String, byte[]> object, byte[] patch) {
    SortedMap<String, byte[]> fields = FieldRule.parse(patch).orElseThrow();
    fields.replaceAll(
        (name, change) -> {
          JsonValue before =
              Optional.ofNullable(object.get(name))
                  .flatMap(JsonValue::parse)
                  .orElse(JsonValue.Null.NULL);
          return apply(before, JsonValue.parse(change).orElseThrow()).text().getBytes(UTF_8);
        });
    return fields;
  }

  private static JsonValue apply(JsonValue target, JsonValue patch) {
    if (!(patch instanceof JsonValue.Fields changes)) return patch;
    SortedMap<String, JsonValue> result = new TreeMap<>();
    if (target instanceof JsonValue.Fields object) result.putAll(object.values());
    for (Map.Entry<String, JsonValue> change : changes.values().entrySet()) {
      String name = change.getKey();
      if (change.getValue() instanceof JsonValue.Null) result.remove(name);
      else
        result.put(name, apply(result.getOrDefault(name, JsonValue.Null.NULL), change.getValue()));
    }
    return new JsonValue.Fields(result);
  }
}
