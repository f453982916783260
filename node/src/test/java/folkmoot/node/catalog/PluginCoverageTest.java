package folkmoot.node.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.DiskUse;
import folkmoot.protocol.Release;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.CatalogRule;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.engine.EngineType;
import folkmoot.protocol.engine.EngineTypes;
import folkmoot.protocol.engine.quorum.QuorumStrategy;
import folkmoot.protocol.membership.DiskAssignments;
import folkmoot.protocol.membership.RepairOffer;
import folkmoot.protocol.placement.PlacementRule;
import folkmoot.protocol.placement.RemovalRule;
import folkmoot.protocol.raft.Voter;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The strategy {@code multi_master} plays a plug-in whose copies can move. */
class PluginCoverageTest {
  private static final EngineType TYPE = QuorumStrategy.MULTI_MASTER;
  private static final SortedSet<Voter> FOUNDERS =
      new TreeSet<>(List.of(disk("a"), disk("b"), disk("c")));

  private static Voter disk(String nodeId) {
    return new Voter(nodeId, "disk");
  }

  /** Returns the planner of node a, which hears a to d. */
  private static NodePlanner withPluginOn(String nodeIds) {
    SortedMap<String, Keyspaces.Heard> heard = new TreeMap<>();
    for (String id : List.of("a", "b", "c", "d"))
      heard.put(
          id,
          new Keyspaces.Heard(
              disk(id),
              id.equals("d"),
              Optional.empty(),
              nodeIds.contains(id) ? List.of(TYPE.strategy()) : List.of(),
              RepairOffer.NONE,
              DiskUse.UNKNOWN,
              DiskAssignments.NONE));
    EngineTypes types = new EngineTypes(nodeIds.contains("a") ? List.of(TYPE) : List.of());
    return new NodePlanner(
        new KnownNodes(FOUNDERS, new TreeMap<>(), heard),
        nodeId -> Release.LEVEL,
        new PlacementRule(types, CatalogRule.strict(), 9, 9),
        RemovalRule.STRICT);
  }

  /** Returns a catalog whose keyspace wants so many copies, and has them on these nodes. */
  private static Catalog catalog(int replicas, SortedSet<Voter> copies) {
    return Catalog.EMPTY.with(
        "notes",
        TYPE.complete(
            new KeyspaceSettings(TYPE.strategy(), replicas, 1, new TreeSet<>()), new TreeSet<>()),
        List.of(copies));
  }

  private static Keyspace notes(Catalog catalog) {
    return catalog.find("notes").orElseThrow();
  }

  @Test
  void aNodeThatWouldGetACopyNeedsThePlugin() {
    assertThat(withPluginOn("abc").add("d", catalog(4, FOUNDERS)).toString())
        .contains("PLUGIN_MISSING", "missing on d:");
    Catalog onTwo = catalog(2, FOUNDERS.headSet(disk("c")));
    assertThat(withPluginOn("ab").remove("b", onTwo, true).toString())
        .contains("PLUGIN_MISSING", "missing on c:");
    assertThat(withPluginOn("abc").remove("b", onTwo, true))
        .isInstanceOf(CatalogPlanner.Write.class);
  }

  @Test
  void aNodeWithoutThePluginRemovesNoNodeThatHasACopy() {
    assertThat(withPluginOn("bc").remove("c", catalog(3, FOUNDERS), true).toString())
        .contains("missing on this node", "ask another node");
  }

  @Test
  void aMoveWaitsForThePluginAndIsPlannedByANodeThatHasIt() {
    Catalog added =
        ((CatalogPlanner.Write) withPluginOn("bc").add("d", catalog(4, FOUNDERS))).next();

    assertThat(notes(withPluginOn("bcd").schedule(added))).isEqualTo(notes(added));
    assertThat(notes(withPluginOn("abc").schedule(added))).isEqualTo(notes(added));
    assertThat(notes(withPluginOn("acd").schedule(added)).groups().get(0).nodes()).contains("d");
    assertThat(withPluginOn("acd").plugins().knowsMoreThanOthers(added)).isTrue();
    assertThat(withPluginOn("abcd").plugins().knowsMoreThanOthers(added)).isFalse();
  }
}
