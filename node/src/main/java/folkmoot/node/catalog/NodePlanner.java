package folkmoot.node.catalog;

import folkmoot.node.catalog.CatalogPlanner.AwaitNews;
import folkmoot.node.catalog.CatalogPlanner.Plan;
import folkmoot.node.catalog.CatalogPlanner.Refuse;
import folkmoot.node.catalog.CatalogPlanner.Unchanged;
import folkmoot.node.catalog.CatalogPlanner.Write;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.NodeEntry;
import folkmoot.protocol.catalog.Topology;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogReply.NodeRefused.Cause;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.placement.PlacementRule;
import folkmoot.protocol.placement.RemovalRule;
import folkmoot.protocol.raft.Voter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Decides how a request to add, remove or replace a node changes the catalog. Each request can be
 * repeated. It changes only the nodes; the {@link PlacementRule} then moves the copies.
 */
record NodePlanner(
    KnownNodes nodes, Keyspaces.Levels levels, PlacementRule placement, RemovalRule removal) {
  static final CatalogReply JUST_STARTED =
      new CatalogReply.Unavailable(
          "This node has just started, and does not know yet which nodes answer");

  private static final int MAX_NAMES = 10;

  Plan add(String nodeId, Catalog catalog) {
    Topology topology = nodes.topology(catalog);
    NodeEntry member = topology.nodes().get(nodeId);
    Keyspaces.Heard heard = nodes.heard().get(nodeId);
    if (member != null && !mayReturn(member, heard, catalog)) {
      if (member.state() != NodeEntry.State.MEMBER)
        return new Refuse(
            refusal(
                Cause.NODE_LEAVING,
                "%s is being removed: wait until it is gone, then start it with an empty data folder",
                nodeId));
      if (heard == null || heard.node().equals(member.disk())) return new Unchanged();
      return new Refuse(
          refusal(
              Cause.ANOTHER_DISK,
              "%1$s is a member on another disk: if that one is lost, use \"moot node replace %1$s\"",
              nodeId));
    }
    if (heard == null || catalog.disks().isRemoved(nodeId) && !heard.isNew())
      return new AwaitNews(
          refusal(
              Cause.NODE_NOT_HEARD,
              "%1$s does not answer: start it with NODE_ID=%1$s, an empty DATA_DIR, and JOIN=host:port of any member",
              nodeId));
    Topology next = topology.with(nodes.entry(heard.node()));
    if (!allows(nodeId, catalog.level()))
      return new AwaitNews(
          refusal(
              Cause.NOT_ALL_UPDATED,
              "The cluster uses format %d, which the release of %s does not know: upgrade it first",
              catalog.level(),
              nodeId));
    Catalog added = catalog.with(next).onDisk(heard.node());
    return plugins()
        .objectionToMoves(added)
        .or(() -> room().objectionTo(List.of(nodeId)))
        .<Plan>map(AwaitNews::new)
        .orElse(new Write(added));
  }

  RoomForCopies room() {
    return new RoomForCopies(nodes, placement.types());
  }

  PluginCoverage plugins() {
    return new PluginCoverage(nodes, placement.types());
  }

  /**
   * @param hasListened whether this node has run long enough to hear all nodes that are alive
   */
  Plan remove(String nodeId, Catalog catalog, boolean hasListened) {
    Topology topology = nodes.topology(catalog);
    NodeEntry member = topology.nodes().get(nodeId);
    if (member == null)
      return catalog.disks().isRemoved(nodeId)
          ? new Unchanged()
          : new Refuse(new CatalogReply.NoNode(nodeId));
    boolean answers = nodes.live().contains(member.disk());
    NodeEntry.State state = answers ? NodeEntry.State.LEAVING : NodeEntry.State.LOST;
    if (member.state() == state || member.state() == NodeEntry.State.LOST) return new Unchanged();
    if (!answers && !hasListened) return new AwaitNews(JUST_STARTED);
    Topology without = topology.with(member.in(state));
    if (without.sites().isEmpty())
      return new Refuse(
          refusal(Cause.LAST_NODE, "%s is the last node: add another one first", nodeId));
    Catalog next = catalog.with(without);
    Optional<CatalogReply> objection = plugins().objectionToRemoval(nodeId, next);
    if (objection.isPresent()) return new Refuse(objection.get());
    SortedSet<String> keyspaces = removal.tooFewNodes(next, nodeId, placement.types());
    if (!keyspaces.isEmpty())
      return new Refuse(
          refusal(
              Cause.TOO_FEW_NODES,
              "No other node can take the copies that %s has of %s: add a node first, or drop these keyspaces",
              nodeId,
              names(keyspaces)));
    SortedSet<String> groups =
        removal.withoutMajority(next, nodeId, placement.types(), nodes.live());
    // The copies of a node that is down are lost anyway, so their moves may wait for room.
    Optional<CatalogReply> noRoom =
        answers ? room().objectionToMoves(catalog, next) : Optional.empty();
    if (groups.isEmpty()) return noRoom.<Plan>map(AwaitNews::new).orElse(new Write(next));
    CatalogReply refused =
        refusal(
            Cause.WOULD_LOSE_MAJORITY,
            "Without %s, too few copies of %s answer: first start, replace or remove the nodes that are down",
            nodeId,
            names(groups));
    return hasListened ? new Refuse(refused) : new AwaitNews(refused);
  }

  Plan replace(CatalogRequest.Replace asked, Catalog catalog) {
    String nodeId = asked.nodeId();
    Topology topology = nodes.topology(catalog);
    NodeEntry member = topology.nodes().get(nodeId);
    Optional<Keyspaces.Heard> last = Optional.ofNullable(nodes.heard().get(nodeId));
    Optional<String> disk = last.map(said -> said.node().diskId());
    if (last.isEmpty() && member == null || catalog.disks().isRemoved(nodeId))
      return new Refuse(new CatalogReply.NoNode(nodeId));
    if (disk.isEmpty() || !asked.diskId().orElse(disk.get()).equals(disk.get()))
      return new Refuse(new CatalogReply.OnAnotherDisk(nodeId, disk));
    Voter node = last.get().node();
    if (catalog.disks().objectionTo(node).isPresent() && !last.get().isNew())
      return new Refuse(
          new CatalogReply.Refused(
              "diskId",
              String.format(
                  Locale.ROOT,
                  "is that of a disk that was said to be gone: start %s with an empty one",
                  nodeId)));
    Optional<CatalogReply> noRoom = room().objectionTo(List.of(nodeId));
    if (noRoom.isPresent() && !catalog.disks().say(node)) return new AwaitNews(noRoom.get());
    Catalog next = catalog.disks().say(node) ? catalog : catalog.onDisk(node);
    if (member != null && !nodes.founders().contains(node))
      next = next.with(topology.with(nodes.entry(node).in(member.state())));
    return planOf(next, catalog);
  }

  /** Records the steps that engines have finished, and begins the next moves. */
  Plan advance(List<CatalogRequest.Step> steps, Catalog catalog) {
    if (steps.isEmpty()) return planOf(schedule(catalog), catalog);
    Catalog next = catalog;
    for (CatalogRequest.Step step : steps) {
      Optional<Keyspace.Group> group =
          next.anyGroup(step.group())
              .filter(now -> now.revision() == step.revision() && now.move().isPresent());
      if (group.isPresent())
        next = next.with(step.isLast() ? group.get().moved() : group.get().nextStep());
    }
    return planOf(next, catalog);
  }

  /** Returns the catalog with the present addresses of its nodes, and with the next moves. */
  Catalog schedule(Catalog catalog) {
    if (catalog.topology().isEmpty()) return catalog;
    Topology topology = catalog.topology().get();
    SortedSet<Voter> live = nodes.live();
    for (NodeEntry node : topology.nodes().values())
      if (live.contains(node.disk()))
        topology = topology.with(nodes.entry(node.disk()).in(node.state()));
    return placement.next(
        catalog.with(topology), live, plugins()::lacks, room()::lacks, nodes.silentGroups());
  }

  CatalogReply show(Catalog catalog) {
    return new CatalogReply.Nodes(
        nodes.topology(catalog),
        PlacementRule.pending(catalog, placement.types()),
        nodes.spares(catalog).stream().map(nodes::entry).toList());
  }

  /**
   * A lost node stays listed while a keyspace cannot do without it, for example one whose {@code
   * members} name it. It comes back on an empty disk, once no engine moves a group without it.
   */
  private static boolean mayReturn(NodeEntry node, Keyspaces.Heard heard, Catalog catalog) {
    String nodeId = node.disk().nodeId();
    boolean isMovedAway =
        catalog.groups().stream()
            .flatMap(group -> group.move().stream())
            .anyMatch(
                move -> move.leaving().stream().anyMatch(copy -> copy.nodeId().equals(nodeId)));
    return node.state() == NodeEntry.State.LOST
        && catalog.disks().isRemoved(nodeId)
        && heard != null
        && !isMovedAway;
  }

  static Plan planOf(Catalog next, Catalog catalog) {
    return next.equals(catalog) ? new Unchanged() : new Write(next);
  }

  boolean allows(String nodeId, int level) {
    return levels.allowedBy(nodeId) >= level;
  }

  /** Returns the members that have not said that they allow a format. */
  SortedSet<String> behind(int level, Catalog catalog) {
    SortedSet<String> members = new TreeSet<>(nodes.topology(catalog).nodes().keySet());
    members.removeIf(nodeId -> allows(nodeId, level));
    return members;
  }

  CatalogReply notAllUpdated(int level, Catalog catalog) {
    SortedSet<String> behind = behind(level, catalog);
    return new CatalogReply.NotAllUpdated(
        behind,
        levels
            .holds()
            .among(behind)
            .objection(level)
            .orElse(
                "This needs format "
                    + level
                    + (behind.isEmpty()
                        ? ", to which the cluster is about to rise: try again"
                        : ", which needs a newer release on " + names(behind))));
  }

  static String names(SortedSet<String> all) {
    String first = String.join(", ", all.stream().limit(MAX_NAMES).toList());
    return all.size() <= MAX_NAMES ? first : first + " and " + (all.size() - MAX_NAMES) + " more";
  }

  private static CatalogReply refusal(Cause cause, String format, Object... arguments) {
    return new CatalogReply.NodeRefused(cause, String.format(Locale.ROOT, format, arguments));
  }
}
