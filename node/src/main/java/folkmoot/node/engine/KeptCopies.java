package folkmoot.node.engine;

import folkmoot.node.store.DiskBudget;
import folkmoot.node.store.Inheritance;
import folkmoot.node.store.StateStore;
import folkmoot.node.store.StateStores;
import folkmoot.node.store.StoreFailedException;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.raft.KeptHistory;
import folkmoot.protocol.raft.LogPosition;
import folkmoot.protocol.raft.LogTerms;
import folkmoot.protocol.split.Ancestor;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;

/** Finds the states and logs that a running node has of the former partitions of a keyspace. */
final class KeptCopies implements Inheritance.Copies {

  /** Holds what it takes long to learn of a state, since that must be opened. */
  record State(LogPosition end, long bytes, DiskBudget.Room room) {
    static final State NONE = new State(new LogPosition(0, 0), 0, DiskBudget.unlimited());
  }

  private final StateStores stores;
  private final Set<String> states;
  private final SortedMap<String, Optional<LogTerms>> logs;
  private final Map<String, State> known;

  /**
   * @param states the storage names of all states on the disk
   * @param logs by their storage names; a damaged one has no terms
   * @param known remembers the states of groups, for as long as they do not change
   */
  KeptCopies(
      StateStores stores,
      Set<String> states,
      SortedMap<String, Optional<LogTerms>> logs,
      Map<String, State> known) {
    this.known = known;
    this.stores = stores;
    this.states = states;
    this.logs = logs;
  }

  /** The catalog no longer says in which revision this node has got its copy. */
  String storageOf(String group) {
    return Keyspace.latestStorage(group, Stream.concat(states.stream(), logs.keySet().stream()))
        .orElse(group);
  }

  /** Returns the log of a group, or nothing if it is damaged. */
  Optional<LogTerms> logOf(String group) {
    return logs.getOrDefault(storageOf(group), Optional.of(LogTerms.EMPTY));
  }

  /** A state that cannot be opened counts, so that no older one takes its place. */
  @Override
  public boolean hasState(String group) {
    try {
      return stateOf(group).end().index() > 0;
    } catch (StoreFailedException failed) {
      if (!failed.isForDamage() && !failed.isForWantOfRoom()) throw failed;
      return true;
    }
  }

  private State stateOf(String group) {
    if (!states.contains(storageOf(group))) return State.NONE;
    return known.computeIfAbsent(
        group,
        first -> {
          try (StateStore store = open(group)) {
            return new State(
                new LogPosition(store.appliedTerm(), store.appliedIndex()),
                store.storedBytes(),
                store.room());
          }
        });
  }

  @Override
  public StateStore open(String group) {
    StateStore store = stores.open(storageOf(group));
    try {
      if (store.isRebuilding())
        throw StoreFailedException.forDamage("the state of " + group + " was put aside", null);
      if (store.staged().filter(end -> end.index() > store.appliedIndex()).isPresent())
        store.install();
      return store;
    } catch (RuntimeException failed) {
      store.close();
      throw failed;
    }
  }

  /** Returns the ancestors from the latest one with a state on, or all if none has one. */
  List<Ancestor> needed(List<Ancestor> oldestFirst) {
    int first = oldestFirst.size() - 1;
    while (first > 0 && !hasState(oldestFirst.get(first).group())) first--;
    return oldestFirst.subList(first, oldestFirst.size());
  }

  /** Returns how far the {@linkplain #needed needed} ancestors go, unless one is damaged. */
  Optional<KeptHistory> historyOf(List<Ancestor> needed) {
    State state;
    try {
      state = stateOf(needed.getFirst().group());
    } catch (StoreFailedException failed) {
      return failed.isForWantOfRoom()
          ? Optional.of(new KeptHistory(State.NONE.end(), false))
          : Optional.empty();
    }
    LogPosition start = state.end();
    Optional<LogPosition> beforeGap = Optional.empty();
    for (Ancestor ancestor : needed) {
      LogTerms log = logOf(ancestor.group()).orElse(null);
      if (log == null || log.base().index() > start.index()) return Optional.empty();
      LogPosition end = log.has(start) ? log.end() : start;
      start = new LogPosition(ancestor.seal().term(), ancestor.seal().index());
      if (beforeGap.isEmpty() && end.index() < start.index()) beforeGap = Optional.of(end);
    }
    return Optional.of(new KeptHistory(beforeGap.orElse(start), state.room().fits(state.bytes())));
  }
}
