package folkmoot.protocol.placement;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.CatalogRule;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.catalog.NodeEntry;
import folkmoot.protocol.catalog.NodeLocation;
import folkmoot.protocol.catalog.PlannedMove;
import folkmoot.protocol.catalog.Topology;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.engine.EngineTypes;
import folkmoot.protocol.engine.pbft.PbftStrategy;
import folkmoot.protocol.engine.quorum.QuorumStrategy;
import folkmoot.protocol.engine.raft.RaftStrategy;
import folkmoot.protocol.raft.Voter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlacementRuleTest {
  private static final EngineTypes TYPES =
      new EngineTypes(List.of(RaftStrategy.RAFT, QuorumStrategy.QUORUM, PbftStrategy.PBFT));
  private static final PlacementRule RULE = new PlacementRule(TYPES, CatalogRule.strict(), 2, 2);
  private static final PlacementRule PER_NODE =
      new PlacementRule(TYPES, CatalogRule.strict(), 64, 2);

  private static NodeEntry node(int number, String disk) {
    return new NodeEntry(
        new NodeLocation(new Voter("node-" + number, disk), "eu", "a"),
        "host:" + number,
        NodeEntry.State.MEMBER);
  }

  private static Catalog cluster(int nodes, EngineType type, int partitions) {
    SortedMap<String, NodeEntry> entries = new TreeMap<>();
    for (int number = 1; number <= nodes; number++)
      entries.put("node-" + number, node(number, "disk"));
    Topology topology =
        new Topology(
            1,
            entries,
            new Keyspace.Group(
                Keyspace.SYSTEM,
                new TreeSet<>(entries.values().stream().map(NodeEntry::disk).toList())));
    KeyspaceSettings settings =
        type.complete(
            new KeyspaceSettings(
                type.strategy(), KeyspaceSettings.USUAL, partitions, new TreeSet<>()),
            topology.sites());
    return settle(
        Catalog.EMPTY
            .with(topology)
            .with("orders", settings, type.place("orders", settings, topology.sites())));
  }

  private static Catalog with(Catalog catalog, NodeEntry node) {
    return catalog.with(catalog.topology().orElseThrow().with(node));
  }

  private static SortedSet<Voter> running(Catalog catalog) {
    return catalog
        .topology()
        .orElseThrow()
        .disksIn(NodeEntry.State.MEMBER, NodeEntry.State.LEAVING);
  }

  private static List<Keyspace.Group> moving(Catalog catalog) {
    return catalog.groups().stream().filter(group -> group.move().isPresent()).toList();
  }

  /** Finishes each move as an engine would, until the rule has nothing left to do. */
  private static Catalog settle(Catalog catalog) {
    Catalog next = next(RULE, catalog, running(catalog));
    assertThat(moving(next)).hasSizeLessThanOrEqualTo(2);
    for (Keyspace.Group group : moving(next)) next = next.with(group.moved());
    return next.equals(catalog) ? next : settle(next);
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 4, 5, 6, 7, 8, 9})
  void aNewNodeTakesAboutItsShareAndNothingElseMoves(int nodes) {
    List<PlannedMove> moves =
        new ArrayList<>(
            PlacementRule.pending(
                with(cluster(nodes, RaftStrategy.RAFT, 256), node(nodes + 1, "disk")), TYPES));
    moves.removeIf(move -> move.group().equals(Keyspace.SYSTEM));
    double share = 3.0 * 256 / (nodes + 1);
    assertThat(moves.size() / share).isBetween(0.7, 1.3);
    assertThat(moves)
        .allSatisfy(move -> assertThat(move.add()).containsExactly("node-" + (nodes + 1)));
  }

  @Test
  void manyNodesShareTheMovesOfALostOne() {
    for (EngineType type : List.of(RaftStrategy.RAFT, QuorumStrategy.QUORUM)) {
      Catalog lost = with(cluster(30, type, 256), node(9, "disk").in(NodeEntry.State.LOST));
      assertThat(moving(next(RULE, lost, running(lost)))).hasSize(2);
      Catalog begun = next(PER_NODE, lost, running(lost));
      assertThat(moving(begun)).hasSizeGreaterThan(4);
      for (Voter disk : running(lost))
        assertThat(moving(begun)).filteredOn(group -> group.isAt(disk.nodeId())).hasSizeLessThan(3);
      assertThat(next(PER_NODE, begun, running(lost))).as("open moves count").isEqualTo(begun);
    }
  }

  @Test
  void oneNewDiskGetsTwoCopiesAtATime() {
    Catalog before = cluster(30, RaftStrategy.RAFT, 256);
    for (NodeEntry node : List.of(node(31, "disk"), node(9, "new"))) {
      Catalog changed = with(before, node);
      assertThat(moving(next(PER_NODE, changed, running(changed)))).hasSize(2);
    }
  }

  @Test
  void aMoveThatWaitsKeepsItsNodesFromLessUrgentOnes() {
    MoveSlots slots = new MoveSlots(64, 1);
    slots.take(Set.of("a"));
    assertThat(slots.admit(Set.of("a", "b", "c"), 1)).isFalse();
    assertThat(slots.admit(Set.of("b"), 1)).isTrue();
    assertThat(slots.admit(Set.of("c"), 2)).isFalse();
    assertThat(slots.admit(Set.of("d"), 2)).isTrue();
  }

  @Test
  void aNewDiskTakesThePlaceOfTheLostOne() {
    Catalog before = cluster(5, RaftStrategy.RAFT, 16);
    Catalog after = settle(with(before, node(2, "new")));
    assertThat(after.groups().stream().map(Keyspace.Group::nodes))
        .isEqualTo(before.groups().stream().map(Keyspace.Group::nodes).toList());
    assertThat(after.groups())
        .flatMap(Keyspace.Group::members)
        .contains(node(2, "new").disk())
        .doesNotContain(node(2, "disk").disk());
  }

  @Test
  void aLeavingNodeIsRemovedWhenItKeepsNothing() {
    Catalog leaving =
        with(cluster(5, QuorumStrategy.QUORUM, 16), node(1, "disk").in(NodeEntry.State.LEAVING));
    Catalog begun = next(RULE, leaving, running(leaving));
    assertThat(moving(begun)).extracting(Keyspace.Group::id).hasSize(2).contains(Keyspace.SYSTEM);
    assertThat(begun.disks().isRemoved("node-1")).isFalse();
    Catalog done = settle(begun);
    assertThat(done.disks().isRemoved("node-1")).isTrue();
    assertThat(done.groups())
        .allSatisfy(group -> assertThat(group.nodes()).hasSize(3).doesNotContain("node-1"));
  }

  @Test
  void theRemovalOfADeadNewNodeUndoesItsMoves() {
    Catalog before = cluster(3, QuorumStrategy.QUORUM, 8);
    Catalog added = with(before, node(4, "disk"));
    assertThat(next(RULE, added, running(before))).as("it is not heard").isEqualTo(added);
    Catalog begun = next(RULE, added, running(added));
    assertThat(moving(begun)).hasSize(2);
    assertThat(settle(with(begun, node(4, "disk").in(NodeEntry.State.LOST))).groups())
        .allSatisfy(group -> assertThat(group.members()).isEqualTo(group.founders()));
  }

  @Test
  void aRemovalMustLeaveEnoughLiveNodes() {
    NodeEntry leaving = node(1, "disk").in(NodeEntry.State.LEAVING);
    assertThat(
            RemovalRule.STRICT.tooFewNodes(
                with(cluster(4, PbftStrategy.PBFT, 1), leaving), "node-1", TYPES))
        .containsExactly("orders");
    Catalog three = with(cluster(3, RaftStrategy.RAFT, 1), leaving);
    assertThat(RemovalRule.STRICT.withoutMajority(three, "node-1", TYPES, running(three)))
        .isEmpty();
    assertThat(
            RemovalRule.STRICT.withoutMajority(
                three, "node-1", TYPES, running(three).headSet(node(3, "disk").disk())))
        .containsExactly("orders.1.0");
  }

  @Test
  void aNodeThatAvoidsLeadingHasNoShareUnlessAllDo() {
    Collection<Keyspace> all = cluster(3, RaftStrategy.RAFT, 8).keyspaces().values();
    LeaderPlan plan = LeaderPlan.of(all, new TreeSet<>(List.of("node-1")));
    assertThat(plan.leaders().values()).containsOnly("node-2", "node-3");
    assertThat(plan.surplus("node-1", new TreeSet<>(List.of("orders.1.0")))).hasSize(1);

    assertThat(LeaderPlan.of(all, new TreeSet<>(List.of("node-1", "node-2", "node-3"))).leaders())
        .isEqualTo(LeaderPlan.of(all, new TreeSet<>()).leaders());
  }

  @Test
  void leadersSpreadEvenly() {
    LeaderPlan plan =
        LeaderPlan.of(cluster(5, RaftStrategy.RAFT, 64).keyspaces().values(), new TreeSet<>());
    for (int node = 1; node <= 5; node++)
      assertThat(Collections.frequency(plan.leaders().values(), "node-" + node)).isBetween(12, 14);
    assertThat(plan.surplus("node-1", new TreeSet<>(plan.leaders().keySet())))
        .hasSizeBetween(51, 53);
    assertThat(plan.surplus("node-1", new TreeSet<>(List.of("orders.1.0", "orders.1.1"))))
        .isEmpty();
  }

  /** No node lacks an engine or room. */
  static Catalog next(PlacementRule rule, Catalog catalog, SortedSet<Voter> heard) {
    return rule.next(catalog, heard, (nodeId, strategy) -> false, (nodeId, group) -> false);
  }
}
