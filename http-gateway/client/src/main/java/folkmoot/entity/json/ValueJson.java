package folkmoot.entity.json;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.List;

/**
 * Maps the values of keys for a client that has no mapper of its own. Whatever a plain {@link
 * ObjectMapper} can write is written in the same way, so a {@code java.util.Date} is a number.
 */
public final class ValueJson {
  public static final ObjectMapper MAPPER = builder().build();

  private static final Losses LOSSES = new Losses(MAPPER, false);

  static final ObjectMapper STRICT_MAPPER =
      EntityJson.withoutCoercions(builder())
          .addModule(new SimpleModule().setDeserializerModifier(new NoGuesses(true)))
          .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
          .build();

  /** Refuses a scalar of another kind, also where a class writes itself that way. */
  public static final ObjectReader STRICT = STRICT_MAPPER.reader();

  private ValueJson() {}

  private static JsonMapper.Builder builder() {
    JsonMapper.Builder builder =
        EntityJson.faithful()
            .addModule(new SimpleModule().setDeserializerModifier(new YearPatterns()))
            .defaultAttributes(PlausibleTimes.OF_OTHERS);
    for (Class<?> time :
        List.of(
            Instant.class,
            Duration.class,
            LocalDate.class,
            LocalTime.class,
            LocalDateTime.class,
            OffsetTime.class,
            OffsetDateTime.class,
            ZonedDateTime.class,
            YearMonth.class))
      builder.withConfigOverride(
          time,
          as ->
              as.setFormat(JsonFormat.Value.forShape(JsonFormat.Shape.STRING).withLenient(false)));
    return builder;
  }

  /** Returns the check of what this mapper or one of the user writes. */
  public static Losses lossesOf(ObjectMapper mapper) {
    return mapper.equals(MAPPER) ? LOSSES : new Losses(mapper, true);
  }

  /**
   * Tells whether a value writes scalars of the kinds that the JSON has from which it was read, and
   * no 0 or false that the JSON lacks.
   */
  public static boolean writesAlike(Object value, String json) throws JsonProcessingException {
    return areAlike(MAPPER.readTree(json), MAPPER.readTree(MAPPER.writeValueAsString(value)));
  }

  private static boolean isZero(JsonNode node) {
    return (node.isNumber() || node.isBoolean()) && node.asDouble() == 0;
  }

  private static boolean areAlike(JsonNode given, JsonNode written) {
    if (given.isArray()) {
      for (int index = 0; index < given.size(); index++)
        if (!areAlike(given.get(index), written.path(index))) return false;
      return true;
    }
    if (given.isObject())
      return given.properties().stream()
              .allMatch(field -> areAlike(field.getValue(), written.path(field.getKey())))
          && written.properties().stream()
              .noneMatch(field -> isZero(field.getValue()) && !given.has(field.getKey()));
    // Jackson takes digits for the position of a constant.
    if (given.isTextual() && given.asText().matches("\\d+") && written.isTextual())
      return !Character.isJavaIdentifierStart((written.asText() + " ").charAt(0));
    // A constructor may put a default in the place of null.
    boolean isDefault = given.isNull() && written.isTextual();
    return !written.isValueNode() || isDefault || given.getNodeType() == written.getNodeType();
  }
}
