package folkmoot.node.catalog;

import folkmoot.protocol.Format;
import folkmoot.protocol.Release;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.membership.Speaks;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * Decides when the format of a cluster rises. That is one write to the catalog: each stored entry
 * carries its own choices, so no other byte is rewritten.
 *
 * <ul>
 *   <li>A node admits only peers that allow the {@linkplain Format#OLDEST oldest format} of this
 *       release. So all nodes that it talks to read that, whatever the catalog says.
 *   <li>A catalog of an earlier release may say less. Then every node writes the oldest format into
 *       it, and is not ready until that is done. It cannot leave this to the leader of {@code
 *       system}, which may run release 1.1.0 and drop newer PBFT requests meanwhile. A majority is
 *       enough, or a dead disk would lock the cluster out.
 *   <li>Beyond that, the leader of {@code system} raises the format as soon as all members allow a
 *       newer one. In a new cluster that is its first write.
 * </ul>
 */
public final class FormatUpgrade {
  private static final int OLDEST = Format.OLDEST.level();

  private FormatUpgrade() {}

  /** Returns the format that this node must write into the catalog now. */
  static OptionalInt next(Catalog catalog, CatalogPlanner planner, boolean leads) {
    NodePlanner membership = planner.membership();
    Set<String> members = membership.nodes().topology(catalog).nodes().keySet();
    // A member that is too old must get the time to be met, since no release leads back from here.
    if (isDue(catalog))
      return planner.hasListened() || membership.nodes().heard().keySet().containsAll(members)
          ? OptionalInt.of(OLDEST)
          : OptionalInt.empty();
    int allowed = members.stream().mapToInt(membership.levels()::allowedBy).min().orElse(OLDEST);
    return leads && allowed > catalog.level() ? OptionalInt.of(allowed) : OptionalInt.empty();
  }

  /** Tells whether an earlier release has written this catalog in a format that is too old. */
  public static boolean isDue(Catalog catalog) {
    return catalog.level() < OLDEST;
  }

  /** Says why a node with this catalog is not ready. */
  public static Optional<String> notReady(Catalog catalog) {
    return isDue(catalog)
        ? Optional.of("a majority has yet to raise the format of the cluster to " + OLDEST)
        : Optional.empty();
  }

  /**
   * Says why a peer is not admitted, and what to do.
   *
   * @param speaks empty for release 0.1, which sends none
   */
  public static Optional<String> objection(String nodeId, Optional<Speaks> speaks) {
    if (speaks.filter(said -> said.level() >= OLDEST).isPresent()) return Optional.empty();
    boolean isPinned = speaks.filter(said -> said.knownLevel() >= OLDEST).isPresent();
    String release = Release.CURRENT.name();
    return Optional.of(
        isPinned
            ? String.format(
                Locale.ROOT,
                "%s has a MAX_FORMAT below %d, which release %s needs: restart all members"
                    + " with MAX_FORMAT=%d or without it, and then upgrade them",
                nodeId,
                OLDEST,
                release,
                OLDEST)
            : String.format(
                Locale.ROOT,
                "%s runs a release before 1.1.0, which cannot run beside release %s: upgrade"
                    + " all members to 1.1.0 first, or take a backup, stop all members, and start"
                    + " them with this release",
                nodeId,
                release));
  }
}
