package folkmoot.protocol.client;

import folkmoot.protocol.Internal;
import java.time.Duration;

/**
 * Decides how long work may take that crosses links between nodes. A fixed time covers the work on
 * a fast network, and the measured round trips of that work come on top. Safety never depends on
 * such a time.
 *
 * <p>For example, a transaction locks its keys for four round trips. It has a second on a LAN, and
 * 4.2 s if a round trip takes 800 ms.
 */
@Internal
public interface RoundTripRule {
  RoundTripRule STANDARD = new RoundTripRule() {};

  /** A longer round trip counts as this, so that no starved node keeps keys locked for minutes. */
  Duration LONGEST = Duration.ofSeconds(2);

  /** A request goes to a leader and back, and the leader asks a majority meanwhile. */
  int OF_ATTEMPT = 2;

  /** Returns the time for work that has {@code usual} on a fast network. */
  default Duration extend(Duration usual, int roundTrips, long measuredNanos) {
    return usual.plusNanos(roundTrips * Math.min(measuredNanos, LONGEST.toNanos()));
  }
}
