package folkmoot.protocol.placement;

import folkmoot.protocol.catalog.Hash64;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceRule;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.catalog.NodeLocation;
import folkmoot.protocol.raft.Voter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Gives all nodes equally many copies of a keyspace, as far as their datacenters allow.
 *
 * <p>The nodes form a circle, and a new partition lies on neighbours, so that the groups of a node
 * share frames. Later a copy stays where it is, unless its move makes the keyspace more even.
 */
public final class EvenPlacement {
  /** A second copy in a datacenter costs more than any number of copies at a node. */
  private static final int SAME_PLACE = 4 * KeyspaceRule.MAX_PARTITIONS;

  private final List<NodeLocation> circle;
  private final int[] places;
  private final int[] copies;
  private final int replicas;
  private final List<Partition> partitions = new ArrayList<>();

  /** Names nodes by their positions in the circle. The unfilled ones still wait for the data. */
  private record Partition(List<Integer> nodes, List<Integer> unfilled) {}

  private EvenPlacement(String name, KeyspaceSettings settings, SortedSet<NodeLocation> sites) {
    circle = new ArrayList<>(KeyspaceRule.eligible(settings, sites));
    // The nodes of each datacenter are spread over the whole circle.
    Map<NodeLocation, Double> angles = new HashMap<>();
    for (var place : circle.stream().collect(Collectors.groupingBy(NodeLocation::place)).values())
      for (int at = 0; at < place.size(); at++)
        angles.put(place.get(at), (at + 0.5) / place.size());
    circle.sort(
        Comparator.<NodeLocation>comparingDouble(angles::get).thenComparing(NodeLocation::place));
    Collections.rotate(circle, (int) Hash64.of(name));
    List<String> names = circle.stream().map(NodeLocation::place).toList();
    places = names.stream().mapToInt(names::indexOf).toArray();
    copies = new int[circle.size()];
    replicas = Math.min(settings.replicas(), circle.size());
  }

  /** Returns the disks of each partition of a new keyspace. */
  public static List<SortedSet<Voter>> ofNew(
      String name, KeyspaceSettings settings, SortedSet<NodeLocation> sites) {
    EvenPlacement even = new EvenPlacement(name, settings, sites);
    int size = even.circle.size();
    for (int partition = 0; partition < settings.partitions(); partition++) {
      int first = partition * size / settings.partitions();
      even.add(IntStream.range(first, first + even.replicas).mapToObj(at -> at % size), List.of());
    }
    return even.balanced();
  }

  /** Returns the disks to which the partitions of a keyspace should move, or where they stay. */
  static List<SortedSet<Voter>> of(
      Keyspace keyspace, KeyspaceSettings settings, SortedSet<NodeLocation> sites) {
    EvenPlacement even = new EvenPlacement(keyspace.name(), settings, sites);
    List<String> ids = even.circle.stream().map(site -> site.voter().nodeId()).toList();
    for (Keyspace.Group group : keyspace.groups()) {
      SortedSet<String> unfilled = Target.nodeIds(group.members());
      for (String settled : group.settledNodes()) unfilled.remove(settled);
      even.add(
          group.members().stream().map(copy -> ids.indexOf(copy.nodeId())).filter(at -> at >= 0),
          unfilled.stream().map(ids::indexOf).toList());
    }
    return even.balanced();
  }

  private void add(Stream<Integer> present, List<Integer> unfilled) {
    List<Integer> nodes = new ArrayList<>(present.toList());
    if (nodes.size() > replicas) nodes.removeAll(unfilled);
    nodes.forEach(node -> copies[node]++);
    partitions.add(new Partition(nodes, unfilled));
  }

  private List<SortedSet<Voter>> balanced() {
    partitions.forEach(partition -> resize(partition.nodes()));
    // The moves that gain most come first, so that no node gives a copy and takes another.
    int gain = replicas < circle.size() ? Integer.MAX_VALUE : 0;
    while (gain > 1) gain = moveCopies(gain);
    List<SortedSet<Voter>> placement = new ArrayList<>();
    for (Partition each : partitions)
      placement.add(
          new TreeSet<>(each.nodes().stream().map(at -> circle.get(at).voter()).toList()));
    return placement;
  }

  private void resize(List<Integer> nodes) {
    while (nodes.size() > replicas) {
      int dearest = Collections.max(nodes, Comparator.comparingInt(node -> cost(node, nodes)));
      copies[nodes.remove(nodes.indexOf(dearest))]--;
    }
    while (nodes.size() < replicas) put(cheapest(nodes), nodes);
  }

  /** Makes the moves that gain at least so much, and returns the largest gain that it has seen. */
  private int moveCopies(int leastGain) {
    int largest = 0;
    for (Partition partition : partitions)
      for (int copy = 0; copy < replicas; copy++) {
        List<Integer> others = partition.nodes();
        int from = others.remove(0);
        copies[from]--;
        int to = cheapest(others);
        // Among equal gains, it prefers to give up a copy that is still empty.
        int gain =
            cost(from, others) - cost(to, others) + (partition.unfilled().contains(from) ? 1 : 0);
        put(gain >= leastGain ? to : from, others);
        largest = Math.max(largest, gain);
      }
    return largest;
  }

  private void put(int node, List<Integer> nodes) {
    nodes.add(node);
    copies[node]++;
  }

  private int cheapest(List<Integer> others) {
    int best = -1;
    int least = Integer.MAX_VALUE;
    for (int node = 0; node < copies.length; node++)
      if (2 * copies[node] < least && !others.contains(node) && cost(node, others) < least) {
        best = node;
        least = cost(node, others);
      }
    return best;
  }

  private int cost(int node, List<Integer> others) {
    int cost = 2 * copies[node];
    for (int other : others) if (places[other] == places[node]) cost += SAME_PLACE;
    return cost;
  }
}
