package folkmoot.entity.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.deser.std.StdDeserializer;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.util.Converter;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.TypeVariable;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/** Makes the readers of Jackson's module for Scala as strict as all others. */
final class ScalaReaders extends BeanDeserializerModifier {
  /** Is the attribute of a reader that refuses the fields whose types Scala has erased. */
  static final String NEEDS_TYPES = ScalaReaders.class.getName();

  private static final long serialVersionUID = 1;

  @Override
  public JsonDeserializer<?> modifyDeserializer(
      DeserializationConfig config, BeanDescription bean, JsonDeserializer<?> plain) {
    Class<?> type = bean.getBeanClass();
    if (type.getName().equals("scala.Enumeration$Value")) return new OfEnumeration(plain);
    if (plain.getClass().getSimpleName().equals("ScalaObjectDeserializer"))
      return new OfObject(type);
    if (!SealedTypes.isCaseClass(type)) return plain;
    for (BeanPropertyDefinition property : bean.findProperties())
      if (property.couldDeserialize() && isErased(property))
        return new WithErasedField(plain, type.getSimpleName() + "." + property.getName());
    return plain;
  }

  /** To the JVM, an {@code Option[Int]} is an {@code Option[Object]}. */
  private static boolean isErased(BeanPropertyDefinition property) {
    JsonDeserialize declared = property.getMutator().getAnnotation(JsonDeserialize.class);
    JavaType type = property.getPrimaryType();
    // So it is in a Box[Long], where the field has the type of a parameter.
    if (type.isJavaLangObject()) return declared == null && isOfAVariable(property);
    if (declared == null) return hasErasedPart(type);
    if (declared.using() != JsonDeserializer.None.class
        || declared.converter() != Converter.None.class) return false;
    if (type.getContentType() == null) return hasErasedPart(type);
    boolean readsKeys = !type.isMapLikeType() || declared.keyUsing() != KeyDeserializer.None.class;
    boolean readsContent =
        declared.contentUsing() != JsonDeserializer.None.class
            || declared.contentConverter() != Converter.None.class;
    return (!readsKeys && staysErased(type.getKeyType(), declared.keyAs()))
        || (!readsContent && staysErased(type.getContentType(), declared.contentAs()));
  }

  /** An annotation can name a class, but not the types of its parts. */
  private static boolean staysErased(JavaType part, Class<?> named) {
    return part.isJavaLangObject() ? named == Void.class : hasErasedPart(part);
  }

  private static boolean hasErasedPart(JavaType type) {
    return type.isArrayType()
        ? hasErasedPart(type.getContentType())
        : type.getBindings().getTypeParameters().stream()
            .anyMatch(part -> part.isJavaLangObject() || hasErasedPart(part));
  }

  private static boolean isOfAVariable(BeanPropertyDefinition property) {
    return property.hasField()
        && property.getField().getAnnotated().getGenericType() instanceof TypeVariable;
  }

  private static final class WithErasedField extends DelegatingDeserializer {
    private static final long serialVersionUID = 1;
    private final String field;

    WithErasedField(JsonDeserializer<?> plain, String field) {
      super(plain);
      this.field = field;
    }

    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> plain) {
      return new WithErasedField(plain, field);
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context)
        throws IOException {
      if (context.getAttribute(NEEDS_TYPES) == null) return super.deserialize(parser, context);
      return context.reportInputMismatch(
          this,
          "the JVM does not know the type of the values in %s: name it with contentAs or keyAs of"
              + " @JsonDeserialize, or wrap each value in a case class",
          field);
    }
  }

  /** Without an annotation, the module loads whichever class the JSON names. */
  private static final class OfEnumeration extends DelegatingDeserializer {
    private static final long serialVersionUID = 1;

    OfEnumeration(JsonDeserializer<?> plain) {
      super(plain);
    }

    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> plain) {
      return new OfEnumeration(plain);
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context)
        throws IOException {
      if (parser.hasToken(JsonToken.VALUE_STRING)) return super.deserialize(parser, context);
      return context.reportInputMismatch(
          this, "the value of an Enumeration is a string, and its field has @JsonScalaEnumeration");
    }
  }

  /** The module skips all tokens up to the next closing brace, and never ends without one. */
  private static final class OfObject extends StdDeserializer<Object> {
    private static final long serialVersionUID = 1;

    private final transient Object instance;

    /** These are written for other readers, and cannot change the object. */
    private final transient Set<String> properties = new HashSet<>();

    OfObject(Class<?> type) {
      super(type);
      try {
        instance = Shape.valueOf(type.getField("MODULE$"), null);
      } catch (NoSuchFieldException impossible) {
        throw new IllegalStateException(impossible);
      }
      Stream.of(type.getMethods()).map(Method::getName).forEach(properties::add);
      Shape.of(type).description().findProperties().forEach(it -> properties.add(it.getName()));
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context)
        throws IOException {
      if (parser.isExpectedStartObjectToken()) parser.nextToken();
      for (; parser.hasToken(JsonToken.FIELD_NAME); parser.nextToken()) {
        String name = parser.currentName();
        parser.nextToken();
        if (properties.contains(name)) parser.skipChildren();
        else handleUnknownProperty(parser, context, handledType(), name);
      }
      return parser.hasToken(JsonToken.END_OBJECT)
          ? instance
          : context.handleUnexpectedToken(handledType(), parser);
    }
  }
}
