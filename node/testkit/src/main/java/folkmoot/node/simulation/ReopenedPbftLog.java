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
    switch (record) {
      case LogRecord.Stable next -> stable = next.proof().message().sequence();
      case LogRecord.ViewLeft next -> view = next.view();
      case LogRecord.ViewEntered next -> {
        view = next.view();
        isEntered = true;
      }
      case LogRecord.Accepted next -> accepted.add(next.proposal().message());
      case LogRecord.Prepared next ->
          viewsOfProofs.put(next.proof().message().sequence(), next.proof().message().view());
      case LogRecord.Committed next -> committed.add(next.proof().message().sequence());
      case LogRecord.Stored next -> batches.add(new Batch(next.sequence(), next.digest()));
      case LogRecord.EpochEntered _ -> {}
    }
  }

  /** Tells whether the member still has a record of an earlier life, or needs it no more. */
  boolean covers(LogRecord record) {
    return switch (record) {
      case LogRecord.Stable old -> stable >= old.proof().message().sequence();
      case LogRecord.ViewLeft old -> view >= old.view();
      case LogRecord.ViewEntered old -> view > old.view() || (view == old.view() && isEntered);
      case LogRecord.Accepted old -> {
        Prepare proposal = old.proposal().message();
        yield proposal.view() < view
            || proposal.sequence() <= stable
            || accepted.contains(proposal);
      }
      case LogRecord.Prepared old -> {
        Prepare proven = old.proof().message();
        yield proven.sequence() <= stable
            || viewsOfProofs.getOrDefault(proven.sequence(), -1L) >= proven.view();
      }
      case LogRecord.Committed old -> {
        long sequence = old.proof().message().sequence();
        yield sequence <= executed || committed.contains(sequence);
      }
      case LogRecord.EpochEntered _ -> true;
      case LogRecord.Stored old ->
          old.sequence() <= executed || batches.contains(new Batch(old.sequence(), old.digest()));
    };
  }
}
