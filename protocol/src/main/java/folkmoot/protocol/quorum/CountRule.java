package folkmoot.protocol.quorum;

import java.util.Collection;
import java.util.SortedSet;
import java.util.TreeSet;

/** Decides whether enough members have answered. */
@FunctionalInterface
public interface CountRule {
  /**
   * @param answers the node ids of those who have answered; one who has answered twice is there
   *     twice
   */
  boolean isEnough(Level level, Collection<String> answers, Placement placement);

  /** Each member counts once, and nobody else does. */
  static CountRule members() {
    return (level, answers, placement) -> {
      SortedSet<String> members = new TreeSet<>(answers);
      members.retainAll(placement.datacenters().keySet());
      return switch (level) {
        case Level.LocalQuorum _ -> hasMost(members, placement.in(placement.here()));
        case Level.EachQuorum _ ->
            placement.datacenters().values().stream()
                .distinct()
                .allMatch(datacenter -> hasMost(members, placement.in(datacenter)));
        case Level.Count _, Level.Quorum _, Level.All _ ->
            members.size() >= level.least(placement.datacenters().size());
      };
    };
  }

  private static boolean hasMost(SortedSet<String> members, SortedSet<String> all) {
    SortedSet<String> there = new TreeSet<>(all);
    there.retainAll(members);
    return there.size() > all.size() / 2;
  }
}
