package folkmoot.node.heartbeat;

import folkmoot.protocol.raft.Voter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Chooses the nodes that get a heartbeat. The leaders and followers of this node's Raft groups are
 * its <em>partners</em>, and get each one. The others take turns, a few at a time. So the
 * heartbeats of a node grow with its groups, and not with the cluster.
 */
public final class HeartbeatTargets {
  /** In a cluster of five, each node gets each heartbeat. */
  static final int OTHERS_PER_BEAT = 4;

  private final String self;
  private final Function<String, Optional<? extends Collection<String>>> nodesOfGroup;
  private final BooleanSupplier allArePartners;
  private final Map<String, String> leaders = new ConcurrentHashMap<>();
  private volatile boolean hasChanged;
  private final Set<String> partners = new HashSet<>();
  private boolean leadsAll;
  private int turn;

  /**
   * Begins without partners.
   *
   * @param nodesOfGroup is empty for a group that may have a copy on every node
   */
  public HeartbeatTargets(
      String self,
      Function<String, Optional<? extends Collection<String>>> nodesOfGroup,
      BooleanSupplier allArePartners) {
    this.self = self;
    this.allArePartners = allArePartners;
    this.nodesOfGroup = nodesOfGroup;
  }

  /** Notes the leader that a replica of this node knows. Any thread may call it. */
  public void onLeader(String group, Optional<String> leader) {
    leaders.compute(group, (same, before) -> leader.orElse(null));
    hasChanged = true;
  }

  /** The nodes of some groups may have changed. Any thread may call it. */
  public void onCatalog() {
    hasChanged = true;
  }

  /** Returns the most beats between two heartbeats to one of so many other nodes. */
  static int beatsPerRound(int others) {
    return (others + OTHERS_PER_BEAT - 1) / OTHERS_PER_BEAT;
  }

  /** Returns the receivers of the next heartbeat. */
  List<Voter> next(SortedSet<Voter> others) {
    if (others.size() <= OTHERS_PER_BEAT || allArePartners.getAsBoolean())
      return new ArrayList<>(others);
    if (hasChanged) findPartners();
    List<Voter> targets = new ArrayList<>();
    turn = (turn + 1) % beatsPerRound(others.size());
    int position = 0;
    for (Voter other : others) {
      boolean hasTurn = position++ / OTHERS_PER_BEAT == turn;
      if (hasTurn || leadsAll || partners.contains(other.nodeId())) targets.add(other);
    }
    return targets;
  }

  private void findPartners() {
    hasChanged = false;
    partners.clear();
    leadsAll = false;
    leaders.forEach((group, leader) -> {
      if (leader.equals(self))
        nodesOfGroup.apply(group).ifPresentOrElse(partners::addAll, () -> leadsAll = true);
      else partners.add(leader);
    });
  }
}
