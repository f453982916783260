package folkmoot.protocol.entity;

import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/** Chooses the node that runs a type of entities in a partition. Only speed depends on it. */
public final class HostRule {
  /** The version that a node names for a type whose workers are stuck. */
  public static final int STUCK = 0;

  private HostRule() {}

  /**
   * Returns the nodes that have the highest version, and of those the members if there are any.
   *
   * @param versions of the type, by the nodes that have it
   * @param members the nodes that keep the partition
   */
  public static SortedSet<String> candidates(
      SortedMap<String, Integer> versions, Set<String> members) {
    int highest = versions.values().stream().max(Integer::compare).orElse(0);
    SortedSet<String> candidates = new TreeSet<>(versions.keySet());
    candidates.removeIf(node -> versions.get(node) < highest || highest <= STUCK);
    if (!Collections.disjoint(candidates, members)) candidates.retainAll(members);
    return candidates;
  }

  /** Returns the leader if it is a candidate, and else the first one. */
  public static String host(SortedSet<String> candidates, Optional<String> leader) {
    return leader.filter(node -> candidates.contains(node)).orElse(candidates.first());
  }
}
