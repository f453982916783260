package folkmoot.node.archive;

import java.io.IOException;
import java.util.Collection;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Knows the last point of each term. The points are one history if the claim of each term names the
 * last point of the term before it. For example, term 1 has stored nine points, and term 2 names
 * the fifth, since its disks were copied then. The newest history thus leaves out four points.
 */
final class TermEnds {
  private final NavigableMap<Long, PointName> last = new TreeMap<>();

  void add(PointName point) {
    last.merge(point.id().term(), point, PointName::orLater);
  }

  /**
   * Adds the points that are named in {@code latest/}, so that a lost file does not look like a
   * fork. A name before all terms that have points has expired.
   */
  void addNamed(Collection<PointName> named) {
    for (PointName point : named) if (last.floorKey(point.id().term()) != null) add(point);
  }

  /** Tells whether the history of the newest point leaves out others. */
  boolean leaveOutPoints(Claims claims, ArchiveFiles files) throws IOException {
    for (long term : last.keySet()) if (skipsPoints(term, claims, files)) return true;
    return false;
  }

  /** Tells whether a term, which may have no point yet, leaves out the end of the one before. */
  boolean skipsPoints(long term, Claims claims, ArchiveFiles files) throws IOException {
    Map.Entry<Long, PointName> before = last.lowerEntry(term);
    return before != null
        && claims
            .contentOf(term, files)
            .filter(claim -> !claim.recorded().contains(before.getValue()))
            .isPresent();
  }
}
