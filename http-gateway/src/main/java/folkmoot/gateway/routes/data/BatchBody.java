package folkmoot.gateway.routes.data;

import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.json.InvalidJson;
import folkmoot.gateway.json.JsonReader;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Keys;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads {@code {"updates":{key:value,…}}}; the values stay the bytes they are. */
public final class BatchBody {
  private final byte[] text;
  private final JsonReader reader;
  private final GatewaySettings.Limits limits;
  private final SortedMap<String, byte[]> updates = new TreeMap<>();

  private BatchBody(byte[] text, GatewaySettings.Limits limits) {
    this.text = text;
    this.reader = new JsonReader(text, limits.maxJsonDepth());
    this.limits = limits;
  }

  /**
   * The updates of a batch.
   *
   * @throws BadRequest if {@code text} is no JSON, or not this JSON, or a key may not be
   */
  public static SortedMap<String, byte[]> parse(byte[] text, GatewaySettings.Limits limits)
      throws BadRequest {
    try {
      JsonReader.requireValue(text, limits.maxJsonDepth());
      return new BatchBody(text, limits).read();
    } catch (InvalidJson invalid) {
      throw BadRequest.invalidJson(invalid);
    }
  }

  /** The text is valid JSON: what fails from here on is its shape. */
  private SortedMap<String, byte[]> read() throws BadRequest, InvalidJson {
    boolean named = reader.skipIf('{') && !reader.skipIf('}') && reader.string().equals("updates");
    if (!named || !reader.skipIf(':') || !reader.skipIf('{')) throw shape();
    if (reader.skipIf('}')) throw BadRequest.bad("A batch needs an update", "empty_batch");
    do {
      update();
    } while (reader.skipIf(','));
    reader.require('}');
    if (!reader.skipIf('}')) throw shape();
    return updates;
  }

  private void update() throws BadRequest, InvalidJson {
    String key = Keys.require(reader.string());
    reader.require(':');
    int start = reader.offset();
    reader.skipValue();
    byte[] value = Arrays.copyOfRange(text, start, reader.offset());
    if (value.length > limits.maxValueBytes())
      throw BadRequest.tooLarge("Value", limits.maxValueBytes());
    if (updates.put(key, value) != null)
      throw BadRequest.bad("A key comes twice in the batch", "duplicate_key");
    if (updates.size() > limits.maxBatchEntries())
      throw BadRequest.bad(
          "Too many updates: at most " + limits.maxBatchEntries(), "too_many_updates");
  }

  private static BadRequest shape() {
    return BadRequest.bad("A batch is {\"updates\":{key:value}} and nothing else", "invalid_batch");
  }
}
