package folkmoot.protocol.pbft;

import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.Move;
import java.util.Optional;
import java.util.SortedSet;

/**
 * Describes the move of a PBFT group as one revision of the catalog has it.
 *
 * @param next the members after it
 * @param joining the node that is no member yet; empty if the move was taken back
 * @param isDecided false while the joining node catches up; true when the epoch must end
 * @param lost the nodes for which nothing waits
 */
public record Exchange(
    long revision,
    Members next,
    Optional<String> joining,
    boolean isDecided,
    SortedSet<String> lost) {
  /** Returns the exchange of a group, if it moves. */
  public static Optional<Exchange> of(Keyspace.Group group) {
    return group.move().map(move -> of(group, move));
  }

  private static Exchange of(Keyspace.Group group, Move move) {
    Members present = Epoch.of(group).members();
    Members next = Epoch.of(group.id(), group.members()).members();
    Optional<String> joining =
        next.nodeIds().stream().filter(node -> !present.contains(node)).findFirst();
    return new Exchange(group.revision(), next, joining, move.step() > 0, move.lost());
  }
}
