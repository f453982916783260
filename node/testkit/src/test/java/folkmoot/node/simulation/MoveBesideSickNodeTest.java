package folkmoot.node.simulation;

import static folkmoot.node.simulation.SplitStoryCluster.MAJORITY;
import static folkmoot.node.simulation.SplitStoryCluster.NAME;
import static folkmoot.node.simulation.SplitStoryCluster.TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.client.RequestOptions;
import folkmoot.node.NodeRules;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.protocol.Rules;
import folkmoot.protocol.catalog.KeyspaceChange;
import folkmoot.protocol.catalog.KeyspaceContent;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.raft.ConfigurationEntry;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.raft.MembershipRules;
import folkmoot.protocol.raft.RaftMessage;
import folkmoot.protocol.raft.ReconfigureRule;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A move ends beside a slow, dead or damaged node, as long as both of its ends have a majority. */
@Tag("slow")
@Tag("long")
class MoveBesideSickNodeTest {
  private static final ReconfigureRule SOUND = new ReconfigureRule() {};

  /** Seeds 20459, 21027, 21067, 21295 and 21340 have shown this. */
  @Test
  void aCopyOnASlowDiskBecomesAVoterUnderLoad() {
    assertThat(endsOnASlowDisk(SOUND)).isTrue();
  }

  @Test
  void ifItMustCatchUpItNeverDoes() {
    ReconfigureRule strict =
        new ReconfigureRule() {
          @Override
          public boolean keepsPace(Duration steadyFor) {
            return false;
          }
        };
    assertThat(endsOnASlowDisk(strict)).isFalse();
  }

  private static boolean endsOnASlowDisk(ReconfigureRule rule) {
    try (SplitStoryCluster cluster = start(rule)) {
      // A sync takes longer than the check-quorum interval.
      cluster.members().get(3).disk().staySlow(800_000);
      writeAgainAndAgain(cluster);
      cluster.pass(1000);
      move(cluster, List.of("node-1", "node-2", "node-4"));
      return ends(cluster);
    }
  }

  private static void writeAgainAndAgain(SplitStoryCluster cluster) {
    Operation put = new Operation.Put("busy", "1".getBytes(UTF_8), MAJORITY);
    cluster.send(0, put, RequestOptions.of(TIMEOUT), answer -> {});
    cluster.world.after(50, () -> writeAgainAndAgain(cluster));
  }

  /** Seeds 20683 and 20695 have shown this. */
  @Test
  void aGroupShrinksToOneVoterAlthoughItsLeaderDies() {
    assertThat(shrinksBesideADeadNode(SOUND)).isTrue();
  }

  @Test
  void throughTwoVotersItWouldNeedThatNode() {
    ReconfigureRule stepwise =
        new ReconfigureRule() {
          @Override
          public boolean shrinksAtOnce(int wanted) {
            return false;
          }
        };
    assertThat(shrinksBesideADeadNode(stepwise)).isFalse();
  }

  /** The leader dies when it has sent its first configuration that is not a joint one. */
  private static boolean shrinksBesideADeadNode(ReconfigureRule rule) {
    try (SplitStoryCluster cluster = start(rule)) {
      int leader = cluster.leaderOf(cluster.put(0, "key", "1", MAJORITY));
      AtomicBoolean isSent = new AtomicBoolean();
      cluster.onSend =
          send -> {
            if (send.message() instanceof RaftMessage.AppendEntries append
                && append.group().equals(cluster.group(0))
                && append.entries().stream().anyMatch(MoveBesideSickNodeTest::endsAStep)
                && !isSent.getAndSet(true))
              cluster.world.after(5, () -> cluster.machines().crash(cluster.members().get(leader)));
          };
      move(cluster, List.of("node-" + ((leader + 1) % 3 + 1)));
      boolean ends = ends(cluster);
      assertThat(isSent).isTrue();
      return ends;
    }
  }

  /** Seed 9100012 has shown this. */
  @Test
  void aLeaderLeavesOnlyWhenADamagedVoterHasItsVoteAgain() {
    assertThat(endsBesideADamagedLog(SOUND)).isTrue();
  }

  @Test
  void ifItLeftAtOnceNobodyCouldBeElected() {
    ReconfigureRule hasty =
        new ReconfigureRule() {
          @Override
          public boolean canElect(SortedSet<Voter> voters, Facts facts) {
            return true;
          }
        };
    assertThat(endsBesideADamagedLog(hasty)).isFalse();
  }

  /**
   * The leader is to leave two others. Until then, it does not hear the damaged one ask for a term.
   */
  private static boolean endsBesideADamagedLog(ReconfigureRule rule) {
    try (SplitStoryCluster cluster = start(rule)) {
      int leader = cluster.leaderOf(cluster.put(0, "key", "1", MAJORITY));
      AtomicBoolean hasAsked = new AtomicBoolean();
      cluster.losesMessage =
          send -> {
            boolean asks =
                send.message() instanceof RaftMessage.Recovering notice
                    && notice.group().equals(cluster.group(0))
                    && notice.wantsTerm();
            if (asks) hasAsked.set(true);
            return asks;
          };
      SimulatedMachine damaged = cluster.members().get((leader + 1) % 3);
      Random chance = new Random(1);
      cluster.poll(
          "only a later term can make the damaged log whole",
          () -> {
            if (hasAsked.get()) return true;
            if (damaged.disk().rot(chance)) cluster.machines().crash(damaged, 100);
            cluster.pass(5000);
            return false;
          });
      move(cluster, List.of(damaged.voter.nodeId(), "node-" + ((leader + 2) % 3 + 1)));
      cluster.pass(10_000);
      cluster.heal();
      return ends(cluster);
    }
  }

  private static boolean endsAStep(LogEntry entry) {
    return entry.kind() == LogEntry.Kind.CONFIGURATION
        && !ConfigurationEntry.of(entry).configuration().isJoint();
  }

  private static SplitStoryCluster start(ReconfigureRule rule) {
    NodeRules rules = NodeRules.STANDARD.with(Rules.replace(MembershipRules.PAPER, rule));
    SplitStoryCluster cluster = new SplitStoryCluster(1, 4, rules);
    cluster.found();
    cluster.create(1, KeyspaceContent.KEYS, Set.of("node-1", "node-2", "node-3"));
    return cluster;
  }

  private static void move(SplitStoryCluster cluster, List<String> nodeIds) {
    KeyspaceChange change =
        new KeyspaceChange(
            Optional.of(nodeIds.size()),
            Optional.of(new TreeSet<>(nodeIds)),
            Optional.empty(),
            new TreeMap<>());
    cluster.ask(0, to -> new CatalogRequest.Alter(NAME, change, TIMEOUT, to));
    cluster.until("the move begins", () -> cluster.keyspace().groups().get(0).revision() > 0);
  }

  private static boolean ends(SplitStoryCluster cluster) {
    cluster.pass((int) ProgressJudge.MOST_STALL.toMillis());
    return cluster.keyspace().groups().get(0).move().isEmpty();
  }
}
