package folkmoot.protocol.once;

import folkmoot.protocol.data.StepResult;
import folkmoot.protocol.data.Told;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Keeps the outcomes of the changes of a bundle in one outcome, which a repetition gets again. Each
 * change has a step. The step of a plain put or delete has no bytes, and all others hold their
 * outcome without its version.
 */
public final class BundleOutcomes {
  private static final StepResult ONE_KEY = StepResult.of(true, 0);

  private BundleOutcomes() {}

  /** Joins the outcomes of the changes of the entry at this index. */
  public static Outcome join(List<Outcome> outcomes, long index) {
    List<StepResult> steps = new ArrayList<>(outcomes.size());
    int keys = 0;
    for (Outcome outcome : outcomes) {
      keys += outcome.count();
      steps.add(step(outcome, index));
    }
    return Outcome.telling(Outcome.Kind.SUCCEEDED, index, keys, Told.steps(steps));
  }

  private static StepResult step(Outcome outcome, long index) {
    if (outcome.kind() == Outcome.Kind.DONE && outcome.count() == 1) return ONE_KEY;
    ByteBuffer into = ByteBuffer.allocate(OutcomeCodec.mostBytes(outcome));
    OutcomeCodec.put(into, outcome, index);
    return new StepResult(false, 0, Arrays.copyOf(into.array(), into.position()));
  }

  /** Returns the outcome of one change, given the version of its bundle. */
  public static Outcome of(StepResult step, long version) {
    return step.found()
        ? Outcome.done(version, 1)
        : OutcomeCodec.get(ByteBuffer.wrap(step.value()), version);
  }
}
