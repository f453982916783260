package folkmoot.protocol.catalog;

import folkmoot.protocol.raft.Voter;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * An unfinished change of the members of a group.
 *
 * @param from the members before it
 * @param leaving the copies that any revision since then has wanted, and the present one does not;
 *     they run until the move ends
 * @param lost the nodes that were removed while they did not answer: nothing waits for them
 * @param step 0 at first and after a change of the wanted members; an engine may take several
 */
public record Move(
    SortedSet<Voter> from, SortedSet<Voter> leaving, SortedSet<String> lost, int step) {
  public Move {
    from = Collections.unmodifiableSortedSet(new TreeSet<>(from));
    leaving = Collections.unmodifiableSortedSet(new TreeSet<>(leaving));
    lost = Collections.unmodifiableSortedSet(new TreeSet<>(lost));
  }
}
