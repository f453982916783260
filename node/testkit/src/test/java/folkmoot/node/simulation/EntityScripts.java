package folkmoot.node.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.entity.Activity;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityContext;
import folkmoot.entity.EntityType;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.services.ServiceClient;
import folkmoot.node.entity.EntityCode;
import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.SimulatedConnections;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.EntityRules;
import folkmoot.protocol.entity.StoredEntity;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Plays cases of entities that random faults bring about in only one of hundreds of seeds. */
final class EntityScripts implements AutoCloseable {
  /** A host stands still before it commits a bundle, and another host decides that meanwhile. */
  static final MutationTarget<EntityRules> PAUSED_HOST = target(3, EntityScripts::pauseHost);

  /** A record is written anew, as by a restore, after the walk of an index has read it. */
  static final MutationTarget<EntityRules> REWRITTEN_RECORD =
      target(1, EntityScripts::rewriteRecord);

  /** An activity fails for longer than other nodes wait for a silent host. */
  static final MutationTarget<EntityRules> LONG_ACTIVITY = target(3, EntityScripts::failForLong);

  private static final Activity<Void, Void> FAIL = Activity.of("fail", Void.class, Void.class);

  record Touch(boolean persists) {}

  private final Machines.World world;
  private final EntityNodes nodes;
  private final EntityCalls calls;
  private final EntityType<Touch, String, String> type =
      EntityType.of("scripted", Touch.class, String.class, String.class, "", this::handle);

  /** Runs once, inside the next handler or index function. */
  private Runnable interruption = () -> {};

  private int openCalls;
  private boolean runsActivity;
  private int firstAttempts;

  private EntityScripts(long seed, int size, EntityRules rules) {
    world = Machines.World.of(seed, Optional.empty());
    nodes =
        new EntityNodes(
            world,
            new Machines.Settings(size, 0, 0, SimulatedConnections.Kind.PROMPT),
            new EntityNodes.Parts(
                "raft", 1, List.of(new EntityCode<>(type)), new TreeMap<>(), 100, rules, false));
    nodes.installActivities(List.of(FAIL.with(this::fail)));
    calls = new EntityCalls(nodes);
    nodes.startAll();
  }

  private static MutationTarget<EntityRules> target(int size, Consumer<EntityScripts> script) {
    return new MutationTarget<>(
        EntityRules.STANDARD,
        (seed, rules) -> {
          try (EntityScripts scripts = new EntityScripts(seed, size, rules)) {
            script.accept(scripts);
            return scripts.world.findings().violations();
          }
        });
  }

  private Effect<String, String> handle(EntityContext<Touch> context, String state, Touch touch) {
    interrupt();
    if (runsActivity) context.run(FAIL, null, Duration.ofDays(1));
    return touch.persists() ? Effect.persist("touched", "") : Effect.reply("");
  }

  private void interrupt() {
    Runnable once = interruption;
    interruption = () -> {};
    once.run();
  }

  private Void fail(Activity.Attempt attempt, Void input) {
    if (attempt.number() == 1) firstAttempts++;
    throw new IllegalStateException("not yet");
  }

  private void failForLong() {
    runsActivity = true;
    touchTwo(true);
    runUntil(() -> firstAttempts > 2, Duration.ofSeconds(330));
    world.findings().check(firstAttempts == 2, "call: %s first attempts at two", firstAttempts);
  }

  private void pauseHost() {
    touchTwo(true);
    SimulatedMachine host = nodes.hostOf(new EntityId(type.name(), "a")).orElseThrow();
    interruption = () -> nodes.cluster.machines().pause(host, 8000);
    // These commands change no record, so only the receipt tells that they were decided.
    touchTwo(false);
    runUntil(() -> false, Duration.ofSeconds(8));
    nodes.drainAndJudge(span -> runUntil(() -> false, span));
  }

  private void rewriteRecord() {
    touchTwo(true);
    String records = EntityKeys.records(type.name());
    ScanRange.Item record = nodes.storedInAll(records).get(0);
    Transaction rewrite =
        new Transaction(
            List.of(), List.of(new Step.Put(record.key(), record.value())), List.of(), 0);
    SimulatedMachine machine = nodes.cluster.members().get(0);
    interruption =
        () ->
            nodes
                .cluster
                .running(machine)
                .actors
                .client
                .submit(
                    nodes.groupOf(new EntityId(type.name(), "a")),
                    ServiceClient.write(rewrite),
                    RequestOptions.of(Duration.ofSeconds(1)),
                    answer -> {});
    EntityType<Touch, String, String> indexed =
        type.version(2)
            .index(
                "state",
                state -> {
                  interrupt();
                  return state;
                });
    nodes.install(machine, List.of(new EntityCode<>(indexed)));
    nodes.cluster.machines().stop(machine);
    runUntil(() -> false, Duration.ofSeconds(30));
    for (ScanRange.Item each : nodes.storedInAll(records))
      world
          .findings()
          .check(
              !StoredEntity.decode(each.value()).indexValues().isEmpty(),
              "index: the walk has left out %s",
              each.key());
  }

  /** Sends a bundle with a command for each of two entities, and waits for its answer. */
  private void touchTwo(boolean persists) {
    byte[] body = ("{\"persists\":" + persists + "}").getBytes(UTF_8);
    openCalls = 2;
    calls.askTogether(
        Stream.of("a", "b")
            .map(id -> new EntityId(type.name(), id))
            .map(entity -> new EntityCalls.Bundled(entity, "Touch", body, result -> openCalls--))
            .toList(),
        event -> {});
    runUntil(() -> openCalls == 0, Duration.ofSeconds(30));
  }

  private void runUntil(BooleanSupplier condition, Duration limit) {
    world
        .time()
        .runUntil(world.time().nowNanos() + limit.toNanos(), () -> !condition.getAsBoolean());
  }

  @Override
  public void close() {
    nodes.cluster.close();
  }
}
