package folkmoot.protocol.quorum;

import java.util.Collection;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Decides when a step of a move is done.
 *
 * <p>A step ends when the leaving copy and a majority of the old members have <em>handed over</em>:
 * the joining copy and a majority of the new members have all writes of the first report that each
 * of them has sent in this step. The datacenter in which a copy joins or leaves needs such
 * majorities, too.
 *
 * <ul>
 *   <li><b>A member that stays is down:</b> The move goes on if both majorities answer.
 *   <li><b>The leaving node is down:</b> The move waits, since that copy may be the only one with a
 *       write at {@code w=one}.
 *   <li><b>The joining node is down:</b> The move waits. Requests need that node only in the step
 *       {@code joint}.
 *   <li><b>A node was removed while it was down:</b> Nothing waits for it, and writes that only it
 *       had are lost. If no majority is left, the move needs all survivors.
 *   <li><b>A disk is lost:</b> The new disk is filled from the old members ({@code FillRule}).
 *       Until then it is not part of their majority.
 * </ul>
 *
 * <p>Reads with r + w &gt; n see acknowledged writes throughout. For a level that is a number, n is
 * the larger of the old and the new number of copies. In the step {@code joint} a request at {@code
 * one} to the joining node also needs an old member.
 */
@FunctionalInterface
public interface HandoverRule {
  /**
   * @param datacenters where nodes are, by node id
   */
  boolean isDone(Handover handover, UnaryOperator<String> datacenters);

  /**
   * Waits until all leaving copies and a majority of complete old members have handed over their
   * writes. Writes are handed over when the joining copy and a majority of the new members have
   * them. Nothing waits for a lost node.
   */
  static HandoverRule toMajority() {
    return (handover, datacenters) -> {
      Transition move = handover.move();
      SortedSet<String> handed = new TreeSet<>();
      for (String node : handover.first().keySet()) {
        SortedSet<String> holders = handover.holders(node);
        if (!holders.isEmpty()
            && holders.containsAll(move.joining())
            && areEnough(holders, move.to(), move, datacenters)) handed.add(node);
      }
      SortedSet<String> leaving = move.withoutLost(handover.roster().members().keySet());
      leaving.removeAll(move.to());
      if (!handed.containsAll(leaving)) return false;
      handed.removeIf(node -> !handover.first().get(node).isComplete());
      return areEnough(handed, move.from(), move, datacenters);
    };
  }

  /** Levels that count by datacenter also need a majority where a copy joins or leaves. */
  private static boolean areEnough(
      SortedSet<String> some,
      SortedSet<String> all,
      Transition move,
      UnaryOperator<String> datacenters) {
    return areMost(some, all, move)
        && Stream.concat(move.from().stream(), move.to().stream())
            .filter(node -> move.from().contains(node) != move.to().contains(node))
            .map(datacenters)
            .map(place ->
                all.stream().filter(node -> datacenters.apply(node).equals(place)).toList())
            .allMatch(there -> areMost(some, there, move));
  }

  private static boolean areMost(SortedSet<String> some, Collection<String> all, Transition move) {
    return all.stream().filter(some::contains).count() > all.size() / 2
        || some.containsAll(move.withoutLost(all));
  }
}
