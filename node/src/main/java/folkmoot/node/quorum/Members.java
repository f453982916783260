package folkmoot.node.quorum;

import folkmoot.protocol.quorum.Level;
import folkmoot.protocol.quorum.Placement;
import folkmoot.protocol.quorum.QuorumRules;
import folkmoot.protocol.quorum.Roster;
import folkmoot.protocol.quorum.Writer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Counts the members of a partition that have answered a coordinator. */
final class Members {
  private final String self;
  private final Supplier<Roster> roster;
  private final QuorumRules rules;
  private final UnaryOperator<String> datacenters;
  private final Supplier<SortedSet<String>> heard;

  /** A request must reach its level in each of these. */
  private List<Placement> placements;

  /** The latest epoch of which a member has spoken. */
  private long epoch;

  /**
   * @param roster the latest that is on the disk
   * @param datacenters where nodes are, by node id
   * @param heard the nodes that were heard lately
   */
  Members(
      String self,
      Supplier<Roster> roster,
      QuorumRules rules,
      UnaryOperator<String> datacenters,
      Supplier<SortedSet<String>> heard) {
    this.self = self;
    this.roster = roster;
    this.rules = rules;
    this.datacenters = datacenters;
    this.heard = heard;
    locate();
  }

  /** Looks where the members are: that may be learned late, and the roster changes. */
  void locate() {
    Roster now = roster.get();
    placements =
        now.transition()
            .map(move -> rules.joint().memberSets(move).stream().map(this::place).toList())
            .orElseGet(() -> List.of(place(now.settled())));
  }

  private Placement place(Collection<String> nodes) {
    SortedMap<String, String> places = new TreeMap<>();
    for (String member : nodes) places.put(member, datacenters.apply(member));
    return new Placement(places, datacenters.apply(self));
  }

  /** Returns the most copies that a request can ask for. */
  int count() {
    return Math.min(roster.get().settled().size(), roster.get().coordinators().size());
  }

  /** Tells whether another member has spoken of a later roster. */
  boolean areOutdated() {
    return epoch > roster.get().epoch();
  }

  /**
   * Tells whether an answer counts. That of a newcomer always does, since the old members must
   * answer too.
   *
   * @param isFilled whether the sender says that it has enough data
   */
  boolean counts(Writer sender, boolean isFilled) {
    return isFilled || roster.get().isNewcomer(sender.nodeId());
  }

  void hear(long next) {
    epoch = Math.max(epoch, next);
  }

  /** The members that can be reached, this one first, then those of its datacenter. */
  List<String> reachable() {
    SortedSet<String> reached = heard.get();
    Roster now = roster.get();
    reached.removeIf(node -> !now.settled().contains(node) && !now.coordinators().contains(node));
    reached.remove(self);
    List<String> near = new ArrayList<>(List.of(self));
    List<String> far = new ArrayList<>();
    String here = datacenters.apply(self);
    for (String member : reached) (datacenters.apply(member).equals(here) ? near : far).add(member);
    near.addAll(far);
    return near;
  }

  /** Whether these members are enough for a level. */
  boolean areEnough(Level level, Collection<String> answers) {
    for (Placement placement : placements) {
      // The first copy of a datacenter joins, or the last one leaves.
      boolean isRemote =
          level instanceof Level.LocalQuorum
              && !placement.datacenters().containsValue(placement.here());
      if (!rules.count().isEnough(isRemote ? new Level.Count(1) : level, answers, placement))
        return false;
    }
    return true;
  }

  /**
   * Whether the stores that have answered are enough for a level. They are not while another member
   * knows a later roster: a store may be gone, or further ones may be needed.
   */
  boolean haveAnswered(Level level, Collection<Writer> stores) {
    return !areOutdated() && areEnough(level, names(stores));
  }

  /** The nodes of those of these stores that are not gone. */
  List<String> names(Collection<Writer> stores) {
    return stores.stream().filter(roster.get()::has).map(Writer::nodeId).toList();
  }
}
