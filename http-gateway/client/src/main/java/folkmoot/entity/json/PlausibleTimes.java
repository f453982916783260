package folkmoot.entity.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.cfg.ContextAttributes;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.datatype.jsr310.deser.LocalDateTimeDeserializer;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.util.Date;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Refuses a time that Jackson would read as another one. A number that gives a time after the year
 * 9999 almost surely has another unit. A reader checks the classes that its attribute names.
 */
final class PlausibleTimes extends BeanDeserializerModifier {
  /** For JSON that another program, or another version of a class, may have written. */
  static final ContextAttributes OF_OTHERS =
      checking(Instant.class, OffsetDateTime.class, ZonedDateTime.class, Duration.class);

  /** Elsewhere a plain mapper may have written a far {@link Date} as a number. */
  static final ContextAttributes OF_COMMANDS =
      checking(
          Instant.class,
          OffsetDateTime.class,
          ZonedDateTime.class,
          Duration.class,
          Date.class,
          LocalDate.class,
          LocalTime.class);

  private static final long serialVersionUID = 1;
  private static final Pattern NUMBER = Pattern.compile("-?[0-9]+(\\.[0-9]*)?");

  /** Jackson writes seconds so, also those of {@link Instant#MAX}. */
  private static final Pattern OWN_SECONDS = Pattern.compile("-?[0-9]+\\.[0-9]{9}");

  private static final Pattern AFTER_MIDNIGHT = Pattern.compile("T[0:.]*[1-9]");
  private static final Pattern WITH_DATE = Pattern.compile("-[0-9]{2}T");
  private static final long MAX_SECONDS = Instant.parse("9999-12-31T23:59:59Z").getEpochSecond();

  private static ContextAttributes checking(Class<?>... times) {
    return ContextAttributes.getEmpty().withSharedAttribute(PlausibleTimes.class, Set.of(times));
  }

  private static boolean has(Object classes, Class<?> type) {
    return classes instanceof Set<?> times && times.contains(type);
  }

  @Override
  public JsonDeserializer<?> modifyDeserializer(
      DeserializationConfig config, BeanDescription bean, JsonDeserializer<?> plain) {
    // A module of the user may have another reader, which decides by itself.
    if (innermost(plain).getClass() == LocalDateTimeDeserializer.class)
      return new DroppedZones(plain);
    return has(OF_COMMANDS.getAttribute(PlausibleTimes.class), bean.getBeanClass())
        ? new Checked(plain)
        : plain;
  }

  private static JsonDeserializer<?> innermost(JsonDeserializer<?> reader) {
    return reader.getDelegatee() == null ? reader : innermost(reader.getDelegatee());
  }

  /** Returns the end of a sentence about a number, or null if it gives a plausible time. */
  @SuppressWarnings("JavaUtilDate") // The classes of users have dates.
  private static String faultOf(String number, Object value) {
    if (OWN_SECONDS.matcher(number).matches()) return null;
    // Jackson cuts such a number to 64 bits.
    if (Math.abs(Double.parseDouble(number)) > 0x1p63) return "is too large for a time";
    if (value instanceof Date date && isFar(date.getTime() / 1000))
      return "is beyond the year 9999: a number for a Date counts milliseconds since 1970";
    if (value instanceof TemporalAccessor time
        && time.isSupported(ChronoField.INSTANT_SECONDS)
        && isFar(time.getLong(ChronoField.INSTANT_SECONDS)))
      return "is beyond the year 9999: a number counts seconds since 1970";
    return null;
  }

  private static boolean isFar(long seconds) {
    return Math.abs(seconds) > MAX_SECONDS;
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
      if (!has(context.getAttribute(PlausibleTimes.class), handledType()))
        return super.deserialize(parser, context);
      String text = parser.getText();
      // Jackson also takes the digits in a string for a number.
      boolean isNumber = parser.currentToken().isNumeric() || NUMBER.matcher(text).matches();
      Object value = super.deserialize(parser, context);
      String fault = isNumber ? faultOf(text, value) : null;
      if (value instanceof LocalDate && AFTER_MIDNIGHT.matcher(text).find())
        fault = "has a time of day, which a LocalDate would lose";
      if (value instanceof LocalTime && WITH_DATE.matcher(text).find())
        fault = "has a date, which a LocalTime would lose";
      return fault == null ? value : context.reportInputMismatch(this, "%s %s", text, fault);
    }
  }
}
