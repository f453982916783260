package folkmoot.protocol.catalog;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.ToIntFunction;

/**
 * Consistent hashing (Karger et al. 1997) with virtual nodes (DeCandia et al. 2007, §6.2): a node
 * that comes or goes moves the places of few names. The same sites make the same ring everywhere.
 */
public final class HashRing {
  /** Points of each site. */
  public static final int VIRTUAL_NODES = 150;

  private final TreeMap<Long, NodeLocation> points = new TreeMap<>(Long::compareUnsigned);
  private final int siteCount;

  public HashRing(SortedSet<NodeLocation> sites) {
    siteCount = sites.size();
    for (NodeLocation location : sites) {
      for (int number = 0; number < VIRTUAL_NODES; number++) {
        // Two sites on one point: the first by order has it.
        points.putIfAbsent(Hash64.of(location.voter().nodeId() + "#" + number), location);
      }
    }
  }

  /**
   * Returns the sites that keep what bears this name, the next on the ring first, and over as many
   * datacenters as there are: another copy goes where there are the fewest.
   *
   * @param count how many; all sites if there are no more
   * @param excess says how far a site is beyond its share. Sites with less are preferred.
   */
  List<NodeLocation> owners(String name, int count, ToIntFunction<NodeLocation> excess) {
    List<NodeLocation> left = new ArrayList<>(clockwiseFrom(Hash64.of(name)));
    left.sort(Comparator.comparingInt(excess));
    List<NodeLocation> owners = new ArrayList<>();
    SortedMap<String, Integer> copies = new TreeMap<>();
    while (owners.size() < count && !left.isEmpty()) {
      NodeLocation next = left.get(0);
      for (NodeLocation location : left) {
        if (copies(copies, location) < copies(copies, next)) next = location;
      }
      left.remove(next);
      owners.add(next);
      copies.merge(next.place(), 1, Integer::sum);
    }
    return owners;
  }

  private static int copies(SortedMap<String, Integer> copies, NodeLocation location) {
    return copies.getOrDefault(location.place(), 0);
  }

  private Set<NodeLocation> clockwiseFrom(long hash) {
    Set<NodeLocation> sites = new LinkedHashSet<>();
    for (var arc : List.of(points.tailMap(hash, true), points.headMap(hash, false)))
      for (NodeLocation site : arc.values())
        if (sites.add(site) && sites.size() == siteCount) return sites;
    return sites;
  }
}
