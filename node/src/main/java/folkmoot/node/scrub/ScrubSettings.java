package folkmoot.node.scrub;

import java.time.Duration;
import java.util.Optional;

/**
 * Sets the pace of the search for damage.
 *
 * @param interval between two rounds; empty if there are none
 */
public record ScrubSettings(Optional<Duration> interval, int bytesPerSecond) {
  /**
   * Returns the time until the next round. Each node has a fixed time of day, so restarts do not
   * put its rounds off for ever, and nodes rarely read together.
   */
  Optional<Duration> untilRound(String nodeId, long wallMillis) {
    long offset = (nodeId.hashCode() * 0x9e3779b97f4a7c15L) >>> 1;
    return interval
        .map(Duration::toMillis)
        .map(millis -> Duration.ofMillis(millis - Math.floorMod(wallMillis - offset, millis)));
  }

  /**
   * Returns how long a node that has started is left alone, and when a finding is checked again.
   */
  Optional<Duration> pause() {
    return interval.map(whole -> whole.dividedBy(24));
  }
}
