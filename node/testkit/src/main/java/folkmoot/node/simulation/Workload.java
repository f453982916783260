package folkmoot.node.simulation;

import java.util.List;

/** Uses or disturbs a simulated cluster, and judges what came of it. One seed can run several. */
interface Workload {
  /** Begins the work, which goes on until the faults are healed. It may let time pass. */
  void start();

  /** Is called when the faults are healed. It may let time pass. */
  default void settle() {}

  /** Returns what must still end in the healed cluster. */
  default List<String> unfinished() {
    return List.of();
  }

  /** Reports violations. It is called only if nothing is unfinished. */
  default void judge() {}
}
