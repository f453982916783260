package folkmoot.protocol.monitor;

import java.util.List;

/**
 * Describes the repair of one silent disk, as the leader of the catalog sees it.
 *
 * @param node the member whose disk is silent
 * @param volunteer the node that takes its place; the same id for a new disk of that member
 * @param phase one of the constants of this record
 * @param text says in a sentence what happens, or why nothing does
 */
public record RepairReport(String node, String volunteer, String phase, String text) {
  /** The disk has not been silent for long enough, or the volunteer has just started. */
  public static final String WAITING = "waiting";

  /** The groups of the disk are asked whether they can do without it. */
  public static final String CHECKING = "checking";

  /** The repair is overdue, and is tried again and again. */
  public static final String BLOCKED = "blocked";

  /** The repair is decided, and the volunteer gets its copies. */
  public static final String MOVING = "moving";

  public static final List<String> PHASES = List.of(WAITING, CHECKING, BLOCKED, MOVING);
}
