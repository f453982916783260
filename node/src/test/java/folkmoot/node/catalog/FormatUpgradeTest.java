package folkmoot.node.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.DiskUse;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.CatalogRule;
import folkmoot.protocol.catalog.CopyLimit;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.engine.EngineTypes;
import folkmoot.protocol.engine.raft.RaftStrategy;
import folkmoot.protocol.membership.DiskAssignments;
import folkmoot.protocol.membership.RepairOffer;
import folkmoot.protocol.placement.PlacementRule;
import folkmoot.protocol.placement.RemovalRule;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.Test;

class FormatUpgradeTest {
  private static final Catalog OLD =
      new Catalog(0, Optional.empty(), DiskAssignments.NONE, 1, new TreeMap<>(), new TreeMap<>());

  private final ActorRef<CatalogReply> client = TestInbox.<CatalogReply>create().getRef();

  /** The members are a, b and c. Those that were heard allow these formats. */
  private static CatalogPlanner hearing(Map<String, Integer> formats, boolean hasListened) {
    SortedSet<Voter> members = new TreeSet<>();
    SortedMap<String, Keyspaces.Heard> heard = new TreeMap<>();
    for (String nodeId : List.of("a", "b", "c")) {
      Voter disk = new Voter(nodeId, "disk");
      members.add(disk);
      if (formats.containsKey(nodeId))
        heard.put(
            nodeId,
            new Keyspaces.Heard(
                disk,
                false,
                Optional.empty(),
                List.of(),
                RepairOffer.NONE,
                DiskUse.UNKNOWN,
                DiskAssignments.NONE));
    }
    NodePlanner membership =
        new NodePlanner(
            new KnownNodes(members, new TreeMap<>(), heard),
            nodeId -> formats.getOrDefault(nodeId, 20),
            new PlacementRule(
                new EngineTypes(List.of(RaftStrategy.RAFT)), CatalogRule.strict(), 2, 2),
            RemovalRule.STRICT);
    return new CatalogPlanner(membership, hasListened, () -> "", new CopyLimit(74 << 20, 0), 1);
  }

  private static int levelAfter(CatalogPlanner planner, CatalogRequest request, Catalog catalog) {
    return ((CatalogPlanner.Write) planner.plan(request, catalog)).next().level();
  }

  @Test
  void aFollowerRaisesAnOldCatalogOnceItHasHeardAllMembers() {
    assertThat(FormatUpgrade.next(OLD, hearing(Map.of("a", 20, "b", 20), false), false)).isEmpty();
    CatalogPlanner all = hearing(Map.of("a", 21, "b", 21, "c", 21), false);
    assertThat(FormatUpgrade.next(OLD, all, false)).hasValue(20);
  }

  @Test
  void aDeadMemberDoesNotLockTheClusterOut() {
    CatalogPlanner two = hearing(Map.of("a", 20, "b", 20), true);
    assertThat(FormatUpgrade.next(OLD, two, false)).hasValue(20);
    assertThat(levelAfter(two, new CatalogRequest.RaiseLevel(20, Duration.ZERO, client), OLD))
        .isEqualTo(20);
    assertThat(FormatUpgrade.notReady(OLD)).isPresent();
    assertThat(FormatUpgrade.notReady(OLD.atLevel(20))).isEmpty();
  }

  @Test
  void noWriteLeavesTheCatalogInAnOldFormat() {
    CatalogRequest recovery =
        new CatalogRequest.RecordRecovery(
            new TreeSet<>(List.of("b", "c")), List.of(), Duration.ZERO, client);
    assertThat(levelAfter(hearing(Map.of("a", 20), true), recovery, OLD)).isEqualTo(20);
  }

  @Test
  void onlyTheLeaderGoesFurtherAndOnlyAsFarAsAllMembersAllow() {
    CatalogPlanner all = hearing(Map.of("a", 22, "b", 21, "c", 22), true);
    assertThat(FormatUpgrade.next(Catalog.EMPTY, all, true)).hasValue(21);
    assertThat(FormatUpgrade.next(Catalog.EMPTY, all, false)).isEmpty();
    assertThat(FormatUpgrade.next(Catalog.EMPTY.atLevel(21), all, true)).isEmpty();

    CatalogPlanner oneIsDown = hearing(Map.of("a", 21, "b", 21), true);
    assertThat(FormatUpgrade.next(Catalog.EMPTY, oneIsDown, true)).isEmpty();
    assertThat(
            oneIsDown.plan(new CatalogRequest.RaiseLevel(21, Duration.ZERO, client), Catalog.EMPTY))
        .isInstanceOf(CatalogPlanner.Refuse.class);
  }
}
