package folkmoot.protocol.catalog;

import folkmoot.protocol.raft.Voter;
import java.util.Locale;

/**
 * A node of the cluster, as the catalog has it.
 *
 * @param address {@code host:remotePort}; empty for a founder that has not been heard yet
 */
public record NodeEntry(NodeLocation location, String address, State state) {
  /** Says whether a node stays. */
  public enum State {
    MEMBER,
    /** Its copies move to other nodes; then it is removed. */
    LEAVING,
    /** It is leaving, and did not answer when that was decided. */
    LOST;

    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public Voter disk() {
    return location.voter();
  }

  public String nodeId() {
    return disk().nodeId();
  }

  public String diskId() {
    return disk().diskId();
  }

  public NodeEntry in(State next) {
    return new NodeEntry(location, address, next);
  }
}
