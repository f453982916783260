package folkmoot.entity.json;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.CoercionAction;
import com.fasterxml.jackson.databind.cfg.CoercionInputShape;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.jsontype.BasicPolymorphicTypeValidator;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.type.LogicalType;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import java.io.IOException;
import java.util.Date;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads strictly: an unknown field or a value of another type is an error, and is never dropped.
 */
public final class EntityJson {
  /** Jackson ends some errors with settings that a user of entities cannot change. */
  private static final Pattern ADVICE_ON_MAPPERS =
      Pattern.compile(
          " \\(but (could|might) if coercion .*|: disable Deserialization.*| \\(set `?Deserialization.*");

  public static final ObjectMapper MAPPER = strict().build();

  /** Ends a sentence about a value whose reading has overflowed the stack. */
  public static final String TOO_DEEP = "is nested too deeply for the stack of a thread";

  /** Keeps requests from naming classes. */
  private static final class NoClasses extends JsonDeserializer<Class<?>> {
    @Override
    public Class<?> deserialize(JsonParser parser, DeserializationContext context)
        throws IOException {
      return context.reportInputMismatch(Class.class, "a class cannot be named in JSON");
    }
  }

  private EntityJson() {}

  static JsonMapper.Builder strict() {
    return withoutCoercions(faithful())
        .addModule(new SimpleModule().addDeserializer(Class.class, new NoClasses()))
        .addModule(new SimpleModule().setDeserializerModifier(new NumbersAsText()))
        .addModule(new SimpleModule().setDeserializerModifier(new Ordinals()))
        .addModule(new SimpleModule().setDeserializerModifier(new ScalaReaders()))
        .polymorphicTypeValidator(BasicPolymorphicTypeValidator.builder().build())
        .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
        .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
        .disable(
            SerializationFeature.WRITE_DATES_AS_TIMESTAMPS,
            SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS);
  }

  /** Begins a mapper that keeps times, digits and the order of sets. */
  static JsonMapper.Builder faithful() {
    SimpleModule keys = new SimpleModule();
    keys.setKeyDeserializers(new RecordKeys());
    return new JsonMapper.Builder(new WholeTextMapper())
        .addModules(
            new SimpleModule().setDeserializerModifier(new MissingPrimitives()),
            new Jdk8Module(),
            new JavaTimeModule(),
            new ExactNumbers(),
            new Singletons(),
            keys,
            new SimpleModule().setDeserializerModifier(new PlausibleTimes()),
            new SimpleModule().setDeserializerModifier(new NoGuesses(false)),
            new SimpleModule()
                .addAbstractTypeMapping(Set.class, LinkedHashSet.class)
                .setDeserializerModifier(new OwnOutput()))
        .withConfigOverride(Date.class, as -> as.setFormat(JsonFormat.Value.forLeniency(false)))
        .disable(DeserializationFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
        .enable(SerializationFeature.WRITE_DATES_WITH_ZONE_ID)
        .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES);
  }

  static JsonMapper.Builder withoutCoercions(JsonMapper.Builder builder) {
    return builder
        .enable(DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
        .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
        .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
        .withCoercionConfig(
            LogicalType.Textual,
            text ->
                text.setCoercion(CoercionInputShape.Integer, CoercionAction.Fail)
                    .setCoercion(CoercionInputShape.Float, CoercionAction.Fail)
                    .setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail));
  }

  /** Says what has failed, and at which field. */
  public static String describe(JsonProcessingException failure) {
    String path = failure instanceof JsonMappingException mapping ? pathOf(mapping) : "";
    return (path.isEmpty() ? "" : "at " + path.replaceFirst("^\\.", "") + ": ")
        + ADVICE_ON_MAPPERS.matcher(String.valueOf(failure.getOriginalMessage())).replaceAll("");
  }

  static String pathOf(JsonMappingException failure) {
    return failure.getPath().stream()
        .map(step ->
            step.getFieldName() == null ? "[" + step.getIndex() + "]" : "." + step.getFieldName())
        .collect(Collectors.joining());
  }
}
