package folkmoot.protocol.quorum;

import java.util.Collection;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Decides when a step of a move is done. */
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
            .map(
                place ->
                    all.stream().filter(node -> datacenters.apply(node).equals(place)).toList())
            .allMatch(there -> areMost(some, there, move));
  }

  private static boolean areMost(SortedSet<String> some, Collection<String> all, Transition move) {
    return all.stream().filter(some::contains).count() > all.size() / 2
        || some.containsAll(move.withoutLost(all));
  }
}
