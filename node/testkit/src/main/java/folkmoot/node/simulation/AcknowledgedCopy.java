package folkmoot.node.simulation;

import folkmoot.node.journal.Journal;
import folkmoot.node.raft.ReplicaObserver;
import folkmoot.node.store.AppliedPoint;
import folkmoot.node.store.MissingLoadException;
import folkmoot.node.store.SortedMapStateStore;
import folkmoot.node.store.SortedMapStateStore.Medium;
import folkmoot.node.store.StateStore;
import folkmoot.protocol.raft.HardState;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.raft.LogPosition;
import folkmoot.protocol.raft.LogTerms;
import folkmoot.protocol.raft.Voter;
import folkmoot.protocol.split.Seal;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Remembers a state of one replica and all entries that follow it, whatever its node deletes. */
final class AcknowledgedCopy implements ReplicaObserver {
  private final Supplier<Medium> medium;
  private final Map<LogPosition, LogEntry> written = new HashMap<>();
  private final Deque<Journal.Write> outstanding = new ArrayDeque<>();

  /** Has the term of the entry that was last written at each index. */
  private final NavigableMap<Long, Long> terms = new TreeMap<>();

  private Medium state = new Medium();
  private long durableIndex;

  AcknowledgedCopy(Supplier<Medium> medium) {
    this.medium = medium;
  }

  /** The entries go on from this state. */
  void startAt(Medium copy) {
    state = copy;
  }

  long stateIndex() {
    return state.flushedIndex();
  }

  @Override
  public void opened(Voter self, HardState hardState, LogTerms log, long appliedIndex) {
    startAt(medium.get().copyOfFlushed());
    outstanding.clear();
    terms.clear();
    for (long index = log.base().index() + 1; index <= log.lastIndex(); index++)
      terms.put(index, log.termAt(index));
    durableIndex = log.lastIndex();
  }

  @Override
  public void installed(Voter self, LogPosition snapshot) {
    startAt(medium.get().copyOfFlushed());
  }

  @Override
  public void written(Voter self, Journal.Write write) {
    outstanding.add(write);
    write
        .base()
        .filter(base -> terms.getOrDefault(base.index(), 0L) != base.term())
        .ifPresent(base -> truncate(base.index() + 1));
    if (write.truncateFrom() > 0) truncate(write.truncateFrom());
    for (LogEntry entry : write.entries()) {
      written.put(new LogPosition(entry.term(), entry.index()), entry);
      terms.put(entry.index(), entry.term());
    }
  }

  private void truncate(long from) {
    terms.tailMap(from).clear();
    durableIndex = Math.min(durableIndex, from - 1);
  }

  @Override
  public void persisted(Voter self, long sequence) {
    while (!outstanding.isEmpty() && outstanding.peek().sequence() <= sequence)
      for (LogEntry entry : outstanding.poll().entries())
        if (terms.getOrDefault(entry.index(), 0L) == entry.term()) durableIndex = entry.index();
  }

  /** Returns the last durable entry that may belong to the log which ends with this seal. */
  long lastIndex(Seal seal) {
    long index = Math.min(stateIndex(), seal.index());
    while (index < Math.min(durableIndex, seal.index())) {
      long term = terms.getOrDefault(index + 1, Long.MAX_VALUE);
      if (term > seal.term() || (index + 1 == seal.index() && term < seal.term())) break;
      index++;
    }
    return index;
  }

  /**
   * Returns the state after an entry, unless it has not seen all that this takes.
   *
   * @param termStarts choose among the entries that were written at one index
   */
  Optional<StateStore> replay(long through, List<AppliedPoint> termStarts, long versionBase) {
    StateStore store = SortedMapStateStore.open(state.copyOfFlushed());
    store.startVersionsAt(versionBase);
    for (long index = stateIndex() + 1; index <= through; index++) {
      LogEntry last = written.get(new LogPosition(terms.getOrDefault(index, 0L), index));
      LogEntry entry =
          written.getOrDefault(new LogPosition(termAt(termStarts, index), index), last);
      if (entry == null) return Optional.empty();
      try {
        store.apply(List.of(StateStore.Change.of(entry)));
      } catch (MissingLoadException besideTheLog) {
        return Optional.empty();
      }
    }
    return Optional.of(store);
  }

  static long termAt(List<AppliedPoint> termStarts, long index) {
    long term = 0;
    for (AppliedPoint start : termStarts) if (start.index() <= index) term = start.term();
    return term;
  }
}
