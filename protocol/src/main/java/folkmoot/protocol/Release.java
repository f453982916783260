package folkmoot.protocol;

import java.util.Optional;

/**
 * A version of Folkmoot, and what it understands.
 *
 * <p>The level rises with each message, field, strategy or format that an older node cannot read.
 * Such a novelty is used only when all nodes of a cluster have said its level: until then each node
 * may go back to its former release.
 *
 * @param name of the build, for people
 * @param level of messages and formats; higher ones include all lower ones
 */
public record Release(String name, int level) {
  /** The level of the first release, whose nodes do not say their level. */
  public static final int FIRST_LEVEL = 1;

  /**
   * The level of this version. Level 2 reads messages with unknown fields, {@code JoinBlocked}, and
   * catalogs with strategies that it does not know; it has the strategy {@code pbft}. Level 3 has
   * the strategies {@code quorum} and {@code multi_master}. Level 4 reads {@code NodeReport}. Level
   * 5 changes the membership. Level 6 has the services, and their steps of transactions. Level 7
   * takes urgent frames apart from bulk data, and reads large sets and maps in a compact form.
   * Level 8 has a base of versions. Level 9 has tags, bounds of scans, changes of keyspaces,
   * results of sagas, and fields and lifetimes in quorum keyspaces. Level 10 has keyspaces of
   * streams, and level 11 those of entities. Level 12 reads forwarded puts in binary, loads keys in
   * bulk, and keeps a large value once for its key and the history. Level 13 has the asks, answers,
   * deadlines and indexes of entities. Level 14 has bundles. Level 15 has bundles of commands to
   * entities, and histories without the values of events. Level 16 has erasure, long names and
   * changes in keyspaces of streams. Level 17 has transactions and cuts across partitions.
   */
  public static final int LEVEL = 17;

  /** This version. Classes that are in no jar have no name of a build. */
  public static final Release CURRENT =
      new Release(
          Optional.ofNullable(Release.class.getPackage().getImplementationVersion())
              .orElse("unreleased"),
          LEVEL);
}
