package folkmoot.protocol.pbft;

import static folkmoot.protocol.pbft.Shorthand.members;
import static folkmoot.protocol.pbft.Shorthand.proof;
import static folkmoot.protocol.pbft.Shorthand.sets;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.protocol.pbft.PbftMessage.Checkpoint;
import folkmoot.protocol.pbft.PbftMessage.Prepare;
import folkmoot.protocol.pbft.PbftMessage.ViewChange;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** §4.4 of the paper: the view change. */
class NewViewRuleTest {
  private static final long VIEW = 5;
  private static final Hash A = new Hash(1, 0, 0, 0);
  private static final Hash B = new Hash(2, 0, 0, 0);

  private final NewViewRule rule = NewViewRule.paper();

  /** A member with a stable checkpoint, and with these batches prepared after it. */
  private static ViewChange change(long stable, Prepare... prepared) {
    return new ViewChange(
        VIEW,
        stable == 0 ? Optional.empty() : Optional.of(proof(new Checkpoint(stable, Hash.ZERO))),
        Arrays.stream(prepared).map(each -> proof(each)).toList());
  }

  /**
   * A quorum has committed a batch, so a quorum has prepared it. The faulty members deny it
   * afterwards. Of any VIEW-CHANGEs that are enough, one tells of the batch.
   */
  @ParameterizedTest(name = "{0} members, {1} VIEW-CHANGEs")
  @CsvSource({"4, 3", "7, 5"})
  void aNewViewBeginsWithEachCommittedBatch(int n, int needed) {
    Members members = members(n);
    assertThat(rule.needed(members)).isEqualTo(needed);
    List<String> correctWithTheBatch =
        members.nodeIds().subList(members.faulty(), members.quorum());
    for (Set<String> senders : sets(members, rule.needed(members))) {
      List<ViewChange> changes =
          senders.stream()
              .map(sender ->
                  correctWithTheBatch.contains(sender)
                      ? change(0, new Prepare(0, 1, A))
                      : change(0))
              .toList();
      assertThat(rule.choose(VIEW, changes))
          .as("after VIEW-CHANGEs of %s", senders)
          .containsExactly(new Prepare(VIEW, 1, A));
    }
  }

  @Test
  void theBatchOfTheHighestViewWins() {
    ViewChange older = change(0, new Prepare(2, 1, A));
    ViewChange newer = change(0, new Prepare(3, 1, B));
    assertThat(rule.choose(VIEW, List.of(older, newer))).containsExactly(new Prepare(VIEW, 1, B));
    assertThat(rule.choose(VIEW, List.of(newer, older))).containsExactly(new Prepare(VIEW, 1, B));
  }

  @Test
  void aNumberWithoutAPreparedBatchGetsTheNullBatch() {
    assertThat(rule.choose(VIEW, List.of(change(0, new Prepare(1, 3, A)), change(0))))
        .containsExactly(
            new Prepare(VIEW, 1, Hash.ZERO),
            new Prepare(VIEW, 2, Hash.ZERO),
            new Prepare(VIEW, 3, A));
  }

  @Test
  void theNewViewBeginsAfterTheLatestStableCheckpoint() {
    ViewChange behind = change(0, new Prepare(1, 32, A), new Prepare(1, 33, B));
    assertThat(rule.choose(VIEW, List.of(behind, change(32))))
        .containsExactly(new Prepare(VIEW, 33, B));
    assertThat(rule.choose(VIEW, List.of(behind, change(33)))).isEmpty();
  }

  @Test
  void aBackupFollowsOnlyAPrimaryThatChoosesTheSameBatches() {
    Prepare first = new Prepare(VIEW, 1, A);
    Prepare second = new Prepare(VIEW, 2, B);
    List<Prepare> own = List.of(first, second);
    assertThat(rule.isRight(own, List.of(first, second))).isTrue();
    assertThat(rule.isRight(own, List.of(first))).as("one is missing").isFalse();
    assertThat(rule.isRight(List.of(first), own)).as("one is invented").isFalse();
    assertThat(rule.isRight(own, List.of(first, new Prepare(VIEW, 2, A)))).isFalse();
  }
}
