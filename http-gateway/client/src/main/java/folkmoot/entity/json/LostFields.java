package folkmoot.entity.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** Finds a field that a migration has left out, although the old state and the class have it. */
final class LostFields {
  private LostFields() {}

  /** Returns a mapper that writes each field that can be read back, even if that is null. */
  static ObjectMapper writerOfAllFields(ObjectMapper stored) {
    SimpleModule module =
        new SimpleModule(LostFields.class.getName()) {
          private static final long serialVersionUID = 1;

          @Override
          public void setupModule(SetupContext context) {
            context.insertAnnotationIntrospector(new AlwaysIncluded());
            context.addBeanSerializerModifier(new OnlyReadable());
          }
        };
    return stored.copy().registerModule(module);
  }

  private static final class AlwaysIncluded extends NopAnnotationIntrospector {
    private static final long serialVersionUID = 1;

    @Override
    public JsonInclude.Value findPropertyInclusion(Annotated any) {
      return JsonInclude.Value.construct(JsonInclude.Include.ALWAYS, JsonInclude.Include.ALWAYS);
    }
  }

  private static final class OnlyReadable extends BeanSerializerModifier {
    private static final long serialVersionUID = 1;

    @Override
    public List<BeanPropertyWriter> changeProperties(
        SerializationConfig config, BeanDescription bean, List<BeanPropertyWriter> writers) {
      for (BeanPropertyDefinition property : bean.findProperties())
        if (!property.couldDeserialize())
          writers.removeIf(writer -> writer.getName().equals(property.getName()));
      return writers;
    }
  }

  /**
   * Returns the path of the first such field whose value has changed by that.
   *
   * @param read all fields of the object that was read from the migrated state
   */
  static Optional<String> first(JsonNode old, JsonNode migrated, JsonNode read) {
    if (old.isArray() && migrated.isArray())
      for (int at = 0; at < Math.min(old.size(), migrated.size()); at++) {
        Optional<String> inner = first(old.get(at), migrated.get(at), read.path(at));
        if (inner.isPresent()) return Optional.of("[]" + inner.get());
      }
    if (!migrated.isObject()) return Optional.empty();
    for (Iterator<String> names = old.fieldNames(); names.hasNext(); ) {
      String name = names.next();
      if (!read.has(name)) continue;
      Optional<String> inner =
          isSet(migrated.path(name), read.get(name))
              ? first(old.get(name), migrated.get(name), read.get(name))
              : Optional.of("").filter(here -> !isSame(old.get(name), read.get(name)));
      if (inner.isPresent()) return Optional.of("." + name + inner.get());
    }
    return Optional.empty();
  }

  /** A null sets no number or boolean. It comes from a step that has misspelt the old name. */
  private static boolean isSet(JsonNode migrated, JsonNode read) {
    return !migrated.isMissingNode()
        && !(migrated.isNull() && (read.isNumber() || read.isBoolean()));
  }

  private static boolean isSame(JsonNode old, JsonNode read) {
    return (old.isNumber() && read.isNumber())
        ? old.doubleValue() == read.doubleValue()
            || Java17Json.otherOfFloat(old.asText()).equals(read.asText())
        : old.isNull() || old.equals(read);
  }
}
