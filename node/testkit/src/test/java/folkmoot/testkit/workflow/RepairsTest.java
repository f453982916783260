package folkmoot.testkit.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.workflow.RunInfo;
import folkmoot.workflow.StepRejected;
import folkmoot.workflow.WorkflowType;
import org.junit.jupiter.api.Test;

class RepairsTest extends Flows {
  interface Newer {
    record Go(String text) {}
  }

  @Test
  void noRewindDropsTheSignalsOfFinishedRounds() {
    var run =
        start(
            type((flow, _) -> {
              flow.loop(
                  "sum",
                  Integer.class,
                  0,
                  sum -> sum < 3,
                  sum -> sum + flow.receive(Go.class).number());
              return "" + flow.receive(Stop.class);
            }));
    for (int number : new int[] {1, 2}) {
      cluster.await(run.signal(new Go(number)));
      assertThatThrownBy(() -> cluster.operate(run).rewind("1"))
          .hasMessageContaining("would be lost");
    }
    cluster.operate(run).rewind("2");
  }

  @Test
  void noRewindLetsTheCodeGoOnAfterAnUndo() {
    var run =
        start(
            type((flow, _) -> {
              flow.onFailure(WORK, "no undo");
              flow.run(WORK, "reserve");
              flow.onFailure(WORK, "release");
              throw new StepRejected("own", "");
            }));
    stuck(run, "undo_rejected");
    assertThatThrownBy(() -> cluster.operate(run).rewind("1"))
        .hasMessageContaining("undo work at 2");
    cluster.operate(run).rewind("2");
  }

  @Test
  void anOpenWaitLosesATimeoutThatTheCodeHasLost() {
    var run = start(type((flow, _) -> "" + flow.receive(Go.class, DAY)));
    cluster.deploy(type((flow, _) -> "" + flow.receive(Go.class)).version(2));
    cluster.skip(DAY.multipliedBy(2));
    cluster.await(run.signal(new Go(1)));
    assertThat(result(run)).isEqualTo("Go[number=1]");
  }

  @Test
  void aCheckFindsAWaitingSignalThatNoLongerFits() {
    WorkflowType.Code<String, String> code = (flow, _) -> "" + flow.receive(Stop.class);
    var run = start(type(code));
    cluster.await(run.signal(new Go(1)));
    var newer =
        WorkflowType.of("flow", String.class, String.class, code)
            .signals(Stop.class, Newer.Go.class)
            .version(2);
    assertThat(cluster.await(cluster.check(newer))).extracting(RunInfo::id).containsExactly("r");
  }
}
