package folkmoot.protocol.catalog;

import folkmoot.protocol.raft.Voter;
import java.util.List;
import java.util.SortedSet;

/**
 * Decides what a catalog becomes, and which data a node may delete because of it (the id of a group
 * is never used again). Handed in, so that a test can break one part of it and see that found.
 */
public interface CatalogRule {
  /**
   * With one keyspace more, whose name is not taken.
   *
   * @param placement for each partition the disks that keep it
   */
  Catalog with(
      Catalog catalog, String name, KeyspaceSettings settings, List<SortedSet<Voter>> placement);

  /**
   * Whether a node that knows this catalog may hold that it names every group of which anything may
   * be on its disk.
   *
   * @param caughtUp it is not behind what an earlier life of the disk has acted upon
   */
  boolean settles(boolean caughtUp);

  /**
   * Whether what is dropped by the catalog that a node knows may go from its disk. Once it is gone,
   * a crash must not bring back a catalog that still names it: the group would begin anew, with
   * votes that it had given.
   *
   * @param caughtUp as of {@link #settles}
   * @param version of that catalog, the index of its entry; 0 for none
   * @param flushed up to which entry the state of the catalog survives a crash
   */
  boolean mayForget(boolean caughtUp, long version, long flushed);

  /** Whether nothing of this group will ever be needed again, by this catalog. */
  boolean isDropped(Catalog known, String group);

  /**
   * Returns the replica id of a new copy. An earlier copy on this disk was deleted with its votes,
   * so the new one must be another voter.
   */
  default Voter newReplica(Voter disk, long revision) {
    return disk.since(revision);
  }

  /** Tells whether clients may hold versions of an earlier keyspace of this name. */
  default boolean wasUsed(Catalog catalog, String name) {
    return catalog.formerNames().contains(name);
  }

  /** Tells whether a node keeps its copy. It does so until the group has committed without it. */
  default boolean keeps(Keyspace.Group group, String nodeId) {
    return group.isAt(nodeId);
  }

  /** Tells whether moves that replace a lost disk may begin while other moves take all slots. */
  default boolean repairsHaveOwnSlots() {
    return true;
  }

  /** As it must be. */
  static CatalogRule strict() {
    return new StrictCatalogRule();
  }
}
