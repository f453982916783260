package folkmoot.entity.json;

import com.fasterxml.jackson.databind.Module;
import java.lang.reflect.Method;
import java.util.stream.Stream;

/**
 * Keeps a request from putting null into a {@code List<String>} of Kotlin. It uses reflection,
 * since the client does not depend on Kotlin.
 */
final class KotlinNulls {
  private KotlinNulls() {}

  static boolean isKotlin(Module module) {
    return module.getClass().getName().equals("com.fasterxml.jackson.module.kotlin.KotlinModule");
  }

  /** Returns the module for Kotlin with {@code StrictNullChecks}, and any other as it is. */
  static Module checked(Module module) {
    if (!isKotlin(module)) return module;
    try {
      Class<?> type = module.getClass();
      if ((Boolean) type.getMethod("getStrictNullChecks").invoke(module)) return module;
      Class<?> builders =
          Stream.of(type.getClasses())
              .filter(nested -> nested.getSimpleName().equals("Builder"))
              .findFirst()
              .orElseThrow(ClassNotFoundException::new);
      Method configure =
          Stream.of(builders.getMethods())
              .filter(method -> method.getName().equals("configure"))
              .findFirst()
              .orElseThrow(NoSuchMethodException::new);
      Class<?> features = configure.getParameterTypes()[0];
      Object builder = builders.getConstructor().newInstance();
      for (Object feature : features.getEnumConstants())
        for (Method getter : type.getMethods())
          if (getter.getName().equals("get" + feature))
            configure.invoke(builder, feature, getter.invoke(module));
      configure.invoke(builder, features.getField("StrictNullChecks").get(null), true);
      return (Module) builders.getMethod("build").invoke(builder);
    } catch (ReflectiveOperationException unknown) {
      throw new IllegalArgumentException(
          "this version of Jackson's module for Kotlin is unknown: enable its StrictNullChecks",
          unknown);
    }
  }
}
