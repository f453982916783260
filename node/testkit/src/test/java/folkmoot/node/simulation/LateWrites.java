package folkmoot.node.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.node.NodeRules;
import folkmoot.node.raft.RaftSettings;
import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.IdempotencyKey;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.once.Keeping;
import folkmoot.protocol.raft.RaftRules;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Brings two attempts of one increment to a group that remembers three idempotency keys. Between
 * them the key is dropped, and the later one must not count again.
 */
final class LateWrites {
  /** What keeps the stated age of the later attempt from showing that the key may be gone. */
  enum Story {
    FIRST_ATTEMPT_IN_A_PAUSED_NODE(3, LateWrites::firstAttemptInPausedNode),
    FIRST_ATTEMPT_ON_A_SILENT_LINK(3, LateWrites::firstAttemptOnSilentLink),
    REPETITION_IN_A_PAUSED_NODE(1, LateWrites::repetitionInPausedNode),
    CLOCK_JUMPS(3, LateWrites::clockJumps),
    CLOCK_JUMPS_DURING_A_RESTART(1, LateWrites::clockJumpsDuringRestart),
    CLOCK_JUMPS_BEYOND_THE_LIFETIME(3, LateWrites::clockJumpsBeyondLifetime),
    FRESH_WRITE_AFTER_A_PAUSE(3, LateWrites::freshWriteAfterPause);

    private final int nodes;

    @SuppressWarnings("ImmutableEnumChecker") // It is a method reference.
    private final Consumer<LateWrites> script;

    Story(int nodes, Consumer<LateWrites> script) {
      this.nodes = nodes;
      this.script = script;
    }

    /** Returns the violations. */
    List<String> run(long seed, RaftRules rules) {
      LateWrites writes = new LateWrites(seed, nodes, rules);
      try {
        writes.pass(2000);
        script.accept(writes);
        return writes.judge();
      } finally {
        writes.cluster.close();
      }
    }
  }

  private static final Keeping KEYS = Keeping.ofKeys(3, 600_000, 0);
  private static final Duration TIMEOUT = Duration.ofSeconds(1);
  private static final WriteConcern MAJORITY = new WriteConcern.Majority();
  private static final String COUNTER = "counter";
  private static final int HELD_MILLIS = 4000;

  private final Machines.World world;
  private final RaftCluster cluster;
  private long firstSentMillis;

  private LateWrites(long seed, int nodes, RaftRules rules) {
    world = Machines.World.of(seed, seed, Optional.empty());
    Conditions usual = StageSettings.of(nodes).conditions();
    RaftSettings.Memory memory = usual.memory();
    Conditions conditions =
        usual.with(
            usual.snapshots(), new RaftSettings.Memory(KEYS, memory.sessions(), memory.history()));
    RaftInvariants invariants =
        new RaftInvariants(world.findings(), nodes, conditions.applied(), TimeoutFactors.MOST);
    cluster =
        new RaftCluster(
            world,
            conditions,
            GroupInvariants.of(RaftCluster.GROUP, invariants),
            NodeRules.STANDARD.with(rules).with(ClockMutants.CREDULOUS),
            Optional.empty());
    cluster.startAll();
  }

  private void firstAttemptInPausedNode() {
    cluster.machines().pause(follower(), HELD_MILLIS);
    sendFirst(follower());
    overtake();
  }

  private void firstAttemptOnSilentLink() {
    submit(follower(), new Operation.Delete("opens the session", MAJORITY), Optional.empty());
    pass(100);
    world.network().strand(leader().address());
    sendFirst(follower());
    pass(10);
    world.network().cutOff(follower().address());
    Random latest =
        new Random(0) {
          @Override
          public long nextLong(long bound) {
            return bound;
          }
        };
    world.network().release(leader().address(), HELD_MILLIS, latest);
    overtake();
  }

  private void repetitionInPausedNode() {
    applyAndForget();
    cluster.machines().pause(leader(), HELD_MILLIS);
    repeat();
  }

  private void clockJumps() {
    applyAndForget();
    leader().skip(HELD_MILLIS);
    repeat();
  }

  private void clockJumpsDuringRestart() {
    applyAndForget();
    SimulatedMachine only = leader();
    cluster.machines().crash(only);
    only.skip(HELD_MILLIS);
    cluster.machines().start(only);
    pass(1000);
    repeat();
  }

  private void clockJumpsBeyondLifetime() {
    sendFirst(leader());
    pass(100);
    leader().skip(KEYS.millis());
    repeat();
  }

  /** Nothing was dropped, so the age does no harm. */
  private void freshWriteAfterPause() {
    cluster.machines().pause(follower(), HELD_MILLIS);
    sendFirst(follower());
  }

  private void overtake() {
    pass(1200);
    repeat();
    fillTable();
  }

  private void applyAndForget() {
    sendFirst(leader());
    fillTable();
  }

  private void sendFirst(SimulatedMachine at) {
    firstSentMillis = nowMillis();
    increment(at, COUNTER, Optional.empty());
  }

  private void repeat() {
    increment(
        leader(), COUNTER, Optional.of(1 + nowMillis() - firstSentMillis + TIMEOUT.toMillis()));
  }

  private void fillTable() {
    pass(100);
    for (int other = 0; other < KEYS.most(); other++)
      increment(leader(), "other-" + other, Optional.empty());
    pass(100);
  }

  private void increment(SimulatedMachine at, String key, Optional<Long> ageMillis) {
    Digest name = Digest.of(key.getBytes(UTF_8));
    Operation bundle =
        new Operation.Bundle(List.of(new Operation.Increment(key, 1, MAJORITY)), MAJORITY);
    submit(at, bundle, Optional.of(new IdempotencyKey(name, name, ageMillis)));
  }

  private void submit(SimulatedMachine at, Operation write, Optional<IdempotencyKey> key) {
    cluster
        .running(at)
        .actors
        .client
        .submit(RaftCluster.GROUP, write, RequestOptions.of(TIMEOUT).withKey(key), lost -> {});
  }

  private List<String> judge() {
    pass(HELD_MILLIS + 1000);
    CompletableFuture<Answer> read = new CompletableFuture<>();
    cluster
        .running(leader())
        .actors
        .client
        .submit(
            RaftCluster.GROUP,
            new Operation.Read(COUNTER, ReadLevel.STRONG, 0),
            RequestOptions.of(TIMEOUT),
            read::complete);
    pass(1100);
    ClientReply reply =
        Optional.ofNullable(read.getNow(null)).flatMap(Answer::clientReply).orElse(null);
    Object count =
        reply instanceof ClientReply.Found found ? new String(found.value(), UTF_8) : reply;
    world.findings().check("1".equals(count), "one increment has made the counter %s", count);
    return world.findings().violations();
  }

  private SimulatedMachine leader() {
    return cluster.primary().orElseThrow();
  }

  private SimulatedMachine follower() {
    return cluster.members().get(cluster.members().indexOf(leader()) == 0 ? 1 : 0);
  }

  private long nowMillis() {
    return world.time().nowNanos() / 1_000_000;
  }

  private void pass(int millis) {
    world.time().runUntil(world.time().nowNanos() + millis * 1_000_000L, world.findings()::none);
  }
}
