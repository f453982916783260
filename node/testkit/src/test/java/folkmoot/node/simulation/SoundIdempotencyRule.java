package folkmoot.node.simulation;

import folkmoot.protocol.once.Digest;
import folkmoot.protocol.once.IdempotencyRule;
import folkmoot.protocol.once.Outcome;

/** The rule that nodes follow, of which a mutant overrides one decision. */
class SoundIdempotencyRule implements IdempotencyRule {
  @Override
  public boolean isRemembered(long untilMillis, long logTime) {
    return IdempotencyRule.strict().isRemembered(untilMillis, logTime);
  }

  @Override
  public Outcome repeated(
      Outcome first, Outcome.First answer, Digest known, Digest asked, long index) {
    return IdempotencyRule.strict().repeated(first, answer, known, asked, index);
  }
}
