package folkmoot.node.quorum;

import folkmoot.node.time.Clock;
import folkmoot.protocol.quorum.QuorumRules;
import folkmoot.protocol.quorum.SkewRule;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * Gives a replica its time. After a jump the wall clock is in doubt, until it jumps back or the
 * other members confirm it. They tell a wrong clock from one that was set right much sooner than
 * the node can by waiting.
 *
 * <p>An <i>offset</i> is a wall clock minus the monotonic clock of this node, in microseconds.
 */
final class ReplicaClock {
  private final Clock clock;
  private final QuorumRules rules;
  private final Peers peers;
  private final Members members;
  private final Runnable onJump;

  /** The offset of each other member by its latest report. */
  private final NavigableMap<String, Long> offsets = new TreeMap<>();

  private long believedOffset;
  private long latestOffset;

  /**
   * Creates the clock of a replica that starts.
   *
   * @param onJump is run after each jump, also after one back
   */
  ReplicaClock(Clock clock, QuorumRules rules, Peers peers, Members members, Runnable onJump) {
    this.clock = clock;
    this.rules = rules;
    this.peers = peers;
    this.members = members;
    this.onJump = onJump;
    this.believedOffset = offsetOf(clock.wallMicros());
    this.latestOffset = believedOffset;
  }

  /** Returns what the machine shows, right or wrong. Reports carry this time. */
  long shownMicros() {
    return clock.raw().wallMicros();
  }

  /** Returns the time of writes and lifetimes. Unless it is confirmed, it is that of the node. */
  long wallMicros() {
    long shown = shownMicros();
    return believes(shown) ? shown : clock.wallMicros();
  }

  /** Returns by how much a lifetime that begins now must be longer. */
  long doubtMillis() {
    return believes(shownMicros()) ? 0 : clock.doubtMillis();
  }

  /** Tells whether the clock has jumped, and there are others that have yet to confirm it. */
  boolean isInDoubt() {
    return !believes(shownMicros()) && !peers.others().isEmpty();
  }

  void heard(String member, long wallMicros) {
    offsets.put(member, offsetOf(wallMicros));
  }

  /** Returns the latest time to which a write may raise that of the partition. */
  long horizonMicros() {
    SortedSet<String> others = peers.others();
    List<Long> walls = new ArrayList<>(List.of(wallMicros()));
    for (long offset : offsetsOf(others)) walls.add(monotonicMicros() + offset);
    return rules.horizon().horizon(walls, others.size() + 1);
  }

  private boolean believes(long shownMicros) {
    long offset = offsetOf(shownMicros);
    if (isFar(offset, latestOffset)) onJump.run();
    latestOffset = offset;
    if (clock.isCorrected() || (isFar(offset, believedOffset) && !isConfirmed(offset)))
      return false;
    believedOffset = offset;
    return true;
  }

  private boolean isConfirmed(long offset) {
    if (peers.others().isEmpty()) return !isFar(offset, offsetOf(clock.wallMicros()));
    return rules
        .jump()
        .isConfirmed(offsetsOf(members.reachable()).stream().map(each -> offset - each).toList());
  }

  private List<Long> offsetsOf(Collection<String> nodeIds) {
    return nodeIds.stream().filter(offsets::containsKey).map(offsets::get).toList();
  }

  private static boolean isFar(long one, long other) {
    return Math.abs(one - other) > SkewRule.MOST_MICROS;
  }

  private long offsetOf(long wallMicros) {
    return wallMicros - monotonicMicros();
  }

  private long monotonicMicros() {
    return clock.nanos() / 1000;
  }
}
