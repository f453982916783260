package folkmoot.gateway;

import folkmoot.protocol.client.RoundTripRule;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/**
 * Extends fixed times by the round trips that this node has measured, as {@link RoundTripRule}
 * says. Any thread may call it.
 *
 * @param nanosTo gives the round trip to the node with an id
 * @param longestNanos gives the round trip to the farthest node
 */
public record RoundTrips(
    RoundTripRule rule, ToLongFunction<String> nanosTo, LongSupplier longestNanos) {
  /** All times stay as they are on a fast network. */
  public static final RoundTrips NONE =
      new RoundTrips(RoundTripRule.STANDARD, nodeId -> 0, () -> 0);

  /** Returns the time for so many requests, one after the other, to any leaders. */
  public Duration forAttempts(Duration usual, int attempts) {
    return rule.extend(usual, attempts * RoundTripRule.OF_ATTEMPT, longestNanos.getAsLong());
  }

  /** Returns the time for one attempt at a node. The slow link of another node adds nothing. */
  Duration forAttemptAt(String nodeId, Duration usual) {
    return rule.extend(usual, RoundTripRule.OF_ATTEMPT, nanosTo.applyAsLong(nodeId));
  }
}
