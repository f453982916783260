package folkmoot.entity;

import folkmoot.workflow.WorkflowType;
import java.util.List;

/** Gives a node the entity types of a jar, which names this class in {@code META-INF/services}. */
public interface EntityProvider {
  List<EntityType<?, ?, ?>> types();

  /** Returns the types of workflows. A jar that has only these returns no entity types. */
  default List<WorkflowType<?, ?>> workflows() {
    return List.of();
  }

  /** Returns the workers of the activities that these types run. */
  default List<ActivityWorker<?, ?>> activities() {
    return List.of();
  }
}
