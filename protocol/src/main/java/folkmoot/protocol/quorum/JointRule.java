package folkmoot.protocol.quorum;

import java.util.List;
import java.util.SortedSet;

/** Decides whose answers a request needs while its partition moves. */
@FunctionalInterface
public interface JointRule {
  /** Returns sets of node ids. A request must reach its level in each of them. */
  List<SortedSet<String>> memberSets(Transition move);

  /**
   * Asks the old members in both steps, so a move can be undone until it ends. The joint step also
   * asks the new members, because other coordinators may already ask only them.
   */
  static JointRule oldThenBoth() {
    return move -> move.isJoint() ? List.of(move.from(), move.to()) : List.of(move.from());
  }
}
