package folkmoot.node.simulation;

import static folkmoot.node.simulation.SplitStoryCluster.MAJORITY;
import static folkmoot.node.simulation.SplitStoryCluster.NAME;
import static folkmoot.node.simulation.SplitStoryCluster.OPTIONS;
import static folkmoot.node.simulation.SplitStoryCluster.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.node.NodeRules;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.DamagedSurvivor;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.placement.RemovalRule;
import folkmoot.protocol.raft.LogStatus;
import folkmoot.protocol.raft.SurvivorRule;
import folkmoot.protocol.token.SessionToken;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A recovery says truly what has become of each group. Nodes are counted from 0. */
@Tag("slow")
@Tag("long")
class RecoveryResultTest {
  private SplitStoryCluster cluster;

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void aGroupThatElectsNoLeaderIsNamedAndNotTakenOver() {
    survivorsCannotElect(NodeRules.STANDARD);
  }

  @Test
  void withoutTheCheckItReportsSuccess() {
    RemovalRule trusting =
        new RemovalRule() {
          @Override
          public boolean mustAnswerAfterRecovery(boolean isBeyondRecovery) {
            return false;
          }
        };
    assertThatThrownBy(() -> survivorsCannotElect(NodeRules.STANDARD.with(trusting)))
        .hasMessageContaining("the answer");
  }

  /** Two of three copies are left, but their messages get lost. */
  private void survivorsCannotElect(NodeRules rules) {
    start(rules, 5, 0, 1, 2);
    String group = cluster.group(0);
    cluster.deafen(0, group);
    cluster.deafen(1, group);
    lose(2, 3, 4);

    for (int attempt = 0; attempt < 2; attempt++)
      assertThat(recover(0, false, 2, 3, 4))
          .as("the answer")
          .isInstanceOfSatisfying(
              CatalogReply.Unknown.class,
              unknown -> assertThat(unknown.reason()).contains(group, "node-1, node-2", "repeat"));

    cluster.heal();
    assertThat(recover(0, false, 2, 3, 4)).isInstanceOf(CatalogReply.Recovered.class);
    assertThat(cluster.state(0, group).appliedTerm()).isLessThan(SurvivorRule.LEAP);
    cluster.put(0, "key", "2", MAJORITY);
  }

  @Test
  void aGroupWithoutACopyFailsNothing() {
    noCopyIsLeft(NodeRules.STANDARD);
  }

  @Test
  void aCheckOfAllGroupsNeverSucceeds() {
    RemovalRule strict =
        new RemovalRule() {
          @Override
          public boolean mustAnswerAfterRecovery(boolean isBeyondRecovery) {
            return true;
          }
        };
    assertThatThrownBy(() -> noCopyIsLeft(NodeRules.STANDARD.with(strict)))
        .hasMessageContaining("has not answered a majority read");
  }

  private void noCopyIsLeft(NodeRules rules) {
    start(rules, 5, 2, 3, 4);
    lose(2, 3, 4);
    assertThat(survivorOf(recover(0, false, 2, 3, 4)).replica()).isEmpty();
  }

  @Test
  void aCopyWithADamagedLogIsNamedAndTheOlderOneCanGoOn() {
    damagedLogBesideOlderCopy(NodeRules.STANDARD);
  }

  @Test
  void aRecoveryThatIgnoresDamageDoesNotSayWhyAGroupIsSilent() {
    RemovalRule blind =
        new RemovalRule() {
          @Override
          public Optional<DamagedSurvivor> damageAmong(List<LogStatus> copies) {
            return Optional.empty();
          }
        };
    assertThatThrownBy(() -> damagedLogBesideOlderCopy(NodeRules.STANDARD.with(blind)))
        .hasMessageContaining("the listed groups");
  }

  /** By the catalog, the group still has its majority. */
  private void damagedLogBesideOlderCopy(NodeRules rules) {
    start(rules, 3, 0, 1, 2);
    leaveBehind(1);
    SimulatedMachine damaged = cluster.members().get(0);
    lose(0, 2);
    assertThat(damaged.disk().rot(new Random(1))).isTrue();
    cluster.machines().start(damaged);
    cluster.pass(3000);
    cluster.heal();

    followAdvice(2);
  }

  /** Seed 22715 has shown this. The lost node has no copy of the group. */
  @Test
  void aGroupThatHasAllItsDisksButADamagedLogIsNotLeftWithoutALeader() {
    start(NodeRules.STANDARD, 5, 0, 1);
    cluster.put(0, "key", "2", MAJORITY);
    cluster.pass(3000);
    SimulatedMachine damaged = cluster.members().get(0);
    lose(0, 2, 3, 4);
    assertThat(damaged.disk().rot(new Random(1))).isTrue();
    cluster.machines().start(damaged);
    cluster.pass(3000);

    assertThat(survivorOf(recover(1, false, 2, 3, 4)).nodeId()).contains("node-2");
    cluster.put(1, "other", "3", MAJORITY);
  }

  @Test
  void aCopyThatDamageHasStoppedIsNamedAndTheOlderOneCanGoOn() {
    start(NodeRules.STANDARD, 5, 0, 1, 2, 3, 4);
    leaveBehind(1);
    SimulatedMachine damaged = cluster.members().get(0);
    String storage = cluster.keyspace().groups().get(0).storageOn(damaged.voter);
    damaged.disk().medium(storage).rotKey(storage, "key");
    cluster.execute(2, new Operation.Increment("key", 1, MAJORITY), OPTIONS);
    cluster.pass(1000);
    lose(2, 3, 4);
    cluster.heal();

    followAdvice(2, 3, 4);
  }

  /** Node 0 has the damaged copy, and node 1 the older one. */
  private void followAdvice(int... lost) {
    for (boolean isPreview : List.of(true, false)) {
      CatalogReply.Survivor group = survivorOf(recover(1, isPreview, lost));
      assertThat(group.replica()).isEmpty();
      assertThat(group.damage()).contains(new DamagedSurvivor("node-1", Optional.of("node-2")));
    }
    lose(0);
    int[] more = Arrays.copyOf(lost, lost.length + 1);
    assertThat(survivorOf(recover(1, false, more)).nodeId()).contains("node-2");
    cluster.put(1, "other", "3", MAJORITY);
    assertThat(
            SplitStoryCluster.reply(
                    cluster.read(1, "key", ReadLevel.STRONG, SessionToken.EMPTY),
                    ClientReply.Found.class)
                .value())
        .containsExactly('1');
  }

  private void start(NodeRules rules, int nodes, int... copies) {
    cluster = new SplitStoryCluster(1, nodes, rules);
    cluster.found();
    KeyspaceSettings settings = new KeyspaceSettings("raft", copies.length, 1, ids(copies));
    cluster.ask(0, to -> new CatalogRequest.Create(NAME, settings, TIMEOUT, to));
    cluster.put(0, "key", "1", MAJORITY);
    cluster.pass(500);
  }

  /** The others apply and flush a write that this node misses. */
  private void leaveBehind(int node) {
    cluster.deafen(node, cluster.group(0));
    // If it leads, this write deposes it.
    cluster.put(0, "other", "1", MAJORITY);
    cluster.put(0, "key", "2", MAJORITY);
    cluster.pass(3000);
  }

  private void lose(int... nodes) {
    for (int node : nodes) cluster.machines().crash(cluster.members().get(node));
    cluster.pass(3000);
  }

  private CatalogReply recover(int at, boolean isPreview, int... lost) {
    return cluster.ask(at, to -> new CatalogRequest.Recover(ids(lost), isPreview, TIMEOUT, to));
  }

  private CatalogReply.Survivor survivorOf(CatalogReply reply) {
    assertThat(reply).isInstanceOf(CatalogReply.Recovered.class);
    List<CatalogReply.Survivor> listed =
        ((CatalogReply.Recovered) reply)
            .groups().stream().filter(each -> Keyspace.nameOf(each.group()).equals(NAME)).toList();
    assertThat(listed).as("the listed groups").hasSize(1);
    return listed.get(0);
  }

  private SortedSet<String> ids(int... nodes) {
    SortedSet<String> ids = new TreeSet<>();
    for (int node : nodes) ids.add(cluster.members().get(node).voter.nodeId());
    return ids;
  }
}
