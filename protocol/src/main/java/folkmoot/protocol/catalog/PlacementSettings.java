package folkmoot.protocol.catalog;

import java.time.Duration;
import java.util.Optional;

/**
 * Limits the work that a change of the nodes causes.
 *
 * @param moves how many groups move at a time
 * @param bytesPerSecond of all snapshots that one node fetches for moves
 * @param balanceAfter how long a node must have answered before it is given leaderships; empty if
 *     leaders are not balanced
 */
public record PlacementSettings(int moves, long bytesPerSecond, Optional<Duration> balanceAfter) {
  /** As {@code reference.conf} has it. */
  public static final PlacementSettings DEFAULT =
      new PlacementSettings(2, 32L << 20, Optional.of(Duration.ofSeconds(30)));
}
