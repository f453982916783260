package folkmoot.entity.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import java.io.IOException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Refuses a client's number that gives a time after the year 9999, since it almost surely has
 * another unit. Only a reader with this class as an attribute checks that.
 */
final class PlausibleTimes extends BeanDeserializerModifier {
  private static final long serialVersionUID = 1;
  private static final Set<Class<?>> TIMES =
      Set.of(Instant.class, OffsetDateTime.class, ZonedDateTime.class);
  private static final Pattern NUMBER = Pattern.compile("-?[0-9.]+");
  private static final long MAX_SECONDS = Instant.parse("9999-12-31T23:59:59Z").getEpochSecond();

  @Override
  public JsonDeserializer<?> modifyDeserializer(
      DeserializationConfig config, BeanDescription bean, JsonDeserializer<?> plain) {
    return TIMES.contains(bean.getBeanClass()) ? new Checked(plain) : plain;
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
      if (context.getAttribute(PlausibleTimes.class) == null)
        return super.deserialize(parser, context);
      String text = parser.getText();
      // Jackson also takes the digits in a string for a number.
      boolean isNumber = parser.currentToken().isNumeric() || NUMBER.matcher(text).matches();
      Object value = super.deserialize(parser, context);
      if (!isNumber || !(value instanceof TemporalAccessor time)) return value;
      if (Math.abs(time.getLong(ChronoField.INSTANT_SECONDS)) <= MAX_SECONDS) return value;
      return context.reportInputMismatch(
          this, "%s is beyond the year 9999: a number counts seconds since 1970", text);
    }
  }
}
