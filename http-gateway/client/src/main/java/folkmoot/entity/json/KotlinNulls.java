package folkmoot.entity.json;

import com.fasterxml.jackson.databind.Module;
import java.lang.reflect.Method;

/**
 * Keeps a request from putting null into a {@code List<String>} of Kotlin. It uses reflection,
 * since the client does not depend on Kotlin.
 */
final class KotlinNulls {
  private static final String PACKAGE = "com.fasterxml.jackson.module.kotlin.";

  private KotlinNulls() {}

  static boolean isKotlin(Module module) {
    return module.getClass().getName().equals(PACKAGE + "KotlinModule");
  }

  /** Returns the module for Kotlin with {@code StrictNullChecks}, and any other as it is. */
  static Module checked(Module module) {
    if (!isKotlin(module)) return module;
    try {
      Class<?> type = module.getClass();
      if ((Boolean) type.getMethod("getStrictNullChecks").invoke(module)) return module;
      Class<?> features = Class.forName(PACKAGE + "KotlinFeature", true, type.getClassLoader());
      Class<?> builders = Class.forName(type.getName() + "$Builder", true, type.getClassLoader());
      Object builder = builders.getConstructor().newInstance();
      Method configure = builders.getMethod("configure", features, boolean.class);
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
