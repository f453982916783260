package folkmoot.entity.json;

import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import folkmoot.entity.EntityType;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Jackson skips a module whose id it has seen before, with all that was added to that module. */
final class UniqueModules {
  private UniqueModules() {}

  /**
   * Returns the modules of a type, unless Jackson would skip one that is not a plain repetition.
   */
  static List<Module> of(EntityType<?, ?, ?> type) {
    Map<Object, Module> seen = new HashMap<>();
    for (Module own : List.of(new Jdk8Module(), new JavaTimeModule()))
      seen.put(own.getTypeId(), own);
    for (Module module : type.jacksonModules()) {
      Module first =
          module.getTypeId() == null ? null : seen.putIfAbsent(module.getTypeId(), module);
      if (first != null && Difference.between(module, first).isPresent())
        throw new IllegalArgumentException(
            String.format(
                Locale.ROOT,
                "the entity type %s has the module %s twice, or in other settings than Folkmoot, so Jackson would skip it: remove it, or use a SimpleModule with a name of its own",
                type.name(),
                module.getModuleName()));
    }
    return type.jacksonModules();
  }
}
