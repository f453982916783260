package folkmoot.protocol.membership;

import java.time.Duration;
import java.util.Optional;

/**
 * Says whose place a node takes without an operator. Each time is how long the disk of a member
 * must have been silent.
 *
 * @param replaceAfterMs for the member with the id of this node
 * @param spareAfterMs for any member in the datacenter of this node
 */
public record RepairOffer(Optional<Long> replaceAfterMs, Optional<Long> spareAfterMs) {
  public static final RepairOffer NONE = new RepairOffer(Optional.empty(), Optional.empty());

  /** No setting allows a shorter wait. A volunteer must also have answered for so long. */
  public static final Duration SHORTEST_WAIT = Duration.ofSeconds(30);

  /** Returns the wait for a member, if this node offers to take its place. */
  public Optional<Duration> waitFor(boolean hasSameId, boolean isInSameDatacenter) {
    return replaceAfterMs
        .filter(any -> hasSameId)
        .or(() -> spareAfterMs.filter(any -> isInSameDatacenter))
        .map(Duration::ofMillis);
  }

  public boolean offersSpare() {
    return spareAfterMs.isPresent();
  }
}
