package folkmoot.node.pbft;

import java.time.Duration;
import java.util.OptionalLong;

/**
 * Tells the node once that a member no longer keeps it from being ready: it has executed what the
 * others had when it first heard them, or too few of them answer.
 */
final class StartLag {

  /** A group without a quorum must not take the other groups of the node out of service. */
  private static final Duration UNHEARD = Duration.ofSeconds(10);

  private final int believed;
  private final long startedNanos;
  private final Runnable upToDate;
  private OptionalLong target = OptionalLong.empty();
  private boolean isDone;

  /**
   * @param believed so many members include a correct one
   */
  StartLag(int believed, long nowNanos, Runnable upToDate) {
    this.believed = believed;
    this.startedNanos = nowNanos;
    this.upToDate = upToDate;
  }

  void look(PeerStatuses peers, long executed, long nowNanos) {
    if (isDone) return;
    if (target.isEmpty() && peers.size() >= believed)
      target = OptionalLong.of(peers.executedBy(believed));
    isDone =
        target.isPresent()
            ? executed >= target.getAsLong()
            : nowNanos - startedNanos >= UNHEARD.toNanos();
    if (isDone) upToDate.run();
  }
}
