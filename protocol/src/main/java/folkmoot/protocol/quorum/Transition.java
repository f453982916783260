package folkmoot.protocol.quorum;

import java.util.Collection;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Describes an unfinished move of a partition. All sets contain node ids.
 *
 * @param revision of the group in the catalog
 * @param isJoint false in the first step, which copies the data; true in the second, in which
 *     requests need both the old and the new members
 * @param from the old members
 * @param to the new members
 * @param lost the nodes for which the move does not wait
 */
public record Transition(
    long revision,
    boolean isJoint,
    SortedSet<String> from,
    SortedSet<String> to,
    SortedSet<String> lost) {
  public Transition {
    from = Collections.unmodifiableSortedSet(new TreeSet<>(from));
    to = Collections.unmodifiableSortedSet(new TreeSet<>(to));
    lost = Collections.unmodifiableSortedSet(new TreeSet<>(lost));
  }

  /** Returns the new members that are neither old members nor lost. */
  public SortedSet<String> joining() {
    SortedSet<String> joining = withoutLost(to);
    joining.removeAll(from);
    return joining;
  }

  public SortedSet<String> withoutLost(Collection<String> nodes) {
    SortedSet<String> left = new TreeSet<>(nodes);
    left.removeAll(lost);
    return left;
  }

  /** Tells whether the move ends with this step. A move that was undone has only one. */
  public boolean isLastStep() {
    return isJoint || from.equals(to);
  }
}
