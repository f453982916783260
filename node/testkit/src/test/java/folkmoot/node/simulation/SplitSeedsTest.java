package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.simulation.SplitRaces.Race;
import folkmoot.node.simulation.SplitSimulation.Plan;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.CatalogRule;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.raft.Voter;
import folkmoot.protocol.split.Seal;
import folkmoot.protocol.split.SplitCommand;
import folkmoot.protocol.split.SplitStage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Keyspaces are split under all faults, and each rule of the fill and of the switch is needed. */
@Tag("slow")
@Tag("long")
class SplitSeedsTest {
  private static final Map<Long, Simulation.Report> SOUND = new ConcurrentHashMap<>();
  private static final MutationTarget<Plan> SEEDS =
      new MutationTarget<>(
          Plan.USUAL,
          (seed, plan) -> (plan.equals(Plan.USUAL) ? sound(seed) : run(seed, plan)).violations());
  private static final MutationTarget<Plan> ENTITIES = SEEDS.on(seed -> seed % 3 == 0);
  private static final MutationTarget<Plan> TRANSACTIONS = SEEDS.on(seed -> seed % 3 == 1);
  private static final MutationTarget<Plan> BUNDLES = SEEDS.on(seed -> seed % 3 == 2);
  private static final Map<Race, MutationTarget<Plan>> RACES =
      Stream.of(Race.values())
          .collect(
              Collectors.toMap(race -> race, race -> new MutationTarget<>(Plan.USUAL, race::run)));

  private static Simulation.Report run(long seed, Plan plan) {
    return SplitSimulation.run(seed, plan, Optional.empty());
  }

  private static Simulation.Report sound(long seed) {
    return SOUND.computeIfAbsent(seed, first -> run(seed, Plan.USUAL));
  }

  @Test
  void eachWorkloadLivesThroughTwoSplits() {
    List<String> wanted =
        List.of(
            "cross_committed",
            "bundle_judged",
            "bundle_divided",
            "split_under_faults",
            "split_reopened",
            "late_split_call");
    Set<String> events = new TreeSet<>();
    // Some events are rare, and each change of the schedule moves them to other seeds.
    for (long seed = 1; seed <= 6 || (seed <= 30 && !events.containsAll(wanted)); seed++) {
      assertThat(sound(seed).violations()).as("seed %d", seed).isEmpty();
      assertThat(sound(seed).faults())
          .as("seed %d", seed)
          .containsEntry("split_swapped", 2)
          .containsKey("children_compared");
      events.addAll(sound(seed).faults().keySet());
    }
    assertThat(events).containsAll(wanted).anyMatch(event -> event.startsWith("crash_after_"));
  }

  @Test
  void theSameSeedGivesTheSameRun() {
    assertThat(run(5, Plan.USUAL)).isEqualTo(sound(5));
  }

  static Stream<MutantHunt> hunts() {
    return Stream.of(
        TRANSACTIONS.hunt(
            "split: a change behind the cursor is not copied",
            new SmallPages() {
              @Override
              public boolean mirrors(byte[] key, byte[] firstUncopiedKey) {
                return false;
              }
            }),
        BUNDLES.hunt(
            "split: a key ahead of the cursor is copied twice",
            new SmallPages() {
              @Override
              public boolean mirrors(byte[] key, byte[] firstUncopiedKey) {
                return true;
              }
            }),
        RACES
            .get(Race.SNAPSHOT_DURING_THE_FILL)
            .hunt(
                "split: a fill goes on after a snapshot",
                new SmallPages() {
                  @Override
                  public boolean continuesFill(long mirroredIndex, long appliedIndex) {
                    return true;
                  }
                }),
        RACES
            .get(Race.SLOW_DISK)
            .hunt(
                "split: the switch waits for a replica that keeps needing snapshots",
                new SmallPages() {
                  @Override
                  public boolean mayClose(
                      int filled, int replicas, Duration stalled, Duration waited) {
                    return filled == replicas;
                  }
                }),
        RACES
            .get(Race.FOLLOWERS_LAG_BY_TURNS)
            .hunt(
                "split: a leader drops the log that a filling follower needs",
                new SmallPages() {
                  @Override
                  public boolean keepsLog(SplitCommand applied) {
                    return false;
                  }
                }),
        TRANSACTIONS.hunt(
            "split: children are finished before the seal",
            new SmallPages() {
              @Override
              public boolean mayFinish(SplitStage stage, boolean isFilled) {
                return isFilled;
              }
            }),
        RACES
            .get(Race.RESTART_BEFORE_THE_FINISH)
            .hunt(
                "split: children are finished before they are filled",
                new SmallPages() {
                  @Override
                  public boolean mayFinish(SplitStage stage, boolean isFilled) {
                    return stage == SplitStage.SEALED;
                  }
                }),
        RACES
            .get(Race.NEW_LEADER_BEHIND_THE_SEAL)
            .hunt(
                "split: time passes behind the seal",
                new SmallPages() {
                  @Override
                  public boolean timePasses(SplitStage stage) {
                    return true;
                  }
                }),
        RACES
            .get(Race.NEW_LEADER_BEHIND_THE_SEAL)
            .hunt(
                "split: a write behind the seal is applied",
                new SmallPages() {
                  @Override
                  public boolean appliesWrites(SplitStage stage) {
                    return true;
                  }
                }),
        RACES
            .get(Race.RESTART_AFTER_THE_FINISH)
            .hunt(
                "split: a restart fills finished children again",
                new SmallPages() {
                  @Override
                  public boolean mayWriteChild(long stagedIndex, long appliedIndex) {
                    return true;
                  }
                }),
        RACES
            .get(Race.RESTART_AFTER_THE_FINISH)
            .hunt(
                "split: a child begins with an empty log",
                new SmallPages() {
                  @Override
                  public boolean beginsLogAfter(Seal seal, long lastIndex) {
                    return false;
                  }
                }),
        RACES
            .get(Race.RESTART_AFTER_THE_FINISH)
            .hunt(
                "split: a late command takes a parent back",
                new SmallPages() {
                  @Override
                  public boolean follows(SplitCommand next, SplitCommand last) {
                    return !next.equals(last);
                  }
                }),
        RACES
            .get(Race.RESTART_DURING_THE_FILL)
            .hunt(
                "split: a catalog from before the split reopens a parent",
                new SmallPages() {
                  @Override
                  public boolean reopens(long number, long created, long runningNumber) {
                    return number != runningNumber;
                  }
                }),
        RACES
            .get(Race.CANCELLATION_BESIDE_THE_SWAP)
            .hunt(
                "split: a cancellation reopens no parent",
                new SmallPages() {
                  @Override
                  public boolean reopens(long number, long created, long runningNumber) {
                    return false;
                  }
                }),
        RACES
            .get(Race.CANCELLATION_BESIDE_THE_SWAP)
            .hunt(
                "split: a swap follows a cancellation",
                new SmallPages() {
                  @Override
                  public boolean mayRecord(long number, long runningNumber) {
                    return true;
                  }
                }),
        RACES
            .get(Race.RESTART_BEFORE_THE_FINISH)
            .hunt(
                "split: one finished replica is enough for the swap",
                new SmallPages() {
                  @Override
                  public boolean maySwap(int finished, int replicas, Duration sinceSeal) {
                    return finished > 0;
                  }
                }),
        TRANSACTIONS.hunt(
            "split: a closed parent takes new holds",
            new SmallPages() {
              @Override
              public boolean involvesOthers(SplitStage stage) {
                return true;
              }
            }),
        TRANSACTIONS.hunt(
            "split: a parent with holds is drained",
            new SmallPages() {
              @Override
              public boolean isDrained(int holds, boolean isFrozen, boolean hasOutgoingMessage) {
                return !isFrozen && !hasOutgoingMessage;
              }
            }),
        ENTITIES.hunt(
            "split: a parent with outgoing messages is drained",
            new SmallPages() {
              @Override
              public boolean isDrained(int holds, boolean isFrozen, boolean hasOutgoingMessage) {
                return holds == 0 && !isFrozen;
              }
            }),
        TRANSACTIONS.hunt(
            "split: one drained parent is enough for the seals",
            new SmallPages() {
              @Override
              public boolean maySeal(int drainedParents, int parents) {
                return drainedParents > 0;
              }
            }),
        RACES
            .get(Race.LOST_ANSWER)
            .hunt(
                "split: an unanswered write to a parent counts as not applied",
                new SmallPages() {
                  @Override
                  public boolean reportsNotApplied(boolean hasUnansweredWrite) {
                    return true;
                  }
                }),
        RACES
            .get(Race.RESTART_AFTER_THE_FINISH)
            .hunt("split: the children of a running split count as dropped", new DropsChildren()));
  }

  private static final class DropsChildren implements CatalogRule {
    private final CatalogRule strict = CatalogRule.strict();

    @Override
    public Catalog with(
        Catalog catalog, String name, KeyspaceSettings settings, List<SortedSet<Voter>> placement) {
      return strict.with(catalog, name, settings, placement);
    }

    @Override
    public boolean settles(boolean caughtUp) {
      return strict.settles(caughtUp);
    }

    @Override
    public boolean mayForget(boolean caughtUp, long version, long flushed) {
      return strict.mayForget(caughtUp, version, flushed);
    }

    @Override
    public boolean isDropped(Catalog known, String group) {
      long number = Keyspace.numberOf(group);
      return number > 0 && number <= known.created() && known.group(group).isEmpty();
    }
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("hunts")
  void theSimulationFindsIt(MutantHunt hunt) {
    hunt.run();
  }
}
