package folkmoot.node.simulation;

import static folkmoot.node.simulation.SplitStoryCluster.MAJORITY;
import static folkmoot.node.simulation.SplitStoryCluster.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.gateway.Answer;
import folkmoot.gateway.hold.Cut;
import folkmoot.gateway.hold.CutId;
import folkmoot.node.NodeRules;
import folkmoot.protocol.Rules;
import folkmoot.protocol.hold.CutRule;
import folkmoot.protocol.hold.HoldRules;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A copy that does not answer has not lost its cut, and does not keep a lost one from ending. */
@Tag("slow")
@Tag("long")
class SilentCutCopiesTest {
  private SplitStoryCluster cluster;
  private CutId cut;

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void aCutOutlastsTheSilenceOfItsCopies() {
    copiesPause(new CutRule() {});
  }

  /** The asked node has restarted, so only the two paused ones have the cut. */
  private void copiesPause(CutRule rule) {
    take(rule);
    restart(0);
    for (int node = 1; node < 3; node++)
      cluster.machines().pause(cluster.members().get(node), 7000);
    CutId.Renewal unconfirmed = renew();
    assertThat(unconfirmed.isOpen()).isFalse();
    assertThat(unconfirmed.refusal())
        .as("the refusal")
        .containsInstanceOf(Answer.CannotServe.class);
    assertThat(renew().isOpen()).isTrue();
  }

  @Test
  void aCutIsLostThatOnlyADeadNodeMayHave() {
    onlyADeadNodeMayHaveIt(new CutRule() {});
  }

  private void onlyADeadNodeMayHaveIt(CutRule rule) {
    take(rule);
    restart(0);
    restart(1);
    cluster.machines().crash(cluster.members().get(2));
    assertThat(renew()).as("the renewal").isEqualTo(new CutId.Renewal(false, Optional.empty()));
  }

  @Test
  void aRuleThatTakesSilenceForLossGivesTheCutUp() {
    CutRule hasty =
        new CutRule() {
          @Override
          public boolean isLost(int lacking, int voters) {
            return true;
          }
        };
    assertThatThrownBy(() -> copiesPause(hasty)).hasMessageContaining("the refusal");
  }

  @Test
  void aRuleThatNeedsAllCopiesWaitsForADeadNode() {
    CutRule patient =
        new CutRule() {
          @Override
          public boolean isLost(int lacking, int voters) {
            return lacking == voters;
          }
        };
    assertThatThrownBy(() -> onlyADeadNodeMayHaveIt(patient)).hasMessageContaining("the renewal");
  }

  private void take(CutRule rule) {
    cluster =
        new SplitStoryCluster(
            1, 3, NodeRules.STANDARD.with(Rules.replace(HoldRules.STANDARD, rule)));
    cluster.start(2);
    cluster.put(0, "key", "1", MAJORITY);
    Cut.Result taken =
        cluster.await(
            then -> new Cut(cluster.client(0), cluster.keyspace(), TIMEOUT, then).start());
    cut = ((Cut.Taken) taken).id();
    cluster.pass(1000);
  }

  private void restart(int node) {
    cluster.machines().crash(cluster.members().get(node), 100);
    cluster.pass(3000);
  }

  private CutId.Renewal renew() {
    return cluster.await(then -> cut.renew(cluster.client(0), cluster.keyspace(), TIMEOUT, then));
  }
}
