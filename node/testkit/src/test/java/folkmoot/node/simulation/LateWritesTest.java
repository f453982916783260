package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.simulation.LateWrites.Story;
import folkmoot.protocol.once.IdempotencyRule;
import folkmoot.protocol.once.Keeping;
import folkmoot.protocol.raft.RaftRules;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** An attempt that comes after its idempotency key was dropped is not applied again. */
@Tag("long")
class LateWritesTest {
  @ParameterizedTest
  @EnumSource
  void theIncrementCountsOnce(Story story) {
    assertThat(story.run(1, RaftRules.paper())).isEmpty();
  }

  private static MutantHunt hunt(Story story, String mistake, IdempotencyRule broken) {
    return new MutationTarget<>(RaftRules.paper(), story::run)
        .hunt("late write: " + mistake, broken);
  }

  static Stream<MutantHunt> hunts() {
    return Stream.of(
        hunt(
            Story.FIRST_ATTEMPT_IN_A_PAUSED_NODE,
            "a first attempt never gets an age",
            new SoundIdempotencyRule() {
              @Override
              public Optional<Long> age(Optional<Long> ageMillis, long waitedMillis) {
                return ageMillis.map(age -> age + waitedMillis);
              }
            }),
        hunt(
            Story.REPETITION_IN_A_PAUSED_NODE,
            "a node forgets that it stood still",
            new SoundIdempotencyRule() {
              @Override
              public long heldNanos(long hereNanos, long linkNanos) {
                return linkNanos;
              }
            }),
        hunt(
            Story.FIRST_ATTEMPT_ON_A_SILENT_LINK,
            "a leader forgets that a link was silent",
            new SoundIdempotencyRule() {
              @Override
              public long heldNanos(long hereNanos, long linkNanos) {
                return hereNanos;
              }
            }),
        hunt(
            Story.CLOCK_JUMPS,
            "a leader does not count the entries since the first attempt",
            new SoundIdempotencyRule() {
              @Override
              public long ageInLog(long ageMillis, long entries, long logMillis, Keeping keeping) {
                return super.ageInLog(ageMillis, 0, logMillis, keeping);
              }
            }),
        hunt(
            Story.CLOCK_JUMPS_BEYOND_THE_LIFETIME,
            "a leader overlooks that log time has jumped",
            new SoundIdempotencyRule() {
              @Override
              public long ageInLog(long ageMillis, long entries, long logMillis, Keeping keeping) {
                return super.ageInLog(ageMillis, entries, 0, keeping);
              }
            }));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("hunts")
  void theSimulationFindsIt(MutantHunt hunt) {
    hunt.run();
  }
}
