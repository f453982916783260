package folkmoot.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.membership.ClusterFixture.NodeFixture;
import folkmoot.protocol.store.StoreCommand.ClusterMember;
import folkmoot.protocol.store.StoreCommand.FormCluster;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.cluster.typed.Down;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes form the Pekko Cluster with real actor systems, real remoting and real time. */
@Tag("slow")
@Tag("long")
class ClusterFormationTest {
  private static final FormCluster FIRST = new FormCluster(1, "a", 1);

  private final ActorTestKit testKit = ActorTestKit.create();
  private final ClusterFixture clusterFixture = new ClusterFixture(testKit);
  private NodeFixture a;
  private NodeFixture b;
  private NodeFixture c;

  @BeforeEach
  void formTheFirst() {
    a = clusterFixture.start("a");
    b = clusterFixture.start("b");
    c = clusterFixture.start("c");
    clusterFixture.lead(a);
    clusterFixture.awaitOneCluster(a, b, c);
    assertThat(clusterFixture.log).containsExactly(FIRST);
  }

  @AfterEach
  void tearDown() {
    clusterFixture.shutdown();
    testKit.shutdownTestKit();
  }

  @Test
  void aKilledNodeJoinsAgainAtItsOldAddress() {
    c.kill();
    c = clusterFixture.start("c");
    clusterFixture.awaitOneCluster(a, b, c);
    assertThat(clusterFixture.log).containsExactly(FIRST);
  }

  /** A member that is away must not keep others out until it counts as gone for good. */
  @ParameterizedTest
  @ValueSource(strings = {"a", "b"})
  void aKilledNodeJoinsAgainWhileAnotherIsAway(String leader) {
    b.kill();
    c.kill();
    b = clusterFixture.start("b");
    clusterFixture.lead(leader.equals("a") ? a : b);
    clusterFixture.awaitOneCluster(a, b);
    c = clusterFixture.start("c");
    clusterFixture.awaitOneCluster(a, b, c);
    assertThat(clusterFixture.log).allMatch(formation -> formation.isOf(FIRST));
  }

  @Test
  void theFounderJoinsAgainAndDoesNotBeginAnother() {
    clusterFixture.lead(b);
    a.kill();
    a = clusterFixture.start("a");
    clusterFixture.awaitOneCluster(a, b, c);
    assertThat(clusterFixture.log).containsExactly(FIRST);
  }

  @Test
  void twoKilledAtOnceJoinAgain() {
    b.kill();
    c.kill();
    b = clusterFixture.start("b");
    c = clusterFixture.start("c");
    clusterFixture.awaitOneCluster(a, b, c);
    assertThat(clusterFixture.log).containsExactly(FIRST);
  }

  @Test
  void aFullRestartFormsANewEpoch() {
    for (NodeFixture node : new NodeFixture[] {a, b, c}) node.kill();
    a = clusterFixture.start("a");
    b = clusterFixture.start("b");
    c = clusterFixture.start("c");
    clusterFixture.lead(b);
    clusterFixture.awaitOneCluster(a, b, c);
    assertThat(clusterFixture.log).containsExactly(FIRST, new FormCluster(2, "b", 1 + 1));
  }

  @Test
  void aNodeLeftInAnOlderEpochAsksForANewActorSystemAndJoinsWithIt() {
    clusterFixture.cutOff(c);
    a.kill();
    b.kill();
    a = clusterFixture.start("a");
    b = clusterFixture.start("b");
    clusterFixture.lead(a);
    clusterFixture.awaitOneCluster(a, b);
    assertThat(clusterFixture.log).containsExactly(FIRST, new FormCluster(2, "a", 2));
    assertThat(c.isUp()).as("on its island").isTrue();

    clusterFixture.heal(c);
    assertThat(clusterFixture.restartsAskedFor.receiveMessage())
        .isEqualTo("c: this node is in the Pekko Cluster of epoch 1, but epoch 2 was formed by a");
    c.kill();
    c = clusterFixture.start("c");
    clusterFixture.awaitOneCluster(a, b, c);
  }

  @Test
  void aNodeThatWasDownedAsksForANewActorSystemAndJoinsWithIt() {
    a.cluster().manager().tell(new Down(c.cluster().selfMember().address()));
    assertThat(clusterFixture.restartsAskedFor.receiveMessage())
        .isEqualTo("c: this node was downed in the Pekko Cluster");
    assertThat(c.system.whenTerminated().isCompleted()).as("the process goes on").isFalse();
    c.kill();
    c = clusterFixture.start("c");
    clusterFixture.awaitOneCluster(a, b, c);
    assertThat(clusterFixture.log).containsExactly(FIRST);
  }

  /** What is unreachable and Up would keep others from joining for ever. */
  @Test
  void whoIsGoneForLongIsDownedByTheWordOfTheLogAndOthersJoin() {
    for (NodeFixture node : new NodeFixture[] {a, b, c}) node.kill();
    clusterFixture.downAfter = Duration.ofSeconds(2);
    a = clusterFixture.start("a");
    b = clusterFixture.start("b");
    c = clusterFixture.start("c");
    clusterFixture.lead(a);
    clusterFixture.awaitOneCluster(a, b, c);
    FormCluster second = new FormCluster(2, "a", 2);
    assertThat(clusterFixture.log).containsExactly(FIRST, second);

    ClusterMember gone = ClusterMembers.of(c.cluster().selfMember());
    c.kill();
    clusterFixture.awaitOneCluster(a, b);
    assertThat(clusterFixture.log)
        .containsExactly(FIRST, second, new FormCluster(2, "a", 2, new TreeSet<>(List.of(gone))));
    c = clusterFixture.start("c");
    clusterFixture.awaitOneCluster(a, b, c);
  }

  @Test
  void whoSpeaksFromAnotherAddressHasLeftTheOldOne() {
    c.kill();
    c = clusterFixture.startElsewhere("c");
    clusterFixture.awaitOneCluster(a, b, c);
    assertThat(clusterFixture.log).hasSize(2);
    assertThat(clusterFixture.log.get(1).downed()).hasSize(1);
  }

  /** It was cut off, and hears of it from the log alone. */
  @Test
  void whoLearnsFromTheLogThatItWasDownedAsksForANewActorSystem() {
    ClusterMember away = ClusterMembers.of(c.cluster().selfMember());
    c.system.tell(new Membership.Applied(new FormCluster(1, "a", 1, new TreeSet<>(List.of(away)))));
    assertThat(clusterFixture.restartsAskedFor.receiveMessage())
        .isEqualTo("c: this actor system was downed in the Pekko Cluster of epoch 1");
  }
}
