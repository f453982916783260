package folkmoot.node.simulation;

import static folkmoot.node.simulation.SplitStoryCluster.MAJORITY;
import static folkmoot.node.simulation.SplitStoryCluster.OPTIONS;
import static folkmoot.node.simulation.SplitStoryCluster.reply;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.NodeRules;
import folkmoot.node.raft.RaftSettings;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.raft.LogPosition;
import folkmoot.protocol.raft.LogTerms;
import folkmoot.protocol.token.SessionToken;
import folkmoot.testkit.Call;
import folkmoot.testkit.Moot;
import folkmoot.testkit.TestCluster;
import folkmoot.testkit.TestNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** One copy is down, and of the other two the one that is ahead has a damaged state. */
@Tag("slow")
@Tag("long")
class DamagedCopyStoriesTest {
  private static final MutationTarget<NodeRules> STOPPED_STATE =
      new MutationTarget<>(NodeRules.STANDARD, DamagedCopyStoriesTest::violations);
  private static final MutationTarget<Moot> LOST_STATE = script(DamagedCopyStoriesTest::lostState);
  private static final MutationTarget<Moot> OTHER_ENTRY =
      script(DamagedCopyStoriesTest::otherEntry);

  private static List<String> violations(long seed, NodeRules rules) {
    try (SplitStoryCluster cluster = new SplitStoryCluster(seed, 3, rules)) {
      stoppedState(cluster);
      return List.of();
    } catch (AssertionError violated) {
      return List.of(violated.getMessage());
    }
  }

  /** A write meets damage at the leader, whose only follower then goes down. */
  private static void stoppedState(SplitStoryCluster cluster) {
    cluster.start(1);
    String group = cluster.group(0);
    int damaged = cluster.leaderOf(cluster.put(0, "sum", "1", MAJORITY));
    int behind = (damaged + 1) % 3;
    int down = (damaged + 2) % 3;
    cluster.deafen(behind, group);
    cluster.put(damaged, "missed", "2", MAJORITY);
    cluster.state(damaged, group).flush();
    SimulatedMachine machine = cluster.members().get(damaged);
    machine.disk().medium(group).rotKey(group, "sum");
    cluster.send(damaged, new Operation.Increment("sum", 10, MAJORITY), OPTIONS, answer -> {});
    cluster.pass(100);
    cluster.machines().crash(cluster.members().get(down));
    cluster.pass(2000);
    cluster.heal();
    cluster.pass(5000);

    assertThat(cluster.leaderOf(cluster.put(behind, "later", "3", MAJORITY))).isEqualTo(behind);
    assertThat(read(cluster, damaged, "later").served().nodeId())
        .isNotEqualTo(machine.voter.nodeId());

    cluster.machines().stateDamaged(machine, machine.life());
    cluster.pass(10_000);
    Map.of("sum", "11", "missed", "2", "later", "3")
        .forEach((key, value) -> {
          ClientReply.Found found = read(cluster, damaged, key);
          assertThat(new String(found.value(), UTF_8)).isEqualTo(value);
          assertThat(found.served().nodeId()).isEqualTo(machine.voter.nodeId());
        });
  }

  private static ClientReply.Found read(SplitStoryCluster cluster, int node, String key) {
    return reply(
        cluster.read(node, key, ReadLevel.EVENTUAL, SessionToken.EMPTY), ClientReply.Found.class);
  }

  private static MutationTarget<Moot> script(Consumer<TestCluster> script) {
    return new MutationTarget<>(
        Moot.of(3).spareEntries(0),
        (seed, moot) -> {
          try (TestCluster cluster = moot.seed(seed).start()) {
            script.accept(cluster);
            cluster.verify();
            return List.of();
          } catch (AssertionError violated) {
            return List.of(violated.getMessage());
          }
        });
  }

  /**
   * The leader loses its state. The other copy has the entry after which the leader's log begins,
   * but does not know that it is committed, so its state is too old to be fetched.
   */
  private static void lostState(TestCluster cluster) {
    TestNode damaged = cluster.awaitLeader();
    TestNode behind = cluster.others(damaged).get(0);
    TestNode down = cluster.others(damaged).get(1);
    cluster.client("writer").put("key", "0").at(damaged).await();
    cluster.run(Duration.ofMillis(100));
    cluster.crash(down);
    long last = behind.lastIndex();
    Call write = cluster.client("writer").put("key", "1").at(damaged);
    cluster.runUntil(() -> behind.lastIndex() > last, Duration.ofSeconds(1));
    cluster.cutOneWay(damaged, behind);
    assertThat(write.await()).isPresent();
    cluster.client("late").put("other", "2").at(damaged);
    cluster.run(Duration.ofSeconds(2));
    loseState(cluster, damaged);
    cluster.partition(List.of(damaged, behind));
    cluster.run(Duration.ofSeconds(8));
    Call read = cluster.client("reader").get("key").at(cluster.awaitLeader());
    read.await();
    assertThat(read.value()).hasValue("1");
  }

  /** The same, but at that index the other copy has an entry that was never committed. */
  private static void otherEntry(TestCluster cluster) {
    TestNode old = cluster.awaitLeader();
    cluster.client("writer").put("key", "0").at(old).await();
    cluster.isolate(old);
    for (int client = 1; client <= 10; client++)
      cluster.client("client-" + client).put("key-" + client, "1").at(old);
    TestNode damaged = cluster.awaitLeaderAmong(cluster.others(old));
    cluster.client("writer").put("key", "2").at(damaged).await();
    cluster.run(Duration.ofSeconds(2));
    cluster.crash(cluster.others(old, damaged).get(0));
    loseState(cluster, damaged);
    cluster.partition(List.of(damaged, old));
    cluster.run(Duration.ofSeconds(3));
  }

  private static void loseState(TestCluster cluster, TestNode node) {
    assertThat(cluster.corruptState(node)).isTrue();
    cluster.crash(node);
    cluster.restart(node);
  }

  @Test
  void aCopyWithoutAStateTellsWhatIsCommitted() {
    assertThat(LOST_STATE.soundRun(1)).isEmpty();
  }

  @Test
  void aCopyWhoseStateHasStoppedPassesItsLogOn() {
    assertThat(STOPPED_STATE.soundRun(1)).isEmpty();
  }

  @Test
  void theLogOfAStoppedStateHasALimit() {
    try (SplitStoryCluster cluster = new SplitStoryCluster(1, 3, NodeRules.STANDARD)) {
      cluster.snapshots =
          new RaftSettings.Snapshots(1000, 50_000, 50_000, 64 << 10, 8, 2, Duration.ofSeconds(10));
      cluster.start(1);
      String group = cluster.group(0);
      WriteConcern all = new WriteConcern.Copies(3);
      int leader = cluster.leaderOf(cluster.put(0, "sum", "1", all));
      int damaged = (leader + 1) % 3;
      cluster.pass(500);
      cluster.state(damaged, group).flush();
      cluster.members().get(damaged).disk().medium(group).rotKey(group, "sum");
      cluster.execute(leader, new Operation.Increment("sum", 10, MAJORITY), OPTIONS);
      cluster.pass(500);

      String large = "1".repeat(30_000);
      cluster.put(leader, "first", large, all);
      cluster.put(leader, "second", large, all);
      Operation beyond = new Operation.Put("third", new byte[] {'3'}, all);
      reply(cluster.execute(leader, beyond, OPTIONS), ClientReply.Unknown.class);
      cluster.put(leader, "fourth", "4", MAJORITY);
    }
  }

  static Stream<MutantHunt> hunts() {
    return Stream.of(
        STOPPED_STATE.hunt(
            "damage: a replica stops together with its state",
            new DiskMutants.BrokenRebuilding() {
              @Override
              public boolean outlivesState(boolean hasOtherCopies) {
                return false;
              }
            }),
        LOST_STATE.hunt(
            "damage: only a leader can tell what is committed",
            new DiskMutants.BrokenRebuilding() {
              @Override
              public boolean isCommitted(LogTerms log, LogPosition committedElsewhere) {
                return false;
              }
            }),
        OTHER_ENTRY.hunt(
            "damage: any entry at a committed index is committed",
            new DiskMutants.BrokenRebuilding() {
              @Override
              public boolean isCommitted(LogTerms log, LogPosition committedElsewhere) {
                return committedElsewhere.index() <= log.lastIndex();
              }
            }));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("hunts")
  void theSimulationFindsIt(MutantHunt hunt) {
    hunt.run();
  }
}
