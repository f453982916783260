package folkmoot.entity.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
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
