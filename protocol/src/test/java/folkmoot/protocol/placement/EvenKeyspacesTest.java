package folkmoot.protocol.placement;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.CatalogRule;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.catalog.NodeEntry;
import folkmoot.protocol.catalog.NodeLocation;
import folkmoot.protocol.catalog.Topology;
import folkmoot.protocol.engine.EngineTypes;
import folkmoot.protocol.engine.quorum.QuorumStrategy;
import folkmoot.protocol.engine.raft.RaftStrategy;
import folkmoot.protocol.raft.Voter;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("long")
class EvenKeyspacesTest {
  private static final EngineTypes TYPES =
      new EngineTypes(List.of(RaftStrategy.RAFT, QuorumStrategy.QUORUM));
  private static final PlacementRule RULE = new PlacementRule(TYPES, CatalogRule.strict(), 64, 2);

  private Catalog catalog;
  private int regions;
  private int copied;

  private NodeEntry node(int number) {
    Voter disk = new Voter("node-" + number, "disk");
    return new NodeEntry(
        new NodeLocation(disk, "region-" + number % regions, "a"),
        "host:" + number,
        NodeEntry.State.MEMBER);
  }

  private void found(int nodes, int inRegions) {
    regions = inRegions;
    Keyspace.Group system =
        new Keyspace.Group(Keyspace.SYSTEM, new TreeSet<>(List.of(node(1).disk())));
    catalog = Catalog.EMPTY.with(new Topology(1, new TreeMap<>(), system));
    for (int number = 1; number <= nodes; number++) set(node(number));
    settle();
  }

  private Topology topology() {
    return catalog.topology().orElseThrow();
  }

  private void set(NodeEntry node) {
    catalog = catalog.with(topology().with(node));
  }

  private void create(String name, String strategy, int partitions) {
    KeyspaceSettings settings =
        TYPES
            .find(strategy)
            .orElseThrow()
            .complete(
                new KeyspaceSettings(strategy, 3, partitions, new TreeSet<>()), topology().sites());
    catalog = catalog.with(name, settings, EvenPlacement.ofNew(name, settings, topology().sites()));
    catalog = catalog.with(keyspace(name).withEven(true));
  }

  private void createOnRing(String name, int replicas, int partitions) {
    KeyspaceSettings settings = new KeyspaceSettings("raft", replicas, partitions, new TreeSet<>());
    catalog =
        catalog.with(name, settings, RaftStrategy.RAFT.place(name, settings, topology().sites()));
  }

  private void setReplicas(int replicas) {
    Keyspace now = keyspace("orders");
    catalog =
        catalog.with(
            now.with(now.settings().withReplicas(replicas), now.sizing(), Optional.empty()));
  }

  private Keyspace keyspace(String name) {
    return catalog.find(name).orElseThrow();
  }

  /** Begins moves, and ends some. Returns false if there are none. */
  private boolean step(Predicate<Keyspace.Group> ends, String silentNode) {
    SortedSet<Voter> heard = topology().disksIn(NodeEntry.State.MEMBER, NodeEntry.State.LEAVING);
    heard.removeIf(disk -> disk.nodeId().equals(silentNode));
    catalog = PlacementRuleTest.next(RULE, catalog, heard);
    List<Keyspace.Group> moving =
        catalog.groups().stream().filter(group -> group.move().isPresent()).toList();
    for (Keyspace.Group group : moving) {
      if (!ends.test(group)) continue;
      if (!group.id().equals(Keyspace.SYSTEM))
        copied +=
            (int) group.members().stream().filter(copy -> !group.settled().contains(copy)).count();
      catalog = catalog.with(group.moved());
    }
    return !moving.isEmpty();
  }

  /** Returns how many copies were made. */
  private int settle() {
    return settleWithout("");
  }

  private int settleWithout(String silentNode) {
    copied = 0;
    Random random = new Random(1);
    for (int round = 0; step(group -> random.nextBoolean(), silentNode); round++)
      assertThat(round).isLessThan(1000);
    return copied;
  }

  private LeaderPlan plan(String... avoided) {
    return LeaderPlan.of(catalog.keyspaces().values(), new TreeSet<>(List.of(avoided)));
  }

  private IntSummaryStatistics perNode(Collection<String> nodeIds) {
    return topology().nodes().keySet().stream()
        .mapToInt(node -> Collections.frequency(nodeIds, node))
        .summaryStatistics();
  }

  private IntSummaryStatistics copies(String name) {
    return perNode(
        keyspace(name).groups().stream().flatMap(group -> group.nodes().stream()).toList());
  }

  private IntSummaryStatistics leaders(String name) {
    LeaderPlan plan = plan();
    return perNode(
        keyspace(name).groups().stream().map(group -> plan.leaders().get(group.id())).toList());
  }

  /** Counts the nodes that each node leads or follows. */
  private IntSummaryStatistics partners(String name) {
    LeaderPlan plan = plan();
    Set<Set<String>> links = new HashSet<>();
    for (Keyspace.Group group : keyspace(name).groups()) {
      String leader = plan.leaders().get(group.id());
      assertThat(group.nodes()).contains(leader);
      for (String node : group.nodes()) if (!node.equals(leader)) links.add(Set.of(leader, node));
    }
    return perNode(links.stream().flatMap(Set::stream).toList());
  }

  private void assertSpreadOverRegions(String name) {
    long present = topology().sites().stream().map(NodeLocation::place).distinct().count();
    for (Keyspace.Group group : keyspace(name).groups())
      assertThat(
              group.nodes().stream()
                  .map(node -> topology().nodes().get(node).location().place())
                  .distinct()
                  .count())
          .isEqualTo(Math.min(present, group.nodes().size()));
  }

  @ParameterizedTest
  @CsvSource({"9,1", "9,2", "9,3", "9,4", "9,5", "30,1", "30,2", "30,3", "30,4", "30,5"})
  void eachNodeHasItsShareBesideOtherKeyspaces(int nodes, int inRegions) {
    found(nodes, inRegions);
    createOnRing(Keyspace.DEFAULT, nodes, 1);
    createOnRing("earlier", 3, 7);
    create("few", "raft", 5);
    for (int number = 0; number < 30; number++) {
      String name = "many" + number;
      create(name, "raft", 4 * nodes);
      assertThat(copies(name).getMax()).isBetween(12, inRegions > 3 ? 13 : 12);
      assertThat(leaders(name).getMax()).isEqualTo(4);
      assertSpreadOverRegions(name);
      assertThat(PlacementRule.pending(catalog, TYPES)).isEmpty();
      catalog = catalog.without(name);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "5,1,20",
    "9,1,9",
    "9,1,36",
    "9,3,36",
    "9,3,64",
    "10,2,40",
    "30,1,120",
    "30,3,120",
    "100,1,200"
  })
  void aNodeHasTwoPartners(int nodes, int inRegions, int partitions) {
    found(nodes, inRegions);
    create("orders", "raft", partitions);
    assertThat(partners("orders").getMax()).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({"9,1", "9,3", "30,1", "30,3"})
  void onlyTheCopiesOfALostNodeAndThoseOfANewOneMove(int nodes, int inRegions) {
    found(nodes, inRegions);
    create("orders", "raft", 4 * nodes);
    set(node(7).in(NodeEntry.State.LOST));
    // A later partition may find the emptiest node among its members already.
    assertThat(settle()).isBetween(12, 13);
    set(node(97));
    assertThat(settle()).isEqualTo(12);
    assertThat(copies("orders").getMax()).isEqualTo(12);
    assertThat(leaders("orders").getMax()).isEqualTo(4);
  }

  @Test
  void aKeyspaceSpreadsOverAGrowingCluster() {
    found(3, 1);
    create("orders", "raft", 36);
    for (int number = 4; number <= 9; number++) set(node(number));
    assertThat(settle()).isEqualTo(6 * 12);
    assertThat(copies("orders").getMax()).isEqualTo(12);
    assertThat(leaders("orders").getMax()).isEqualTo(4);
  }

  @Test
  void anAddedReplicaThatIsTakenBackIsTheEmptyOne() {
    found(9, 1);
    create("orders", "raft", 36);
    setReplicas(4);
    assertThat(step(group -> false, "")).isTrue();
    setReplicas(3);
    assertThat(PlacementRule.pending(catalog, TYPES)).allMatch(move -> move.add().isEmpty());
  }

  @Test
  void theMovesEndAfterChangesThatOverlapAlsoWhileANodeIsSilent() {
    for (int seed = 0; seed < 200; seed++) {
      Random random = new Random(seed * 7919L);
      found(6 + random.nextInt(5), 1 + random.nextInt(4));
      create("orders", seed % 2 == 0 ? "raft" : "quorum", 2 + random.nextInt(30));
      for (int change = 2; change < 6; change++) {
        switch (random.nextInt(3)) {
          case 0 -> set(node(10 * change + random.nextInt(10)));
          case 1 -> set(node(change).in(NodeEntry.State.LEAVING));
          default -> setReplicas(1 + random.nextInt(5));
        }
        step(group -> random.nextBoolean(), "");
      }
      settleWithout(topology().nodes().lastKey());
      settle();
      assertThat(PlacementRule.pending(catalog, TYPES)).as("seed %s", seed).isEmpty();
      assertSpreadOverRegions("orders");
      if (regions == 1)
        assertThat(copies("orders").getMax() - copies("orders").getMin()).isLessThan(2);
    }
  }

  @Test
  void theLeadersOfEarlierKeyspacesStay() {
    found(9, 1);
    createOnRing("earlier", 3, 36);
    LeaderPlan before = plan();
    create("a", "raft", 13);
    assertThat(plan().leaders()).containsAllEntriesOf(before.leaders());
  }

  @Test
  void aNodeWithinItsShareHandsOverAGroupUnlessCopiesMove() {
    found(9, 1);
    create("orders", "raft", 36);
    Keyspace.Group group = keyspace("orders").groups().get(0);
    SortedSet<String> led = new TreeSet<>(List.of(group.id()));
    assertThat(group.nodes().stream().map(node -> plan().excess(node, led)))
        .containsExactlyInAnyOrder(0L, 1L, 1L);
    set(node(10));
    step(any -> false, "");
    assertThat(group.nodes()).allMatch(node -> plan().surplus(node, led).isEmpty());
  }

  @ParameterizedTest
  @CsvSource({"node-1", "node-2", "node-3"})
  void nineGroupsGetThreeLeadersAtEachNode(String firstLeaderOfDefault) {
    found(3, 1);
    createOnRing("default", 3, 1);
    String group = keyspace("default").groups().get(0).id();
    assertThat(plan().surplus(firstLeaderOfDefault, new TreeSet<>(List.of(group))))
        .as("a node keeps the only group")
        .isEmpty();

    create("orders", "raft", 8);
    TreeMap<String, String> leaders = new TreeMap<>(plan().leaders());
    leaders.put(group, firstLeaderOfDefault);
    SortedSet<String> led = new TreeSet<>(leaders.keySet());
    led.removeIf(each -> !leaders.get(each).equals(firstLeaderOfDefault));
    plan().surplus(firstLeaderOfDefault, led).stream()
        .limit(plan().excess(firstLeaderOfDefault, led))
        .forEach(each -> leaders.put(each, plan().leaders().get(each)));
    assertThat(perNode(leaders.values()).getMax()).isEqualTo(3);
  }

  @Test
  void theOthersShareTheGroupsOfANodeThatAvoidsLeading() {
    found(9, 1);
    create("orders", "raft", 36);
    assertThat(plan("node-1").leaders()).hasSize(36).doesNotContainValue("node-1");
    assertThat(perNode(plan("node-1").leaders().values()).getMax()).isEqualTo(5);
    assertThat(plan(topology().nodes().keySet().toArray(String[]::new)).leaders())
        .isEqualTo(plan().leaders());
  }
}
