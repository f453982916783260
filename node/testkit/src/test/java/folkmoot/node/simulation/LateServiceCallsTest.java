package folkmoot.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.simulation.LateServiceCalls.Story;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.lock.GrantRule;
import folkmoot.protocol.once.LateCallRule;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A late attempt starts no saga, deletes nothing and takes no lock. Each broken rule is found. */
@Tag("slow")
@Tag("long")
class LateServiceCallsTest {
  private static final LateServiceCalls.Rules SOUND = LateServiceCalls.Rules.STANDARD;

  @ParameterizedTest
  @EnumSource
  void theLateAttemptChangesNothing(Story story) {
    assertThat(story.run(1, SOUND)).isEmpty();
  }

  private static MutantHunt hunt(Story story, String mistake, Object broken) {
    return new MutationTarget<>(SOUND, story::run).hunt("stamp: " + mistake, broken);
  }

  static Stream<MutantHunt> hunts() {
    LateCallRule withoutWindow =
        new LateCallRule() {
          @Override
          public Transaction once(Transaction transaction, Optional<Long> stamp, Duration kept) {
            return transaction;
          }
        };
    return Stream.of(
        hunt(Story.SAGA_THAT_IS_FORGOTTEN, "a saga may start at any time", withoutWindow),
        hunt(Story.ERASURE_OF_A_NEW_STREAM, "an erasure may begin at any time", withoutWindow),
        hunt(Story.APPEND_TO_A_NEW_STREAM, "an append may come at any time", withoutWindow),
        hunt(
            Story.RANGE_THAT_WAS_EMPTY,
            "a deletion that finds nothing stores no key",
            new LateCallRule() {
              @Override
              public boolean writesEmptyPage(boolean hasKey) {
                return false;
              }
            }),
        hunt(
            Story.RANGE_WITH_A_LOST_PARTITION,
            "a deletion succeeds although a partition lacks its key",
            new LateCallRule() {
              @Override
              public boolean mustBeRepeated(
                  boolean hasStamp, boolean isRetry, boolean isFailureUnknown) {
                return false;
              }
            }),
        hunt(
            Story.LOCK_THAT_WAS_RELEASED,
            "taking a lock leaves no receipt",
            new GrantRule() {
              @Override
              public Transaction once(Transaction acquire, StampedCall call) {
                return acquire.within(STANDARD.once(acquire, call).window());
              }
            }),
        hunt(
            Story.LOCK_THAT_WAS_REFUSED,
            "a retry that does not get the lock leaves no receipt",
            new GrantRule() {
              @Override
              public Transaction end(String name, StampedCall call) {
                return new Transaction(List.of(), List.of(), List.of(), 0);
              }
            }),
        hunt(
            Story.LOCK_WHOSE_RECEIPT_HAS_EXPIRED,
            "a lock may be taken at any time",
            new GrantRule() {
              @Override
              public Transaction once(Transaction acquire, StampedCall call) {
                return STANDARD.once(acquire, call).within(Optional.empty());
              }
            }),
        hunt(
            Story.RETRY_OF_A_FORGOTTEN_KEY,
            "a client takes a new stamp although an attempt may be applied",
            RetryMutantsTest.TAKES_NEW_STAMP));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("hunts")
  void theSimulationFindsIt(MutantHunt hunt) {
    hunt.run();
  }
}
