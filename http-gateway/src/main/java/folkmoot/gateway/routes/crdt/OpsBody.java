package folkmoot.gateway.routes.crdt;

import folkmoot.crdt.update.ReplicatedType;
import folkmoot.gateway.json.InvalidJson;
import folkmoot.gateway.json.JsonReader;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Keys;
import folkmoot.gateway.routes.common.WholeNumber;
import folkmoot.protocol.data.JsonValue;
import folkmoot.protocol.merge.Update;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reads what is to be done to a value that merges: the type, the operation and what it needs, each
 * in its form. What it does to the value is the engine's to say.
 */
public final class OpsBody {
  private static final String CODE = "invalid_operation";
  private static final List<String> FIELDS =
      List.of("type", "op", "by", "to", "value", "field", "position", "text", "length");

  private static final List<String> TYPES =
      ReplicatedType.ALL.stream().map(ReplicatedType::name).toList();

  /** Of a map, and of what names a node, in bytes of UTF-8. */
  private static final int MOST_NAME = Keys.MAX_BYTES;

  private final byte[] text;
  private final JsonReader reader;
  private final int maxDepth;
  private final SortedMap<String, byte[]> given = new TreeMap<>();

  private OpsBody(byte[] text, int maxDepth) {
    this.text = text;
    this.reader = new JsonReader(text, maxDepth);
    this.maxDepth = maxDepth;
  }

  /** An update, and of what. */
  record Wanted(ReplicatedType<?> type, Update update) {}

  /**
   * @throws BadRequest if {@code text} is no JSON, there is no such type or operation, or a field
   *     is missing, of no use to the operation, or not of its form
   */
  public static Wanted parse(byte[] text, int maxDepth) throws BadRequest {
    try {
      JsonReader.requireValue(text, maxDepth);
      OpsBody body = new OpsBody(text, maxDepth);
      body.read();
      return body.wanted();
    } catch (InvalidJson invalid) {
      throw BadRequest.invalidJson(invalid);
    }
  }

  private static BadRequest wrong(String field, String reason) {
    return BadRequest.bad(String.format(Locale.ROOT, "%s: %s", field, reason), CODE);
  }

  /** The text is valid JSON: what fails from here on is its shape. */
  private void read() throws BadRequest, InvalidJson {
    if (!reader.skipIf('{')) throw BadRequest.bad("An operation is a JSON object", CODE);
    if (reader.skipIf('}')) return;
    do {
      String name = reader.string();
      if (!FIELDS.contains(name))
        throw BadRequest.unknown("field " + BadRequest.quoted(name), CODE, FIELDS);
      reader.require(':');
      int start = reader.offset();
      reader.skipValue();
      byte[] value = Arrays.copyOfRange(text, start, reader.offset());
      if (given.put(name, value) != null) throw wrong(name, "comes twice");
    } while (reader.skipIf(','));
  }

  private Wanted wanted() throws BadRequest, InvalidJson {
    String typeName = string("type");
    Optional<ReplicatedType<?>> known = ReplicatedType.named(typeName);
    if (known.isEmpty()) throw BadRequest.unknown("type", "unknown_type", TYPES);
    ReplicatedType<?> type = known.get();
    String operation = string("op");
    if (!type.operations().contains(operation))
      throw BadRequest.unknown(
          "operation of a " + type.name(), "no_such_operation", type.operations());
    return new Wanted(type, update(type, operation));
  }

  private Update update(ReplicatedType<?> type, String operation) throws BadRequest, InvalidJson {
    boolean isMap = type == ReplicatedType.OR_MAP;
    return switch (operation) {
      case "increment" -> new Update.Increment(only("by").number("by", 1));
      case "decrement" -> new Update.Decrement(only("by").number("by", 1));
      case "grant" -> new Update.Grant(only("to", "by").name("to"), number("by"));
      case "add" -> new Update.Add(only("value").value());
      case "remove" ->
          new Update.Remove(isMap ? only("field").name("field") : only("value").value());
      case "enable" -> {
        only();
        yield new Update.Enable();
      }
      case "set" -> new Update.Set(only("value").value());
      case "put" -> new Update.Put(only("field", "value").name("field"), value());
      case "insert" ->
          new Update.Insert(only("position", "text").number("position"), string("text"));
      case "delete" ->
          new Update.Delete(only("position", "length").number("position"), number("length"));
      default -> throw new IllegalStateException("an operation without a form: " + operation);
    };
  }

  /** Refuses every other field. */
  private OpsBody only(String... ofUse) throws BadRequest {
    List<String> known = List.of(ofUse);
    for (String name : given.keySet()) {
      if (name.equals("type") || name.equals("op") || known.contains(name)) continue;
      // Generated clients send the default of the schema with each operation.
      if (name.equals("by") && number("by") == 1) continue;
      String instead = known.isEmpty() ? "none is" : "only " + String.join(", ", known);
      throw wrong(name, String.format(Locale.ROOT, "is of no use to this operation; %s", instead));
    }
    return this;
  }

  // ---- fields by their form

  private byte[] raw(String field) throws BadRequest {
    byte[] raw = given.get(field);
    if (raw == null) throw wrong(field, "is missing");
    return raw;
  }

  private String string(String field) throws BadRequest, InvalidJson {
    byte[] raw = raw(field);
    if (raw[0] != '"') throw wrong(field, "is a string");
    return new JsonReader(raw, maxDepth).string();
  }

  private String name(String field) throws BadRequest, InvalidJson {
    String name = string(field);
    int bytes = name.getBytes(StandardCharsets.UTF_8).length;
    if (bytes < 1 || bytes > MOST_NAME)
      throw wrong(
          field, String.format(Locale.ROOT, "is 1 to %d bytes long, not %d", MOST_NAME, bytes));
    return name;
  }

  private long number(String field, long absent) throws BadRequest {
    return given.containsKey(field) ? number(field) : absent;
  }

  private long number(String field) throws BadRequest {
    return WholeNumber.of(new String(raw(field), StandardCharsets.UTF_8))
        .orElseThrow(() -> wrong(field, "is a whole number of 64 bits"));
  }

  /** In the one form in which equal values are equal. */
  private String value() throws BadRequest {
    return JsonValue.canonical(raw("value"))
        .orElseThrow(() -> wrong("value", "nests deeper than 512"));
  }
}
