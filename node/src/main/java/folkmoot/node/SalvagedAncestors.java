package folkmoot.node;

import folkmoot.node.store.Inheritance;
import folkmoot.node.store.StateStore;
import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.catalog.Ancestry;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.split.Ancestor;
import folkmoot.protocol.split.SplitRules;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Gives the partitions of one keyspace their states, in the working copy of a stopped node that has
 * missed splits.
 */
final class SalvagedAncestors implements Inheritance.Copies {
  private final SalvagedStates states;
  private final Ancestry ancestry;
  private final Map<String, String> parents = new HashMap<>();

  /** Has the entries that follow the state of each opened ancestor. */
  private final Map<String, List<LogEntry>> logs = new HashMap<>();

  private final List<String> heirs;

  /** These heirs have not even a log here, so they may have gone on for long on other nodes. */
  private final List<String> absent;

  private final Inheritance inheritance;

  SalvagedAncestors(SalvagedStates states, Keyspace keyspace) {
    this.states = states;
    this.ancestry = new Ancestry(keyspace);
    for (List<Ancestor> layout : ancestry.layouts())
      for (Ancestor parent : layout)
        ancestry.sealing(parent).childGroups().forEach(child -> parents.put(child, parent.group()));
    this.heirs = keyspace.groups().stream().map(Keyspace.Group::id).filter(this::isHeir).toList();
    this.absent = heirs.stream().filter(heir -> states.storageOf(heir).isEmpty()).toList();
    this.inheritance = Inheritance.of(keyspace, heirs, this, SplitRules.STANDARD.stages());
  }

  /** Without a trace of any ancestor, the partition was never here, or has lost its state. */
  private boolean isHeir(String group) {
    return !hasState(group)
        && ancestry.of(group).stream().anyMatch(each -> states.storageOf(each.group()).isPresent());
  }

  void divide() throws IOException {
    try (inheritance) {
      while (!inheritance.isDone())
        inheritance.advance(inheritance.wanted().map(this::entries).orElse(List.of()));
    } catch (UncheckedIOException failed) {
      throw failed.getCause();
    }
    for (var failure : inheritance.failures().values()) if (!failure.isForDamage()) throw failure;
    heirs.forEach(heir -> states.adopt(heir, parents.get(heir)));
  }

  private List<LogEntry> entries(Inheritance.Wanted wanted) {
    // A snapshot may have replaced the entries of an earlier leader.
    return logs.get(wanted.group()).stream()
        .dropWhile(entry -> entry.index() <= wanted.after().index())
        .takeWhile(entry -> entry.term() >= wanted.after().term())
        .toList();
  }

  @Override
  public boolean hasState(String group) {
    return states.hasState(group);
  }

  @Override
  public StateStore open(String group) {
    if (!hasState(group) && parents.containsKey(group)) states.adopt(group, parents.get(group));
    try {
      if (!logs.containsKey(group))
        logs.put(group, states.entriesFor(states.storageOf(group).orElse(group)));
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    return states.open(group);
  }

  /** Names the writes that the ancestors of a partition have lacked. */
  void nameGaps(String group, Consumer<BackupRecord> gaps) {
    if (!heirs.contains(group)) return;
    if (absent.contains(group)) gaps.accept(BackupRecord.gap("any writes after its split"));
    for (Ancestor ancestor : ancestry.of(group)) {
      Optional<Long> end = inheritance.endOf(ancestor.group());
      if (end.isPresent() && end.get() < ancestor.seal().index())
        gaps.accept(
            BackupRecord.gap(
                "any writes after entry "
                    + end.get()
                    + " of "
                    + ancestor.group()
                    + ", since this node has missed a split"));
    }
  }
}
