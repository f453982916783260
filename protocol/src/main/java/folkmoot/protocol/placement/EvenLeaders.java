package folkmoot.protocol.placement;

import folkmoot.protocol.catalog.Keyspace;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Gives all nodes equally many leaders of one keyspace, as a matching with augmenting paths. */
final class EvenLeaders {
  private final Map<String, List<String>> candidates = new LinkedHashMap<>();
  private final SortedMap<String, List<String>> led = new TreeMap<>();

  /**
   * Prefers the member that shares the most groups with the other members. That is the middle one
   * of three neighbours, which then follows the same two nodes that it leads.
   *
   * @param counts how many groups of other keyspaces each node leads
   */
  EvenLeaders(List<Keyspace.Group> groups, Set<String> avoided, Map<String, Integer> counts) {
    Map<List<String>, Integer> shared = new HashMap<>();
    for (Keyspace.Group group : groups) {
      List<String> nodes = new ArrayList<>(Target.nodeIds(group.members()));
      if (!avoided.containsAll(nodes)) nodes.removeAll(avoided);
      candidates.put(group.id(), nodes);
      for (String node : nodes) {
        led.put(node, new ArrayList<>());
        nodes.forEach(other -> shared.merge(List.of(node, other), 1, Integer::sum));
      }
    }
    candidates.replaceAll((group, nodes) -> {
      Comparator<String> byShared =
          Comparator.comparingInt(
              node -> -nodes.stream().mapToInt(other -> shared.get(List.of(node, other))).sum());
      return nodes.stream()
          .sorted(byShared.thenComparingInt(node -> counts.getOrDefault(node, 0)))
          .toList();
    });
  }

  /** Returns the groups that each node should lead. */
  SortedMap<String, List<String>> byNode() {
    List<String> left = new ArrayList<>(candidates.keySet());
    int least = left.size() / led.size();
    candidates.forEach((group, nodes) -> {
      if (take(nodes.get(0), group, least)) left.remove(group);
    });
    for (int share = least; !left.isEmpty(); share++) {
      // A node from which no path has led need not be tried again until something changes.
      Set<String> tried = new HashSet<>();
      for (String group : List.copyOf(left))
        if (assign(group, share, tried) && left.remove(group)) tried.clear();
    }
    return led;
  }

  private boolean take(String node, String group, int share) {
    return led.get(node).size() < share && led.get(node).add(group);
  }

  /** Finds a leader below its share, if need be by passing other groups on. */
  private boolean assign(String group, int share, Set<String> tried) {
    for (String node : candidates.get(group)) if (take(node, group, share)) return true;
    for (String node : candidates.get(group))
      if (tried.add(node))
        for (String other : led.get(node))
          if (assign(other, share, tried))
            return Collections.replaceAll(led.get(node), other, group);
    return false;
  }
}
