package folkmoot.node.simulation;

import static folkmoot.node.simulation.WorkloadKind.ALTER;
import static folkmoot.node.simulation.WorkloadKind.BUNDLES;
import static folkmoot.node.simulation.WorkloadKind.SLOW_DISK;
import static folkmoot.node.simulation.WorkloadKind.SPLITS;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.NodeRules;
import folkmoot.node.simulation.GroupsSimulation.Plan;
import folkmoot.protocol.Rules;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.raft.BackOff;
import folkmoot.protocol.raft.BackOffRule;
import folkmoot.protocol.raft.ConfigurationEntry;
import folkmoot.protocol.raft.ReconfigureRule;
import folkmoot.protocol.split.SplitCommand;
import folkmoot.protocol.split.Splits;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Combined seeds find splits, moves and transfers of leaders that harm no data, and only fail to
 * get on.
 */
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
        hunt("a split stays sealed", SPLIT, run -> true, StaysSealed::new, "has been sealed"),
        new MutantHunt(
            "progress: the longest timeouts need over a minute to return",
            seed -> true,
            seed ->
                afterTheLongestTimeouts(seed, 2).stream()
                    .filter(found -> found.contains("leads too many"))
                    .toList(),
            seed -> afterTheLongestTimeouts(seed, 1)));
  }

  /**
   * Few seeds reach the longest timeouts by themselves. So all nodes get them when the cluster
   * begins to settle, and one loses its leaderships.
   *
   * @param timeouts each step back waits for five seconds and so many timeouts
   */
  private static List<String> afterTheLongestTimeouts(long seed, int timeouts) {
    AtomicBoolean hasBegun = new AtomicBoolean();
    AtomicBoolean isLongest = new AtomicBoolean();
    BackOffRule rule =
        new BackOffRule() {
          @Override
          public BackOff faded(BackOff before, long now, Duration electionMax) {
            return isLongest.get()
                ? new BackOff(6, now, now)
                : BackOffRule.super.faded(before, now, electionMax.multipliedBy(timeouts));
          }
        };
    GroupsSimulation run = new GroupsSimulation(seed, Rules.replace(MOVES, rule), Optional.empty());
    run.awaited.add(() -> {
      if (hasBegun.getAndSet(true)) return List.of();
      isLongest.set(true);
      run.cluster.machines().kill(run.cluster.member(run.cluster.memberDisks().first()), 500);
      run.world.after(2000, () -> isLongest.set(false));
      return List.of("the timeouts grow");
    });
    return run.runSeed().violations();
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
    hunt.run();
  }

  /** The catalog gives up a split although it has replaced no replica. No fault excuses that. */
  @Test
  void aSplitMayNotBlameReplicasThatHaveStayed() {
    try (SplitStoryCluster cluster = new SplitStoryCluster(1, 3, NodeRules.STANDARD)) {
      cluster.start(1);
      SplitJudge judge = new SplitJudge(cluster, SplitStoryCluster.NAME, (step, machine) -> {});
      Keyspace before = cluster.keyspace();
      Keyspace running = before.with(before.splits().with(new Splits.Running(9, 2, false)));
      long now = cluster.world.time().nowNanos();
      judge.checkFailureAndSeal(running, now);
      judge.checkFailureAndSeal(running.with(running.groups().get(0).nextStep()), now);
      assertThat(cluster.world.findings().violations())
          .singleElement()
          .asString()
          .contains("has failed for its replicas");
    }
  }

  /** An actor gets 100,000 messages a second, and 50,000 more in each further one. */
  @Test
  void aStormMayNotGrowSlowly() {
    GroupsSimulation run = new GroupsSimulation(1, SPLIT, Optional.empty());
    run.workloads.addFirst(
        () -> storm(run, run.cluster.system().spawn(Behaviors.ignore(), "storm"), 1000));
    assertThat(run.runSeed().violations()).first().asString().startsWith("no storm");
  }

  private static void storm(GroupsSimulation run, ActorRef<String> actor, int messages) {
    for (int sent = 0; sent < messages; sent++) actor.tell("");
    run.world.after(10, () -> storm(run, actor, Math.min(messages + 5, 4000)));
  }
}
