package folkmoot.protocol;

import java.util.Collections;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Says which nodes hold the format of their cluster. Such a node counts as one of an older
 * {@linkplain Release release}, so a single one keeps the way back open.
 *
 * @param byNode the setting {@code max-format} of each node that has it
 */
public record FormatHolds(SortedMap<String, Integer> byNode) {
  /** The highest value of the setting. */
  public static final int HIGHEST = 1000;

  public static final FormatHolds NONE = new FormatHolds(new TreeMap<>());

  public FormatHolds {
    byNode = Collections.unmodifiableSortedMap(new TreeMap<>(byNode));
  }

  public FormatHolds among(Set<String> nodeIds) {
    SortedMap<String, Integer> kept = new TreeMap<>(byNode);
    kept.keySet().retainAll(nodeIds);
    return new FormatHolds(kept);
  }

  /** Returns the format at which the cluster is held, which is the lowest setting. */
  public Optional<Integer> heldAt() {
    return byNode.values().stream().min(Integer::compare);
  }

  /** Returns the nodes with the lowest setting. */
  public SortedSet<String> heldBy() {
    return below(heldAt().orElse(0) + 1);
  }

  /** Returns why a feature of this format is refused, and what to do, if a node forbids it. */
  public Optional<String> objection(int needed) {
    return heldAt()
        .filter(format -> format < needed)
        .map(format ->
            String.format(
                Locale.ROOT,
                "This needs format %d, but the format is held at %d: to release it, restart %s"
                    + " without MAX_FORMAT (folkmoot.max-format)",
                needed,
                format,
                String.join(", ", below(needed))));
  }

  private SortedSet<String> below(int format) {
    SortedSet<String> nodeIds = new TreeSet<>(byNode.keySet());
    nodeIds.removeIf(nodeId -> byNode.get(nodeId) >= format);
    return nodeIds;
  }
}
