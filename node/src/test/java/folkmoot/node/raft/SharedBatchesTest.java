package folkmoot.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SharedBatchesTest {
  private static final long MILLI = 1_000_000;
  private final SharedBatches shared = new SharedBatches(Duration.ofMillis(20));
  private final List<String> woken = new ArrayList<>();
  private final SharedBatches.Member first = shared.new Member(() -> woken.add("first"));
  private final SharedBatches.Member second = shared.new Member(() -> woken.add("second"));
  private final SharedBatches.Member late = shared.new Member(() -> woken.add("late"));

  @Test
  void aLateBatchWaitsUntilTheWholeWaveIsCommitted() {
    assertThat(first.mayAppend(5, 0)).isTrue();
    assertThat(second.mayAppend(9, 1)).isTrue();
    assertThat(late.mayAppend(2, MILLI)).isFalse();
    first.onCommit(5, 2 * MILLI);
    second.onCommit(8, 2 * MILLI);
    assertThat(woken).isEmpty();
    second.onCommit(9, 3 * MILLI);
    assertThat(woken).containsExactly("late");
    assertThat(late.mayAppend(2, 9 * MILLI)).isTrue();
  }

  @Test
  void aGroupThatNeverCommitsHoldsTheOthersUpOnce() {
    assertThat(first.mayAppend(5, 0)).isTrue();
    assertThat(late.mayAppend(2, 19 * MILLI)).isFalse();
    assertThat(late.mayAppend(2, 20 * MILLI)).isTrue();
    late.onCommit(2, 21 * MILLI);
    assertThat(second.mayAppend(1, 22 * MILLI)).isTrue();
  }

  @Test
  void twoBatchesOfOneGroupInAWaveEndItWithOneCommit() {
    assertThat(first.mayAppend(5, 0)).isTrue();
    assertThat(first.mayAppend(6, 1)).isTrue();
    first.onCommit(6, MILLI);
    assertThat(late.mayAppend(2, 2 * MILLI)).isTrue();
  }

  @Test
  void aFasterFollowerTakesOverAtMostTwiceASecond() {
    shared.committedBy(Set.of("b"), 0);
    shared.committedBy(Set.of("c"), 499 * MILLI);
    assertThat(shared.needed()).containsExactly("b");
    shared.committedBy(Set.of("c"), 500 * MILLI);
    assertThat(shared.needed()).containsExactly("c");
  }

  @Test
  void nobodyWaitsForAGroupThatHasLeft() {
    assertThat(first.mayAppend(5, 0)).isTrue();
    assertThat(late.mayAppend(2, MILLI)).isFalse();
    late.leave(MILLI);
    first.leave(MILLI);
    assertThat(second.mayAppend(1, 3 * MILLI)).isTrue();
    assertThat(woken).isEmpty();
  }
}
