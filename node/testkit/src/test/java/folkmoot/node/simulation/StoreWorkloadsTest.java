package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.client.RequestOptions;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.lock.LockRule;
import folkmoot.protocol.lock.QueueRule;
import folkmoot.protocol.quorum.Dot;
import folkmoot.protocol.quorum.FieldRule;
import folkmoot.protocol.quorum.KeyState;
import folkmoot.protocol.quorum.KeyState.Fields;
import folkmoot.protocol.quorum.KeyState.Siblings;
import folkmoot.protocol.quorum.MergeRule;
import folkmoot.protocol.quorum.ReadFirstRule;
import folkmoot.protocol.quorum.SeenWrites;
import folkmoot.protocol.quorum.Version;
import folkmoot.protocol.quorum.VersionVector;
import folkmoot.protocol.saga.Saga;
import folkmoot.protocol.saga.SagaStep;
import folkmoot.protocol.saga.SagaStore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Fields, lifetimes, queues of locks and changes of keyspaces are used under all faults. */
@Tag("slow")
@Tag("long")
class StoreWorkloadsTest {
  private static final QuorumSimulation.Plan OBJECTS = QuorumSimulation.Plan.usual().withObjects();
  private static final GroupsSimulation.Plan QUEUE = GroupsSimulation.Plan.withLockQueue();
  private static final MergeRule JOIN = MergeRule.join();

  private static List<String> faultsOf(int seeds, LongFunction<Simulation.Report> run) {
    List<Simulation.Report> reports =
        LongStream.rangeClosed(1, seeds).parallel().mapToObj(run).toList();
    assertThat(reports)
        .allSatisfy(
            report -> assertThat(report.violations()).as("seed %d", report.seed()).isEmpty());
    assertThat(run.apply(1)).as("the same seed").isEqualTo(reports.get(0));
    return reports.stream().flatMap(report -> report.faults().keySet().stream()).toList();
  }

  @Test
  void fieldsMergeAndExpire() {
    assertThat(faultsOf(6, seed -> QuorumSimulation.run(seed, OBJECTS)))
        .contains("crash", "partition", "move_ended");
  }

  /** A forwarded delete may arrive just before the end. The run then waits for its tombstone. */
  @Test
  void aLateDeleteIsForgottenToo() {
    QuorumSimulation.Plan plan = QuorumSimulation.Plan.usual().withNodes(3).withMoves(false);
    QuorumSimulation simulation = new QuorumSimulation(1, plan, Optional.empty());
    try (SimulatedCluster cluster = simulation.setup().cluster()) {
      cluster.startAll();
      long usualEndNanos = simulation.nowNanos() + QuorumSimulation.HEALED.toNanos();
      int endMillis = (int) QuorumSimulation.HEALED.toMillis();
      simulation.world.after(endMillis - 2000, () -> write(cluster, "put", new byte[] {'1'}));
      simulation.world.after(endMillis - 1000, () -> write(cluster, "delete", new byte[0]));

      simulation.settle();
      simulation.judge();

      assertThat(simulation.log.violations()).isEmpty();
      assertThat(simulation.nowNanos()).as("the end of the run").isGreaterThan(usualEndNanos);
    }
  }

  private static void write(SimulatedCluster cluster, String verb, byte[] body) {
    Operation call = new Operation.EngineCall(verb, "late", new TreeMap<>(), body, true);
    RequestOptions options = RequestOptions.of(Duration.ofSeconds(1));
    var client = cluster.node(0).orElseThrow().actors.client;
    client.submit(QuorumCluster.GROUP, call, options, answer -> {});
  }

  @Test
  void waitersGetALockInOrder() {
    assertThat(faultsOf(4, seed -> GroupsSimulation.run(seed, QUEUE)))
        .contains("crash", "lock_passed_on", "lock_forced", "saga_result_passed");
  }

  @Test
  void alteredKeyspacesLoseNothing() {
    assertThat(
            faultsOf(
                6,
                seed -> GroupsSimulation.run(seed, GroupsSimulation.Plan.withAlteredKeyspaces())))
        .contains("crash", "keyspace_altered");
  }

  @Test
  void rangesAreExactAndSoundCopiesAreEqual() {
    assertThat(faultsOf(4, seed -> GroupsSimulation.run(seed, GroupsSimulation.Plan.withRanges())))
        .contains("crash", "range_scanned", "range_deleted", "copies_equal");
  }

  static Stream<MutantHunt> hunts() {
    var objects =
        new MutationTarget<>(
            OBJECTS, (seed, plan) -> QuorumSimulation.run(seed, plan).violations());
    var queue =
        new MutationTarget<>(QUEUE, (seed, plan) -> GroupsSimulation.run(seed, plan).violations());
    MutantHunt stale =
        objects.hunt(
            "fields: a write without a context trusts the copy of its coordinator",
            (ReadFirstRule) (policy, deletes) -> false);
    return Stream.of(
        objects.hunt(
            "fields: an unchanged field overwrites a concurrent change",
            new FieldRule() {
              @Override
              public boolean changes(String name, byte[] value, Set<Long> read) {
                return true;
              }
            }),
        objects.hunt(
            "fields: a removal leaves out what the coordinator lacks, so the field comes back",
            new FieldRule() {
              @Override
              public VersionVector pastOfTouched(VersionVector own, VersionVector read) {
                return own;
              }
            }),
        objects.hunt(
            "fields: all fields have one past",
            new FieldRule() {
              @Override
              public VersionVector pastOfUntouched(VersionVector own, VersionVector read) {
                return own.with(read);
              }
            }),
        new MutantHunt(
            stale.mutant(), QuorumSimulation::hasQuickWrites, stale.broken(), stale.sound()),
        objects.hunt(
            "fields: the join depends on the order",
            (MergeRule) StoreWorkloadsTest::keepsOwnVersions),
        objects.hunt(
            "lifetimes: a copy takes a value without its end",
            (MergeRule) (own, other, seen) -> JOIN.merge(own, withoutEnd(other), seen)),
        queue.hunt(
            "saga: only the coordinator knows the result of a step",
            new SagaStore() {
              @Override
              public Transaction update(Saga next, long version, List<SagaStep> steps) {
                return update(next, version);
              }
            }),
        queue.hunt(
            "queue: the first waiter takes a lock that is held",
            new QueueRule() {
              @Override
              public Transaction acquireInTurn(
                  String name, byte[] holder, long ttl, Optional<String> waiter) {
                Transaction sound = STANDARD.acquireInTurn(name, holder, ttl, waiter);
                return new Transaction(
                    sound.compare().subList(1, 2),
                    sound.then(),
                    sound.otherwise(),
                    sound.mostResultBytes());
              }
            }),
        queue.hunt(
            "queue: a newcomer passes the waiters",
            new QueueRule() {
              @Override
              public Transaction acquireAlone(String name, byte[] holder, long ttl) {
                return acquireInTurn(name, holder, ttl, Optional.empty());
              }
            }),
        queue.hunt(
            "queue: a dead waiter keeps its place",
            new QueueRule() {
              @Override
              public Transaction join(String name, String waiter) {
                Transaction sound = STANDARD.join(name, waiter);
                return new Transaction(
                    sound.compare(),
                    List.of(new Step.PutFor(waiter, new byte[0], 3_600_000), sound.then().get(1)),
                    List.of(new Step.Extend(waiter, 3_600_000), sound.otherwise().get(1)),
                    0);
              }
            }),
        queue.hunt(
            "queue: a forced release lowers the tokens",
            new QueueRule() {
              @Override
              public Transaction force(String name) {
                return new Transaction(
                    List.of(),
                    List.of(
                        new Step.Delete(LockRule.key(name)),
                        new Step.Increment(LockRule.GENERATION, -1)),
                    List.of(),
                    0);
              }
            }));
  }

  private static Optional<KeyState> keepsOwnVersions(
      Optional<KeyState> own, KeyState other, SeenWrites seen) {
    Optional<KeyState> joined = JOIN.merge(own, other, seen);
    if (!(own.orElse(null) instanceof Fields mine && joined.orElse(null) instanceof Fields both))
      return joined;
    SortedMap<String, Siblings> fields = new TreeMap<>(both.fields());
    fields.replaceAll((name, field) ->
        field.versions().size() > 1
            ? new Siblings(mine.field(name).versions(), field.past())
            : field);
    return Optional.of(new Fields(fields, both.past()));
  }

  private static KeyState withoutEnd(KeyState state) {
    if (!(state instanceof Fields object)) return state;
    SortedMap<String, Siblings> fields = new TreeMap<>(object.fields());
    fields.replaceAll((name, field) -> {
      SortedMap<Dot, Version> versions = new TreeMap<>(field.versions());
      versions.replaceAll((dot, version) -> new Version(version.timeMicros(), version.value()));
      return new Siblings(versions, field.past());
    });
    return new Fields(fields, object.past());
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("hunts")
  void theSimulationFindsIt(MutantHunt hunt) {
    hunt.run();
  }
}
