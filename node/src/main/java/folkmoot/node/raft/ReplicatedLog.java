package folkmoot.node.raft;

import folkmoot.protocol.Invariants;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.raft.LogPosition;
import folkmoot.protocol.raft.RevealRule.Revealed;
import folkmoot.protocol.store.StoreCommandCodec;
import folkmoot.protocol.watch.HistoryBounds;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Keeps the commit index, refuses to truncate committed entries, and has committed entries applied
 * (Raft §5.3). {@link DurableLog} knows which part of the log is on disk.
 */
final class ReplicatedLog {
  /** A busy follower applies at most one batch in this time, unless it is read. */
  private static final Duration APPLY_INTERVAL = Duration.ofMillis(40);

  /** More entries than these are worth a batch before the next sweep. */
  private static final int FEW_ENTRIES = 32;

  private final Replica replica;
  private final Applier applier;
  private final WriteLoad load;
  private final LogGrowth growth;
  private long commitIndex;
  private long appendedNanos;
  private boolean wasBusy;
  private boolean awaitsSweep;

  ReplicatedLog(Replica replica, Applier applier, WriteLoad load, long commitIndex) {
    this.load = load;
    this.appendedNanos = replica.clock().nanos();
    this.growth = new LogGrowth(appendedNanos, replica.logMillis());
    this.replica = replica;
    this.applier = applier;
    this.commitIndex = commitIndex;
  }

  long commitIndex() {
    return commitIndex;
  }

  WriteLoad load() {
    return load;
  }

  LogGrowth growth() {
    return growth;
  }

  /** Changes the log in memory and hands the change to the disk. */
  void append(long truncateFrom, List<LogEntry> entries) {
    Invariants.check(
        truncateFrom == 0 || truncateFrom > commitIndex,
        "the leader has all committed entries (it would replace those from %s on, and %s is"
            + " committed here; another node may run on an old copy of its data folder)",
        truncateFrom,
        commitIndex);
    long now = replica.clock().nanos();
    load.appended(calls(entries), now);
    boolean hasMany = areSmall(entries) ? load.isSteady(now) : load.isBusy(now);
    wasBusy = hasMany && (hasAppendedRecently(now) || isCrowded());
    appendedNanos = now;
    growth.appended(now, entries);
    replica.log().append(truncateFrom, entries);
    if (replica.configurations().appended(truncateFrom, entries)) configurationChanged();
  }

  /** Large entries share little by a batch, and would only stay longer in the heap. */
  private static boolean areSmall(List<LogEntry> entries) {
    for (LogEntry entry : entries)
      if (entry.encodedBytes() >= HistoryBounds.LARGE_VALUE_BYTES) return false;
    return true;
  }

  private static int calls(List<LogEntry> entries) {
    int calls = 0;
    for (LogEntry entry : entries)
      calls += entry.kind() == LogEntry.Kind.COMMAND ? StoreCommandCodec.calls(entry.command()) : 1;
    return calls;
  }

  /** A configuration counts from its append, so the role follows it at once. */
  void configurationChanged() {
    if (replica.configurations().isKnown())
      replica.observer().configured(replica.self(), replica.configuration());
    replica.role().onMembers();
  }

  /** Begins the log after a snapshot, which is further than what is committed here. */
  void begin(LogPosition snapshot) {
    if (!replica.log().terms().has(snapshot)) {
      // A candidate or a leader would go on counting by the log that is dropped here.
      if (!(replica.role() instanceof Follower)) replica.transitions().follower(Optional.empty());
      replica.configurations().clear();
    }
    growth.installed(replica.clock().nanos(), commitIndex + 1, replica.logMillis());
    applier.suspend();
    replica.log().begin(snapshot, commitIndex);
    commitIndex = snapshot.index();
  }

  /** Holds the log to be committed up to here, and applies it. */
  void commit(long index) {
    if (index > commitIndex) {
      commitIndex = index;
      replica.stats().committedTo(index);
      replica.observer().committed(replica.self(), commitIndex, replica.log().durableIndex());
    }
    apply();
  }

  /**
   * Another replica knows this entry to be committed. Its term is stored here first, since the
   * leader of an earlier term may lack the entry, and would overwrite it (Raft Figure 8).
   */
  void committedElsewhere(LogPosition entry) {
    replica.log().whenDurable(Revealed.TERM, () -> commitIfHere(entry));
  }

  private void commitIfHere(LogPosition entry) {
    if (!(replica.role() instanceof Leader)
        && replica.rules().rebuild().isCommitted(replica.log().terms(), entry))
      commit(entry.index());
  }

  /** Applies what is committed: at once if somebody waits for it, else in time. */
  void apply() {
    if (!applier.hasNext(commitIndex)) return;
    boolean isAwaited =
        !(replica.role() instanceof Follower)
            || replica.reads().size() + replica.pending().size() > 0;
    boolean isUrgent = isAwaited || applier.isCatchingUp();
    if (!isUrgent
        && commitIndex - applier.appliedIndex() < FEW_ENTRIES
        && replica.role().appliesAtSweeps()) awaitsSweep = true;
    else if (isUrgent || !isBusy() || (replica.role().isInUse() && !isFlooded())) applyNow();
    else applySoon();
  }

  void applyPostponed() {
    if (awaitsSweep) applyNow();
  }

  void applyNow() {
    awaitsSweep = false;
    applier.pump(commitIndex);
    if (applier.waitsForRoom()) applySoon();
  }

  private void applySoon() {
    if (replica.timers().isTimerActive(Replica.Timer.APPLY)) return;
    replica
        .timers()
        .startSingleTimer(Replica.Timer.APPLY, new RaftReplica.ApplyDue(), APPLY_INTERVAL);
  }

  /** Returns true if the node gets many writes, and this group will probably get more soon. */
  boolean isBusy() {
    return wasBusy && hasAppendedRecently(replica.clock().nanos());
  }

  /** Returns true if batches matter more than the delay at followers that are read or watched. */
  boolean isFlooded() {
    return load.isFlooded(replica.timeouts().replicas(), replica.clock().nanos());
  }

  /** Returns true if the node gets many writes, and has many groups. */
  boolean isCrowded() {
    return load.isCrowded(replica.timeouts().replicas(), replica.clock().nanos());
  }

  boolean hasSeveralGroups() {
    return load.areSeveral(replica.timeouts().replicas());
  }

  /** See {@link WriteLoad}. */
  boolean isLoaded() {
    return load.isLoaded(replica.timeouts().replicas(), replica.clock().nanos());
  }

  private boolean hasAppendedRecently(long now) {
    return now - appendedNanos < WriteLoad.WINDOW.toNanos();
  }
}
