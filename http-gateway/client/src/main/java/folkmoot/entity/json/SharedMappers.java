package folkmoot.entity.json;

import com.fasterxml.jackson.databind.type.TypeFactory;

/** Knows the mappers that all clients and nodes of a process share. */
public final class SharedMappers {
  private SharedMappers() {}

  /**
   * Empties their caches, which hold each class that they have mapped, and so its class loader.
   * Others may use the mappers meanwhile. It needs Jackson 2.19.
   */
  public static void forgetClasses() {
    TypeJson.forgetClasses();
    EntityJson.MAPPER.clearCaches();
    ValueJson.MAPPER.clearCaches();
    ValueJson.STRICT_MAPPER.clearCaches();
    TypeFactory.defaultInstance().clearCache();
  }
}
