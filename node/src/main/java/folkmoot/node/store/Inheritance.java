package folkmoot.node.store;

import folkmoot.protocol.Internal;
import folkmoot.protocol.catalog.Ancestry;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.hold.Branch;
import folkmoot.protocol.hold.Decision;
import folkmoot.protocol.hold.HoldRef;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.raft.LogPosition;
import folkmoot.protocol.split.Ancestor;
import folkmoot.protocol.split.Division;
import folkmoot.protocol.split.SplitCommand;
import folkmoot.protocol.split.SplitRule;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Makes the states of partitions from the copies of their ancestors, on a disk that has missed
 * splits. A recovery and the backup of a data folder both use it, one short step at a time.
 *
 * <p>It takes one layout after the other. It first applies the log of each copy to its state, at
 * most up to the seal. Then it divides the parents, and so stages their children as a split would
 * have. A child that was split again goes on with its own log in the next layout.
 *
 * <p>A parent that lacks its last entries first gets an {@link EarlySeal}.
 *
 * <p>Each step may be repeated after a crash. The caller runs no replica of these groups meanwhile.
 */
@Internal
public final class Inheritance implements AutoCloseable {

  /** Finds the copies on a disk by their groups. */
  public interface Copies {
    boolean hasState(String group);

    /** Opens a state, which may be empty. One that is staged is installed first. */
    StateStore open(String group);
  }

  /** Names the entries that a step needs: the next ones in the log of a group. */
  public record Wanted(String group, LogPosition after) {}

  private sealed interface Task {
    Ancestor copy();
  }

  /** Only the copy of a first partition may begin without a state. */
  private record Replay(Ancestor copy, boolean mayBeEmpty) implements Task {}

  private record Divide(
      Ancestor copy, List<Ancestor> layout, SplitCommand sealing, List<String> children)
      implements Task {}

  private final Copies copies;
  private final SplitRule rule;
  private final long versionBase;
  private final Deque<Task> tasks = new ArrayDeque<>();
  private final Map<HoldRef, Branch> decided = new HashMap<>();
  private final Map<String, Long> ends = new HashMap<>();
  private final SortedMap<String, StoreFailedException> failures = new TreeMap<>();

  /** It belongs to the first task, and is null until that has begun. */
  private StateStore store;

  private Inheritance(Keyspace keyspace, Copies copies, SplitRule rule) {
    this.copies = copies;
    this.rule = rule;
    this.versionBase = keyspace.groups().getFirst().versionBase();
  }

  /** Plans to stage a state for each of these present groups that has none. */
  public static Inheritance of(
      Keyspace keyspace, Collection<String> heirs, Copies copies, SplitRule rule) {
    Inheritance all = new Inheritance(keyspace, copies, rule);
    Ancestry ancestry = new Ancestry(keyspace);
    List<List<Ancestor>> layouts = ancestry.layouts();
    List<String> lacking = heirs.stream().filter(heir -> !copies.hasState(heir)).toList();
    for (int layout = layouts.size() - 1; layout >= 0 && !lacking.isEmpty(); layout--)
      lacking = all.plan(ancestry, layouts.get(layout), lacking, layout == 0);
    return all;
  }

  /** Plans only to apply the log of an ancestor to its state, which that log must continue. */
  public static Inheritance replaying(
      Keyspace keyspace, Ancestor copy, Copies copies, SplitRule rule) {
    Inheritance one = new Inheritance(keyspace, copies, rule);
    one.tasks.add(new Replay(copy, true));
    return one;
  }

  /** Puts the tasks of a layout before all others, and returns the parents that lack a state. */
  private List<String> plan(
      Ancestry ancestry, List<Ancestor> layout, List<String> lacking, boolean isFirst) {
    List<Divide> parents =
        layout.stream()
            .map(parent -> {
              SplitCommand sealing = ancestry.sealing(parent);
              return new Divide(
                  parent,
                  layout,
                  sealing,
                  sealing.childGroups().stream().filter(lacking::contains).toList());
            })
            .filter(parent -> !parent.children().isEmpty())
            .toList();
    parents.forEach(tasks::addFirst);
    List<String> groups = parents.stream().map(parent -> parent.copy().group()).toList();
    // The others may be the homes of open transactions.
    for (Ancestor copy : layout)
      if (groups.contains(copy.group()) || copies.hasState(copy.group()))
        tasks.addFirst(new Replay(copy, isFirst));
    return groups.stream().filter(group -> !copies.hasState(group)).toList();
  }

  public boolean isDone() {
    return tasks.isEmpty();
  }

  /** Returns the entries that the next step needs, if it needs any. */
  public Optional<Wanted> wanted() {
    return store != null && tasks.peek() instanceof Replay replay
        ? Optional.of(
            new Wanted(
                replay.copy().group(), new LogPosition(store.appliedTerm(), store.appliedIndex())))
        : Optional.empty();
  }

  /**
   * Takes the next step. If a copy fails, it goes on with the others.
   *
   * @param entries some of the {@linkplain #wanted wanted} ones, or none if the log has no more
   */
  public void advance(List<LogEntry> entries) {
    Task task = tasks.element();
    try {
      boolean hasEnded =
          switch (task) {
            case Replay replay -> store == null ? !open(replay) : replay(replay.copy(), entries);
            case Divide divide -> !ends.containsKey(divide.copy().group()) || divide(divide);
          };
      if (!hasEnded) return;
    } catch (StoreFailedException failed) {
      if (!failed.isForDamage() && !failed.isForWantOfRoom()) throw failed;
      failures.put(task.copy().group(), failed);
    }
    close();
    tasks.remove();
  }

  /** Returns false if the state is missing because an earlier layout has failed. */
  private boolean open(Replay replay) {
    open(replay.copy());
    return replay.mayBeEmpty() || store.appliedIndex() > 0;
  }

  private void open(Ancestor copy) {
    store = copies.open(copy.group());
    store.startVersionsAt(versionBase);
  }

  /** Applies entries, and returns true if no more can follow. */
  private boolean replay(Ancestor copy, List<LogEntry> entries) {
    if (!entries.isEmpty() && entries.stream().allMatch(entry -> applies(copy, entry)))
      return false;
    store.flush();
    ends.put(copy.group(), store.appliedIndex());
    for (Decision decision : store.holds().decisions())
      decision.others().forEach(hold -> decided.put(hold, decision.branch()));
    return true;
  }

  private boolean applies(Ancestor copy, LogEntry entry) {
    if (!rule.mayPrecede(entry.term(), entry.index(), copy.seal())) return false;
    try {
      store.apply(List.of(StateStore.Change.of(entry)));
    } catch (MissingLoadException missing) {
      throw StoreFailedException.forDamage("entry " + entry.index() + " lacks its files", missing);
    }
    store.afterApply();
    return true;
  }

  /** Copies a page, and returns true if the children are staged. */
  private boolean divide(Divide parent) {
    if (store == null) {
      open(parent.copy());
      if (!store.room().fits(store.storedBytes()))
        throw StoreFailedException.forWantOfRoom("the disk has no room for the children", null);
      if (EarlySeal.isDue(store, parent.copy())) sealEarly(parent);
    }
    return store.divide(parent.sealing(), parent.copy().seal(), parent.children());
  }

  private void sealEarly(Divide parent) {
    EarlySeal seal = new EarlySeal(store, parent.copy());
    seal.endHolds(decided);
    if (parent.sealing().division() != Division.ENTITY) return;
    for (Ancestor source : parent.layout()) {
      if (source.equals(parent.copy()) || !ends.containsKey(source.group())) continue;
      try (StateStore outboxes = copies.open(source.group())) {
        seal.takeMessages(outboxes, source.partition());
      }
    }
  }

  /**
   * Returns the last entry that the state of an ancestor has got from its log, if all went well.
   */
  public Optional<Long> endOf(String ancestor) {
    return Optional.ofNullable(ends.get(ancestor));
  }

  /** Returns why copies could not be used, by their groups. */
  public SortedMap<String, StoreFailedException> failures() {
    return Collections.unmodifiableSortedMap(failures);
  }

  /** Closes the state on which it works. */
  @Override
  public void close() {
    if (store != null) store.close();
    store = null;
  }
}
