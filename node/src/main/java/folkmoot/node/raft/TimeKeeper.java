package folkmoot.node.raft;

import folkmoot.node.journal.FreeSpace;
import folkmoot.protocol.raft.LogEntry;

/**
 * Keeps the time of the log going at a leader. Keys expire by it, and it moves only with entries.
 */
final class TimeKeeper {
  /** How far clocks may be apart without a warning. */
  private static final int CLOCK_WARNING_SECONDS = 10;

  private final Replica replica;
  private final Proposals proposals;
  private boolean hasWarned;

  TimeKeeper(Replica replica, Proposals proposals) {
    this.replica = replica;
    this.proposals = proposals;
  }

  /**
   * Proposes an empty entry if a key is due to expire.
   *
   * @param hasCaughtUp whether the leader has applied all entries of earlier terms
   */
  void sweep(boolean hasCaughtUp) {
    warnOfClock();
    boolean due = replica.storageEvents().nextExpiryMillis() <= proposals.logClock().millis();
    if (due && hasCaughtUp && proposals.size() == 0 && replica.health().room() != FreeSpace.NONE)
      proposals.add(LogEntry.Kind.NO_OP, new byte[0]);
  }

  private void warnOfClock() {
    long aheadSeconds = proposals.logClock().aheadMillis() / 1000;
    if (hasWarned || aheadSeconds < CLOCK_WARNING_SECONDS) return;
    hasWarned = true;
    replica
        .context()
        .getLog()
        .warn(
            "the time of the log is {} s ahead of this node's clock, since the clock of a leader was"
                + " wrong: it goes on from there, and TTLs keep their length",
            aheadSeconds);
  }
}
