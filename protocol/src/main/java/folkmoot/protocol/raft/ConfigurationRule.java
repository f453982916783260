package folkmoot.protocol.raft;

import java.util.List;
import java.util.SortedSet;

/**
 * Says which configuration a replica goes by: the last one in its log, committed or not (Raft §6);
 * else that of its state; else the founders. It is never the one that the catalog wants.
 */
public interface ConfigurationRule {
  /** Returns the voters of the empty log. They are the same for a copy that is added later. */
  default Configuration initial(SortedSet<Voter> founders, SortedSet<Voter> wanted) {
    return Configuration.of(founders);
  }

  /** Returns the configuration entries that count after a restart, of those in the log. */
  default List<LogEntry> atStart(List<LogEntry> inLog, long appliedIndex) {
    return inLog;
  }

  /** Tells whether the configuration at an index is void when the log is truncated. */
  default boolean isTruncated(long index, long truncateFrom) {
    return index >= truncateFrom;
  }

  /** Returns the configuration at the end of a snapshot that has replaced the log (Raft §7). */
  default ConfigurationEntry installed(ConfigurationEntry ofSnapshot, ConfigurationEntry before) {
    return ofSnapshot;
  }

  /** Returns the configuration by which a leader counts copies. */
  default Configuration counted(Configuration ofLog, SortedSet<Voter> wanted) {
    return ofLog;
  }
}
