package folkmoot.node.catalog;

import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.NodeEntry;
import folkmoot.protocol.catalog.NodeKey;
import folkmoot.protocol.catalog.PlannedMove;
import folkmoot.protocol.catalog.Topology;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.engine.EngineTypes;
import folkmoot.protocol.engine.Mobility;
import folkmoot.protocol.membership.RepairOffer;
import folkmoot.protocol.monitor.RepairReport;
import folkmoot.protocol.placement.DiskRepairRule;
import folkmoot.protocol.placement.PlacementRule;
import folkmoot.protocol.raft.Voter;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Holds what the rest of a node needs to know about repairs: whether it waits as a spare, whether
 * its disk counts in its groups, and which repairs it leads. The catalog writes it, and any thread
 * may read it.
 */
public final class RepairStatus {
  private static final String NO_MEMBER =
      "this disk has no vote in the cluster: the node observes until it is made a member";

  private final DiskRepairRule rule;
  private final Voter self;
  private final RepairOffer offer;

  private volatile boolean isSpare;
  private volatile String notCounting = "";
  private volatile List<RepairReport> reports = List.of();
  private boolean isNew;
  private boolean counts;

  public RepairStatus(DiskRepairRule rule, Voter self, RepairOffer offer, boolean isFirstStart) {
    this.rule = rule;
    this.self = self;
    this.offer = offer;
    this.isNew = isFirstStart;
  }

  public boolean isSpare() {
    return isSpare;
  }

  /** Says why this disk does not count in all its groups yet; empty text if it does. */
  public String notCounting() {
    return notCounting;
  }

  /** Names the groups that this disk waits for, once it is a member. */
  public Optional<String> missingVotes() {
    return Optional.of(notCounting)
        .filter(reason -> !reason.isEmpty() && !reason.equals(NO_MEMBER));
  }

  public List<RepairReport> reports() {
    return reports;
  }

  DiskRepairRule rule() {
    return rule;
  }

  void report(List<RepairReport> all) {
    reports = all;
  }

  /**
   * Follows the catalog until this disk has all its copies. Later moves leave the node ready.
   *
   * @param awaitCopies makes the node wait for the copies that their engines fill without a move
   */
  void onCatalog(Catalog catalog, KnownNodes nodes, EngineTypes types, Runnable awaitCopies) {
    if (counts || nodes.founders().contains(self)) return;
    Topology topology = nodes.topology(catalog);
    String reason =
        topology.disksIn(NodeEntry.State.values()).contains(self)
            ? missingCopies(catalog, topology, types)
            : NO_MEMBER;
    counts = reason.isEmpty();
    if (counts) awaitCopies.run();
    notCounting = reason;
    boolean isOutsider =
        catalog.find(Keyspace.DEFAULT).isPresent() && !topology.nodes().containsKey(self.nodeId());
    isNew |= isOutsider;
    isSpare = isOutsider && offer.offersSpare();
  }

  private String missingCopies(Catalog catalog, Topology topology, EngineTypes types) {
    SortedSet<String> lostNodes = new TreeSet<>();
    if (offer.offersSpare())
      topology.disksIn(NodeEntry.State.LOST).forEach(disk -> lostNodes.add(disk.nodeId()));
    SortedSet<String> groups = new TreeSet<>();
    for (PlannedMove move : PlacementRule.pending(catalog, types))
      if (rule.delaysReadiness(
          move, self.nodeId(), isNew, hasFormerDisk(move.group(), catalog, types), lostNodes))
        groups.add(move.group());
    NodeKey key = catalog.keys().get(self.nodeId());
    if (key == null || !key.diskId().equals(self.diskId()))
      for (Keyspace keyspace : catalog.keyspaces().values())
        if (types.of(keyspace).filter(EngineType::needsKeys).isPresent())
          for (Keyspace.Group group : keyspace.groups())
            if (group.isAt(self.nodeId())) groups.add(group.id());
    return groups.isEmpty() ? "" : "this disk has no vote yet in " + NodePlanner.names(groups);
  }

  /** A copy that belongs to a node keeps the id of its first disk, and its engine fills it. */
  private boolean hasFormerDisk(String group, Catalog catalog, EngineTypes types) {
    boolean belongsToNode =
        catalog
            .find(Keyspace.nameOf(group))
            .flatMap(types::of)
            .filter(type -> type.mobility() == Mobility.BY_NODE)
            .isPresent();
    return !belongsToNode
        && catalog.anyGroup(group).orElseThrow().copies().stream()
            .anyMatch(copy -> copy.nodeId().equals(self.nodeId()) && !copy.disk().equals(self));
  }
}
