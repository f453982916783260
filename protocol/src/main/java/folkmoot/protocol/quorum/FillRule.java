package folkmoot.protocol.quorum;

import java.util.SortedSet;
import java.util.TreeSet;

/** Decides when a copy that began empty has all that any read can expect of it. */
@FunctionalInterface
public interface FillRule {
  /**
   * @param self the node of the copy
   * @param compared the {@linkplain Roster#settled settled} members whose data it has taken over
   */
  boolean isComplete(Roster roster, String self, SortedSet<String> compared);

  /**
   * Requires the data of all others that are not lost. A newcomer has confirmed nothing that it
   * could have forgotten: it needs only a majority, with the member whose place it takes.
   */
  static FillRule fromSettledMembers() {
    return (roster, self, compared) -> {
      SortedSet<String> missing = new TreeSet<>(roster.settled());
      missing.remove(self);
      missing.removeAll(compared);
      if (roster.transition().isEmpty()) return missing.isEmpty();
      Transition move = roster.transition().get();
      return move.lost().containsAll(missing)
          || roster.isNewcomer(self)
              && compared.size() > move.from().size() / 2
              && move.to().containsAll(missing);
    };
  }
}
