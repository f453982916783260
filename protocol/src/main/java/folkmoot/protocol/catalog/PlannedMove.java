package folkmoot.protocol.catalog;

import java.util.SortedSet;

/**
 * A group whose copies are not yet where they belong. A node that is both added and removed has a
 * new disk.
 *
 * @param add node ids
 * @param remove node ids
 * @param isStarted false while it waits for other moves
 * @param isLost true if it cannot end: too many copies are lost, or too few nodes are left
 */
public record PlannedMove(
    String group,
    SortedSet<String> add,
    SortedSet<String> remove,
    boolean isStarted,
    boolean isLost) {
  /** Returns {@code waiting}, {@code moving} or {@code lost}. */
  public String phase() {
    if (isLost) return "lost";
    return isStarted ? "moving" : "waiting";
  }
}
