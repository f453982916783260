package folkmoot.node.simulation.machine;

import folkmoot.node.transport.FlowRule;

/**
 * Scales flow control down, so that the little data of a simulation reach its limits.
 *
 * <p>Only every eleventh seed has narrow links, unless it runs a PBFT member twice. On such a seed
 * all nodes use the real transport, with a window of 2 KiB and a limit of 16 KiB, so that little
 * data reach flow control. The bytes that wait in a node and in its narrow links must stay within
 * that limit, apart from a small allowance for each link.
 *
 * <p>{@code SlowLinkTest} gives the links of one node a bandwidth, with the limits of production.
 * For Raft, quorum and PBFT keyspaces it checks that the waiting bytes stay within their limit, and
 * that a catch-up costs at most twice its size. {@code SmallLinksTest} shows that the narrow links
 * among the random faults reach flow control.
 */
public class SmallLinks implements FlowRule {
  /**
   * Every seed that is a multiple of this number has small links. It is prime, so they occur with
   * all other traits that a remainder of the seed decides.
   */
  public static final int EVERY = 11;

  public static final int WINDOW_BYTES = 2 << 10;

  /** The limit of all links of a node together. */
  public static final int BUDGET_BYTES = 8 * WINDOW_BYTES;

  @Override
  public final long leastWindowBytes() {
    return WINDOW_BYTES;
  }
}
