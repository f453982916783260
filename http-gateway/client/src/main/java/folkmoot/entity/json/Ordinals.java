package folkmoot.entity.json;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.deser.std.EnumDeserializer;
import java.io.IOException;
import java.util.List;

/** Reads a constant or a boolean from a number where {@link JsonFormat} writes it as one. */
final class Ordinals extends BeanDeserializerModifier {
  private static final long serialVersionUID = 1;

  @Override
  public JsonDeserializer<?> modifyEnumDeserializer(
      DeserializationConfig config,
      JavaType type,
      BeanDescription bean,
      JsonDeserializer<?> plain) {
    return plain instanceof EnumDeserializer && bean.findJsonValueAccessor() == null
        ? new FromNumber(plain)
        : plain;
  }

  @Override
  public JsonDeserializer<?> modifyDeserializer(
      DeserializationConfig config, BeanDescription bean, JsonDeserializer<?> plain) {
    Class<?> type = bean.getBeanClass();
    return type == boolean.class || type == Boolean.class ? new FromNumber(plain) : plain;
  }

  private static final class FromNumber extends DelegatingDeserializer {
    private static final long serialVersionUID = 1;

    FromNumber(JsonDeserializer<?> plain) {
      super(plain);
    }

    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> plain) {
      return new FromNumber(plain);
    }

    @Override
    public JsonDeserializer<?> createContextual(
        DeserializationContext context, BeanProperty property) throws JsonMappingException {
      JsonDeserializer<?> plain =
          context.handleSecondaryContextualization(
              _delegatee, property, context.constructType(handledType()));
      JsonFormat format = property == null ? null : property.getAnnotation(JsonFormat.class);
      if (format == null) format = handledType().getAnnotation(JsonFormat.class);
      return format != null && format.shape().isNumeric() ? new FromNumber(plain) : plain;
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context)
        throws IOException {
      if (!parser.hasToken(JsonToken.VALUE_NUMBER_INT)) return super.deserialize(parser, context);
      List<?> values =
          handledType().isEnum() ? List.of(handledType().getEnumConstants()) : List.of(false, true);
      int ordinal = parser.getIntValue();
      return ordinal >= 0 && ordinal < values.size()
          ? values.get(ordinal)
          : context.reportInputMismatch(
              this, "%d is no %s", ordinal, handledType().getSimpleName());
    }
  }
}
