package folkmoot.node.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.memory.MemoryEngine;
import folkmoot.protocol.DiskUse;
import folkmoot.protocol.Release;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.CatalogRule;
import folkmoot.protocol.catalog.CopyLimit;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.catalog.NodeKey;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.engine.EngineTypes;
import folkmoot.protocol.engine.raft.RaftStrategy;
import folkmoot.protocol.membership.DiskAssignments;
import folkmoot.protocol.membership.RepairOffer;
import folkmoot.protocol.placement.PlacementRule;
import folkmoot.protocol.placement.RemovalRule;
import folkmoot.protocol.raft.SurvivorRule;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.junit.jupiter.api.Test;

class CatalogPlannerTest {
  private static final long CLOCK_BASE = 1_700_000_000_000_000L;
  private static final Voter OLD = new Voter("node-3", "old");
  private static final Voter EMPTY = new Voter("node-3", "empty");
  private static final Voter OTHER = new Voter("node-4", "disk");

  /** The strategy {@code memory} needs the public keys of nodes. */
  private static final EngineTypes TYPES = new EngineTypes(new MemoryEngine().types());

  private final TestInbox<CatalogReply> client = TestInbox.create();

  /** The only node that can keep data is node-3. */
  private static CatalogPlanner planner(Keyspaces.Heard... heard) {
    return planner(TYPES, heard);
  }

  private static CatalogPlanner planner(EngineTypes types, Keyspaces.Heard... heard) {
    SortedMap<String, Keyspaces.Heard> byNode = new TreeMap<>();
    for (Keyspaces.Heard each : heard) byNode.put(each.node().nodeId(), each);
    KnownNodes nodes = new KnownNodes(new TreeSet<>(List.of(OLD)), new TreeMap<>(), byNode);

    return new CatalogPlanner(
        new NodePlanner(
            nodes,
            nodeId -> Release.LEVEL,
            new PlacementRule(types, CatalogRule.strict(), 2, 2),
            RemovalRule.STRICT),
        true,
        () -> "",
        new CopyLimit(74 << 20, 0),
        CLOCK_BASE);
  }

  private static Keyspaces.Heard heard(Voter node, String publicKey) {
    return new Keyspaces.Heard(
        node,
        false,
        Optional.of(publicKey),
        List.of(),
        RepairOffer.NONE,
        DiskUse.UNKNOWN,
        DiskAssignments.NONE);
  }

  /** The node was heard last on this disk. */
  private CatalogPlanner.Plan replace(Voter heard, boolean isNew, Catalog catalog) {
    return planner(
            new Keyspaces.Heard(
                heard,
                isNew,
                Optional.empty(),
                List.of(),
                RepairOffer.NONE,
                DiskUse.UNKNOWN,
                DiskAssignments.NONE))
        .plan(
            new CatalogRequest.Replace("node-3", Optional.empty(), Duration.ZERO, client.getRef()),
            catalog);
  }

  private CatalogPlanner.Plan create(CatalogPlanner planner, Catalog catalog) {
    KeyspaceSettings settings = new KeyspaceSettings("memory", 1, 1, new TreeSet<>());
    return planner.plan(
        new CatalogRequest.Create("stock", settings, Duration.ZERO, client.getRef()), catalog);
  }

  private CatalogPlanner.Plan recordKeys(CatalogPlanner planner, Catalog catalog) {
    return planner.plan(new CatalogRequest.RecordKeys(Duration.ZERO, client.getRef()), catalog);
  }

  private static Catalog written(CatalogPlanner.Plan plan) {
    assertThat(plan).isInstanceOf(CatalogPlanner.Write.class);
    return ((CatalogPlanner.Write) plan).next();
  }

  @Test
  void theDiskOnWhichTheNodeWasHeardLastIsWrittenDown() {
    Catalog written = written(replace(EMPTY, true, Catalog.EMPTY));
    assertThat(written.disks().say(EMPTY)).isTrue();
    assertThat(replace(EMPTY, false, written)).isEqualTo(new CatalogPlanner.Unchanged());
  }

  @Test
  void aFormatThatAllMembersAllowIsAboutToCome() {
    assertThat(planner().membership().notAllUpdated(Release.LEVEL, Catalog.EMPTY).toString())
        .contains("the cluster is about to rise: try again");
  }

  @Test
  void aNodeGetsNoMoreCopiesThanItsHeapHolds() {
    CatalogPlanner planner = planner(heard(OLD, "aa"));
    KeyspaceSettings one = new KeyspaceSettings("memory", 1, 1, new TreeSet<>());
    Catalog catalog = Catalog.EMPTY;
    for (int number = 0; number < 67; number++)
      catalog = catalog.with("k" + number, one, List.of(new TreeSet<>(List.of(OLD))));
    written(create(planner, catalog));

    Catalog full = catalog.with("last", one, List.of(new TreeSet<>(List.of(OLD))));
    assertThat(create(planner, full))
        .isInstanceOf(CatalogPlanner.Refuse.class)
        .asString()
        .contains("would give node-3 69 copies, and a heap of 74 MiB holds 68");
  }

  @Test
  void aNameThatWasDroppedGetsABase() {
    EngineTypes raft = new EngineTypes(List.of(RaftStrategy.RAFT));
    CatalogRequest create =
        new CatalogRequest.Create(
            "stock",
            new KeyspaceSettings("raft", 1, 1, new TreeSet<>()),
            Duration.ZERO,
            client.getRef());
    CatalogPlanner updated = planner(raft, heard(OLD, "aa"));
    Catalog first = written(updated.plan(create, Catalog.EMPTY));
    Catalog dropped = CatalogCodec.decode(CatalogCodec.encode(first.without("stock")));

    Catalog again =
        CatalogCodec.decode(CatalogCodec.encode(written(updated.plan(create, dropped))));

    assertThat(List.of(first, again))
        .extracting(catalog -> catalog.groups().get(0).versionBase())
        .containsExactly(0L, CLOCK_BASE + 1);
  }

  private Catalog createOn(int nodes, int partitions) {
    SortedSet<Voter> founders = new TreeSet<>();
    for (int node = 1; node <= nodes; node++) founders.add(new Voter("node-" + node, "disk"));
    EngineTypes raft = new EngineTypes(List.of(RaftStrategy.RAFT));
    KnownNodes known = new KnownNodes(founders, new TreeMap<>(), new TreeMap<>());
    NodePlanner membership =
        new NodePlanner(
            known,
            nodeId -> Release.LEVEL,
            new PlacementRule(raft, CatalogRule.strict(), 2, 2),
            RemovalRule.STRICT);
    KeyspaceSettings settings = new KeyspaceSettings("raft", 3, partitions, new TreeSet<>());
    Catalog next =
        written(
            new CatalogPlanner(membership, true, () -> "", new CopyLimit(74 << 20, 0), CLOCK_BASE)
                .plan(
                    new CatalogRequest.Create("many", settings, Duration.ZERO, client.getRef()),
                    Catalog.EMPTY));
    Catalog read = CatalogCodec.decode(CatalogCodec.encode(next));
    assertThat(PlacementRule.pending(read.with(known.topology(read)), raft))
        .allMatch(move -> move.group().equals("system"));
    return read;
  }

  @Test
  void aKeyspaceWithSeveralPartitionsIsEven() {
    assertThat(List.of(createOn(9, 36), createOn(3, 36), createOn(9, 1)))
        .extracting(catalog -> catalog.find("many").orElseThrow().isEven())
        .containsExactly(true, true, false);
  }

  @Test
  void servicesThatALostCatalogMayHaveHadGetHigherTokens() {
    CatalogPlanner planner = planner(new EngineTypes(List.of(RaftStrategy.RAFT)), heard(OLD, "aa"));
    CatalogRequest enable = new CatalogRequest.CreateServices(Duration.ZERO, client.getRef());

    assertThat(written(planner.plan(enable, Catalog.EMPTY)).groups().get(0).versionBase()).isZero();
    assertThat(
            written(planner.plan(enable, Catalog.EMPTY.afterLoss(SurvivorRule.LEAP)))
                .groups()
                .get(0)
                .versionBase())
        .isEqualTo((1L << 32) + 1);
  }

  @Test
  void aDiskThatWasDeclaredLostIsRefused() {
    CatalogPlanner.Plan plan = replace(OLD, false, Catalog.EMPTY.onDisk(EMPTY));
    assertThat(plan).isInstanceOf(CatalogPlanner.Refuse.class);
    CatalogReply.Refused reply = (CatalogReply.Refused) ((CatalogPlanner.Refuse) plan).reply();
    assertThat(reply.reason()).contains("was said to be gone");
  }

  @Test
  void aKeyspaceWhoseNodesSignIsCreatedWithTheKeysOfAllNodes() {
    Catalog next = written(create(planner(heard(OLD, "aa"), heard(OTHER, "bb")), Catalog.EMPTY));
    assertThat(next.find("stock")).isPresent();
    assertThat(next.keys())
        .containsExactly(
            Map.entry("node-3", new NodeKey("old", "aa")),
            Map.entry("node-4", new NodeKey("disk", "bb")));
  }

  @Test
  void aMemberWithoutAKeyIsNamed() {
    CatalogPlanner withoutMember = planner(heard(OTHER, "bb"));
    assertThat(create(withoutMember, Catalog.EMPTY))
        .isEqualTo(
            new CatalogPlanner.AwaitNews(
                new CatalogReply.Unavailable(
                    "The public key of node-3 is not known yet: try again when all nodes run")));
    Catalog recorded = Catalog.EMPTY.withKey(OLD, "aa");
    assertThat(written(create(withoutMember, recorded)).keys()).containsKeys("node-3", "node-4");
  }

  @Test
  void keysOfLaterNodesAreRecordedWhileAKeyspaceNeedsThem() {
    Catalog catalog = written(create(planner(heard(OLD, "aa")), Catalog.EMPTY));
    CatalogPlanner later = planner(heard(OLD, "aa"), heard(OTHER, "bb"));
    assertThat(later.lacksKeys(catalog)).isTrue();
    Catalog next = written(recordKeys(later, catalog));
    assertThat(next.keys()).containsEntry("node-4", new NodeKey("disk", "bb"));

    assertThat(later.lacksKeys(next)).isFalse();
    assertThat(recordKeys(later, next)).isEqualTo(new CatalogPlanner.Unchanged());
    assertThat(later.lacksKeys(catalog.without("stock"))).as("nobody signs").isFalse();
  }

  @Test
  void aSplitNeedsRoomInTheHeapAndInTheCatalog() {
    CatalogPlanner planner = planner(new EngineTypes(List.of(RaftStrategy.RAFT)));
    BiFunction<Catalog, Integer, CatalogPlanner.Plan> split =
        (catalog, partitions) ->
            planner.plan(
                new CatalogRequest.Split("shop", partitions, Duration.ZERO, client.getRef()),
                catalog);
    KeyspaceSettings one = new KeyspaceSettings("raft", 1, 1, new TreeSet<>());
    Catalog small = Catalog.EMPTY.with("shop", one, List.of(new TreeSet<>(List.of(OLD))));
    Catalog other = small.with("other", one, List.of(new TreeSet<>(List.of(OTHER))));
    Catalog crowded = other.splitting(other.find("other").orElseThrow(), Catalog.MAX_GROUPS - 4);

    written(split.apply(small, 8));
    assertThat(split.apply(small, 256)).asString().contains("would give node-3 256 copies");
    assertThat(split.apply(crowded, 8)).asString().contains("is at most 4");
  }
}
