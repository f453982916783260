package folkmoot.entity.json;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.cfg.CoercionAction;
import com.fasterxml.jackson.databind.cfg.CoercionInputShape;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.util.ClassUtil;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;

/** Reads a number from a string where the same mapper writes it as one, and nowhere else. */
final class NumbersAsText extends BeanDeserializerModifier {
  private static final long serialVersionUID = 1;
  private static final List<Number> SAMPLES =
      List.of((byte) 1, (short) 1, 1, 1L, 1f, 1d, BigInteger.ONE, BigDecimal.ONE);

  /** Covers the classes of numbers that a module of the user writes as strings. */
  static ObjectMapper alsoOfModules(ObjectMapper mapper) {
    for (Number sample : SAMPLES) {
      if (!mapper.valueToTree(sample).isTextual()) continue;
      Class<?> primitive = ClassUtil.primitiveType(sample.getClass());
      for (Class<?> type :
          List.of(sample.getClass(), primitive == null ? sample.getClass() : primitive))
        mapper
            .coercionConfigFor(type)
            .setCoercion(CoercionInputShape.String, CoercionAction.TryConvert);
    }
    return mapper;
  }

  @Override
  public JsonDeserializer<?> modifyDeserializer(
      DeserializationConfig config, BeanDescription bean, JsonDeserializer<?> plain) {
    Class<?> type = bean.getBeanClass();
    Class<?> boxed = type.isPrimitive() ? ClassUtil.wrapperType(type) : type;
    boolean isScalar = Number.class.isAssignableFrom(boxed) || boxed == Boolean.class;
    return isScalar && Shape.isOfTheJdk(type) ? new FromText(plain, false) : plain;
  }

  /** A serializer of the user may write either form. */
  private static boolean mayBeText(BeanProperty property) {
    JsonFormat format = property.getAnnotation(JsonFormat.class);
    JsonSerialize writer = property.getAnnotation(JsonSerialize.class);
    return (format != null && format.shape() == JsonFormat.Shape.STRING)
        || (writer != null
            && (writer.using() != JsonSerializer.None.class
                || writer.contentUsing() != JsonSerializer.None.class));
  }

  private static final class FromText extends DelegatingDeserializer {
    private static final long serialVersionUID = 1;
    private final boolean takesText;

    FromText(JsonDeserializer<?> plain, boolean takesText) {
      super(plain);
      this.takesText = takesText;
    }

    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> plain) {
      return new FromText(plain, takesText);
    }

    /** All other properties get Jackson's own reader, and so cost nothing more. */
    @Override
    public JsonDeserializer<?> createContextual(
        DeserializationContext context, BeanProperty property) throws JsonMappingException {
      JsonDeserializer<?> plain =
          context.handleSecondaryContextualization(
              _delegatee, property, context.constructType(handledType()));
      return property != null && mayBeText(property) ? new FromText(plain, true) : plain;
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context)
        throws IOException {
      if (!takesText || !parser.hasToken(JsonToken.VALUE_STRING))
        return super.deserialize(parser, context);
      try (JsonParser content = EntityJson.MAPPER.createParser(parser.getText())) {
        JsonToken token = content.nextToken();
        if (token != null && (token.isNumeric() || token.isBoolean())) {
          Object value = super.deserialize(content, context);
          if (content.nextToken() == null) return value;
        }
      } catch (JsonProcessingException noNumber) {
        // Jackson knows "NaN", and reports all other texts with the path of the field.
        return super.deserialize(parser, context);
      }
      return super.deserialize(parser, context);
    }
  }
}
