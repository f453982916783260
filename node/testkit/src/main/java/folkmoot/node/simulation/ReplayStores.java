package folkmoot.node.simulation;

import folkmoot.node.store.SortedMapStateStore;
import folkmoot.node.store.SortedMapStateStore.Medium;
import folkmoot.node.store.StateStore;
import folkmoot.node.store.StateStores;
import folkmoot.protocol.store.StateRules;
import java.util.HashMap;
import java.util.Map;

/** Keeps the states of one replay in memory. A parent stages its children beside itself. */
final class ReplayStores implements StateStores {
  private final Map<String, Medium> media = new HashMap<>();
  private final StateRules rules;

  ReplayStores(StateRules rules) {
    this.rules = rules;
  }

  @Override
  public StateStore open(String group) {
    Medium medium = mediumOf(group);
    medium.beside(this::mediumOf, groups -> groups.forEach(media::remove));
    return SortedMapStateStore.open(medium, rules);
  }

  private Medium mediumOf(String group) {
    return media.computeIfAbsent(group, first -> new Medium());
  }
}
