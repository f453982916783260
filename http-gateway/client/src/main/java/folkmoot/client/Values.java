package folkmoot.client;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.util.RawValue;
import java.nio.charset.StandardCharsets;

/** Maps the values of users with their mapper. The bodies around them are none of its business. */
record Values(ObjectMapper mapper) {
  private static final Values PLAIN = new Values(new ObjectMapper());

  /** Writes a body of maps, lists and the results of {@link #raw}. */
  static String plain(Object body) {
    return PLAIN.write(body);
  }

  RawValue raw(Object value) {
    return new RawValue(write(value));
  }

  String write(Object value) {
    try {
      // As bytes, Jackson escapes what UTF-8 does not have.
      return new String(mapper.writeValueAsBytes(value), StandardCharsets.UTF_8);
    } catch (JsonProcessingException unmapped) {
      throw FolkmootException.refused(
          "invalid_value",
          "Jackson cannot write the value: " + unmapped.getOriginalMessage(),
          unmapped);
    }
  }

  <T> T read(String json, Class<T> type) {
    return read(json, ValueType.of(type));
  }

  <T> T read(String json, ValueType<T> as) {
    try {
      return mapper.readValue(json, mapper.constructType(as.type()));
    } catch (JsonProcessingException unmapped) {
      throw FolkmootException.refused(
          "invalid_value",
          "Jackson cannot read a " + as.type().getTypeName() + ": " + unmapped.getOriginalMessage(),
          unmapped);
    }
  }

  /** Reads an object with {@code key}, {@code value} and {@code version}. */
  <T> Versioned<T> versioned(Fields item, ValueType<T> type) {
    return new Versioned<>(
        item.text("key"), read(item.json("value"), type), item.number("version"));
  }
}
