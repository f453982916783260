package folkmoot.protocol.pbft;

import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.raft.Voter;
import java.util.SortedSet;

/**
 * An epoch is the time in which a group has the same members. It has its own views, log and
 * signatures. Only the state and the numbering of the batches pass to the next epoch.
 *
 * @param number the revision in which its youngest member was added; 0 for the founders
 */
public record Epoch(String group, long number, Members members) {
  /** The numbers of two epochs leave room for so many views. */
  private static final long VIEWS = 1_000_000_000;

  /** Returns the epoch of a group. The next one begins when the catalog ends a move. */
  public static Epoch of(Keyspace.Group group) {
    return of(group.id(), group.settled());
  }

  /** Returns the epoch in which a group has these copies. */
  public static Epoch of(String group, SortedSet<Voter> copies) {
    return new Epoch(
        group,
        copies.stream().mapToLong(Voter::addedIn).max().orElseThrow(),
        Members.of(copies.stream().map(Voter::nodeId).toList()));
  }

  /** Returns the name that each signature covers, so that it is void in all other epochs. */
  public String name() {
    return number == 0 ? group : group + "@" + number;
  }

  /** Returns the term in the journal of view 0. It is above all terms of earlier epochs. */
  public long firstTerm() {
    return overall(0) + 1;
  }

  /** Returns a number for a view that no view of another epoch has. */
  public long overall(long view) {
    return number * VIEWS + view;
  }

  /** Returns the group of the epoch with this name. */
  static String groupOf(String name) {
    int suffix = name.indexOf('@');
    return suffix < 0 ? name : name.substring(0, suffix);
  }
}
