package folkmoot.workflow.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import folkmoot.entity.json.EntityJson;
import java.io.IOException;
import java.io.StringWriter;

/** Holds a value of the user as compact JSON. It is stored as it is, and not as a string. */
@JsonSerialize(using = Json.Writer.class)
@JsonDeserialize(using = Json.Reader.class)
public record Json(String text) {
  public static final Json NULL = new Json("null");

  private static final JsonFactory FACTORY = EntityJson.MAPPER.getFactory();

  /** Gives the text the form in which it comes back from the store. */
  public static Json of(String json) throws IOException {
    try (JsonParser parser = FACTORY.createParser(json)) {
      if (parser.nextToken() == null) return NULL;
      return copy(parser);
    }
  }

  static Json orNull(Json absent) {
    return absent == null ? NULL : absent;
  }

  public boolean isNull() {
    return equals(NULL);
  }

  public byte[] bytes() {
    return text.getBytes(UTF_8);
  }

  private static Json copy(JsonParser from) throws IOException {
    StringWriter text = new StringWriter();
    try (JsonGenerator into = FACTORY.createGenerator(text)) {
      do {
        // Jackson would round a number, or spell it in another way.
        if (from.currentToken().isNumeric()) into.writeNumber(from.getText());
        else into.copyCurrentEvent(from);
      } while (!into.getOutputContext().inRoot() && from.nextToken() != null);
    }
    return new Json(text.toString());
  }

  static final class Writer extends JsonSerializer<Json> {
    @Override
    public void serialize(Json json, JsonGenerator into, SerializerProvider provider)
        throws IOException {
      into.writeRawValue(json.text());
    }

    @Override
    public boolean isEmpty(SerializerProvider provider, Json json) {
      return json.isNull();
    }
  }

  static final class Reader extends JsonDeserializer<Json> {
    @Override
    public Json deserialize(JsonParser from, DeserializationContext context) throws IOException {
      return copy(from);
    }

    @Override
    public Json getNullValue(DeserializationContext context) {
      return NULL;
    }
  }
}
