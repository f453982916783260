package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.engine.Engine;
import folkmoot.node.quorum.QuorumObserver;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.quorum.ConflictPolicy;
import folkmoot.protocol.quorum.QuorumMessage;
import folkmoot.protocol.quorum.QuorumRules;
import folkmoot.protocol.quorum.SkewRule;
import folkmoot.protocol.quorum.Writer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

/** Short stories about nodes with a quorum keyspace. */
class QuorumNodesTest {
  private static final Duration PATIENCE = Duration.ofSeconds(10);
  private static final int PART_BYTES = 1000;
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

  /** Three nodes on virtual time, and a client that keeps its answers. */
  private static final class Nodes implements AutoCloseable {
    private final VirtualTime time;
    private final ViolationLog log;
    private final SimulatedNetwork network;
    private final QuorumCluster cluster;
    private final SimulatedSystem system;
    private final ActorRef<ClientReply> client;
    private final List<ClientReply> replies = new ArrayList<>();

    Nodes(long seed, int skewMillis, QuorumRules rules, QuorumObserver observer) {
      this(
          seed,
          skewMillis,
          3,
          new QuorumCluster.Parts(ConflictPolicy.SIBLINGS, rules, 1, PART_BYTES, observer, false));
    }

    /** Adds a fourth node without a copy, and writes 30 keys. */
    static Nodes withSpare() {
      Nodes nodes =
          new Nodes(
              1,
              0,
              4,
              new QuorumCluster.Parts(
                  ConflictPolicy.SIBLINGS,
                  QuorumRules.standard(),
                  1,
                  PART_BYTES,
                  QuorumObserver.NONE,
                  false));
      for (int key = 0; key < 30; key++) nodes.put(0, "k" + key, "all");
      nodes.go(PATIENCE);
      nodes.replies.clear();
      return nodes;
    }

    Nodes(long seed, int skewMillis, int machines, QuorumCluster.Parts parts) {
      SeededRandom lots = new SeededRandom(seed);
      time = new VirtualTime(lots);
      log = new ViolationLog(time::nowNanos);
      network = new SimulatedNetwork(time, lots);
      cluster =
          new QuorumCluster(
              new Machines.World(time, network, log, lots),
              new Machines.Settings(machines, 0, skewMillis, SimulatedConnections.Kind.SILENT),
              3,
              parts);
      cluster.startAll();
      system = cluster.system();
      client =
          system.spawn(
              Behaviors.receive(ClientReply.class)
                  .onAnyMessage(
                      reply -> {
                        replies.add(reply);
                        return Behaviors.same();
                      })
                  .build(),
              "client");
      go(Duration.ofSeconds(3));
    }

    void go(Duration span) {
      time.runUntil(time.nowNanos() + span.toNanos(), log::none);
      assertThat(log.none()).isTrue();
    }

    SimulatedMachine machine(int node) {
      return cluster.machines().members().get(node);
    }

    List<String> ids(int... some) {
      return Arrays.stream(some).mapToObj(node -> machine(node).voter.nodeId()).toList();
    }

    void crash(int node) {
      cluster.machines().crash(machine(node));
    }

    /** Gives a move enough time, and tells whether it has ended. */
    boolean moveEnds() {
      go(PATIENCE.multipliedBy(3));
      return cluster.group().move().isEmpty();
    }

    String address(int node) {
      return cluster.machines().members().get(node).address();
    }

    /** By how many milliseconds the clock of a node is ahead of the next one behind it. */
    long ahead(int node) {
      long own = cluster.machines().members().get(node).wallMillis();
      return cluster.machines().members().stream()
          .filter(machine -> machine != cluster.machines().members().get(node))
          .mapToLong(machine -> own - machine.wallMillis())
          .min()
          .orElseThrow();
    }

    void put(int node, String key, String level) {
      call(node, "put", key, level);
    }

    /** Returns the answer to one call. */
    ClientReply ask(int node, String verb, String key, String level) {
      replies.clear();
      call(node, verb, key, level);
      go(Duration.ofSeconds(1));
      assertThat(replies).hasSize(1);
      return replies.get(0);
    }

    int status(int node, String verb, String key, String level) {
      ask(node, verb, key, level);
      return status();
    }

    private void call(int node, String verb, String key, String level) {
      boolean writes = !verb.equals("read");
      SortedMap<String, String> parameters = new TreeMap<>(Map.of(writes ? "w" : "r", level));
      byte[] value = ("\"" + "x".repeat(100) + "\"").getBytes(StandardCharsets.UTF_8);
      cluster
          .node(node)
          .map(running -> running.actors.engines.all().get(0).actor())
          .orElseThrow()
          .tell(
              new Engine.Execute(
                  new ClientRequest(
                      "client",
                      replies.size() + 1,
                      QuorumCluster.GROUP,
                      new Operation.EngineCall(verb, key, parameters, value, writes),
                      PATIENCE,
                      client)));
    }

    /** The status of the only answer. */
    int status() {
      assertThat(replies).hasSize(1);
      assertThat(replies.get(0)).isInstanceOf(ClientReply.EngineAnswer.class);
      return ((ClientReply.EngineAnswer) replies.get(0)).status();
    }

    @Override
    public void close() {
      system.close();
    }
  }

  @Test
  void aWriteIsAnsweredThoughItsMessageWasLost() {
    try (Nodes nodes = new Nodes(1, 0, QuorumRules.standard(), QuorumObserver.NONE)) {
      nodes.network.cutOff(nodes.address(2));
      nodes.put(0, "k", "all");
      nodes.go(Duration.ofMillis(500));
      assertThat(nodes.replies).isEmpty();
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
    try (Nodes nodes =
        new Nodes(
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
    try (Nodes nodes = new Nodes(1, 0, QuorumRules.standard(), QuorumObserver.NONE)) {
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
      try (Nodes nodes = new Nodes(seed, 60_000, rules, QuorumObserver.NONE)) {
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
    try (Nodes nodes = Nodes.withSpare()) {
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
    try (Nodes nodes = Nodes.withSpare()) {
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
    try (Nodes nodes = Nodes.withSpare()) {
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
    try (Nodes nodes = Nodes.withSpare()) {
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
    try (Nodes nodes = Nodes.withSpare()) {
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
    try (Nodes nodes = Nodes.withSpare()) {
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
}
