package folkmoot.node.catalog;

import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceContent;
import folkmoot.protocol.catalog.Move;
import folkmoot.protocol.catalog.NodeEntry;
import folkmoot.protocol.catalog.Topology;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.engine.raft.RaftStrategy;
import folkmoot.protocol.membership.DiskAssignments;
import folkmoot.protocol.placement.PlacementRule;
import folkmoot.protocol.raft.Configuration;
import folkmoot.protocol.raft.LogStatus;
import folkmoot.protocol.raft.SurvivorRule;
import folkmoot.protocol.raft.Voter;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Decides whether a recovery may begin, which groups it concerns, and what it writes to the
 * catalog.
 *
 * @param lost the ids of the nodes that will never come back
 */
record RecoveryPlanner(NodePlanner membership, SortedSet<String> lost, Catalog catalog) {
  private SortedMap<String, Keyspaces.Heard> heard() {
    return membership.nodes().heard();
  }

  private Topology topology() {
    return membership.nodes().topology(catalog);
  }

  /** Returns why no recovery may begin. */
  Optional<String> objection() {
    if (catalog.keyspaces().isEmpty())
      return Optional.of("This node has no catalog: ask a node that has kept its disk");
    for (String nodeId : lost) {
      if (catalog.disks().isRemoved(nodeId)) continue;
      if (!topology().nodes().containsKey(nodeId)) return Optional.of(nodeId + " is no member");
      if (heard().containsKey(nodeId))
        return Optional.of(nodeId + " answers: stop it, or do not name it as lost");
    }
    for (Voter member : topology().disksIn(NodeEntry.State.MEMBER, NodeEntry.State.LEAVING))
      if (!lost.contains(member.nodeId()) && presentDisk(member.nodeId()).isEmpty())
        return Optional.of(member.nodeId() + " does not answer: start it, or name it as lost");
    if (topology().nodes().values().stream().allMatch(node -> isGone(node.disk())))
      return Optional.of("No member has kept its disk");
    return Optional.empty();
  }

  /** Returns the disk on which a node runs, unless that one was replaced. */
  private Optional<Voter> presentDisk(String nodeId) {
    return Optional.ofNullable(heard().get(nodeId))
        .filter(node -> node.isNew() || isAdmitted(node))
        .map(Keyspaces.Heard::node);
  }

  /** This node may have missed the catalog that has put another one on a new disk. */
  private boolean isAdmitted(Keyspaces.Heard node) {
    return catalog.disks().objectionTo(node.node()).isEmpty()
        || (node.assignments().areNewerThan(catalog.disks())
            && node.assignments().say(node.node()));
  }

  /** Returns the nodes whose copies can be asked. */
  SortedSet<String> survivors() {
    SortedSet<String> nodeIds = new TreeSet<>(heard().keySet());
    nodeIds.removeIf(nodeId -> !isAdmitted(heard().get(nodeId)));
    return nodeIds;
  }

  boolean hasPositions(String group) {
    return catalog
        .find(Keyspace.nameOf(group))
        .filter(found -> KeyspaceContent.of(found.settings()).hasPositions(found.name()))
        .isPresent();
  }

  boolean isGone(Voter copy) {
    return isLost(copy.nodeId())
        || presentDisk(copy.nodeId()).filter(disk -> !disk.equals(copy.disk())).isPresent();
  }

  /** Tells whether the catalog names these copies, and all others that it or they name are gone. */
  boolean expects(Keyspace.Group group, List<LogStatus> copies) {
    SortedSet<Voter> missing = new TreeSet<>(group.copies());
    copies.forEach(copy -> missing.addAll(copy.configuration().voters()));
    copies.forEach(copy -> missing.remove(copy.replica()));
    return missing.stream().allMatch(this::isGone)
        && copies.stream()
            .allMatch(
                copy -> copy.log().lastIndex() == 0 || group.copies().contains(copy.replica()));
  }

  /** Tells whether a majority is left by the catalog. A copy with a damaged log has no vote. */
  boolean canElect(Keyspace.Group group, List<LogStatus> copies) {
    List<Voter> mute =
        copies.stream().filter(copy -> !copy.votes()).map(LogStatus::replica).toList();
    return Configuration.of(group.settled())
        .isQuorum(copy -> !isGone(copy) && !mute.contains(copy));
  }

  /** Returns the nodes that have kept their copies of a group. */
  SortedSet<String> keepersOf(String group) {
    SortedSet<String> nodeIds = new TreeSet<>();
    for (Voter copy : catalog.anyGroup(group).orElseThrow().settled())
      if (!isGone(copy)) nodeIds.add(copy.nodeId());
    return nodeIds;
  }

  private boolean isLost(String nodeId) {
    NodeEntry node = topology().nodes().get(nodeId);
    return lost.contains(nodeId)
        || catalog.disks().isRemoved(nodeId)
        || node != null && node.state() == NodeEntry.State.LOST && !heard().containsKey(nodeId);
  }

  /**
   * Returns all Raft groups, {@code system} first. Even one that has all its disks may have lost
   * its majority, since a copy with a damaged log has no vote.
   */
  List<Keyspace.Group> suspects() {
    return catalog.with(topology()).groups().stream().filter(this::isRaft).toList();
  }

  /** Returns the groups of other strategies that cannot go on. */
  List<String> beyondRecovery() {
    Catalog after = recovered(List.of());
    return PlacementRule.lost(after, membership.placement().types()).stream()
        .filter(group -> !isRaft(group))
        .map(Keyspace.Group::id)
        .toList();
  }

  private boolean isRaft(Keyspace.Group group) {
    return group.id().equals(Keyspace.SYSTEM)
        || catalog
            .find(Keyspace.nameOf(group.id()))
            .flatMap(membership.placement().types()::of)
            .filter(RaftStrategy.class::isInstance)
            .isPresent();
  }

  /**
   * The recovered log of the catalog may have ended a split, whose children nobody has inspected.
   */
  CatalogPlanner.Plan plan(List<CatalogReply.Survivor> survivors) {
    return survivors.stream().anyMatch(each -> catalog.heirOf(each.group()).isPresent())
        ? new CatalogPlanner.Refuse(
            new CatalogReply.Unknown("A split has ended during the recovery: repeat the request"))
        : new CatalogPlanner.Write(recovered(survivors));
  }

  /**
   * Returns the catalog after the recovery. The lost disks are refused from then on. They may have
   * had later catalogs, so all counters leap.
   */
  Catalog recovered(List<CatalogReply.Survivor> survivors) {
    Catalog next =
        catalog
            .afterLoss(SurvivorRule.LEAP)
            .withDisks(
                new DiskAssignments(
                    catalog.disks().decisions() + SurvivorRule.LEAP, catalog.disks().byNode()));
    Topology nodes =
        new Topology(
            topology().revision() + SurvivorRule.LEAP, topology().nodes(), topology().system());
    boolean isAnyStaying = nodes.sites().stream().anyMatch(site -> !isLost(site.voter().nodeId()));
    for (NodeEntry node : topology().nodes().values()) {
      String nodeId = node.disk().nodeId();
      if (isLost(nodeId)) {
        nodes = nodes.with(node.in(NodeEntry.State.LOST));
        next = next.onDisk(new Voter(nodeId, DiskAssignments.REMOVED));
      } else if (isGone(node.disk())) {
        Voter disk = presentDisk(nodeId).orElseThrow();
        nodes = nodes.with(membership.nodes().entry(disk).in(node.state()));
        next = next.onDisk(disk);
      } else if (!isAnyStaying) {
        nodes = nodes.with(node.in(NodeEntry.State.MEMBER));
      }
    }
    next = next.with(nodes);
    SortedMap<String, Voter> byGroup = new TreeMap<>();
    survivors.forEach(
        each -> each.replica().ifPresent(replica -> byGroup.put(each.group(), replica)));
    for (Keyspace.Group group : next.groups())
      if (isRaft(group))
        next = next.with(restarted(group, Optional.ofNullable(byGroup.get(group.id()))));
    return next;
  }

  /** Each Raft group moves, if only to where it is: its log may have followed a lost catalog. */
  private static Keyspace.Group restarted(Keyspace.Group group, Optional<Voter> chosen) {
    // The copy was chosen by an older catalog. If it has moved away since, it is deleted.
    Optional<Voter> survivor =
        chosen.filter(copy ->
            group.id().equals(Keyspace.SYSTEM)
                || group.isAt(copy.nodeId()) && group.replicaOn(copy.disk()).equals(copy));
    SortedSet<Voter> from =
        survivor.isPresent() ? new TreeSet<>(List.of(survivor.get())) : group.settled();
    SortedSet<Voter> leaving = new TreeSet<>(group.copies());
    leaving.addAll(from);
    leaving.removeAll(group.members());
    return new Keyspace.Group(
        group.id(),
        group.founders(),
        group.revision() + SurvivorRule.LEAP,
        group.members(),
        Optional.of(new Move(from, leaving, new TreeSet<>(), 0)),
        group.versionBase(),
        group.parentSeal());
  }
}
