package folkmoot.entity.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.type.ArrayType;
import java.io.IOException;
import java.util.Set;

/**
 * Refuses the numbers that Jackson would read as another value: 200 as a byte, 1e300 as a float,
 * and, if asked, a time without its unit.
 */
final class NoGuesses extends BeanDeserializerModifier {
  private static final long serialVersionUID = 1;
  private static final Set<Class<?>> NARROW =
      Set.of(byte.class, Byte.class, float.class, Float.class, double.class, Double.class);

  private final boolean isOfTimes;

  NoGuesses(boolean isOfTimes) {
    this.isOfTimes = isOfTimes;
  }

  @Override
  public JsonDeserializer<?> modifyDeserializer(
      DeserializationConfig config, BeanDescription bean, JsonDeserializer<?> plain) {
    Class<?> type = bean.getBeanClass();
    return (isOfTimes ? type.getPackageName().equals("java.time") : NARROW.contains(type))
        ? new Checked(plain)
        : plain;
  }

  @Override
  public JsonDeserializer<?> modifyArrayDeserializer(
      DeserializationConfig config,
      ArrayType type,
      BeanDescription bean,
      JsonDeserializer<?> plain) {
    boolean hasFractions = type.hasRawClass(float[].class) || type.hasRawClass(double[].class);
    return hasFractions && !isOfTimes ? new FiniteArrays(plain) : plain;
  }

  @Override
  public KeyDeserializer modifyKeyDeserializer(
      DeserializationConfig config, JavaType type, KeyDeserializer plain) {
    if (!type.hasRawClass(Byte.class)) return plain;
    return new KeyDeserializer() {
      @Override
      public Object deserializeKey(String key, DeserializationContext context) throws IOException {
        Object value = plain.deserializeKey(key, context);
        return value instanceof Byte small && small < 0 && !key.startsWith("-")
            ? context.handleWeirdKey(Byte.class, key, "it is above 127")
            : value;
      }
    };
  }

  /** Jackson reads the elements of these arrays straight from the parser. */
  private static final class FiniteArrays extends DelegatingDeserializer {
    private static final long serialVersionUID = 1;

    FiniteArrays(JsonDeserializer<?> plain) {
      super(plain);
    }

    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> plain) {
      return new FiniteArrays(plain);
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context)
        throws IOException {
      return super.deserialize(
          new JsonParserDelegate(parser) {
            @Override
            public float getFloatValue() throws IOException {
              return (float) finite(super.getFloatValue());
            }

            @Override
            public double getDoubleValue() throws IOException {
              return finite(super.getDoubleValue());
            }

            private double finite(double value) throws IOException {
              if (Double.isFinite(value)) return value;
              throw JsonMappingException.from(this, getText() + " is too large for this array");
            }
          },
          context);
    }
  }

  private static final class Checked extends DelegatingDeserializer {
    private static final long serialVersionUID = 1;

    Checked(JsonDeserializer<?> plain) {
      super(plain);
    }

    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> plain) {
      return new Checked(plain);
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context)
        throws IOException {
      if (!parser.currentToken().isNumeric()) return super.deserialize(parser, context);
      Object value = super.deserialize(parser, context);
      boolean fits =
          value instanceof Byte small
              ? small == parser.getIntValue()
              : value instanceof Number fraction && !Double.isInfinite(fraction.doubleValue());
      return fits
          ? value
          : context.reportInputMismatch(
              this, "%s is no %s", parser.getText(), handledType().getSimpleName());
    }
  }
}
