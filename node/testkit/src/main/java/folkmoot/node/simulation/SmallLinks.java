package folkmoot.node.simulation;

import folkmoot.node.transport.FlowRule;

/** Scales flow control down, so that the little data of a simulation reach its limits. */
class SmallLinks implements FlowRule {
  /**
   * Every seed that is a multiple of this number has small links. It is prime, so they occur with
   * all other traits that a remainder of the seed decides.
   */
  static final int EVERY = 11;

  static final int WINDOW_BYTES = 2 << 10;

  /** The limit of all links of a node together. */
  static final int BUDGET_BYTES = 8 * WINDOW_BYTES;

  @Override
  public final long leastWindowBytes() {
    return WINDOW_BYTES;
  }
}
