package folkmoot.node.raft;

import folkmoot.node.journal.Journal;
import folkmoot.node.statemachine.StateMachine;
import folkmoot.protocol.raft.Configuration;
import folkmoot.protocol.raft.ConfigurationEntry;
import folkmoot.protocol.raft.ConfigurationRule;
import folkmoot.protocol.raft.LogEntry;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Knows who votes at each index of the log of a replica, as {@link ConfigurationRule} has it.
 *
 * <p>The configuration before the first entry of the log is in the state. So it is unknown while
 * the state is lost, or is being replaced by a snapshot. The replica does not stand then.
 */
final class Configurations {
  private final ConfigurationRule rule;
  private final ConfigurationEntry founders;

  /** By the index from which each counts. Nothing is known before the first. */
  private final TreeMap<Long, ConfigurationEntry> byIndex = new TreeMap<>();

  private ConfigurationEntry latest;

  Configurations(
      ConfigurationRule rule,
      Configuration founders,
      Journal.Opened log,
      StateMachine.Opened state) {
    this.rule = rule;
    this.founders = new ConfigurationEntry(0, founders);
    this.latest = state.configuration().orElse(this.founders);
    if (state.appliedIndex() >= log.log().base().index()) byIndex.put(state.appliedIndex(), latest);
    appended(0, rule.atStart(log.configurations(), state.appliedIndex()));
  }

  boolean isKnown() {
    return !byIndex.isEmpty();
  }

  /**
   * Returns the last configuration; while it is not {@linkplain #isKnown known}, an earlier one.
   */
  ConfigurationEntry latest() {
    return latest;
  }

  /** Returns the index from which the last configuration counts; it must be known. */
  long latestIndex() {
    return byIndex.lastKey();
  }

  /** Returns the configuration that was the last one when the log ended at this index. */
  Optional<Configuration> at(long index) {
    return Optional.ofNullable(byIndex.floorEntry(index))
        .map(entry -> entry.getValue().configuration());
  }

  /**
   * Follows a change of the log, and returns true if it has changed the configuration.
   *
   * @param truncateFrom 0 if nothing is truncated
   */
  boolean appended(long truncateFrom, List<LogEntry> entries) {
    boolean hasChanged =
        truncateFrom > 0
            && byIndex.keySet().removeIf(index -> rule.isTruncated(index, truncateFrom));
    for (LogEntry entry : entries) {
      if (entry.kind() != LogEntry.Kind.CONFIGURATION) continue;
      byIndex.put(entry.index(), ConfigurationEntry.of(entry));
      hasChanged = true;
    }
    if (hasChanged && isKnown()) latest = byIndex.lastEntry().getValue();
    return hasChanged;
  }

  /** A snapshot replaces the whole log. */
  void clear() {
    byIndex.clear();
  }

  /** The state is that of a snapshot. */
  void installed(long index, Optional<ConfigurationEntry> ofSnapshot) {
    byIndex.headMap(index).clear();
    byIndex.put(index, rule.installed(ofSnapshot.orElse(founders), latest));
    latest = byIndex.lastEntry().getValue();
  }
}
