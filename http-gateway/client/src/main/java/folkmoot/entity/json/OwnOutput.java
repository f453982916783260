package folkmoot.entity.json;

import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBuilder;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import com.fasterxml.jackson.databind.deser.impl.SetterlessProperty;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.util.HashSet;
import java.util.Set;

/**
 * Lets Jackson read two things that it writes by default, but would read wrongly or not at all.
 * Other programs may rely on that JSON, so the reader changes, and not the writer.
 */
final class OwnOutput extends BeanDeserializerModifier {
  private static final long serialVersionUID = 1;

  /** Skips what helper getters have written, if each field is read by other means. */
  @Override
  public BeanDeserializerBuilder updateBuilder(
      DeserializationConfig config, BeanDescription bean, BeanDeserializerBuilder builder) {
    if (Shape.isOfTheJdk(bean.getBeanClass())) return builder;
    if (builder.getAnySetter() != null) return builder;
    if (builder.getBuildMethod() != null) return ofBuiltClass(builder);
    Shape shape = Shape.of(bean.getBeanClass());
    if (!shape.isReadWithoutGetters(bean)) return builder;
    for (BeanPropertyDefinition written : shape.description().findProperties()) {
      SettableBeanProperty read = builder.findProperty(written.getFullName());
      if (read != null && !(read instanceof SetterlessProperty)) continue;
      builder.removeProperty(written.getFullName());
      builder.addIgnorable(written.getName());
      // The module for Kotlin writes isEmpty under that name, and not as empty.
      String getter = written.hasGetter() ? written.getGetter().getName() : "";
      if (getter.startsWith("is")
          && SealedTypes.isOfKotlin(bean.getBeanClass())
          && !builder.hasProperty(PropertyName.construct(getter))) builder.addIgnorable(getter);
    }
    return builder;
  }

  /** Jackson describes the user's builder here, but the class that it builds has the getters. */
  private static BeanDeserializerBuilder ofBuiltClass(BeanDeserializerBuilder builder) {
    Shape shape = Shape.of(builder.getBuildMethod().getRawReturnType());
    Set<String> set = new HashSet<>();
    Set<String> helpers = new HashSet<>();
    for (BeanPropertyDefinition written : shape.description().findProperties()) {
      if (builder.findProperty(written.getFullName()) != null) set.add(written.getInternalName());
      else helpers.add(written.getName());
    }
    if (shape.fields().stream().allMatch(field -> shape.isAmong(field, set)))
      helpers.forEach(builder::addIgnorable);
    return builder;
  }

  /** As the key of a map, a {@code record Sku(String text)} is written as {@code Sku[text=a]}. */
  @Override
  public KeyDeserializer modifyKeyDeserializer(
      DeserializationConfig config, JavaType type, KeyDeserializer plain) {
    RecordComponent[] components = type.getRawClass().getRecordComponents();
    if (components == null || components.length != 1) return plain;
    BeanDescription bean = Shape.of(type.getRawClass()).description();
    if (bean.findJsonKeyAccessor() != null || bean.findJsonValueAccessor() != null) return plain;
    String prefix = type.getRawClass().getSimpleName() + "[" + components[0].getName() + "=";
    return new KeyDeserializer() {
      @Override
      public Object deserializeKey(String text, DeserializationContext context) throws IOException {
        Object key = unwrapped(text, prefix, "]", context);
        if (key != null) return key;
        // A record may print itself in another way, such as SKU-a.
        Object whole = plain.deserializeKey(text, context);
        String printed = String.valueOf(whole);
        int start = printed.indexOf(text);
        key =
            start < 0
                ? null
                : unwrapped(
                    text,
                    printed.substring(0, start),
                    printed.substring(start + text.length()),
                    context);
        return key == null ? whole : key;
      }

      // Returns the key that prints as this text, or null.
      private Object unwrapped(
          String text, String before, String after, DeserializationContext context)
          throws IOException {
        int end = text.length() - after.length();
        if (end < before.length() || !text.startsWith(before) || !text.endsWith(after)) return null;
        Object key = plain.deserializeKey(text.substring(before.length(), end), context);
        return text.equals(String.valueOf(key)) ? key : null;
      }
    };
  }
}
