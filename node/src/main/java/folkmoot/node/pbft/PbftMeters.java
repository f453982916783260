package folkmoot.node.pbft;

import folkmoot.node.time.Clock;
import folkmoot.protocol.metrics.Counter;
import folkmoot.protocol.metrics.Distribution;
import folkmoot.protocol.metrics.Gauge;
import folkmoot.protocol.metrics.MeterFamily;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.monitor.Latencies;
import folkmoot.protocol.monitor.LatencyRecorder;
import folkmoot.protocol.pbft.Hash;
import folkmoot.protocol.pbft.LogRecord;
import folkmoot.protocol.pbft.Members;
import folkmoot.protocol.pbft.PbftMessage.Prepare;
import folkmoot.protocol.pbft.Signed;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The metrics of one replica. It learns what the replica does as its observer. */
public final class PbftMeters implements PbftObserver {
  private final Clock clock;
  private final Gauge viewGauge;
  private final Counter viewChanges;
  private final Counter batches;
  private final Counter operations;
  private final Counter stateTransfers;
  private final Distribution executionLatency;
  private final SortedMap<String, Counter> convictions = new TreeMap<>();
  private final SortedMap<String, Counter> invalidMessages = new TreeMap<>();

  /** When this replica has proposed the batches of its view that are not executed. */
  private final SortedMap<Long, Long> proposedNanos = new TreeMap<>();

  private final LatencyRecorder recentExecutions = new LatencyRecorder();
  private long view;
  private boolean hasEntered = true;
  private long executed;

  /**
   * @param members whose messages are judged
   */
  public PbftMeters(Meters meters, Clock clock, String group, Members members) {
    this.clock = clock;
    MeterFamily family = MeterFamily.of(meters, "folkmoot_pbft_", "group", group);
    viewGauge = family.gauge("view", "The view in which this replica is, or to which it goes.");
    viewChanges = family.counter("view_changes", "Views that this replica entered after view 0.");
    batches =
        family.counter("batches_executed", "Batches that this replica executed, also empty ones.");
    operations = family.counter("operations_executed", "Operations that this replica executed.");
    stateTransfers =
        family.counter("state_transfers", "States that this replica took over from other members.");
    executionLatency =
        family.seconds(
            "execution_latency",
            "Time from the proposal of a batch to its execution, at the primary.");
    for (String member : members.nodeIds()) {
      MeterFamily ofPeer = family.with("peer", member);
      convictions.put(
          member,
          ofPeer.counter(
              "convictions", "Proofs that a member proposed two batches for one number."));
      invalidMessages.put(
          member,
          ofPeer.counter(
              "invalid_messages", "Messages that a member signed and a correct one never sends."));
    }
  }

  @Override
  public void opened(
      String self, String storage, List<LogRecord> records, long sequence, boolean isWhole) {
    executed = sequence;
    // The gauge outlives the replica, and each epoch begins with view 0.
    viewGauge.set(view);
    for (LogRecord record : records) {
      if (record instanceof LogRecord.ViewLeft left) isIn(left.view(), false);
      if (record instanceof LogRecord.ViewEntered next) isIn(next.view(), true);
    }
  }

  /** The log is written anew now and then, with records that the replica has written before. */
  @Override
  public void written(String self, long write, List<LogRecord> records) {
    for (LogRecord record : records) {
      switch (record) {
        case LogRecord.ViewLeft left -> isIn(left.view(), false);
        case LogRecord.ViewEntered next -> {
          if (isIn(next.view(), true)) viewChanges.add(1);
        }
        case LogRecord.Accepted accepted -> accepted(self, accepted.proposal());
        case LogRecord.Stored _,
            LogRecord.Prepared _,
            LogRecord.Committed _,
            LogRecord.Stable _,
            LogRecord.EpochEntered _ -> {}
      }
    }
  }

  /**
   * @return true if that is news
   */
  private boolean isIn(long next, boolean enters) {
    if (next == view && enters == hasEntered) return false;
    view = next;
    hasEntered = enters;
    viewGauge.set(next);
    proposedNanos.clear();
    return true;
  }

  private void accepted(String self, Signed<Prepare> proposal) {
    long sequence = proposal.message().sequence();
    if (proposal.signer().equals(self) && sequence > executed)
      proposedNanos.putIfAbsent(sequence, clock.nanos());
  }

  @Override
  public void executed(String self, long sequence, Hash history) {
    batches.add(sequence - executed);
    executed = sequence;
    SortedMap<Long, Long> done = proposedNanos.headMap(sequence + 1);
    long now = clock.nanos();
    for (long proposed : done.values()) {
      executionLatency.record(now - proposed);
      recentExecutions.record(now - proposed, 1);
    }
    done.clear();
  }

  @Override
  public void answered(String self, int results) {
    operations.add(results);
  }

  @Override
  public void installed(String self, long sequence) {
    stateTransfers.add(1);
    executed = sequence;
    proposedNanos.headMap(sequence + 1).clear();
  }

  @Override
  public void convicted(String primary) {
    convictions.get(primary).add(1);
  }

  @Override
  public void refused(String signer) {
    Counter ofMember = invalidMessages.get(signer);
    if (ofMember != null) ofMember.add(1);
  }

  @Override
  public Latencies takeLatencies() {
    return recentExecutions.take();
  }
}
