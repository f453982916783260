package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.simulation.LateCommands.Story;
import folkmoot.node.simulation.machine.Machines;
import folkmoot.protocol.data.TimeWindow;
import folkmoot.protocol.data.Transaction.Step;
import folkmoot.protocol.entity.Asked;
import folkmoot.protocol.entity.JointTurnRule;
import folkmoot.protocol.entity.TurnRule;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A call with a stamp takes effect at most once, and each broken rule of stamps is found. */
@Tag("slow")
@Tag("long")
class StampSimulationTest {
  private static final MutationTarget<GroupsSimulation.Plan> BUNDLES =
      withStamps(GroupsSimulation.Plan.withBundles());
  private static final MutationTarget<GroupsSimulation.Plan> TRANSACTIONS =
      withStamps(GroupsSimulation.Plan.withTransactions());

  private static MutationTarget<GroupsSimulation.Plan> withStamps(GroupsSimulation.Plan sound) {
    return new MutationTarget<>(
            sound, (seed, plan) -> GroupsSimulation.run(seed, plan).violations())
        .on(seed -> LateCalls.isDrawn(Machines.World.of(seed, Optional.empty()).lots()));
  }

  private static MutantHunt scripted(Story story, String mistake, Object broken) {
    return new MutationTarget<>(LateCommands.Rules.STANDARD, story::run)
        .hunt("stamp: " + mistake, broken);
  }

  @ParameterizedTest
  @EnumSource
  void theCommandIsCommittedOnce(Story story) {
    assertThat(story.run(1, LateCommands.Rules.STANDARD)).isEmpty();
  }

  static Stream<MutantHunt> hunts() {
    return Stream.concat(keys(), receipts());
  }

  private static Stream<MutantHunt> keys() {
    return Stream.of(
        BUNDLES.hunt(
            "stamp: a key is dropped without a trace",
            new SoundIdempotencyRule() {
              @Override
              public long highestDropped(long before, long stamp) {
                return before;
              }
            }),
        BUNDLES.hunt(
            "stamp: only the key that was dropped last counts",
            new SoundIdempotencyRule() {
              @Override
              public long highestDropped(long before, long stamp) {
                return stamp;
              }
            }),
        BUNDLES.hunt(
            "stamp: the highest stamp that was dropped is taken again",
            new SoundIdempotencyRule() {
              @Override
              public boolean isTooOld(long stamp, long highestDropped) {
                return stamp < highestDropped;
              }
            }),
        BUNDLES.hunt(
            "stamp: a stamp from the future is stored",
            new SoundIdempotencyRule() {
              @Override
              public boolean isTooNew(long stamp, long logTime) {
                return false;
              }
            }),
        TRANSACTIONS.hunt(
            "stamp: the hold at the home does not check it",
            new SoundIdempotencyRule() {
              @Override
              public boolean checksStamp(boolean isHold, boolean isDecision) {
                return !isHold && !isDecision;
              }
            }));
  }

  private static Stream<MutantHunt> receipts() {
    return Stream.of(
        scripted(
            Story.LATE_ATTEMPT, "a command may be committed at any later time", window(0, 1 << 30)),
        scripted(Story.LATE_COMMIT, "a commit may come at any later time", window(0, 1 << 30)),
        scripted(
            Story.STAMP_FROM_THE_FUTURE,
            "a command may be committed before its stamp",
            window(1 << 30, 0)),
        scripted(
            Story.SECOND_CALL_WITH_THE_KEY,
            "a second call does not extend the receipt",
            new TurnRule() {
              @Override
              public List<Step> onConflict(Asked command) {
                return List.of();
              }
            }),
        scripted(
            Story.LATE_BUNDLE,
            "a joint turn has no window",
            new JointTurnRule() {
              @Override
              public Optional<TimeWindow> window(TurnRule ofTurns, Asked bundle) {
                return Optional.empty();
              }
            }),
        scripted(
            Story.ANSWER_LOST_ON_THE_WAY_TO_THE_GATEWAY,
            "a gateway forgets its earlier try",
            new SoundIdempotencyRule() {
              @Override
              public boolean passesOnRefusal(boolean earlierTryMayBeApplied) {
                return true;
              }
            }),
        scripted(
            Story.COMMIT_WITHOUT_ANSWER,
            "a host forgets its earlier turn",
            new TurnRule() {
              @Override
              public boolean passesOnRefusal(boolean earlierTurnMayBeCommitted) {
                return true;
              }
            }));
  }

  /** Returns a rule whose windows begin earlier or end later by so many milliseconds. */
  private static TurnRule window(long earlier, long later) {
    return new TurnRule() {
      @Override
      public Optional<TimeWindow> window(Asked command) {
        return STANDARD
            .window(command)
            .map(
                sound -> new TimeWindow(sound.fromMillis() - earlier, sound.untilMillis() + later));
      }
    };
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("hunts")
  void theSimulationFindsIt(MutantHunt hunt) {
    hunt.run();
  }
}
