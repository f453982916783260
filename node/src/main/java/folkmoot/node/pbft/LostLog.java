package folkmoot.node.pbft;

import folkmoot.protocol.pbft.CorruptLogRule;
import folkmoot.protocol.pbft.PbftLimits;
import folkmoot.protocol.raft.Damage;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Keeps a replica silent that has lost a part of its log: it may have accepted batches, or left
 * views, of which it knows nothing any more. It counts as one of the f faulty members until nothing
 * of that matters.
 */
final class LostLog {
  private final CorruptLogRule rule;
  private final int quorum;
  private final long firstTerm;
  private final Optional<Damage> damage;
  private boolean isSilent;

  /** The latest stable checkpoint of the group when the replica came back. */
  private OptionalLong begun = OptionalLong.empty();

  /**
   * @param quorum of the group
   * @param firstTerm of its epoch
   * @param damage of the log, if it is damaged
   */
  LostLog(CorruptLogRule rule, int quorum, long firstTerm, Optional<Damage> damage) {
    this.firstTerm = firstTerm;
    this.rule = rule;
    this.quorum = quorum;
    this.damage = damage;
    this.isSilent = damage.isPresent();
  }

  boolean isSilent() {
    return isSilent;
  }

  /** The number that the group must reach before the replica takes part; 0 if there is none. */
  long wanted() {
    return isSilent && begun.isPresent() ? begun.getAsLong() + 2L * PbftLimits.WINDOW : 0;
  }

  /**
   * Looks whether the replica can take part again.
   *
   * <p>It first learns of a stable checkpoint that is as late as those of a quorum of others. Two
   * of them are correct and have executed all that was stable here before the log was lost.
   *
   * @param stable the latest stable checkpoint that this replica knows
   * @return true if it can from now on
   */
  boolean ends(long stable, long view, PeerStatuses peers) {
    if (!isSilent) return false;
    if (begun.isEmpty() && peers.withStableUpTo(stable) >= quorum) begun = OptionalLong.of(stable);
    if (begun.isEmpty()) return false;
    long lostView = Math.max(0, damage.orElseThrow().latest().term() - firstTerm);
    isSilent = !rule.mayTakePart(stable, begun.getAsLong(), view, lostView);
    return !isSilent;
  }
}
