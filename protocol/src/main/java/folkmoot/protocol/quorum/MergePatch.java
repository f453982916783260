package folkmoot.protocol.quorum;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.protocol.data.JsonValue;
import java.nio.ByteBuffer;
import java.util.Arrays;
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

  private static final byte MARK = '~';

  private MergePatch() {}

  /** Marks a valid patch that has a nested object. All releases treat any other one alike. */
  public static byte[] markIfNested(byte[] json) {
    SortedMap<String, String> patch = JsonValue.canonicalFields(json).orElseGet(TreeMap::new);
    if (patch.size() > FieldRule.MAX_FIELDS
        || patch.values().stream().noneMatch(value -> value.startsWith("{"))) return json;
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
    fields.replaceAll((name, change) -> {
      String before = object.containsKey(name) ? new String(object.get(name), UTF_8) : "null";
      return JsonValue.mergePatch(before, new String(change, UTF_8)).getBytes(UTF_8);
    });
    return fields;
  }
}
