package folkmoot.node.quorum;

import folkmoot.protocol.quorum.SkewRule;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Compares the clock of this node with those of the other members, whatever the delay of messages.
 *
 * <p>A report from the past may only be late. A report from the future proves that the clock of its
 * sender is ahead. So each member tells the others what their reports have proved.
 */
final class ClockOffsets {
  /** By how many microseconds the clock of each member is at least ahead of this one. */
  private final SortedMap<String, Long> leads = new TreeMap<>();

  /**
   * Notes a report, and returns by how many microseconds this clock is ahead of its sender's.
   *
   * @param ageMicros this clock now, minus the clock of the member when it sent the report
   * @param provedMicros the {@link #leadOf lead} of this node at that member; empty if the member
   *     has an older release, and then only the age can tell
   */
  long heard(String member, long ageMicros, Optional<Long> provedMicros) {
    leads.put(member, -ageMicros);
    // The age shows sooner that a wrong clock has been set right.
    return Math.min(ageMicros, provedMicros.orElse(ageMicros));
  }

  boolean isFarAhead(String member) {
    return leadOf(member) > SkewRule.MOST_MICROS;
  }

  long leadOf(String member) {
    return leads.getOrDefault(member, 0L);
  }
}
