package folkmoot.entity.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.deser.DeserializationProblemHandler;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.entity.EntityType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads what compatible newer code has written, and keeps the fields that this code does not know.
 */
public final class NewerJson<T> {
  /** This code can neither ignore nor keep a field. The message names it. */
  public static final class UnknownField extends JsonMappingException {
    private static final long serialVersionUID = 1L;

    private UnknownField(String path) {
      super(null, "the field " + path + " is unknown to this version");
    }
  }

  private final ObjectMapper mapper;
  private final JsonNode stored;

  /** The places of the unknown fields that are not null, 0 or false. */
  private final List<JsonPointer> unknown = new ArrayList<>();

  private final T value;
  private JsonNode known;

  private NewerJson(ObjectMapper mapper, ObjectReader reader, byte[] json) throws IOException {
    this.mapper = mapper;
    stored = mapper.readValue(json, JsonNode.class);
    value =
        reader
            .withHandler(
                new DeserializationProblemHandler() {
                  @Override
                  public boolean handleUnknownProperty(
                      DeserializationContext context,
                      JsonParser parser,
                      JsonDeserializer<?> of,
                      Object bean,
                      String name)
                      throws IOException {
                    if (!isDefault(parser)) unknown.add(parser.getParsingContext().pathAsPointer());
                    parser.skipChildren();
                    return true;
                  }
                })
            .readValue(json);
  }

  private static boolean isDefault(JsonParser parser) throws IOException {
    return parser.currentToken().isNumeric()
        ? parser.getDecimalValue().signum() == 0
        : parser.hasToken(JsonToken.VALUE_NULL) || parser.hasToken(JsonToken.VALUE_FALSE);
  }

  /**
   * Reads a command or an input. Unknown fields that are null, 0 or false count as absent.
   *
   * @throws UnknownField if it has another one
   */
  public static <T> T whole(EntityType<?, ?, ?> type, ObjectReader reader, Class<T> as, byte[] json)
      throws IOException {
    NewerJson<T> read = new NewerJson<>(TypeJson.of(type).stored(), reader.forType(as), json);
    if (!read.unknown.isEmpty()) throw new UnknownField(read.unknown.get(0).toString());
    return read.value;
  }

  /** Reads a state, whatever unknown fields it has. */
  public static <S> NewerJson<S> state(EntityType<?, S, ?> type, byte[] json) throws IOException {
    TypeJson mappers = TypeJson.of(type);
    NewerJson<S> read =
        new NewerJson<>(mappers.stored(), mappers.stored().readerFor(type.stateClass()), json);
    read.known =
        read.mapper.readValue(
            mappers.writerFor(type.stateClass()).writeValueAsBytes(read.value), JsonNode.class);
    return read;
  }

  public T value() {
    return value;
  }

  /**
   * Adds the unknown fields of this state to the next one.
   *
   * @param json of the next state, as this code writes it
   * @throws UnknownField if the handler has changed what contains one
   */
  public byte[] keptIn(T next, byte[] json) throws IOException {
    if (unknown.isEmpty()) return json;
    JsonNode written = mapper.readValue(json, JsonNode.class);
    JsonNode merged = written.deepCopy();
    for (JsonPointer path : unknown) {
      String top = path.getMatchingProperty();
      if (next.getClass() != value.getClass()
          || !stored.has(top)
          || !(merged instanceof ObjectNode fields)
          || !known.path(top).equals(written.path(top))) throw new UnknownField(path.toString());
      fields.set(top, stored.get(top));
    }
    return mapper.writeValueAsBytes(merged);
  }
}
