package folkmoot.entity.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBase;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.CreatorProperty;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.util.ClassUtil;
import com.fasterxml.jackson.databind.util.NameTransformer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Extends {@code FAIL_ON_NULL_FOR_PRIMITIVES} to the fields and setters that are missing in the
 * JSON. Jackson applies it only to the missing parameters of a constructor. It must be the first
 * modifier of a mapper, so that its readers are around all others.
 */
final class MissingPrimitives extends BeanDeserializerModifier {
  private static final long serialVersionUID = 1;

  /** Is the attribute that holds the readers which the innermost object has used. */
  private static final class Used {
    private final List<JsonDeserializer<?>> readers = new ArrayList<>();
  }

  @Override
  public JsonDeserializer<?> modifyDeserializer(
      DeserializationConfig config, BeanDescription bean, JsonDeserializer<?> plain) {
    if (bean.getBeanClass().isPrimitive()) return new OfPrimitive(plain);
    if (plain instanceof BeanDeserializerBase object && !bean.isNonStaticInnerClass())
      for (SettableBeanProperty property : propertiesOf(object))
        if (property.getType().isPrimitive() && !(property instanceof CreatorProperty))
          return new OfObject(plain);
    return plain;
  }

  private static Iterable<SettableBeanProperty> propertiesOf(BeanDeserializerBase object) {
    return object::properties;
  }

  /** A class may give a field another default, or may leave out its 0 when it is written. */
  private static boolean isMadeUp(Object value, String name) {
    BeanDescription writer = Shape.of(value.getClass()).description();
    for (BeanPropertyDefinition property : writer.findProperties()) {
      AnnotatedMember accessor = property.getAccessor();
      if (!property.getName().equals(name) || accessor == null) continue;
      JsonInclude.Include inclusion =
          writer
              .findPropertyInclusion(JsonInclude.Value.empty())
              .withOverrides(property.findInclusion())
              .getValueInclusion();
      accessor.fixAccess(true);
      return inclusion != JsonInclude.Include.NON_DEFAULT
          && inclusion != JsonInclude.Include.CUSTOM
          && accessor.getRawType().isPrimitive()
          && accessor.getValue(value).equals(ClassUtil.defaultValue(accessor.getRawType()));
    }
    return false;
  }

  private static final class OfPrimitive extends DelegatingDeserializer {
    private static final long serialVersionUID = 1;

    OfPrimitive(JsonDeserializer<?> plain) {
      super(plain);
    }

    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> plain) {
      return new OfPrimitive(plain);
    }

    /** Each field gets a reader of its own. A parameter gets Jackson's, and costs nothing more. */
    @Override
    public JsonDeserializer<?> createContextual(
        DeserializationContext context, BeanProperty property) throws JsonMappingException {
      JsonDeserializer<?> plain =
          context.handleSecondaryContextualization(
              _delegatee, property, context.constructType(handledType()));
      return property == null || property instanceof CreatorProperty
          ? plain
          : new OfPrimitive(plain);
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context)
        throws IOException {
      if (context.getAttribute(Used.class) instanceof Used used) used.readers.add(this);
      return super.deserialize(parser, context);
    }
  }

  private static final class OfObject extends DelegatingDeserializer {
    private static final long serialVersionUID = 1;

    OfObject(JsonDeserializer<?> plain) {
      super(plain);
    }

    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> plain) {
      return plain instanceof BeanDeserializerBase ? new OfObject(plain) : plain;
    }

    @Override
    @SuppressWarnings("unchecked") // Jackson declares each reader of beans as one of Object.
    public JsonDeserializer<Object> unwrappingDeserializer(NameTransformer names) {
      return (JsonDeserializer<Object>)
          newDelegatingInstance(_delegatee.unwrappingDeserializer(names));
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context)
        throws IOException {
      // A scalar is the id of an object, or goes to a creator.
      if (!context.isEnabled(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
          || parser.currentToken().isScalarValue()) return super.deserialize(parser, context);
      Object outer = context.getAttribute(Used.class);
      Used used = new Used();
      context.setAttribute(Used.class, used);
      Object value = super.deserialize(parser, context);
      context.setAttribute(Used.class, outer);
      BeanDeserializerBase object = (BeanDeserializerBase) _delegatee;
      if (value == null || object.getValueInstantiator().canCreateUsingDelegate()) return value;
      for (SettableBeanProperty property : propertiesOf(object))
        if (property.getValueDeserializer() instanceof OfPrimitive reader
            && !used.readers.contains(reader)
            && isMadeUp(value, property.getName()))
          context.reportPropertyInputMismatch(
              handledType(), property.getName(), "the field %s is missing", property.getName());
      return value;
    }
  }
}
