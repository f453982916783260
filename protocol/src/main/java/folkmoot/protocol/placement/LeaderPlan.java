package folkmoot.protocol.placement;

import folkmoot.protocol.catalog.Keyspace;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Says which node should lead each group. All nodes compute the same plan, and leaders move only
 * towards it, so they do not oscillate.
 *
 * @param leaders node ids by group
 * @param avoided the nodes that lead only the groups that have no other member
 */
public record LeaderPlan(SortedMap<String, String> leaders, SortedSet<String> avoided) {
  public LeaderPlan {
    avoided = Collections.unmodifiableSortedSet(new TreeSet<>(avoided));
    leaders = Collections.unmodifiableSortedMap(new TreeMap<>(leaders));
  }

  public static LeaderPlan of(List<Keyspace.Group> groups) {
    return of(groups, new TreeSet<>());
  }

  /**
   * Gives each group to its member with the fewest so far. Groups with few members choose first.
   */
  public static LeaderPlan of(List<Keyspace.Group> groups, SortedSet<String> avoided) {
    SortedMap<String, String> leaders = new TreeMap<>();
    SortedMap<String, Integer> counts = new TreeMap<>();
    List<Keyspace.Group> ordered = new ArrayList<>(groups);
    ordered.sort(Comparator.comparingInt(group -> group.members().size()));
    for (Keyspace.Group group : ordered) {
      String nodeId =
          Collections.min(
              Target.nodeIds(group.members()),
              Comparator.<String, Boolean>comparing(avoided::contains)
                  .thenComparingInt(node -> counts.getOrDefault(node, 0)));
      leaders.put(group.id(), nodeId);
      counts.merge(nodeId, 1, Integer::sum);
    }
    return new LeaderPlan(leaders, avoided);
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
    if (avoided.contains(nodeId))
      return led.stream()
          .filter(group -> !leaders.getOrDefault(group, nodeId).equals(nodeId))
          .count();
    int share = Math.max(1, Collections.frequency(leaders.values(), nodeId));
    return Math.max(0, led.stream().filter(leaders::containsKey).count() - share);
  }
}
