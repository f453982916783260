package folkmoot.node.simulation;

import folkmoot.node.simulation.machine.ViolationLog;
import folkmoot.node.store.StateStore;
import folkmoot.protocol.pbft.Epoch;
import folkmoot.protocol.pbft.Exchange;
import folkmoot.protocol.pbft.Hash;
import folkmoot.protocol.pbft.LogRecord;
import folkmoot.protocol.pbft.PbftMessage;
import folkmoot.protocol.pbft.StopSign;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Checks what must be true across the epochs of a PBFT group: they form one history, and each one
 * hands its last state to the next. Each epoch has {@link PbftInvariants} of its own.
 */
final class PbftEpochs {
  private final ViolationLog log;
  private final SortedSet<String> liars;
  private final Function<String, Optional<StateStore>> stores;
  private final TreeMap<Long, PbftInvariants> epochs = new TreeMap<>();
  private final SortedMap<Long, Hash> histories = new TreeMap<>();
  private final SortedMap<String, Long> executed = new TreeMap<>();
  private final SortedMap<String, Long> mostExecuted = new TreeMap<>();

  /** The latest epoch in which each node has voted. */
  private final SortedMap<String, Long> votedIn = new TreeMap<>();

  /** The number of the first stop sign of each epoch. */
  private final TreeMap<Long, Long> stops = new TreeMap<>();

  /** The correct nodes that have stored the last state, by the epochs that are to end. */
  private final SortedMap<Long, SortedSet<String>> stored = new TreeMap<>();

  private Consumer<String> onView = member -> {};

  /**
   * @param stores returns the state of a node that runs
   */
  PbftEpochs(
      ViolationLog log, SortedSet<String> liars, Function<String, Optional<StateStore>> stores) {
    this.log = log;
    this.liars = liars;
    this.stores = stores;
  }

  PbftInvariants of(Epoch epoch) {
    return epochs.computeIfAbsent(
        epoch.number(), first -> new PbftInvariants(log, epoch, new TreeSet<>(liars), this));
  }

  /** Somebody wants to know when a correct member leaves or enters a view. */
  void onView(Consumer<String> listener) {
    onView = listener;
  }

  boolean lies(String nodeId) {
    return liars.contains(nodeId);
  }

  void changedView(String member) {
    onView.accept(member);
  }

  /** A node has forgotten its promises of all epochs so far. */
  void lostDisk(String nodeId) {
    epochs.values().forEach(each -> each.excuse(nodeId));
  }

  // ---- what correct copies do

  void executed(Epoch epoch, String self, long sequence, Hash history) {
    if (liars.contains(self)) return;
    executed.put(self, sequence);
    mostExecuted.merge(self, sequence, Math::max);
    agrees(self, sequence, history);
    boolean isLatest = epoch.number() == epochs.lastKey();
    log.check(
        !isLatest || sequence < stops.getOrDefault(epoch.number(), Long.MAX_VALUE),
        "stop: %s executes batch %s after the end of its epoch",
        self,
        sequence);
  }

  void agrees(String self, long sequence, Hash history) {
    Hash known = histories.putIfAbsent(sequence, history);
    log.check(
        known == null || known.equals(history),
        "agreement: up to batch %s, %s has history %s and another member %s",
        sequence,
        self,
        history,
        known);
  }

  void written(Epoch epoch, String self, LogRecord record) {
    if (record instanceof LogRecord.Accepted accepted) {
      PbftMessage.Prepare proposal = accepted.proposal().message();
      log.check(
          !proposal.digest().equals(StopSign.DIGEST) || stored.containsKey(epoch.number()),
          "stop: %s accepts a stop sign that the catalog has not asked for",
          self);
      log.check(
          proposal.sequence() > lastBefore(epoch),
          "epoch: %s accepts %s, whose number an earlier epoch has used",
          self,
          proposal);
    } else if (record instanceof LogRecord.Committed committed) {
      PbftMessage.Commit commit = committed.proof().message();
      if (commit.digest().equals(StopSign.DIGEST))
        stops.merge(epoch.number(), commit.sequence(), Math::min);
    }
  }

  private long lastBefore(Epoch epoch) {
    return Optional.ofNullable(stops.lowerEntry(epoch.number()))
        .map(stop -> stop.getValue() - 1)
        .orElse(0L);
  }

  void sent(Epoch epoch, String self, PbftMessage message) {
    if (message instanceof PbftMessage.Prepare
        || message instanceof PbftMessage.Checkpoint
        || message instanceof PbftMessage.ViewChange) {
      log.check(
          epoch.members().contains(self), "epoch: %s is no member, and sends %s", self, message);
      long latest = votedIn.merge(self, epoch.number(), Math::max);
      log.check(
          latest == epoch.number(),
          "epoch: %s votes in epoch %s after %s",
          self,
          epoch.number(),
          latest);
    } else if (message instanceof PbftMessage.Stopped && stored.get(epoch.number()).add(self)) {
      StateStore store = stores.apply(self).orElseThrow();
      log.check(
          store.flushedIndex() == store.appliedIndex()
              && store.lastBatch().sequence() == stops.get(epoch.number()) - 1,
          "durability: %s sends STOPPED and has not flushed the last state",
          self);
    }
  }

  // ---- what the catalog does

  /** The catalog decides that an epoch ends. */
  void decided(Epoch epoch, Exchange exchange) {
    stored.put(epoch.number(), new TreeSet<>());
    String joining = exchange.joining().orElseThrow();
    log.check(
        liars.contains(joining)
            || exchange.lost().contains(joining)
            || mostExecuted.getOrDefault(joining, 0L) >= lastBefore(epoch),
        "exchange: the group stops for %s, which has not caught up",
        joining);
  }

  /** The catalog names the next members. */
  void ended(Epoch epoch, Epoch next) {
    SortedSet<String> lacking = new TreeSet<>(next.members().nodeIds());
    lacking.removeAll(stored.get(epoch.number()));
    lacking.removeIf(each -> !of(epoch).isCorrect(each));
    log.check(
        lacking.size() <= next.members().faulty(),
        "exchange: epoch %s begins, and %s lack the last state",
        next.number(),
        lacking);
  }

  // ---- what came of it

  int convictions() {
    return epochs.values().stream().mapToInt(PbftInvariants::convictions).sum();
  }

  /** Returns how many views have followed the first ones of their epochs. */
  long viewChanges() {
    return epochs.values().stream().mapToLong(PbftInvariants::highestView).sum();
  }

  /** Returns the number of the last batch of a node; -1 if it never had a copy. */
  long executedBy(String nodeId) {
    return executed.getOrDefault(nodeId, -1L);
  }
}
