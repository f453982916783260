package folkmoot.protocol.placement;

import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceRule;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.catalog.NodeLocation;
import folkmoot.protocol.catalog.Topology;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.engine.EngineTypes;
import folkmoot.protocol.engine.Mobility;
import folkmoot.protocol.engine.raft.RaftStrategy;
import folkmoot.protocol.raft.Voter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** A group, and the disks on which its copies belong. */
record Target(
    Keyspace.Group group, EngineType type, KeyspaceSettings settings, SortedSet<Voter> disks) {
  private static final int MAX_SYSTEM_VOTERS = 5;

  /** Returns the targets of all groups whose strategy is known, {@code system} first. */
  static List<Target> all(Catalog catalog, EngineTypes types) {
    Topology topology = catalog.topology().orElseThrow();
    SortedSet<NodeLocation> sites = topology.sites();
    List<Target> targets = new ArrayList<>(List.of(system(topology.system(), sites)));
    for (Keyspace keyspace : catalog.keyspaces().values()) {
      Optional<EngineType> type =
          types.of(keyspace).filter(each -> each.mobility() != Mobility.FIXED);
      if (type.isEmpty()) continue;
      KeyspaceSettings settings =
          keyspace.settings().withReplicas(replicas(keyspace, type.get(), sites));
      List<SortedSet<Voter>> placement = PlacementRule.place(keyspace, type.get(), settings, sites);
      for (int partition = 0; partition < placement.size(); partition++)
        targets.add(
            new Target(
                keyspace.groups().get(partition), type.get(), settings, placement.get(partition)));
    }
    return targets;
  }

  static Keyspace.Sizing sizing(Keyspace keyspace, EngineType type) {
    return type.mobility() == Mobility.EVERY_DISK ? Keyspace.Sizing.EVERY_NODE : keyspace.sizing();
  }

  static int replicas(Keyspace keyspace, EngineType type, SortedSet<NodeLocation> sites) {
    int nodes = KeyspaceRule.eligible(keyspace.settings(), sites).size();
    return sizing(keyspace, type).replicas(keyspace.settings().replicas(), Math.max(1, nodes));
  }

  /** Chooses an odd number of voters, over all datacenters. Present voters are preferred. */
  private static Target system(Keyspace.Group group, SortedSet<NodeLocation> sites) {
    int count = Math.min(MAX_SYSTEM_VOTERS, (sites.size() - 1) | 1);
    SortedSet<String> present = nodeIds(group.members());
    SortedMap<String, Integer> byPlace = new TreeMap<>();
    List<NodeLocation> left = new ArrayList<>(sites);
    SortedSet<Voter> voters = new TreeSet<>();
    while (voters.size() < count) {
      NodeLocation next =
          Collections.min(
              left,
              Comparator.comparing((NodeLocation site) -> byPlace.getOrDefault(site.place(), 0))
                  .thenComparing(site -> !present.contains(site.voter().nodeId())));
      left.remove(next);
      voters.add(next.voter());
      byPlace.merge(next.place(), 1, Integer::sum);
    }
    return new Target(
        group,
        RaftStrategy.RAFT,
        new KeyspaceSettings(RaftStrategy.RAFT.strategy(), count, 1, new TreeSet<>()),
        voters);
  }

  static SortedSet<String> nodeIds(Collection<Voter> copies) {
    SortedSet<String> nodeIds = new TreeSet<>();
    copies.forEach(copy -> nodeIds.add(copy.nodeId()));
    return nodeIds;
  }

  boolean isSystem() {
    return group.id().equals(Keyspace.SYSTEM);
  }

  /** Returns the one of {@code others} that holds the same data as this copy or disk. */
  Optional<Voter> find(Voter copy, Collection<Voter> others) {
    boolean byNode = type.mobility() == Mobility.BY_NODE;
    return others.stream()
        .filter(other ->
            byNode ? other.nodeId().equals(copy.nodeId()) : other.disk().equals(copy.disk()))
        .findFirst();
  }

  /** Returns the copies that are not among the others. */
  List<Voter> minus(Collection<Voter> copies, Collection<Voter> others) {
    return copies.stream().filter(copy -> find(copy, others).isEmpty()).toList();
  }

  List<Voter> toAdd() {
    return minus(disks, group.settled());
  }

  List<Voter> toRemove() {
    return minus(group.settled(), disks);
  }

  boolean isReached() {
    return group.move().isEmpty() && toAdd().isEmpty() && toRemove().isEmpty();
  }

  /** Tells whether the group still counts a copy on a disk that the cluster has given up. */
  boolean hasLostCopy(Collection<Voter> existing) {
    return !minus(group.settled(), existing).isEmpty();
  }

  boolean hasEnoughDisks() {
    return disks.size() >= type.minReplicas(settings);
  }

  /** Counts the copies that are on these disks. */
  int countOn(Collection<Voter> copies, Collection<Voter> live) {
    return copies.size() - minus(copies, live).size();
  }

  /** Tells whether enough of these copies are on live disks for a move. */
  boolean canMove(Collection<Voter> copies, Collection<Voter> live) {
    return type.canMove(settings, copies.size(), countOn(copies, live));
  }
}
