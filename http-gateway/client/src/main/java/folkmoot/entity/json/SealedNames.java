package folkmoot.entity.json;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.DatabindContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.jsontype.TypeResolverBuilder;
import com.fasterxml.jackson.databind.jsontype.impl.StdTypeResolverBuilder;
import com.fasterxml.jackson.databind.jsontype.impl.TypeIdResolverBase;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.lang.reflect.Modifier;
import java.util.Map;

/**
 * Writes the simple name of a member of a sealed type as its field {@code @type}. Only members are
 * ever read, so no request can name another class.
 */
final class SealedNames extends SimpleModule {
  private static final long serialVersionUID = 1;

  private final transient Map<String, Class<?>> aliases;

  SealedNames(Map<String, Class<?>> aliases) {
    this.aliases = aliases;
  }

  static boolean needsName(Class<?> type) {
    return Modifier.isAbstract(type.getModifiers()) && !SealedTypes.members(type).isEmpty();
  }

  @Override
  public void setupModule(SetupContext context) {
    context.appendAnnotationIntrospector(new Introspector(aliases));
  }

  private static final class Introspector extends NopAnnotationIntrospector {
    private static final long serialVersionUID = 1;

    private final transient Map<String, Class<?>> aliases;

    Introspector(Map<String, Class<?>> aliases) {
      this.aliases = aliases;
    }

    @Override
    public TypeResolverBuilder<?> findTypeResolver(
        MapperConfig<?> config, AnnotatedClass type, JavaType base) {
      if (!needsName(type.getRawType())) return null;
      return new StdTypeResolverBuilder()
          .init(JsonTypeInfo.Id.CUSTOM, new Names(base, aliases))
          .inclusion(JsonTypeInfo.As.PROPERTY)
          .typeProperty("@type");
    }

    /** A field that says how it is read was stored without a name by earlier releases. */
    @Override
    public TypeResolverBuilder<?> findPropertyTypeResolver(
        MapperConfig<?> config, AnnotatedMember field, JavaType base) {
      return field.hasAnnotation(JsonDeserialize.class) && needsName(base.getRawClass())
          ? StdTypeResolverBuilder.noTypeInfoBuilder()
          : null;
    }

    @Override
    public TypeResolverBuilder<?> findPropertyContentTypeResolver(
        MapperConfig<?> config, AnnotatedMember field, JavaType container) {
      return findPropertyTypeResolver(config, field, container.getContentType());
    }

    /** The writer of a container asks the class of its elements for names, and not the field. */
    @Override
    public JavaType refineSerializationType(
        MapperConfig<?> config, Annotated field, JavaType declared) {
      JsonDeserialize reading = field.getAnnotation(JsonDeserialize.class);
      JavaType element = declared.getContentType();
      return reading == null
              || reading.contentAs() == Void.class
              || element == null
              || !needsName(element.getRawClass())
          ? declared
          : declared.withContentType(config.constructSpecializedType(element, reading.contentAs()));
    }
  }

  private static final class Names extends TypeIdResolverBase {
    private static final long serialVersionUID = 1;

    private final JavaType base;
    private final transient Map<String, Class<?>> aliases;

    Names(JavaType base, Map<String, Class<?>> aliases) {
      this.base = base;
      this.aliases = aliases;
    }

    @Override
    public String idFromValue(Object value) {
      return SealedTypes.nameOf(value);
    }

    @Override
    public String idFromValueAndType(Object value, Class<?> type) {
      return value == null ? SealedTypes.simpleName(type) : idFromValue(value);
    }

    @Override
    public JavaType typeFromId(DatabindContext context, String name) {
      return SealedTypes.named(base.getRawClass(), name, aliases)
          .filter(member -> !Modifier.isAbstract(member.getModifiers()) || member.isEnum())
          .map(member -> context.constructSpecializedType(base, member))
          .orElse(null);
    }

    @Override
    public JsonTypeInfo.Id getMechanism() {
      return JsonTypeInfo.Id.CUSTOM;
    }
  }
}
