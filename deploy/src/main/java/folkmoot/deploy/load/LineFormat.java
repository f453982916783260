package folkmoot.deploy.load;

import folkmoot.deploy.client.KeyPath;
import folkmoot.gateway.json.InvalidJson;
import folkmoot.gateway.json.JsonParts;
import folkmoot.gateway.json.JsonReader;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** {@code {"key":"…","value":…}}, and nothing else, on one line. */
final class LineFormat {
  /** The default limit of a node (API.md). */
  static final int LARGEST_VALUE = 1 << 20;

  private final byte[] text;
  private final JsonReader reader;
  private String key;
  private byte[] value;

  private LineFormat(byte[] text) {
    this.text = text;
    this.reader = new JsonReader(text, JsonParts.MAX_DEPTH);
  }

  /**
   * Reads one line.
   *
   * @param number from 1
   * @param text in UTF-8
   */
  static Line parse(long number, byte[] text) throws BadLine {
    LineFormat line = new LineFormat(text);
    try {
      line.read();
    } catch (InvalidJson e) {
      throw new BadLine("not JSON: " + e.getMessage());
    }
    if (line.key == null) throw new BadLine("it has no key");
    if (line.value == null) throw new BadLine("it has no value");
    return new Line(number, line.key, line.value);
  }

  private void read() throws BadLine, InvalidJson {
    if (!reader.skipIf('{')) throw new BadLine("not a JSON object {\"key\":…,\"value\":…}");
    if (!reader.skipIf('}')) {
      do {
        String field = reader.string();
        reader.require(':');
        switch (field) {
          case "key" -> readKey();
          case "value" -> readValue();
          default -> throw new BadLine("the field '" + field + "' is neither key nor value");
        }
      } while (reader.skipIf(','));
      reader.require('}');
    }
    reader.requireEnd();
  }

  private void readKey() throws BadLine, InvalidJson {
    if (key != null) throw new BadLine("it has two keys");
    int from = reader.offset();
    if (text.length == from || text[from] != '"') throw new BadLine("its key is no text");
    key = reader.string();
    int bytes = key.getBytes(StandardCharsets.UTF_8).length;
    if (bytes == 0) throw new BadLine("its key is empty");
    if (bytes > KeyPath.LONGEST_KEY) throw new BadLine("its key has " + bytes + " bytes, over 512");
  }

  private void readValue() throws BadLine, InvalidJson {
    if (value != null) throw new BadLine("it has two values");
    int from = reader.offset();
    reader.skipValue();
    value = Arrays.copyOfRange(text, from, reader.offset());
    if (value.length <= LARGEST_VALUE) return;
    throw new BadLine("its value has " + value.length + " bytes, over " + LARGEST_VALUE);
  }
}
