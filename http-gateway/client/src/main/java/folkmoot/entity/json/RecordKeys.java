package folkmoot.entity.json;

import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.deser.std.StdKeyDeserializer;
import com.fasterxml.jackson.databind.deser.std.StdKeyDeserializers;
import com.fasterxml.jackson.databind.module.SimpleKeyDeserializers;
import com.fasterxml.jackson.databind.util.ClassUtil;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.UUID;

/** Reads a record of one number or UUID as the key of a map. Jackson reads only one of a string. */
final class RecordKeys extends SimpleKeyDeserializers {
  private static final long serialVersionUID = 1;

  @Override
  public KeyDeserializer findKeyDeserializer(
      JavaType type, DeserializationConfig config, BeanDescription bean) {
    RecordComponent[] components = type.getRawClass().getRecordComponents();
    if (components == null || components.length != 1 || hasOwnReader(type, config, bean))
      return null;
    Class<?> part = components[0].getType();
    Class<?> boxed = part.isPrimitive() ? ClassUtil.wrapperType(part) : part;
    if (boxed != UUID.class && !Number.class.isAssignableFrom(boxed)) return null;
    KeyDeserializer ofPart = StdKeyDeserializer.forType(boxed);
    if (ofPart == null) return null;
    return new KeyDeserializer() {
      @Override
      public Object deserializeKey(String text, DeserializationContext context) throws IOException {
        try {
          Constructor<?> canonical = type.getRawClass().getDeclaredConstructor(part);
          canonical.trySetAccessible();
          return canonical.newInstance(ofPart.deserializeKey(text, context));
        } catch (ReflectiveOperationException refused) {
          throw context.instantiationException(type.getRawClass(), ClassUtil.getRootCause(refused));
        }
      }
    };
  }

  private static boolean hasOwnReader(
      JavaType type, DeserializationConfig config, BeanDescription bean) {
    JsonDeserialize declared = bean.getClassAnnotations().get(JsonDeserialize.class);
    try {
      return (declared != null && declared.keyUsing() != KeyDeserializer.None.class)
          || StdKeyDeserializers.findStringBasedKeyDeserializer(config, type) != null;
    } catch (JsonMappingException leftToJackson) {
      return true;
    }
  }
}
