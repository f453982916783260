package folkmoot.node.pbft;

import folkmoot.protocol.pbft.Certificate;
import folkmoot.protocol.pbft.CertificateRule;
import folkmoot.protocol.pbft.Hash;
import folkmoot.protocol.pbft.LogRecord;
import folkmoot.protocol.pbft.PbftMessage.Checkpoint;
import folkmoot.protocol.pbft.PbftMessage.Commit;
import folkmoot.protocol.pbft.PbftMessage.NewView;
import folkmoot.protocol.pbft.PbftMessage.Prepare;
import folkmoot.protocol.pbft.Signed;
import folkmoot.protocol.pbft.StopSign;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Holds the content of a replica's log: its view, the batches that it has accepted, and its proofs.
 * It changes only by {@link #apply}, while the replica runs and when the log is read again, so a
 * restarted replica knows exactly what it knew before.
 */
final class Promises {
  /** About so much heap is taken by the proof that a batch is committed. */
  private static final int PROOF_BYTES = 512;

  private final CertificateRule rule;
  private long epoch;
  private long view;
  private boolean entered = true;

  /** False for a log without any record about views: that of a new group. */
  private boolean hasView;

  private Optional<Signed<NewView>> newView = Optional.empty();
  private Optional<Certificate<Checkpoint>> stable = Optional.empty();

  /** Of the present view. */
  private final TreeMap<Long, Signed<Prepare>> accepted = new TreeMap<>();

  private final TreeMap<Long, Certificate<Prepare>> prepared = new TreeMap<>();
  private final TreeMap<Long, Certificate<Commit>> committed = new TreeMap<>();

  /** Of any view: another member may have a proof and not the batch. */
  private final TreeMap<Long, SortedMap<Hash, byte[]>> batches = new TreeMap<>();

  private long batchBytes;

  Promises(CertificateRule rule) {
    this.rule = rule;
  }

  void apply(LogRecord record) {
    switch (record) {
      case LogRecord.EpochEntered next -> {
        if (next.epoch() != epoch) enter(next.epoch());
      }
      case LogRecord.ViewLeft left -> change(left.view(), false, Optional.empty());
      case LogRecord.ViewEntered next -> {
        change(next.view(), true, next.newView());
        next.newView().ifPresent(begun -> begun.message().prepares().forEach(this::accept));
      }
      case LogRecord.Accepted next -> accept(next.proposal());
      case LogRecord.Stored stored -> {
        SortedMap<Hash, byte[]> known =
            batches.computeIfAbsent(stored.sequence(), first -> new TreeMap<>());
        if (known.putIfAbsent(stored.digest(), stored.batch()) == null)
          batchBytes += stored.batch().length;
      }
      case LogRecord.Prepared next ->
          prepared.merge(next.proof().message().sequence(), next.proof(), rule::keep);
      case LogRecord.Committed next ->
          committed.putIfAbsent(next.proof().message().sequence(), next.proof());
      case LogRecord.Stable next -> {
        stable = Optional.of(next.proof());
        accepted.headMap(stable(), true).clear();
        prepared.headMap(stable(), true).clear();
      }
    }
  }

  private void enter(long next) {
    epoch = next;
    change(0, true, Optional.empty());
    hasView = false;
    stable = Optional.empty();
    prepared.clear();
    committed.clear();
    batches.clear();
    batchBytes = 0;
  }

  private void change(long next, boolean enters, Optional<Signed<NewView>> begun) {
    view = next;
    entered = enters;
    hasView = true;
    newView = begun;
    accepted.clear();
    if (!rule.outlivesView()) prepared.clear();
  }

  private void accept(Signed<Prepare> proposal) {
    if (proposal.message().sequence() > stable())
      accepted.put(proposal.message().sequence(), proposal);
  }

  /** The view in which the replica is, or to which it goes. */
  long view() {
    return view;
  }

  /** False while the replica waits for the NEW-VIEW. */
  boolean entered() {
    return entered;
  }

  long epoch() {
    return epoch;
  }

  boolean hasView() {
    return hasView;
  }

  /** The message that began the present view. */
  Optional<Signed<NewView>> newView() {
    return newView;
  }

  /** The number of the latest stable checkpoint: the low watermark. */
  long stable() {
    return stable.map(proof -> proof.message().sequence()).orElse(0L);
  }

  Optional<Certificate<Checkpoint>> stableProof() {
    return stable;
  }

  /** The proposal that the replica has accepted for a number in the present view. */
  Optional<Signed<Prepare>> accepted(long sequence) {
    return Optional.ofNullable(accepted.get(sequence));
  }

  /** All that it has accepted in the present view, in the order of the numbers. */
  List<Signed<Prepare>> accepted() {
    return List.copyOf(accepted.values());
  }

  Optional<Certificate<Prepare>> prepared(long sequence) {
    return Optional.ofNullable(prepared.get(sequence));
  }

  List<Certificate<Prepare>> prepared() {
    return List.copyOf(prepared.values());
  }

  Optional<Certificate<Commit>> committed(long sequence) {
    return Optional.ofNullable(committed.get(sequence));
  }

  /** The last number for which the replica has accepted a batch in its view. */
  long lastAccepted() {
    return accepted.isEmpty() ? stable() : accepted.lastKey();
  }

  /** The last number for which the replica has the proof of a commit, or 0. */
  long lastCommitted() {
    return committed.isEmpty() ? 0 : committed.lastKey();
  }

  /** The bytes of a batch; the null batch has none. */
  Optional<byte[]> batch(long sequence, Hash digest) {
    if (digest.equals(StopSign.DIGEST)) return Optional.of(StopSign.bytes());
    SortedMap<Hash, byte[]> known = batches.get(sequence);
    return known == null ? Optional.empty() : Optional.ofNullable(known.get(digest));
  }

  /** The same for whoever knows the digest alone. */
  Optional<byte[]> batch(Hash digest) {
    return batches.values().stream()
        .map(known -> known.get(digest))
        .filter(Objects::nonNull)
        .findFirst();
  }

  /**
   * Forgets committed batches that the replica does not need itself.
   *
   * @param through all up to this number go
   * @param notNeeded those up to this one go, the oldest first, until {@code mostBytes} are left
   */
  void forget(long through, long notNeeded, long mostBytes) {
    long bytes = 0;
    long last = through;
    for (long sequence = notNeeded; sequence > through; sequence--) {
      for (byte[] batch : batches.getOrDefault(sequence, new TreeMap<>()).values())
        bytes += batch.length;
      if (bytes <= mostBytes) continue;
      last = sequence;
      break;
    }
    committed.headMap(last, true).clear();
    SortedMap<Long, SortedMap<Hash, byte[]>> gone = batches.headMap(last, true);
    gone.values().forEach(known -> known.values().forEach(batch -> batchBytes -= batch.length));
    gone.clear();
  }

  /** Returns the size of all that the window of the protocol does not limit. */
  long bytes() {
    return batchBytes + (long) PROOF_BYTES * committed.size();
  }

  /** Returns the lowest number of which a batch, or the proof of its commit, is kept. */
  long firstKept() {
    return Math.min(
        batches.isEmpty() ? Long.MAX_VALUE : batches.firstKey(),
        committed.isEmpty() ? Long.MAX_VALUE : committed.firstKey());
  }

  /** Returns the highest such number, or 0. */
  long lastKept() {
    return Math.max(batches.isEmpty() ? 0 : batches.lastKey(), lastCommitted());
  }

  /** Records that say all of this again, in an order in which they can be applied. */
  List<LogRecord> records() {
    List<LogRecord> records = new ArrayList<>();
    if (epoch > 0) records.add(new LogRecord.EpochEntered(epoch));
    stable.ifPresent(proof -> records.add(new LogRecord.Stable(proof)));
    if (hasView)
      records.add(
          entered ? new LogRecord.ViewEntered(view, newView) : new LogRecord.ViewLeft(view));
    batches.forEach((sequence, known) ->
        known.forEach(
            (digest, batch) -> records.add(new LogRecord.Stored(sequence, digest, batch))));
    accepted.values().forEach(proposal -> records.add(new LogRecord.Accepted(proposal)));
    prepared.values().forEach(proof -> records.add(new LogRecord.Prepared(proof)));
    committed.values().forEach(proof -> records.add(new LogRecord.Committed(proof)));
    return records;
  }
}
