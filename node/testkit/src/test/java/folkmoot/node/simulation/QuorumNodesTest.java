package folkmoot.node.simulation;

import static folkmoot.node.simulation.QuorumNodes.PART_BYTES;
import static folkmoot.node.simulation.QuorumNodes.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.quorum.QuorumObserver;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.quorum.ConflictPolicy;
import folkmoot.protocol.quorum.QuorumMessage;
import folkmoot.protocol.quorum.QuorumRules;
import folkmoot.protocol.quorum.SkewRule;
import folkmoot.protocol.quorum.Writer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Short stories about nodes with a quorum keyspace. */
class QuorumNodesTest {
  private static final int MOST_SEEDS = 100;

  /** Counts what a member fetches from others, and what they have answered. */
  private static final class Fetches implements QuorumObserver {
    private int fetches;
    private int answers;
    private int mostUnderWay;

    @Override
    public void sent(Writer self, QuorumMessage message) {
      if (message instanceof QuorumMessage.FetchWrites) fetches++;
      if (message instanceof QuorumMessage.Writes) answers++;
      mostUnderWay = Math.max(mostUnderWay, fetches - answers);
    }
  }

  @Test
  void aWriteIsAnsweredThoughItsMessageWasLost() {
    try (QuorumNodes nodes = new QuorumNodes(1, 0, QuorumRules.standard(), QuorumObserver.NONE)) {
      nodes.network.cutOff(nodes.address(2));
      nodes.put(0, "k", "all");
      nodes.go(Duration.ofMillis(500));
      assertThat(nodes.replies).isEmpty();
      nodes.network.rejoin(nodes.address(2));
      nodes.go(PATIENCE);
      assertThat(nodes.status()).isEqualTo(200);
    }
  }

  /** A member that has not yet opened its replica of a new keyspace drops questions, too. */
  @ParameterizedTest
  @CsvSource({"read, '', 404", "put, '{\"a\":1}', 200"})
  void aReadIsAnsweredThoughItsQuestionWasLost(String verb, String json, int status) {
    try (QuorumNodes nodes = new QuorumNodes(ConflictPolicy.MERGE, QuorumObserver.NONE)) {
      nodes.network.cutOff(nodes.address(2));
      nodes.send(0, QuorumNodes.operation(verb, "k", "all", json));
      nodes.go(Duration.ofMillis(500));
      assertThat(nodes.replies).isEmpty();
      nodes.network.rejoin(nodes.address(2));
      nodes.go(PATIENCE);
      assertThat(nodes.status()).isEqualTo(status);
    }
  }

  @Test
  void aReadIsAnsweredThoughItsRepairsWereLost() {
    List<Runnable> onRepair = new ArrayList<>();
    QuorumObserver observer =
        new QuorumObserver() {
          @Override
          public void sent(Writer self, QuorumMessage message) {
            if (message instanceof QuorumMessage.Store) onRepair.forEach(Runnable::run);
          }
        };
    try (QuorumNodes nodes = new QuorumNodes(ConflictPolicy.LWW, observer)) {
      nodes.writeWithoutThird(QuorumNodes.operation("put", "k", "quorum", "1"));
      nodes.replies.clear();
      onRepair.add(() -> nodes.network.cutOff(nodes.address(2)));
      nodes.send(0, QuorumNodes.operation("read", "k", "all", ""));
      nodes.go(Duration.ofMillis(500));
      assertThat(nodes.replies).isEmpty();
      onRepair.clear();
      nodes.network.rejoin(nodes.address(2));
      nodes.go(PATIENCE);
      assertThat(nodes.status()).isEqualTo(200);
    }
  }

  /** Clients' writes wait for the same disk. */
  @Test
  void aNodeThatCatchesUpFetchesOnePartAtATime() {
    assertThat(catchesUpInParts(PART_BYTES)).isTrue();
    assertThat(catchesUpInParts(Integer.MAX_VALUE)).as("the mutant without a window").isFalse();
  }

  private static boolean catchesUpInParts(int partBytes) {
    Fetches fetches = new Fetches();
    try (QuorumNodes nodes =
        new QuorumNodes(
            1,
            0,
            3,
            new QuorumCluster.Parts(
                ConflictPolicy.SIBLINGS, QuorumRules.standard(), 1, partBytes, fetches, false))) {
      nodes.network.cutOff(nodes.address(2));
      for (int key = 0; key < 100; key++) nodes.put(0, "k" + key, "quorum");
      nodes.go(Duration.ofSeconds(1));
      nodes.network.rejoin(nodes.address(2));
      nodes.go(PATIENCE);
      assertThat(nodes.cluster.content(nodes.cluster.machines().members().get(2))).hasSize(100);
    }
    return fetches.fetches > 5 && fetches.mostUnderWay == 1;
  }

  /** Its writes would win over later ones of other nodes. */
  @Test
  void aNodeWhoseClockIsFarAheadTakesNoWrites() {
    assertThat(statusFarAhead(QuorumRules.standard())).isEqualTo(503);
    assertThat(statusFarAhead(QuorumRules.standard().with((SkewRule) ahead -> true)))
        .isEqualTo(200);
  }

  @Test
  void lateReportsAreNotTakenForAClockThatIsAhead() {
    try (QuorumNodes nodes = new QuorumNodes(1, 0, QuorumRules.standard(), QuorumObserver.NONE)) {
      nodes.network.strand(nodes.address(0));
      nodes.go(Duration.ofSeconds(15));
      nodes.network.cut(nodes.address(1), nodes.address(0));
      nodes.network.cut(nodes.address(2), nodes.address(0));
      nodes.go(Duration.ofSeconds(60));
      nodes.network.release(nodes.address(0), 1, new Random(1));
      nodes.go(Duration.ofMillis(10));
      assertThat(nodes.status(0, "put", "k", "one")).isEqualTo(200);
    }
  }

  private static int statusFarAhead(QuorumRules rules) {
    for (long seed = 1; seed <= MOST_SEEDS; seed++) {
      try (QuorumNodes nodes = new QuorumNodes(seed, 60_000, rules, QuorumObserver.NONE)) {
        for (int node = 0; node < 3; node++) {
          if (nodes.ahead(node) * 1000 <= 2 * SkewRule.MOST_MICROS) continue;
          nodes.put(node, "k", "one");
          nodes.go(Duration.ofSeconds(1));
          return nodes.status();
        }
      }
    }
    throw new AssertionError("no clock is far ahead");
  }

  @Test
  void aDeadBystanderDoesNotBlockAMove() {
    try (QuorumNodes nodes = QuorumNodes.withSpare()) {
      nodes.crash(0);
      nodes.cluster.moveTo(nodes.ids(0, 1, 3));
      assertThat(nodes.moveEnds()).isTrue();
      assertThat(nodes.status(3, "read", "k7", "quorum")).isEqualTo(200);
      assertThat(nodes.status(1, "put", "k", "quorum")).isEqualTo(200);
      assertThat(nodes.cluster.content(nodes.machine(3))).hasSize(31);
      assertThat(nodes.cluster.content(nodes.machine(2))).isEmpty();
    }
  }

  @Test
  void aMoveWaitsForAWriteThatOnlyTheLeavingCopyHas() {
    try (QuorumNodes nodes = QuorumNodes.withSpare()) {
      nodes.network.cutOff(nodes.address(2));
      nodes.cluster.moveTo(nodes.ids(0, 1, 3));
      assertThat(nodes.moveEnds()).isFalse();
      assertThat(nodes.status(2, "put", "k", "one")).isEqualTo(200);
      nodes.network.rejoin(nodes.address(2));
      assertThat(nodes.moveEnds()).isTrue();
      assertThat(nodes.status(3, "read", "k", "one")).isEqualTo(200);
    }
  }

  @Test
  void aCopyThatIsBeingFilledPassesReadsOn() {
    try (QuorumNodes nodes = QuorumNodes.withSpare()) {
      nodes.network.cutOff(nodes.address(3));
      nodes.cluster.moveTo(nodes.ids(0, 1, 3));
      assertThat(nodes.moveEnds()).isFalse();
      assertThat(nodes.ask(3, "read", "k7", "one"))
          .isInstanceOfSatisfying(
              ClientReply.NotLeader.class,
              reply ->
                  assertThat(reply.served().leaderId().orElseThrow()).isIn(nodes.ids(0, 1, 2)));
    }
  }

  @Test
  void aDeadJoiningNodeStopsNoWriteAndCanBeGivenUp() {
    try (QuorumNodes nodes = QuorumNodes.withSpare()) {
      nodes.crash(3);
      nodes.cluster.moveTo(nodes.ids(0, 1, 3));
      assertThat(nodes.moveEnds()).isFalse();
      assertThat(nodes.status(2, "put", "k", "all")).isEqualTo(200);
      nodes.cluster.declareLost(nodes.ids(3));
      assertThat(nodes.moveEnds()).isTrue();
      assertThat(nodes.status(0, "read", "k", "quorum")).isEqualTo(200);
    }
  }

  @Test
  void aMoveEndsWithWhatTheOnlySurvivorHas() {
    try (QuorumNodes nodes = QuorumNodes.withSpare()) {
      nodes.crash(1);
      nodes.crash(2);
      nodes.cluster.moveTo(nodes.ids(0, 1, 3));
      nodes.cluster.declareLost(nodes.ids(2));
      assertThat(nodes.moveEnds()).isFalse();
      nodes.cluster.declareLost(nodes.ids(1, 2));
      assertThat(nodes.moveEnds()).isTrue();
      nodes.cluster.moveTo(nodes.ids(0, 3));
      nodes.cluster.declareLost(nodes.ids(1));
      assertThat(nodes.moveEnds()).isTrue();
      assertThat(nodes.status(3, "read", "k7", "all")).isEqualTo(200);
    }
  }

  @Test
  void catchUpLeavesAMemberThatDoesNotAnswer() {
    try (QuorumNodes nodes = QuorumNodes.withSpare()) {
      // The third node hears what the first has, but cannot fetch it.
      nodes.network.cutOff(nodes.address(2));
      nodes.put(0, "k", "quorum");
      nodes.go(Duration.ofMillis(500));
      nodes.network.rejoin(nodes.address(2));
      nodes.network.cut(nodes.address(2), nodes.address(0));
      nodes.go(Duration.ofSeconds(3));
      nodes.crash(0);
      assertThat(nodes.cluster.content(nodes.machine(2))).doesNotContainKey("k");
      nodes.go(PATIENCE);
      assertThat(nodes.status(2, "read", "k", "one")).isEqualTo(200);
    }
  }

  /** Idle members tell their clocks only every 10 s, and the expiry leaves a deletion to forget. */
  @ParameterizedTest
  @EnumSource
  void idleMembersCollectAValueWhoseLifetimeHasEnded(ConflictPolicy policy) {
    try (QuorumNodes nodes = new QuorumNodes(policy, QuorumObserver.NONE)) {
      nodes.go(Duration.ofSeconds(45));
      TreeMap<String, String> parameters = new TreeMap<>(Map.of("w", "all", "ttl", "3000"));
      byte[] value = "{\"a\":1}".getBytes(StandardCharsets.UTF_8);
      nodes.answer(0, new Operation.EngineCall("put", "k", parameters, value, true));
      assertThat(nodes.cluster.content(nodes.machine(2))).containsKey("k");
      nodes.go(Duration.ofSeconds(50));
      for (int node = 0; node < 3; node++)
        assertThat(nodes.cluster.content(nodes.machine(node))).isEmpty();
    }
  }
}
