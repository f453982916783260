package folkmoot.entity.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import java.io.IOException;

/** Refuses a time in UTC for a {@code LocalDateTime}, whose reader would drop the Z. */
final class DroppedZones extends DelegatingDeserializer {
  private static final long serialVersionUID = 1;

  DroppedZones(JsonDeserializer<?> plain) {
    super(plain);
  }

  @Override
  protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> plain) {
    return new DroppedZones(plain);
  }

  /** A pattern may have a Z of its own, which is then also written. */
  @Override
  public JsonDeserializer<?> createContextual(DeserializationContext context, BeanProperty of)
      throws JsonMappingException {
    JsonDeserializer<?> checked = super.createContextual(context, of);
    boolean hasPattern = findFormatOverrides(context, of, handledType()).hasPattern();
    return hasPattern ? checked.getDelegatee() : checked;
  }

  @Override
  public Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
    String text = parser.getValueAsString("");
    return text.strip().endsWith("Z")
        ? context.reportInputMismatch(
            this, "%s has a zone, which a LocalDateTime would lose: use an Instant", text)
        : super.deserialize(parser, context);
  }
}
