package folkmoot.node.membership;

import folkmoot.node.heartbeat.PeerLiveness;
import java.time.Duration;

/** Tests use this for a {@link Bootstrap} whose node sends no heartbeats. */
public final class NoHeartbeats {
  private NoHeartbeats() {}

  /** Returns turns in which every peer is greeted in every round. */
  public static HelloTurns turns() {
    return new HelloTurns(PeerLiveness.NONE, () -> 0, Duration.ZERO);
  }
}
