package folkmoot.node.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.DiskUse;
import folkmoot.protocol.Release;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.CatalogRule;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogReply.NodeRefused.Cause;
import folkmoot.protocol.engine.EngineTypes;
import folkmoot.protocol.engine.raft.RaftStrategy;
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
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NodePlannerTest {
  private static final Voter A = new Voter("a", "disk");
  private static final Voter B = new Voter("b", "disk");
  private static final Voter C = new Voter("c", "disk");
  private static final Voter D = new Voter("d", "disk");
  private static final Voter EMPTY_B = new Voter("b", "empty");
  private static final SortedSet<Voter> FOUNDERS = new TreeSet<>(List.of(A, B, C));

  /** Its keyspace needs two of the founders. */
  private static final Catalog FOUNDED =
      Catalog.EMPTY.with(
          "pinned",
          new KeyspaceSettings("raft", 3, 1, new TreeSet<>(List.of("a", "b", "c")))
              .withConcern("2"),
          List.of(FOUNDERS));

  private NodePlanner hearing(Voter... disks) {
    SortedMap<String, Keyspaces.Heard> heard = new TreeMap<>();
    for (Voter disk : disks)
      heard.put(
          disk.nodeId(),
          new Keyspaces.Heard(
              disk,
              !FOUNDERS.contains(disk),
              Optional.empty(),
              List.of(),
              RepairOffer.NONE,
              DiskUse.UNKNOWN,
              DiskAssignments.NONE));
    return hearing(heard);
  }

  private NodePlanner hearing(SortedMap<String, Keyspaces.Heard> heard) {
    return new NodePlanner(
        new KnownNodes(FOUNDERS, new TreeMap<>(), heard),
        nodeId -> Release.LEVEL,
        new PlacementRule(new EngineTypes(List.of(RaftStrategy.RAFT)), CatalogRule.strict(), 2, 2),
        RemovalRule.STRICT);
  }

  private static Catalog written(CatalogPlanner.Plan plan) {
    Catalog next = ((CatalogPlanner.Write) plan).next();
    assertThat(CatalogCodec.decode(CatalogCodec.encode(next))).isEqualTo(next);
    return next;
  }

  private static Cause cause(CatalogPlanner.Plan plan) {
    return ((CatalogReply.NodeRefused)
            (plan instanceof CatalogPlanner.AwaitNews news
                ? news.otherwise()
                : ((CatalogPlanner.Refuse) plan).reply()))
        .cause();
  }

  @Test
  void aNodeThatDoesNotKnowTheFormatInUseIsNotAdded() {
    assertThat(cause(hearing(A, B, C, D).add("d", FOUNDED.atLevel(Release.LEVEL + 1))))
        .isEqualTo(Cause.NOT_ALL_UPDATED);
  }

  @Test
  void aNodeMustRunToBeAddedAndIsAddedOnce() {
    assertThat(cause(hearing(A, B, C).add("d", FOUNDED))).isEqualTo(Cause.NODE_NOT_HEARD);
    assertThat(cause(hearing(A, EMPTY_B, C).add("b", FOUNDED))).isEqualTo(Cause.ANOTHER_DISK);
    assertThat(hearing(A).add("d", written(hearing(A, D).add("d", FOUNDED))))
        .isEqualTo(new CatalogPlanner.Unchanged());
  }

  @Test
  void aLeavingNodeThatDiesIsLostWhenItsRemovalIsRepeated() {
    Catalog leaving = written(hearing(A, B, C).remove("c", FOUNDED, true));
    assertThat(hearing(A, B, C).remove("c", leaving, true))
        .isEqualTo(new CatalogPlanner.Unchanged());
    assertThat(cause(hearing(A, B, C).remove("b", leaving, true))).isEqualTo(Cause.TOO_FEW_NODES);
    assertThat(hearing(A, B).remove("c", leaving, false))
        .isInstanceOf(CatalogPlanner.AwaitNews.class);
    Catalog moving =
        written(
            hearing(A, B).advance(List.of(), written(hearing(A, B).remove("c", leaving, true))));
    assertThat(moving.groups())
        .allSatisfy(group -> assertThat(group.move().orElseThrow().lost()).containsExactly("c"));
  }

  @Test
  void aRecoveryAsksANodeWhoseReplacementThisNodeHasMissed() {
    Catalog known = FOUNDED.onDisk(B);
    Catalog missed = known.onDisk(EMPTY_B);
    RecoveryPlanner behind = recovering(known, EMPTY_B, missed.disks());
    assertThat(behind.objection()).isEmpty();
    assertThat(behind.survivors()).containsExactly("a", "b");
    assertThat(behind.isGone(B)).isTrue();
    assertThat(recovering(missed, B, known.disks()).survivors()).containsExactly("a");
  }

  private RecoveryPlanner recovering(Catalog catalog, Voter other, DiskAssignments itsAssignments) {
    SortedMap<String, Keyspaces.Heard> heard = new TreeMap<>(hearing(A).nodes().heard());
    heard.put(
        other.nodeId(),
        new Keyspaces.Heard(
            other,
            false,
            Optional.empty(),
            List.of(),
            RepairOffer.NONE,
            DiskUse.UNKNOWN,
            itsAssignments));
    return new RecoveryPlanner(hearing(heard), new TreeSet<>(List.of("c")), catalog);
  }

  @Test
  void aLostNodeThatAKeyspaceNeedsComesBackOnAnEmptyDisk() {
    Catalog recovered =
        new RecoveryPlanner(hearing(A), new TreeSet<>(List.of("b", "c")), FOUNDED)
            .recovered(
                Stream.of(Keyspace.SYSTEM, "pinned.1.0")
                    .map(group -> CatalogReply.Survivor.of(group, A, 1))
                    .toList());
    Catalog moving = hearing(A).schedule(recovered);
    NodePlanner planner = hearing(A, EMPTY_B);
    assertThat(cause(planner.add("b", moving))).isEqualTo(Cause.NODE_LEAVING);
    Catalog added =
        written(planner.add("b", moving.with(moving.topology().orElseThrow().system().moved())));
    assertThat(planner.schedule(added).group("pinned.1.0").orElseThrow().members())
        .containsExactly(A, EMPTY_B);
  }
}
