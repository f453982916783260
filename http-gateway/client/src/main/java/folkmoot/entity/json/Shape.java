package folkmoot.entity.json;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.AnnotatedConstructor;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tells which fields make up a value of a class, and which of them Jackson writes. */
final class Shape {
  private static final Pattern PREFIX = Pattern.compile("^((is|m)(?=\\p{Lu})|m?_)");
  private static final Pattern HASH_CODE = Pattern.compile("(?i).*hash(code)?");
  private static final ObjectMapper DEFAULTS = new ObjectMapper();
  private static final ClassValue<Shape> ALL =
      new ClassValue<>() {
        @Override
        protected Shape computeValue(Class<?> type) {
          return new Shape(type, DEFAULTS);
        }
      };

  private final BeanDescription description;
  private final Set<String> written = new HashSet<>();
  private final Set<String> converted = new HashSet<>();
  private final List<Field> fields = new ArrayList<>();
  private boolean hasHiddenContainer;

  /** Sees a class as this mapper does. {@link #of} sees it as a plain one does, and is cached. */
  Shape(Class<?> type, ObjectMapper mapper) {
    description = mapper.getSerializationConfig().introspect(mapper.constructType(type));
    for (BeanPropertyDefinition property : description.findProperties()) {
      if (!property.couldSerialize()) continue;
      written.add(property.getInternalName());
      if (property.getAccessor().hasAnnotation(JsonSerialize.class))
        converted.add(property.getInternalName());
    }
    description.findJsonValueAccessor(); // It keeps its result, so other threads only read.
    BeanDescription reader = mapper.getDeserializationConfig().introspect(description.getType());
    reader.findProperties(); // Only this collects the names that are ignored.
    Set<String> ignored = new HashSet<>(reader.getIgnoredPropertyNames());
    JsonIgnoreProperties named = description.getClassAnnotations().get(JsonIgnoreProperties.class);
    if (named != null) ignored.addAll(List.of(named.value()));
    for (Class<?> owner = type; owner != null && !isOfTheJdk(owner); owner = owner.getSuperclass())
      for (Field field : owner.getDeclaredFields()) {
        if (isPartOfTheValue(field) && !ignored.contains(field.getName())) fields.add(field);
        else if (!Modifier.isStatic(field.getModifiers()))
          hasHiddenContainer |=
              Collection.class.isAssignableFrom(field.getType())
                  || Map.class.isAssignableFrom(field.getType());
      }
  }

  static Shape of(Class<?> type) {
    return ALL.get(type);
  }

  static boolean isOfTheJdk(Class<?> type) {
    ClassLoader loader = type.getClassLoader();
    return loader == null || loader.equals(ClassLoader.getPlatformClassLoader());
  }

  /** The fields of a class that builds on an abstract container hold its elements. */
  static boolean extendsAContainerOfTheJdk(Class<?> type) {
    Class<?> base = type;
    while (!isOfTheJdk(base)) base = base.getSuperclass();
    return base != type && base != Object.class && !Modifier.isAbstract(base.getModifiers());
  }

  private static boolean isPartOfTheValue(Field field) {
    return (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0
        && !field.isSynthetic()
        && !field.isAnnotationPresent(JsonIgnore.class)
        && field.trySetAccessible();
  }

  /** Returns how Jackson sees the class when it writes. */
  BeanDescription description() {
    return description;
  }

  /** Leaves out the fields that are transient, that Jackson is told to ignore, or are closed. */
  List<Field> fields() {
    return fields;
  }

  static Object valueOf(Field field, Object owner) {
    try {
      return field.get(owner);
    } catch (IllegalAccessException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  boolean isWritten(Field field) {
    return isAmong(field, written);
  }

  /** Returns false also if the field has a serializer of its own. */
  boolean isWrittenAsItIs(Field field) {
    return isWritten(field) && !isAmong(field, converted);
  }

  /**
   * Tells whether a class that is written as its properties has none for this part of its value.
   */
  boolean isLeftOut(Field field) {
    return !isWritten(field)
        && !written.isEmpty()
        && description.findJsonValueAccessor() == null
        && description.findAnyGetter() == null
        && !description.getClassAnnotations().has(JsonSerialize.class)
        && !isLazy(field)
        && !(field.getType() == int.class && HASH_CODE.matcher(field.getName()).matches());
  }

  /** Tells whether a field holds a value that Kotlin or Scala computes again when it is needed. */
  static boolean isLazy(Field field) {
    String name = field.getName();
    return field.getType().getName().equals("kotlin.Lazy")
        || name.startsWith("bitmap$")
        || name.contains("$lzy")
        || Stream.of(field.getDeclaringClass().getDeclaredMethods())
            .anyMatch(method -> method.getName().equals(name + "$lzycompute"));
  }

  /** Tells whether a record has no annotation, and no getter besides those of its components. */
  boolean isWrittenAsItsComponents() {
    AnnotatedClass record = description.getClassInfo();
    List<AnnotatedMember> members = new ArrayList<>(record.getConstructors());
    members.addAll(record.getFactoryMethods());
    record.fields().forEach(members::add);
    record.memberMethods().forEach(members::add);
    return !record.hasAnnotations()
        && members.stream()
            .allMatch(member ->
                member.getAllAnnotations() == null || member.getAllAnnotations().size() == 0)
        && record.getConstructors().stream().allMatch(Shape::hasPlainParameters)
        && description.findProperties().size() == record.getRawType().getRecordComponents().length
        && description.findProperties().stream()
            .allMatch(it -> it.hasGetter() && it.getGetter().getName().equals(it.getName()));
  }

  private static boolean hasPlainParameters(AnnotatedConstructor made) {
    return Stream.of(made.getAnnotated().getParameterAnnotations()).allMatch(it -> it.length == 0);
  }

  /** The fields {@code isOpen}, {@code mOpen} and {@code _open} belong to the property open. */
  boolean isAmong(Field field, Set<String> properties) {
    if (properties.contains(field.getName())) return true;
    String bare = PREFIX.matcher(field.getName()).replaceFirst("");
    return properties.stream().anyMatch(bare::equalsIgnoreCase)
        && fields.stream()
            .noneMatch(other -> !other.equals(field) && other.getName().equalsIgnoreCase(bare));
  }

  /**
   * Tells whether a reader sets each field directly, by a setter, or by a constructor. A container
   * that is no part of the value may still be filled through a getter.
   */
  boolean isReadWithoutGetters(BeanDescription reader) {
    Set<String> set = new HashSet<>();
    for (BeanPropertyDefinition property : reader.findProperties())
      if (property.hasSetter() || property.hasField() || property.hasConstructorParameter())
        set.add(property.getInternalName());
    return reader.getType().isRecordType()
        || (!fields.isEmpty()
            && !hasHiddenContainer
            && fields.stream().allMatch(field -> isAmong(field, set)));
  }
}
