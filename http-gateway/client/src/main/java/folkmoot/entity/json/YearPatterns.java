package folkmoot.entity.json;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Lets a strict reader of {@code java.time} take a pattern such as {@code yyyy-MM-dd}. There {@code
 * y} is the year of an era, and without an era only {@code u} gives a date.
 */
final class YearPatterns extends BeanDeserializerModifier {
  private static final long serialVersionUID = 1;
  private static final Pattern QUOTED_OR_YEAR = Pattern.compile("'[^']*'|y");

  @Override
  public JsonDeserializer<?> modifyDeserializer(
      DeserializationConfig config, BeanDescription bean, JsonDeserializer<?> plain) {
    return bean.getBeanClass().getPackageName().equals("java.time") ? new WithoutEra(plain) : plain;
  }

  private static BeanProperty withoutEra(BeanProperty property) {
    return new BeanProperty.Std(
        property.getFullName(),
        property.getType(),
        property.getWrapperName(),
        property.getMember(),
        property.getMetadata()) {
      private static final long serialVersionUID = 1;

      @Override
      public JsonFormat.Value findPropertyFormat(MapperConfig<?> config, Class<?> type) {
        JsonFormat.Value format = property.findPropertyFormat(config, type);
        if (!format.hasPattern()) return format;
        return format.withPattern(
            QUOTED_OR_YEAR
                .matcher(format.getPattern())
                .replaceAll(part ->
                    part.group().equals("y") ? "u" : Matcher.quoteReplacement(part.group())));
      }
    };
  }

  private static final class WithoutEra extends DelegatingDeserializer {
    private static final long serialVersionUID = 1;

    WithoutEra(JsonDeserializer<?> plain) {
      super(plain);
    }

    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> plain) {
      return new WithoutEra(plain);
    }

    @Override
    public JsonDeserializer<?> createContextual(
        DeserializationContext context, BeanProperty property) throws JsonMappingException {
      JsonFormat format = property == null ? null : property.getAnnotation(JsonFormat.class);
      boolean lacksEra = format != null && !format.pattern().contains("G");
      return context.handleSecondaryContextualization(
          _delegatee,
          lacksEra ? withoutEra(property) : property,
          context.constructType(handledType()));
    }
  }
}
