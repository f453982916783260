package folkmoot.node.simulation;

import folkmoot.node.simulation.machine.SeededRandom;
import java.util.List;

/**
 * Two machines with the key of one node, and each with a disk of its own (Bano and others 2021,
 * "Twins"): together they do whatever a faulty member can do by being in two places. Each node
 * hears and reaches one of them or both; who which one, changes all the time.
 *
 * @param first the node id of both
 * @param second the machine that is the other one, by the node id that it would have
 * @param seed of who hears whom
 */
record Twins(String first, String second, long seed) {
  private static final long PERIOD_NANOS = 700_000_000L;

  /** The machines that get a message from a machine to a node, by their node ids. */
  List<String> route(String from, String to, long nowNanos) {
    boolean isTwin = from.equals(first) || from.equals(second);
    if (isTwin && to.equals(first)) return List.of();
    String other = isTwin ? to : from;
    if (!isTwin && !to.equals(first)) return List.of(to);
    long lot = SeededRandom.mix(seed + nowNanos / PERIOD_NANOS * 31 + other.hashCode()) & 3;
    if (!isTwin) return lot == 0 ? List.of(first, second) : List.of(lot == 1 ? second : first);
    boolean isHeard = lot == 0 || from.equals(lot == 1 ? second : first);
    return isHeard ? List.of(to) : List.of();
  }
}
