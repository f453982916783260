package folkmoot.gateway.routes.data;

import folkmoot.gateway.GatewaySettings;
import folkmoot.gateway.json.InvalidJson;
import folkmoot.gateway.json.JsonReader;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Keys;
import folkmoot.gateway.routes.common.ObjectBody;
import java.util.Arrays;
import java.util.List;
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
    new ObjectBody(reader)
        .fields(List.of("updates"), name -> updates(), fault -> invalid("The body " + fault));
    if (updates.isEmpty()) throw invalid("updates is missing");
    return updates;
  }

  private void updates() throws BadRequest, InvalidJson {
    if (!reader.skipIf('{')) throw invalid("updates must be an object");
    if (reader.skipIf('}')) throw BadRequest.bad("A batch needs an update", "empty_batch");
    do {
      update();
    } while (reader.skipIf(','));
    reader.require('}');
  }

  private void update() throws BadRequest, InvalidJson {
    String key = reader.string();
    try {
      Keys.require(key);
    } catch (BadRequest refusal) {
      throw refusal.in("Update " + (updates.size() + 1));
    }
    reader.require(':');
    int start = reader.offset();
    reader.skipValue();
    byte[] value = Arrays.copyOfRange(text, start, reader.offset());
    if (value.length > limits.maxValueBytes())
      throw BadRequest.tooLarge("Value", limits.maxValueBytes())
          .in("The key " + BadRequest.quoted(key));
    if (updates.put(key, value) != null)
      throw BadRequest.bad(
          "The key " + BadRequest.quoted(key) + " comes twice in the batch", "duplicate_key");
    if (updates.size() > limits.maxBatchEntries())
      throw BadRequest.bad(
          "Too many updates: at most " + limits.maxBatchEntries(), "too_many_updates");
  }

  private static BadRequest invalid(String fault) {
    return BadRequest.bad(
        fault + ". A batch is {\"updates\":{key:value}} and nothing else", "invalid_batch");
  }
}
