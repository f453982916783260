package folkmoot.entity.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Iterator;
import java.util.Optional;

/** Finds a field that a migration has left out, although the old state and the class have it. */
final class LostFields {
  private LostFields() {}

  /**
   * Returns the path of the first such field whose value has changed by that.
   *
   * @param read the JSON of the object that was read from the migrated state
   */
  static Optional<String> first(JsonNode old, JsonNode migrated, JsonNode read) {
    if (old.isArray() && migrated.isArray())
      for (int at = 0; at < Math.min(old.size(), migrated.size()); at++) {
        Optional<String> inner = first(old.get(at), migrated.get(at), read.path(at));
        if (inner.isPresent()) return Optional.of("[]" + inner.get());
      }
    if (!migrated.isObject()) return Optional.empty();
    for (Iterator<String> names = old.fieldNames(); names.hasNext(); ) {
      String name = names.next();
      if (!read.has(name)) continue;
      Optional<String> inner =
          migrated.has(name)
              ? first(old.get(name), migrated.get(name), read.get(name))
              : Optional.of("").filter(here -> !isSame(old.get(name), read.get(name)));
      if (inner.isPresent()) return Optional.of("." + name + inner.get());
    }
    return Optional.empty();
  }

  private static boolean isSame(JsonNode old, JsonNode read) {
    return old.isNumber() && read.isNumber()
        ? old.doubleValue() == read.doubleValue()
        : old.isNull() || old.equals(read);
  }
}
