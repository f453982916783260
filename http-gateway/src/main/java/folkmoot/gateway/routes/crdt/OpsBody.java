package folkmoot.gateway.routes.crdt;

import folkmoot.crdt.update.ReplicatedType;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.JsonFields;
import folkmoot.gateway.routes.common.Keys;
import folkmoot.protocol.data.JsonValue;
import folkmoot.protocol.merge.Update;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * Reads what is to be done to a value that merges: the type, the operation and what it needs, each
 * in its form. What it does to the value is the engine's to say.
 */
public final class OpsBody {
  private static final String CODE = "invalid_operation";
  private static final JsonFields.Check FIELDS =
      JsonFields.offering(
          List.of("type", "op", "by", "to", "value", "field", "position", "text", "length"));

  private static final List<String> TYPES =
      ReplicatedType.ALL.stream().map(ReplicatedType::name).toList();

  /** Of a map, and of what names a node, in bytes of UTF-8. */
  private static final int MOST_NAME = Keys.MAX_BYTES;

  private final JsonFields fields;

  private OpsBody(JsonFields fields) {
    this.fields = fields;
  }

  /** An update, and of what. */
  record Wanted(ReplicatedType<?> type, Update update) {}

  /**
   * Reads the body of a request to update a value.
   *
   * @throws BadRequest if {@code text} is no JSON, there is no such type or operation, or a field
   *     is missing, of no use to the operation, or not of its form
   */
  public static Wanted parse(byte[] text, int maxDepth) throws BadRequest {
    return new OpsBody(JsonFields.of(text, CODE, maxDepth, FIELDS)).wanted();
  }

  private Wanted wanted() throws BadRequest {
    String typeName = fields.text("type");
    Optional<ReplicatedType<?>> known = ReplicatedType.named(typeName);
    if (known.isEmpty()) throw BadRequest.unknown("type", "unknown_type", TYPES);
    ReplicatedType<?> type = known.get();
    String operation = fields.text("op");
    if (!type.operations().contains(operation))
      throw BadRequest.unknown(
          "operation of a " + type.name(), "no_such_operation", type.operations());
    return new Wanted(type, update(type, operation));
  }

  private Update update(ReplicatedType<?> type, String operation) throws BadRequest {
    boolean isMap = type == ReplicatedType.OR_MAP;
    return switch (operation) {
      case "increment" -> new Update.Increment(amount(only("by")));
      case "decrement" -> new Update.Decrement(amount(only("by")));
      case "grant" -> new Update.Grant(name(only("to", "by"), "to"), fields.number("by"));
      case "add" -> new Update.Add(value(only("value")));
      case "remove" ->
          new Update.Remove(isMap ? name(only("field"), "field") : value(only("value")));
      case "enable" -> {
        only();
        yield new Update.Enable();
      }
      case "set" -> new Update.Set(value(only("value")));
      case "put" -> new Update.Put(name(only("field", "value"), "field"), value(fields));
      case "insert" ->
          new Update.Insert(only("position", "text").number("position"), fields.text("text"));
      case "delete" ->
          new Update.Delete(only("position", "length").number("position"), fields.number("length"));
      default -> throw new IllegalStateException("an operation without a form: " + operation);
    };
  }

  /** Returns the fields, and refuses every one that the operation does not use. */
  private JsonFields only(String... ofUse) throws BadRequest {
    List<String> known = List.of(ofUse);
    for (String name : fields.names()) {
      if (name.equals("type") || name.equals("op") || known.contains(name)) continue;
      // Generated clients send the default of the schema with each operation.
      if (name.equals("by") && fields.number("by") == 1) continue;
      String instead = known.isEmpty() ? "none is" : "only " + String.join(", ", known);
      throw fields.wrong(name, "is of no use to this operation; " + instead);
    }
    return fields;
  }

  private static String name(JsonFields fields, String field) throws BadRequest {
    String name = fields.text(field);
    int bytes = name.getBytes(StandardCharsets.UTF_8).length;
    if (bytes < 1 || bytes > MOST_NAME)
      throw fields.wrong(field, "must be 1 to " + MOST_NAME + " bytes long, not " + bytes);
    return name;
  }

  private static long amount(JsonFields fields) throws BadRequest {
    return fields.has("by") ? fields.number("by") : 1;
  }

  /** In the one form in which equal values are equal. */
  private static String value(JsonFields fields) throws BadRequest {
    return JsonValue.canonical(fields.raw("value"))
        .orElseThrow(() -> fields.wrong("value", "nests deeper than 512"));
  }
}
