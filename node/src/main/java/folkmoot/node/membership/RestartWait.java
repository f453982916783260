package folkmoot.node.membership;

import folkmoot.protocol.membership.RestartTurn;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;

/**
 * Holds a restart of the actor system back until its {@link RestartTurn} has come. Only a node that
 * has been part of a majority for a while waits. A node that was cut off serves nobody, and
 * restarts at once.
 */
final class RestartWait {
  private record Pending(String reason, RestartTurn turn) {}

  private final String self;
  private Optional<Pending> pending = Optional.empty();
  private int timeoutsWaited;

  /** The presence timeouts since this node last heard less than half of the cluster. */
  private long timeoutsConnected;

  RestartWait(String self) {
    this.self = self;
  }

  /** Notes that this node hears less than half of the cluster. */
  void cutOff() {
    timeoutsConnected = 0;
  }

  /** Notes that a presence timeout has passed. */
  void tick(boolean hearsHalf) {
    if (hearsHalf) timeoutsConnected++;
    if (pending.isPresent()) timeoutsWaited++;
  }

  boolean isPending() {
    return pending.isPresent();
  }

  /**
   * Begins to wait, and returns the nodes that go first.
   *
   * @param alike the other nodes that may have to restart for the same cause
   */
  SortedSet<String> begin(String reason, List<String> alike) {
    RestartTurn turn = RestartTurn.of(self, timeoutsConnected >= 2 ? alike : List.of());
    pending = Optional.of(new Pending(reason, turn));
    return turn.before();
  }

  /** Returns the reason of the restart once it is due. */
  Optional<String> due(Set<String> heard) {
    return pending.filter(each -> each.turn().isDue(timeoutsWaited, heard)).map(Pending::reason);
  }
}
