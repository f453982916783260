package folkmoot.entity;

import java.util.List;

/** Gives a node the entity types of a jar, which names this class in {@code META-INF/services}. */
public interface EntityProvider {
  List<EntityType<?, ?, ?>> types();

  /** Returns the workers of the activities that these types run. */
  default List<ActivityWorker<?, ?>> activities() {
    return List.of();
  }
}
