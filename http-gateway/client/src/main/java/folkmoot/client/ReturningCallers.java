package folkmoot.client;

/**
 * Decides whether a bundle waits for the callers of the last one. The actors of a journal come back
 * one by one, and if the first left alone, all would need two or three rounds of replication. Other
 * writes wait in the same way for the calls that are open at other nodes.
 *
 * <p>Callers that do not wait for their answers never come back. So the waiting pauses after it has
 * been in vain. Only one thread at a time may use it.
 */
final class ReturningCallers {
  private static final int LEAST_CALLERS = 8;
  private static final int PERCENT_AWAITED = 90;

  /** A wait that succeeds earns one credit, and one that fails costs three. */
  private static final int MOST_CREDIT = 12;

  private static final int COST_OF_FAILURE = 3;
  private static final int PAUSED_ROUNDS = 64;

  private int awaited;
  private long untilNanos;
  private int credit = COST_OF_FAILURE;
  private int pausedRounds;

  /**
   * Counts the callers at an answer, before the first of them can be back.
   *
   * @param callers have got this answer, or wait for the next bundle
   * @param untilNanos ends the wait for them
   */
  void onAnswer(int callers, long untilNanos) {
    if (pausedRounds > 0) pausedRounds--;
    this.awaited =
        pausedRounds > 0 || callers < LEAST_CALLERS ? 0 : callers * PERCENT_AWAITED / 100;
    this.untilNanos = untilNanos;
  }

  boolean isAwaiting() {
    return awaited > 0;
  }

  /** Returns how much longer so many calls wait for others, or 0 if they leave now. */
  long waitNanos(long calls, long nowNanos) {
    if (awaited == 0) return 0;
    if (calls < awaited && untilNanos - nowNanos > 0) return untilNanos - nowNanos;
    credit = calls < awaited ? credit - COST_OF_FAILURE : Math.min(MOST_CREDIT, credit + 1);
    awaited = 0;
    if (credit < 0) {
      credit = COST_OF_FAILURE;
      pausedRounds = PAUSED_ROUNDS;
    }
    return 0;
  }
}
