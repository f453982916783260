package folkmoot.node.simulation;

import folkmoot.protocol.pbft.Certificate;
import folkmoot.protocol.pbft.Hash;
import folkmoot.protocol.pbft.LogRecord;
import folkmoot.protocol.pbft.PbftMessage.Commit;
import folkmoot.protocol.pbft.PbftMessage.Prepare;
import folkmoot.protocol.pbft.PbftMessage.ViewChange;
import folkmoot.protocol.pbft.Signed;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** What a member of a PBFT group has written to its log, and what of that is durable. */
final class PbftMemberLog {
  private record Pending(long write, LogRecord record) {}

  private final Deque<Pending> pending = new ArrayDeque<>();

  /** The records that the member has found at its start, or has made durable since. */
  private final List<LogRecord> durable = new ArrayList<>();

  private final Set<Prepare> accepted = new HashSet<>();
  private final Set<Prepare> prepared = new HashSet<>();
  private final Set<Long> committed = new HashSet<>();
  private final Set<Long> left = new HashSet<>();
  private final Set<Long> entered = new HashSet<>();
  private final SortedMap<Long, Long> highest = new TreeMap<>();
  private final Map<Hash, byte[]> batches = new HashMap<>();
  private long view;
  private boolean isEntered = true;
  private long stable;
  private long knownStable;

  void written(long write, LogRecord record) {
    pending.add(new Pending(write, record));
    switch (record) {
      case LogRecord.ViewLeft next -> {
        view = next.view();
        isEntered = false;
      }
      case LogRecord.ViewEntered next -> {
        view = next.view();
        isEntered = true;
      }
      case LogRecord.Stable next ->
          knownStable = Math.max(knownStable, next.proof().message().sequence());
      case LogRecord.Accepted _,
          LogRecord.Stored _,
          LogRecord.Prepared _,
          LogRecord.Committed _,
          LogRecord.EpochEntered _ -> {}
    }
  }

  void durable(long write) {
    while (!pending.isEmpty() && pending.peek().write() <= write) keep(pending.poll().record());
  }

  Optional<LogRecord> firstLost(ReopenedPbftLog found) {
    return durable.stream().filter(record -> !found.covers(record)).findFirst();
  }

  private void keep(LogRecord record) {
    durable.add(record);
    accepted.addAll(proposalsOf(record));
    switch (record) {
      case LogRecord.Prepared next -> {
        Prepare message = next.proof().message();
        prepared.add(message);
        highest.merge(message.sequence(), message.view(), Math::max);
      }
      case LogRecord.Committed next -> committed.add(next.proof().message().sequence());
      case LogRecord.ViewLeft next -> left.add(next.view());
      case LogRecord.ViewEntered next -> entered.add(next.view());
      case LogRecord.Stable next -> stable = Math.max(stable, next.proof().message().sequence());
      case LogRecord.Accepted _, LogRecord.Stored _, LogRecord.EpochEntered _ -> {}
    }
  }

  /** Another life begins: what was not durable is lost, but for what the member has found. */
  void opened(List<LogRecord> records, long sequence) {
    pending.clear();
    durable.clear();
    view = 0;
    isEntered = true;
    for (LogRecord record : records) written(0, record);
    durable(0);
    installed(sequence);
  }

  void stored(LogRecord.Stored stored) {
    batches.put(stored.digest(), stored.batch());
  }

  void installed(long sequence) {
    committed.add(sequence);
  }

  Optional<byte[]> batch(long sequence, Hash digest) {
    return Optional.ofNullable(batches.get(digest));
  }

  long view() {
    return view;
  }

  /** Whether the member has accepted it before, and writes it again for a shorter log. */
  boolean isKnown(Prepare proposal) {
    return accepted.contains(proposal)
        || pending.stream()
            .flatMap(each -> proposalsOf(each.record()).stream())
            .anyMatch(proposal::equals);
  }

  /** A member accepts the proposals of a NEW-VIEW by entering its view. */
  private static List<Prepare> proposalsOf(LogRecord record) {
    if (record instanceof LogRecord.Accepted next) return List.of(next.proposal().message());
    if (!(record instanceof LogRecord.ViewEntered next) || next.newView().isEmpty())
      return List.of();
    return next.newView().get().message().prepares().stream().map(Signed::message).toList();
  }

  /** The latest checkpoint that the member knows to be stable. */
  long knownStable() {
    return knownStable;
  }

  boolean isIn(long of) {
    return view == of && isEntered;
  }

  boolean hasEntered(long of) {
    return entered.contains(of);
  }

  boolean hasLeftFor(long next) {
    return left.contains(next);
  }

  boolean hasAccepted(Prepare prepare) {
    return accepted.contains(prepare);
  }

  boolean hasPrepared(Commit commit) {
    return prepared.contains(new Prepare(commit.view(), commit.sequence(), commit.digest()));
  }

  boolean hasCommitted(long sequence) {
    return committed.contains(sequence);
  }

  /** Whether it has for each number the proof with the highest view that is on the disk. */
  boolean hasShown(ViewChange change) {
    Map<Long, Long> shown = new HashMap<>();
    for (Certificate<Prepare> proof : change.prepared())
      shown.put(proof.message().sequence(), proof.message().view());
    long from = Math.max(stable, change.stableSequence()) + 1;
    return highest.tailMap(from).entrySet().stream()
        .allMatch(each -> shown.getOrDefault(each.getKey(), -1L) >= each.getValue());
  }
}
