package folkmoot.node.simulation;

import folkmoot.node.simulation.machine.ViolationLog;
import folkmoot.node.simulation.machine.VirtualTime;

/**
 * Notices when the actors never come to rest: each message is answered by more than one, and what
 * is to be done grows without end. Time would then all but stand still, and no other judge be
 * asked.
 */
final class LivelockInvariant {
  /** Ten times what the busiest of 150 seeds had. */
  private static final long MOST_STEPS = 300_000;

  private final VirtualTime time;
  private final ViolationLog log;

  LivelockInvariant(VirtualTime time, ViolationLog log) {
    this.time = time;
    this.log = log;
  }

  /** True if no invariant is violated so far, this one among them. */
  boolean allIsWell() {
    if (time.stepsOfThisSecond() > MOST_STEPS)
      log.violated("no storm: more than %s steps within a second", MOST_STEPS);
    return log.none();
  }
}
