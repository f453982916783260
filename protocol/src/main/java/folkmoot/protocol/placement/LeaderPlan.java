package folkmoot.protocol.placement;

import folkmoot.protocol.catalog.Keyspace;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * Says which node should lead each group. All nodes compute the same plan, and leaders move only
 * towards it, so they do not oscillate.
 *
 * @param leaders node ids by group
 */
public record LeaderPlan(SortedMap<String, String> leaders) {
  public LeaderPlan {
    leaders = Collections.unmodifiableSortedMap(new TreeMap<>(leaders));
  }

  /**
   * Gives each group to its member with the fewest so far. Groups with few members choose first.
   */
  public static LeaderPlan of(List<Keyspace.Group> groups) {
    SortedMap<String, String> leaders = new TreeMap<>();
    SortedMap<String, Integer> counts = new TreeMap<>();
    List<Keyspace.Group> ordered = new ArrayList<>(groups);
    ordered.sort(Comparator.comparingInt(group -> group.members().size()));
    for (Keyspace.Group group : ordered) {
      String nodeId =
          Collections.min(
              Target.nodeIds(group.members()),
              Comparator.comparingInt(node -> counts.getOrDefault(node, 0)));
      leaders.put(group.id(), nodeId);
      counts.merge(nodeId, 1, Integer::sum);
    }
    return new LeaderPlan(leaders);
  }

  /**
   * Returns the groups of which a node should hand one over. A node that leads no more than its
   * share keeps all, because each transfer delays writes.
   */
  public List<String> surplus(String nodeId, SortedSet<String> led) {
    return excess(nodeId, led) == 0
        ? List.of()
        : led.stream()
            .filter(group -> !leaders.getOrDefault(group, nodeId).equals(nodeId))
            .toList();
  }

  /** Returns how many groups a node leads beyond its share. */
  public long excess(String nodeId, SortedSet<String> led) {
    int share = Math.max(1, Collections.frequency(leaders.values(), nodeId));
    return Math.max(0, led.stream().filter(leaders::containsKey).count() - share);
  }
}
