package folkmoot.entity.json;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.AccessorNamingStrategy;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.AnnotatedConstructor;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import com.fasterxml.jackson.databind.introspect.AnnotatedParameter;
import com.fasterxml.jackson.databind.introspect.DefaultAccessorNamingStrategy;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Writes a property of a Kotlin constructor under the name by which that constructor reads it.
 * Jackson would write {@code xPos} as {@code xpos}, after its getter. Release 1.1.0 has stored such
 * names, so they are still read. A property in the body of a class keeps Jackson's name: it comes
 * back under that one, and 1.1.0 could read no other.
 */
final class KotlinNames extends SimpleModule {
  private static final long serialVersionUID = 1;
  private static final Pattern CAPITALS = Pattern.compile("^\\p{Lu}+");

  @Override
  public void setupModule(SetupContext context) {
    ObjectMapper mapper = context.getOwner();
    mapper.setAccessorNaming(new Accessors());
    context.appendAnnotationIntrospector(new OldNames(mapper));
  }

  /** Returns what follows {@code get} in the name of its getter. */
  private static String capitalized(String property) {
    char first = property.charAt(0);
    return first >= 'a' && first <= 'z'
        ? Character.toUpperCase(first) + property.substring(1)
        : property;
  }

  private static final class Accessors extends DefaultAccessorNamingStrategy.Provider {
    private static final long serialVersionUID = 1;

    @Override
    public AccessorNamingStrategy forPOJO(MapperConfig<?> config, AnnotatedClass type) {
      if (!SealedTypes.isOfKotlin(type.getRawType()) || type.getRawType().isEnum())
        return super.forPOJO(config, type);
      Map<String, String> byAccessor = new HashMap<>();
      for (AnnotatedConstructor made : type.getConstructors())
        for (int index = 0; index < made.getParameterCount(); index++) {
          String name =
              config.getAnnotationIntrospector().findImplicitPropertyName(made.getParameter(index));
          if (name == null || name.isEmpty()) continue;
          byAccessor.put("get" + capitalized(name), name);
          byAccessor.put("set" + capitalized(name), name);
        }
      return new DefaultAccessorNamingStrategy(config, type, "set", "get", "is", null) {
        @Override
        public String findNameForRegularGetter(AnnotatedMethod getter, String name) {
          return byAccessor.getOrDefault(name, super.findNameForRegularGetter(getter, name));
        }

        @Override
        public String findNameForMutator(AnnotatedMethod setter, String name) {
          return byAccessor.getOrDefault(name, super.findNameForMutator(setter, name));
        }
      };
    }
  }

  private static final class OldNames extends NopAnnotationIntrospector {
    private static final long serialVersionUID = 1;

    /** Only the module for Kotlin, which this mapper has, knows the names of parameters. */
    private final ObjectMapper mapper;

    OldNames(ObjectMapper mapper) {
      this.mapper = mapper;
    }

    @Override
    public List<PropertyName> findPropertyAliases(Annotated any) {
      if (!(any instanceof AnnotatedParameter parameter)
          || !SealedTypes.isOfKotlin(parameter.getDeclaringClass())) return null;
      String name =
          mapper
              .getDeserializationConfig()
              .getAnnotationIntrospector()
              .findImplicitPropertyName(parameter);
      if (name == null || name.isEmpty()) return null;
      String old =
          CAPITALS
              .matcher(capitalized(name))
              .replaceFirst(run -> run.group().toLowerCase(Locale.ROOT));
      boolean isTaken =
          old.equals(name)
              || Stream.of(parameter.getDeclaringClass().getDeclaredFields())
                  .anyMatch(field -> field.getName().equals(old));
      return isTaken ? null : List.of(PropertyName.construct(old));
    }
  }
}
