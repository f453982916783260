package folkmoot.pekko;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import org.apache.pekko.persistence.state.javadsl.DurableStateStore;

/**
 * Refuses the states that an earlier copy has left in the target, and that the source has deleted
 * since. Applications may share a keyspace, so it looks only at the entity types that are copied.
 */
final class LeftoverStates implements CopiedPart {
  private final DurableStateStore<Object> source;
  private final DurableStateStore<Object> target;
  private final Set<String> types = ConcurrentHashMap.newKeySet();

  LeftoverStates(DurableStateStore<Object> source, DurableStateStore<Object> target) {
    this.source = source;
    this.target = target;
  }

  /** Notes the type of an id of the source, and returns that id. */
  String noted(String id) {
    types.add(typeOf(id));
    return id;
  }

  private static String typeOf(String id) {
    return id.substring(0, id.indexOf('|') + 1);
  }

  /** Takes an id of the target. */
  @Override
  public void check(String id, LongConsumer counter) {
    CopiedPart.require(
        !types.contains(typeOf(id))
            || Stages.await(source.getObject(id)).revision() > 0
            || Stages.await(target.getObject(id)).value().isEmpty(),
        "the target has a state, which the source lacks");
  }

  @Override
  public void copy(String id, LongConsumer counter) {}

  @Override
  public void compare(String id, LongConsumer counter) {}
}
