package folkmoot.node.simulation;

import static folkmoot.node.simulation.WorkloadKind.ALTER;
import static folkmoot.node.simulation.WorkloadKind.BUNDLES;
import static folkmoot.node.simulation.WorkloadKind.SLOW_DISK;
import static folkmoot.node.simulation.WorkloadKind.SPLITS;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.simulation.GroupsSimulation.Plan;
import folkmoot.protocol.Rules;
import folkmoot.protocol.raft.ConfigurationEntry;
import folkmoot.protocol.raft.ReconfigureRule;
import folkmoot.protocol.split.SplitCommand;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Combined seeds find splits and moves that harm no data, and only fail to get on. */
@Tag("slow")
@Tag("long")
class ProgressMutantsTest {
  private static final Plan MOVES = Plan.combined(EnumSet.of(ALTER), Selection.ALL);
  private static final Plan SPLIT = Plan.combined(EnumSet.of(BUNDLES, SPLITS), Selection.ALL);
  private static final Plan SLOW_SPLIT =
      Plan.combined(EnumSet.of(BUNDLES, SPLITS, SLOW_DISK), Selection.ALL);

  static Stream<MutantHunt> hunts() {
    return Stream.of(
        hunt(
            "a move waits for a voter that is down",
            MOVES,
            run -> run.keepsNodeDown() && run.work.demandsMoves,
            MoveWaitsForAll::new,
            "the move of"),
        hunt(
            "a split waits for a replica that keeps needing snapshots",
            SLOW_SPLIT,
            run -> run.conditions.journal().batchBytes() == 1 && run.slowSync().toMillis() > 100,
            SplitWaitsForAll::new,
            "the split of"),
        hunt(
            "a split gives up by itself",
            SPLIT,
            run -> true,
            NeverSwaps::new,
            "without a fault: Too few"),
        hunt("a split stays sealed", SPLIT, run -> true, StaysSealed::new, "has been sealed"));
  }

  private static final class MoveWaitsForAll implements ReconfigureRule {
    @Override
    public Optional<ConfigurationEntry> next(Facts facts) {
      return facts.latest().configuration().voters().stream().allMatch(facts.answers())
          ? ReconfigureRule.super.next(facts)
          : Optional.empty();
    }
  }

  private static final class SplitWaitsForAll extends SmallPages {
    @Override
    public boolean keepsLog(SplitCommand applied) {
      return false;
    }

    @Override
    public boolean mayClose(int filled, int replicas, Duration stalled, Duration waited) {
      return filled == replicas;
    }
  }

  private static class NeverSwaps extends SmallPages {
    boolean isSealed;

    @Override
    public boolean maySwap(int finished, int replicas, Duration sinceSeal) {
      isSealed = true;
      return false;
    }
  }

  private static final class StaysSealed extends NeverSwaps {
    @Override
    public boolean mayRecord(long number, long runningNumber) {
      return !isSealed && super.mayRecord(number, runningNumber);
    }
  }

  /** A seed finds the mutant only by a violation of progress that has the expected words. */
  private static MutantHunt hunt(
      String mistake,
      Plan plan,
      Predicate<GroupsSimulation> suits,
      Supplier<Object> brokenRule,
      String expected) {
    return new MutantHunt(
        "progress: " + mistake,
        seed -> suits.test(new GroupsSimulation(seed, plan, Optional.empty())),
        seed ->
            GroupsSimulation.run(seed, Rules.replace(plan, brokenRule.get())).violations().stream()
                .filter(found -> found.startsWith("progress: ") && found.contains(expected))
                .toList(),
        seed -> GroupsSimulation.run(seed, plan).violations());
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("hunts")
  void theSimulationFindsIt(MutantHunt hunt) {
    assertThat(hunt.run().violation()).startsWith("progress: ");
  }
}
