package folkmoot.workflow.run;

import java.util.Random;
import java.util.function.LongSupplier;

/**
 * Gives the random numbers of a run, and has no state of its own. Only for {@link Random} does Java
 * specify how each kind of number follows from the bits.
 */
final class RunRandom extends Random {
  private static final long serialVersionUID = 1;

  private final transient LongSupplier draws;

  RunRandom(LongSupplier draws) {
    super(0);
    this.draws = draws;
  }

  @Override
  protected int next(int bits) {
    return (int) (draws.getAsLong() >>> (Long.SIZE - bits));
  }
}
