package folkmoot.node.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.entity.Effect;
import folkmoot.entity.EntityType;
import folkmoot.gateway.Answer;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.node.NodeRules;
import folkmoot.node.entity.EntityCode;
import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.SimulatedConnections;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.protocol.client.IdempotencyKey;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.entity.CommandBundle;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.EntityLimits;
import folkmoot.protocol.entity.EntityRules;
import folkmoot.protocol.once.Digest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/**
 * Brings two attempts or two commits of one command to an entity. Between them its receipt expires.
 * The command changes no state, so only its stamp can keep it from being committed twice.
 */
public final class LateCommands implements AutoCloseable {
  public record Rules(EntityRules entities, NodeRules nodes) {
    static final Rules STANDARD = new Rules(EntityRules.STANDARD, NodeRules.STANDARD);
  }

  record Touch() {}

  enum Story {
    LATE_ATTEMPT,
    LATE_BUNDLE,
    STAMP_FROM_THE_FUTURE,
    LATE_COMMIT,
    SECOND_CALL_WITH_THE_KEY,
    ANSWER_LOST_ON_THE_WAY_TO_THE_GATEWAY,
    COMMIT_WITHOUT_ANSWER;

    /** Returns the violations. */
    List<String> run(long seed, Rules rules) {
      try (LateCommands script = new LateCommands(seed, rules)) {
        switch (this) {
          case LATE_ATTEMPT -> script.repeatLate(script.command(0));
          case LATE_BUNDLE -> script.repeatLate(script.bundle());
          case STAMP_FROM_THE_FUTURE -> script.repeatLate(script.command(JUMP_MILLIS));
          case SECOND_CALL_WITH_THE_KEY -> script.callAgain();
          case LATE_COMMIT -> script.commitLate();
          case ANSWER_LOST_ON_THE_WAY_TO_THE_GATEWAY -> script.loseAnswerToGateway();
          case COMMIT_WITHOUT_ANSWER -> script.loseAnswerToHost();
        }
        return script.judge();
      }
    }
  }

  private static final long JUMP_MILLIS = EntityLimits.LEAST_REMEMBER_MILLIS + 10_000;
  private static final byte[] BODY = "{}".getBytes(UTF_8);
  private static final EntityId ENTITY = new EntityId("touched", "a");

  private final Machines.World world;
  private final EntityNodes nodes;
  private final SimulatedMachine host;
  private final List<SimulatedMachine> others;
  private final List<Answer> answers = new ArrayList<>();

  /** Runs once, inside the next handler. */
  private Runnable interruption = () -> {};

  private LateCommands(long seed, Rules rules) {
    EntityType<Touch, String, String> type =
        EntityType.of(
            ENTITY.type(),
            Touch.class,
            String.class,
            String.class,
            "",
            (context, state, touch) -> handle());
    world = Machines.World.of(seed, Optional.empty());
    nodes =
        new EntityNodes(
            world,
            new Machines.Settings(3, 0, 0, SimulatedConnections.Kind.PROMPT),
            new EntityNodes.Parts(
                "raft",
                1,
                List.of(new EntityCode<>(type)),
                new TreeMap<>(),
                100,
                rules.entities(),
                false));
    // Each jump must reach the log at once.
    nodes.use(rules.nodes().with(ClockMutants.CREDULOUS));
    nodes.startAll();
    pass(3000);
    host = nodes.hostOf(ENTITY).orElseThrow();
    others = nodes.cluster.members().stream().filter(machine -> !machine.equals(host)).toList();
  }

  private Effect<String, String> handle() {
    Runnable once = interruption;
    interruption = () -> {};
    once.run();
    return Effect.reply("");
  }

  private IdempotencyKey key(long aheadMillis) {
    long stamp = 1000 * (host.wallMillis() - 100 + aheadMillis);
    return new IdempotencyKey(new Digest(1, 1), new Digest(1, 1)).stamped(Optional.of(stamp));
  }

  /** Returns the attempts of a call, by the time at which a node takes them for a first one. */
  private LongFunction<Operation> command(long stampAheadMillis) {
    IdempotencyKey key = key(stampAheadMillis);
    return now ->
        new Operation.Ask(
            ENTITY.type(),
            ENTITY.id(),
            "Touch",
            BODY,
            key,
            EntityLimits.LEAST_REMEMBER_MILLIS,
            now);
  }

  private LongFunction<Operation> bundle() {
    IdempotencyKey key = key(0);
    List<CommandBundle.Command> one =
        List.of(new CommandBundle.Command(0, ENTITY.id(), "Touch", BODY));
    return now -> CommandBundle.ask(ENTITY.type(), one, key, now);
  }

  private void repeatLate(LongFunction<Operation> call) {
    send(host, call);
    pass(500);
    nodes.cluster.members().forEach(machine -> machine.skip(JUMP_MILLIS));
    write(host);
    pass(500);
    send(host, call);
  }

  /** The second call gets the receipt of the first, which would expire within its window. */
  private void callAgain() {
    send(host, command(0));
    pass(500);
    nodes.cluster.members().forEach(machine -> machine.skip(JUMP_MILLIS / 2));
    LongFunction<Operation> second = command(0);
    send(host, second);
    pass(500);
    nodes.cluster.members().forEach(machine -> machine.skip(JUMP_MILLIS / 2));
    send(host, second);
  }

  /** The clock of the host does not jump, so it finds nothing wrong when it goes on. */
  private void commitLate() {
    LongFunction<Operation> call = command(0);
    interruption = () -> nodes.cluster.machines().pause(host, 8000);
    send(host, call);
    pass(5000);
    send(others.get(0), call);
    pass(1000);
    others.forEach(machine -> machine.skip(JUMP_MILLIS));
    write(others.get(0));
  }

  private void loseAnswerToGateway() {
    SimulatedMachine gateway = others.get(0);
    interruption = () -> world.network().cut(host.address(), gateway.address());
    send(gateway, command(0));
    pass(300);
    host.skip(JUMP_MILLIS);
    write(host);
    pass(300);
    host.skip(-JUMP_MILLIS);
    pass(100);
    world.network().healAll();
  }

  /** The others commit the turn. The host hears of them only when the receipt has expired. */
  private void loseAnswerToHost() {
    write(host);
    pass(100);
    interruption =
        () -> others.forEach(other -> world.network().cut(other.address(), host.address()));
    send(host, command(0));
    pass(100);
    world.network().cutOff(host.address());
    pass(1400);
    others.forEach(machine -> machine.skip(JUMP_MILLIS));
    write(others.get(0));
    pass(550);
    others.forEach(machine -> machine.skip(-JUMP_MILLIS));
    world.network().healAll();
  }

  private void send(SimulatedMachine at, LongFunction<Operation> call) {
    submit(at, call.apply(at.wallMillis()), answers::add);
  }

  /** Brings the time of the leader into the log. */
  private void write(SimulatedMachine at) {
    submit(at, new Operation.Delete("absent", new WriteConcern.Majority()), unheard -> {});
  }

  private void submit(SimulatedMachine at, Operation operation, Consumer<Answer> then) {
    RequestOptions options = RequestOptions.of(Duration.ofSeconds(15));
    nodes.cluster.running(at).actors.client.submit(nodes.groupOf(ENTITY), operation, options, then);
  }

  private List<String> judge() {
    pass(16_000);
    int commits = nodes.storedInAll(EntityJudge.WITNESSES).size();
    world.findings().check(commits == 1, "once: the command was committed %s times", commits);
    world
        .findings()
        .check(
            answers.stream().anyMatch(answer -> !SimulatedCall.resultOf(answer).refusesStamp()),
            "not applied: the command was refused, and committed");
    return world.findings().violations();
  }

  private void pass(int millis) {
    world.time().runUntil(world.time().nowNanos() + millis * 1_000_000L, world.findings()::none);
  }

  @Override
  public void close() {
    nodes.cluster.close();
  }
}
