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

  /** The clients' own work grows with the data, but never twofold from one second to the next. */
  private static final long MOST_STEPS_AFTER_SLOW_GROWTH = 1_000_000;

  private final VirtualTime time;
  private final ViolationLog log;
  private long lastSteps;
  private long mostEarlierSteps;

  LivelockInvariant(VirtualTime time, ViolationLog log) {
    this.time = time;
    this.log = log;
  }

  /** True if no invariant is violated so far, this one among them. */
  boolean allIsWell() {
    long steps = time.stepsOfThisSecond();
    if (steps < lastSteps) mostEarlierSteps = Math.max(mostEarlierSteps, lastSteps);
    lastSteps = steps;
    long most = Math.min(MOST_STEPS_AFTER_SLOW_GROWTH, Math.max(MOST_STEPS, 2 * mostEarlierSteps));
    if (steps > most) log.violated("no storm: more than %s steps within a second", most);
    return log.none();
  }
}
