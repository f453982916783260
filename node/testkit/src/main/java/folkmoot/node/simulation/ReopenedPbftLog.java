package folkmoot.node.simulation;

import folkmoot.protocol.pbft.Hash;
import folkmoot.protocol.pbft.LogRecord;
import folkmoot.protocol.pbft.PbftMessage.Prepare;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Holds the records that a member of a PBFT group reads from its log after a restart. */
final class ReopenedPbftLog {
  private record Batch(long sequence, Hash digest) {}

  private final Set<Prepare> accepted = new HashSet<>();
  private final Map<Long, Long> viewsOfProofs = new HashMap<>();
  private final Set<Long> committed = new HashSet<>();
  private final Set<Batch> batches = new HashSet<>();
  private final long executed;
  private long stable;
  private long view = -1;
  private boolean isEntered;

  /**
   * @param executed the number of the last batch in its state
   */
  ReopenedPbftLog(List<LogRecord> records, long executed) {
    this.executed = executed;
    records.forEach(this::add);
  }

  private void add(LogRecord record) {
    if (record instanceof LogRecord.Stable next) stable = next.proof().message().sequence();
    else if (record instanceof LogRecord.ViewLeft next) view = next.view();
    else if (record instanceof LogRecord.ViewEntered next) {
      view = next.view();
      isEntered = true;
    } else if (record instanceof LogRecord.Accepted next) accepted.add(next.proposal().message());
    else if (record instanceof LogRecord.Prepared next)
      viewsOfProofs.put(next.proof().message().sequence(), next.proof().message().view());
    else if (record instanceof LogRecord.Committed next)
      committed.add(next.proof().message().sequence());
    else if (record instanceof LogRecord.Stored next)
      batches.add(new Batch(next.sequence(), next.digest()));
  }

  /** Tells whether the member still has a record of an earlier life, or needs it no more. */
  boolean covers(LogRecord record) {
    if (record instanceof LogRecord.Stable old) return stable >= old.proof().message().sequence();
    if (record instanceof LogRecord.ViewLeft old) return view >= old.view();
    if (record instanceof LogRecord.ViewEntered old)
      return view > old.view() || (view == old.view() && isEntered);
    if (record instanceof LogRecord.Accepted old) {
      Prepare proposal = old.proposal().message();
      return proposal.view() < view || proposal.sequence() <= stable || accepted.contains(proposal);
    }
    if (record instanceof LogRecord.Prepared old) {
      Prepare proven = old.proof().message();
      return proven.sequence() <= stable
          || viewsOfProofs.getOrDefault(proven.sequence(), -1L) >= proven.view();
    }
    if (record instanceof LogRecord.Committed old) {
      long sequence = old.proof().message().sequence();
      return sequence <= executed || committed.contains(sequence);
    }
    return !(record instanceof LogRecord.Stored old)
        || old.sequence() <= executed
        || batches.contains(new Batch(old.sequence(), old.digest()));
  }
}
