package folkmoot.entity.json;

import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBuilder;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.ValueInstantiator;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanSerializerBuilder;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.impl.UnknownSerializer;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads a class that has only one instance as that instance, so that it stays equal to itself. Such
 * a class has no fields of its own. It has only private constructors and a constant {@code
 * INSTANCE}, as an {@code object} of Kotlin has, or a constant {@code MODULE$}, as one of Scala
 * has.
 */
final class Singletons extends SimpleModule {
  private static final long serialVersionUID = 1;
  private static final Set<String> CONSTANTS = Set.of("INSTANCE", "MODULE$");

  Singletons() {
    setSerializerModifier(new Writing());
    setDeserializerModifier(new Reading());
  }

  static Optional<Field> constantOf(Class<?> type) {
    if (type.isEnum() || Shape.isOfTheJdk(type) || Modifier.isAbstract(type.getModifiers()))
      return Optional.empty();
    if (!Stream.of(type.getDeclaredFields())
        .allMatch(field -> Modifier.isStatic(field.getModifiers()))) return Optional.empty();
    // The constructor of a nested object of Scala is public.
    if (Stream.of(type.getDeclaredFields()).noneMatch(field -> field.getName().equals("MODULE$"))
        && !Stream.of(type.getDeclaredConstructors())
            .allMatch(made -> made.isSynthetic() || Modifier.isPrivate(made.getModifiers())))
      return Optional.empty();
    return Stream.concat(
            Stream.of(type.getDeclaredFields())
                .filter(field -> CONSTANTS.contains(field.getName())),
            companionsOf(type))
        .filter(field -> field.getType() == type && Modifier.isStatic(field.getModifiers()))
        .filter(field -> Modifier.isFinal(field.getModifiers()) && field.trySetAccessible())
        .findFirst();
  }

  /** The constant of a companion object is in the class around it, and has the same name. */
  private static Stream<Field> companionsOf(Class<?> type) {
    return Stream.ofNullable(type.getDeclaringClass())
        .flatMap(outer -> Stream.of(outer.getDeclaredFields()))
        .filter(field -> field.getName().equals(type.getSimpleName()));
  }

  /** Jackson refuses to write a class without properties. */
  private static final class Writing extends BeanSerializerModifier {
    private static final long serialVersionUID = 1;

    @Override
    public JsonSerializer<?> modifySerializer(
        SerializationConfig config, BeanDescription bean, JsonSerializer<?> writer) {
      return writer instanceof UnknownSerializer && constantOf(bean.getBeanClass()).isPresent()
          ? new BeanSerializerBuilder(bean).createDummy()
          : writer;
    }
  }

  private static final class Reading extends BeanDeserializerModifier {
    private static final long serialVersionUID = 1;

    /** Its properties without a setter are written for other readers, and cannot change it. */
    @Override
    public BeanDeserializerBuilder updateBuilder(
        DeserializationConfig config, BeanDescription bean, BeanDeserializerBuilder builder) {
      Class<?> type = bean.getBeanClass();
      Optional<Field> constant = constantOf(type);
      ValueInstantiator usual = builder.getValueInstantiator();
      if (constant.isEmpty()
          || usual.canCreateFromObjectWith()
          || usual.canCreateUsingDelegate()
          || usual.canCreateFromString()) return builder;
      for (BeanPropertyDefinition property : Shape.of(type).description().findProperties()) {
        if (property.hasSetter()) continue;
        builder.removeProperty(property.getFullName());
        builder.addIgnorable(property.getName());
      }
      builder.setValueInstantiator(new Constant(type, Shape.valueOf(constant.get(), null)));
      return builder;
    }
  }

  private static final class Constant extends ValueInstantiator.Base {
    private static final long serialVersionUID = 1;

    private final transient Object instance;

    Constant(Class<?> type, Object instance) {
      super(type);
      this.instance = instance;
    }

    @Override
    public boolean canCreateUsingDefault() {
      return true;
    }

    @Override
    public Object createUsingDefault(DeserializationContext context) {
      return instance;
    }
  }
}
