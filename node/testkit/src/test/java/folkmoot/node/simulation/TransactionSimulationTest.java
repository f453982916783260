package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.hold.CutRule;
import folkmoot.protocol.hold.Decision;
import folkmoot.protocol.hold.DecisionRule;
import folkmoot.protocol.hold.HoldCommand;
import folkmoot.protocol.hold.HoldRef;
import folkmoot.protocol.hold.HoldRule;
import folkmoot.protocol.hold.HoldRules;
import folkmoot.protocol.once.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Transactions and cuts across partitions run under all faults. {@code
 * -Dfolkmoot.transactions.seeds=N} runs the first so many seeds.
 */
@Tag("slow")
@Tag("long")
class TransactionSimulationTest {
  private static final int SEEDS = Integer.getInteger("folkmoot.transactions.seeds", 11);
  private static final GroupsSimulation.Plan PLAN = GroupsSimulation.Plan.withTransactions();

  /** A seed runs once by sound rules, although the hunts for mutants need it, too. */
  private static final Map<Long, Simulation.Report> SOUND = new ConcurrentHashMap<>();

  private static Simulation.Report run(long seed, GroupsSimulation.Plan plan) {
    return plan.equals(PLAN)
        ? SOUND.computeIfAbsent(seed, each -> GroupsSimulation.run(each, PLAN))
        : GroupsSimulation.run(seed, plan);
  }

  @Test
  void allIsStrictlySerializableAndNothingStaysHeld() {
    List<Simulation.Report> reports =
        LongStream.rangeClosed(1, SEEDS).parallel().mapToObj(seed -> run(seed, PLAN)).toList();
    assertThat(reports)
        .allSatisfy(
            report -> assertThat(report.violations()).as("seed %d", report.seed()).isEmpty());
    assertThat(reports.stream().flatMap(report -> report.faults().keySet().stream()))
        .contains(
            "crash",
            "cross_committed",
            "cross_repeated",
            "cut_read",
            "bundle_held",
            "lease_renewed",
            "late_hold",
            "late_attempt",
            "clock_jump",
            "stamp_too_old",
            "aimed_at_hold",
            "aimed_at_decide",
            "aimed_at_endhold",
            "aimed_at_resolve",
            "aimed_at_forget",
            "aimed_at_freeze",
            "aimed_at_thaw");
    assertThat(GroupsSimulation.run(1, PLAN)).as("the same seed").isEqualTo(reports.get(0));
  }

  /** Hunts a mutant that random seeds find too rarely, by a script that returns its violations. */
  private static MutantHunt scripted(
      String name, BiFunction<HoldRule, Long, List<String>> script, HoldRule mutant) {
    return new MutantHunt(
        name,
        seed -> true,
        seed -> script.apply(mutant, seed),
        seed -> script.apply(HoldRules.STANDARD.hold(), seed));
  }

  static Stream<MutantHunt> hunts() {
    var simulation = new MutationTarget<>(PLAN, (seed, plan) -> run(seed, plan).violations());
    return Stream.of(
        scripted(
            "hold: a write that the log has refused stays parked",
            BusyKeysTest::refusedWrite,
            new HoldRule() {
              @Override
              public boolean leavesQueue(boolean isFree, Duration waited) {
                return isFree || waited.toSeconds() > 0;
              }
            }),
        simulation.hunt(
            "hold: holds wait in parallel",
            new HoldRule() {
              @Override
              public boolean mayWait(boolean isAskedAlone) {
                return true;
              }
            }),
        simulation.hunt(
            "hold: an event has the version of the end of its hold",
            new HoldRule() {
              @Override
              public long versionOfEvent(long holdIndex, long endIndex) {
                return endIndex;
              }
            }),
        simulation.hunt(
            "transaction: a commit does not need its hold",
            new DecisionRule() {
              @Override
              public boolean mayCommit(boolean hasHold) {
                return true;
              }
            }),
        simulation.hunt(
            "transaction: every hold lapses alone",
            new DecisionRule() {
              @Override
              public boolean mayDropAlone(boolean isHome) {
                return true;
              }
            }),
        simulation.hunt(
            "transaction: a decision commits a late copy of a hold",
            new DecisionRule() {
              @Override
              public boolean commits(Decision decision, HoldRef hold) {
                return true;
              }
            }),
        simulation.hunt(
            "transaction: a decision goes before its holds",
            new DecisionRule() {
              @Override
              public boolean mayForget(boolean haveAllEnded) {
                return true;
              }
            }),
        simulation.hunt(
            "transaction: a commit without an answer is aborted",
            new DecisionRule() {
              @Override
              public boolean mayAbort(boolean mayBeApplied) {
                return true;
              }
            }),
        simulation.hunt(
            "transaction: the answer is not stored",
            new DecisionRule() {
              @Override
              public boolean storesAnswer() {
                return false;
              }
            }),
        simulation.hunt(
            "hold: a refusal is stored under the idempotency key",
            new HoldRule() {
              @Override
              public boolean answersRequest(Outcome.Kind kind) {
                return kind != Outcome.Kind.HOLD_REPLY;
              }
            }),
        simulation.hunt(
            "hold: a put is answered early beside holds",
            new HoldRule() {
              @Override
              public boolean mayAnswerEarly(boolean isFree) {
                return true;
              }
            }),
        simulation.hunt(
            "hold: keys that are only read stay free",
            new HoldRule() {
              @Override
              public Set<String> keys(Transaction share) {
                return share.then().stream()
                    .filter(step -> !(step instanceof Transaction.Step.Get))
                    .map(Transaction.Step::key)
                    .collect(Collectors.toCollection(TreeSet::new));
              }
            }),
        simulation.hunt(
            "hold: reads do not wait",
            new HoldRule() {
              @Override
              public boolean readWaits(boolean mayBeStale) {
                return false;
              }
            }),
        simulation.hunt(
            "hold: a read of a bundle does not stop",
            new HoldRule() {
              @Override
              public boolean stopsBundledRead() {
                return false;
              }
            }),
        simulation.hunt(
            "hold: a write of a bundle does not stop",
            new HoldRule() {
              @Override
              public boolean stopsBundledWrite() {
                return false;
              }
            }),
        simulation.hunt(
            "hold: a held key expires",
            new HoldRule() {
              @Override
              public boolean stopsTime() {
                return false;
              }
            }),
        simulation.hunt(
            "cut: decisions and the ends of holds pass a freeze",
            new CutRule() {
              @Override
              public boolean passesFreeze(HoldCommand command) {
                return !(command instanceof HoldCommand.Hold
                    || command instanceof HoldCommand.Freeze);
              }
            }),
        simulation.hunt(
            "cut: a partition thaws before all are frozen",
            new CutRule() {
              @Override
              public boolean mayThaw(int frozen, int partitions) {
                return true;
              }
            }),
        simulation.hunt(
            "cut: a freeze that has lapsed still counts",
            new CutRule() {
              @Override
              public boolean isOfCut(boolean isStillFrozen) {
                return true;
              }
            }),
        simulation.hunt(
            "hold: a full disk refuses the end of a hold",
            new HoldRule() {
              @Override
              public boolean releasesOnFullDisk() {
                return false;
              }
            }),
        simulation.hunt(
            "hold: a full gateway refuses the end of a hold",
            new HoldRule() {
              @Override
              public long places(int maxInFlight, boolean releasesKeys) {
                return maxInFlight;
              }
            }),
        simulation.hunt(
            "hold: a hold shares its index with another command, as in a bundle",
            new HoldRule() {
              @Override
              public long indexOfHold(long entryIndex) {
                return entryIndex - 1;
              }
            }),
        scripted(
            "hold: only holds wait in the queue",
            BusyKeysTest::orderOfWaiters,
            new HoldRule() {
              @Override
              public boolean waitsInQueue(boolean isHold) {
                return isHold;
              }
            }),
        simulation.hunt(
            "hold: a write of a bundle goes alone after an unknown outcome",
            new HoldRule() {
              @Override
              public boolean maySendAlone(boolean isStoredAsHeld) {
                return true;
              }
            }),
        simulation.hunt(
            "cut: a read opens a new snapshot under a lost id",
            new CutRule() {
              @Override
              public String firstPosition() {
                return "";
              }
            }),
        simulation.hunt(
            "cut: a bundle passes a freeze",
            new CutRule() {
              @Override
              public boolean stopsBundles() {
                return false;
              }
            }),
        simulation.hunt(
            "cut: decided shares are left out",
            new CutRule() {
              @Override
              public boolean includesDecided() {
                return false;
              }
            }));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("hunts")
  void theSimulationFindsIt(MutantHunt hunt) {
    hunt.run();
  }
}
