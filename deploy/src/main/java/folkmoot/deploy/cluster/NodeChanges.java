package folkmoot.deploy.cluster;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Records the nodes that commands have added to a local cluster or removed from it. A command
 * writes its intent here first, so it can be repeated after an interruption.
 *
 * @param joins whether the members are no longer the founders: nodes then start with {@code JOIN}
 * @param stages by node id; a plain member has none
 */
public record NodeChanges(boolean joins, SortedMap<String, Stage> stages) {
  public static final NodeChanges NONE = new NodeChanges(false, new TreeMap<>());

  /** Says where a node is on its way into or out of the cluster. */
  public enum Stage {
    ADDING,
    REMOVING,
    /** A recovery has given it up, so it must not start again. */
    LOST,
    /** Only its folder is left. Its id is not used again. */
    REMOVED;

    String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public NodeChanges {
    stages = Collections.unmodifiableSortedMap(new TreeMap<>(stages));
  }

  public Optional<Stage> of(String id) {
    return Optional.ofNullable(stages.get(id));
  }

  /** Returns the ids of the nodes in a stage. */
  public List<String> in(Stage stage) {
    return stages.keySet().stream().filter(id -> stages.get(id) == stage).toList();
  }

  NodeChanges with(String id, Optional<Stage> stage) {
    SortedMap<String, Stage> next = new TreeMap<>(stages);
    next.compute(id, (same, before) -> stage.orElse(null));
    return new NodeChanges(joins, next);
  }
}
