package folkmoot.node.transport;

import folkmoot.protocol.membership.Start;
import folkmoot.protocol.raft.Voter;
import java.util.LinkedHashMap;
import java.util.Optional;

/**
 * Which life of the node behind an address is heard: the latest. A life is a node, its disk and its
 * incarnation; incarnations ascend on one disk and say nothing about another, so that a wiped node,
 * which counts from 1 again, is heard as somebody new. Used by one link.
 */
public final class IncarnationFilter {
  /** How many former node and disk pairs of one address are remembered. */
  private static final int REMEMBERED = 16;

  /**
   * A late frame of a lost disk looks like a new life, too. The life that really runs is heard
   * again after so many frames in a row.
   */
  static final int FRAMES_TO_RETURN = 20;

  private final LinkedHashMap<Voter, Long> incarnations = new LinkedHashMap<>();
  private Voter current;
  private int contradictions;
  private Optional<Start> start = Optional.empty();
  private boolean isOldCopy;

  public enum Verdict {
    /** Of the life that was heard last. */
    SAME,
    /** The first sign of a later life. */
    NEW,
    /** Of a life that has ended. */
    STALE
  }

  public Verdict hear(Voter from, long incarnation) {
    long known = incarnations.getOrDefault(from, 0L);
    if (from.equals(current) && incarnation == known) {
      contradictions = 0;
      return Verdict.SAME;
    }
    if (incarnation < known || incarnation == known && ++contradictions < FRAMES_TO_RETURN)
      return Verdict.STALE;
    contradictions = 0;
    incarnations.remove(from);
    incarnations.put(from, incarnation);
    if (incarnations.size() > REMEMBERED) {
      incarnations.remove(incarnations.keySet().iterator().next());
    }
    current = from;
    start = Optional.empty();
    isOldCopy = false;
    return Verdict.NEW;
  }

  /** Notes how the current life names its start. The first name counts. */
  void hear(Start named) {
    if (start.isEmpty()) start = Optional.of(named);
    isOldCopy |= named.isOutdatedBy(start.get());
  }

  Optional<Start> start() {
    return start;
  }

  /** Tells whether a second process has used the current incarnation. */
  boolean isOldCopy() {
    return isOldCopy;
  }
}
