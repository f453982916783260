package folkmoot.protocol.entity;

import folkmoot.protocol.data.Comparison;
import folkmoot.protocol.data.TimeWindow;
import folkmoot.protocol.data.Transaction;
import java.util.List;
import java.util.Optional;

/** Decides what makes a joint turn safe. The simulation breaks each of these decisions. */
public interface JointTurnRule {
  JointTurnRule STANDARD = new JointTurnRule() {};

  /** Another attempt may have decided the bundle since its receipt was looked for. */
  default List<Comparison> requiresNoReceipt(Asked bundle) {
    return List.of(Comparison.of(bundle.key(), Comparison.Relation.ABSENT));
  }

  /** The receipt of a bundle expires as that of a command does. */
  default Optional<TimeWindow> window(TurnRule ofTurns, Asked bundle) {
    return ofTurns.window(bundle);
  }

  /** Without a receipt, a delayed attempt could take a command that the client has sent again. */
  default boolean keepsReceipt(int takenCommands) {
    return true;
  }

  /** Comparisons see the state before the turn, so they would let both attempts pass. */
  default boolean mayShareTurn(Asked bundle, Asked other) {
    return !bundle.key().equals(other.key());
  }

  /** Each entity must be as its handler saw it. */
  default List<Comparison> requiresRecord(TurnRule ofTurns, Turn.Basis basis) {
    return ofTurns.requiresRecord(basis.entity(), basis.version());
  }

  /** A {@link SharedCommit} may succeed only if each of its turns would have succeeded alone. */
  default List<Comparison> requiresAll(List<Transaction> turns) {
    return turns.stream().flatMap(turn -> turn.compare().stream()).distinct().toList();
  }
}
