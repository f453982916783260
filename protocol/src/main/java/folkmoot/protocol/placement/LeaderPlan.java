package folkmoot.protocol.placement;

import folkmoot.protocol.catalog.Keyspace;
import java.util.ArrayList;
import java.util.Collection;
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
 * @param exact the groups that go to their planned leader even from a node within its share
 */
public record LeaderPlan(
    SortedMap<String, String> leaders, SortedSet<String> avoided, SortedSet<String> exact) {
  public LeaderPlan {
    exact = Collections.unmodifiableSortedSet(new TreeSet<>(exact));
    avoided = Collections.unmodifiableSortedSet(new TreeSet<>(avoided));
    leaders = Collections.unmodifiableSortedMap(new TreeMap<>(leaders));
  }

  /**
   * Gives each group on the hash ring to its member with the fewest so far, as earlier releases do.
   * Groups with few members choose first. Each even keyspace then gets {@link EvenLeaders}.
   */
  public static LeaderPlan of(Collection<Keyspace> keyspaces, SortedSet<String> avoided) {
    SortedMap<String, String> leaders = new TreeMap<>();
    SortedMap<String, Integer> counts = new TreeMap<>();
    List<Keyspace.Group> ordered = new ArrayList<>();
    for (Keyspace keyspace : keyspaces) if (!keyspace.isEven()) ordered.addAll(keyspace.groups());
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
    SortedSet<String> exact = new TreeSet<>();
    for (Keyspace keyspace : keyspaces) {
      if (!keyspace.isEven()) continue;
      for (var led : new EvenLeaders(keyspace.groups(), avoided, counts).byNode().entrySet()) {
        led.getValue().forEach(group -> leaders.put(group, led.getKey()));
        counts.merge(led.getKey(), led.getValue().size(), Integer::sum);
      }
      // While copies move, the plan changes too often to follow it exactly.
      if (keyspace.groups().stream().allMatch(group -> group.move().isEmpty()))
        keyspace.groups().forEach(group -> exact.add(group.id()));
    }
    return new LeaderPlan(leaders, avoided, exact);
  }

  /**
   * Returns the groups of which a node should hand one over. A node that leads no more than its
   * share keeps all but the exact ones, because each transfer delays writes.
   */
  public List<String> surplus(String nodeId, SortedSet<String> led) {
    boolean givesAny = avoided.contains(nodeId) || beyondShare(nodeId, led) > 0;
    return led.stream()
        .filter(group -> givesAny || exact.contains(group))
        .filter(group -> !leaders.getOrDefault(group, nodeId).equals(nodeId))
        .toList();
  }

  /** Returns how many groups a node should hand over. */
  public long excess(String nodeId, SortedSet<String> led) {
    List<String> surplus = surplus(nodeId, led);
    if (avoided.contains(nodeId)) return surplus.size();
    return beyondShare(nodeId, led) + surplus.stream().filter(exact::contains).count();
  }

  /**
   * Counts the exact groups where the plan has them, since they go there in any case. A node
   * without any share may keep one group: handing that over would spread nothing.
   */
  private long beyondShare(String nodeId, SortedSet<String> led) {
    long groups =
        leaders.keySet().stream()
            .filter(group ->
                exact.contains(group) ? leaders.get(group).equals(nodeId) : led.contains(group))
            .count();
    int share = Math.max(1, Collections.frequency(leaders.values(), nodeId));
    return Math.max(0, groups - share);
  }
}
