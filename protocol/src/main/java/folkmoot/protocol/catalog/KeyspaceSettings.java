package folkmoot.protocol.catalog;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What the creator of a keyspace chooses.
 *
 * @param strategy how the data is replicated, in lower case; it may be one that this release does
 *     not know
 * @param replicas copies of each partition; {@link #USUAL} until the engine has chosen
 * @param partitions groups among which the keys are spread
 * @param members the node ids that may keep it; empty for all
 * @param concern what a write awaits that does not say, as the parameter {@code w} is written;
 *     empty for the default of the gateway that takes the write
 * @param options the settings that only the engine of this strategy has, by name
 */
public record KeyspaceSettings(
    String strategy,
    int replicas,
    int partitions,
    SortedSet<String> members,
    Optional<String> concern,
    SortedMap<String, String> options) {
  /** As many copies as the engine usually keeps. */
  public static final int USUAL = 0;

  public KeyspaceSettings {
    members = Collections.unmodifiableSortedSet(new TreeSet<>(members));
    options = Collections.unmodifiableSortedMap(new TreeMap<>(options));
  }

  /** Without a write concern and options. */
  public KeyspaceSettings(
      String strategy, int replicas, int partitions, SortedSet<String> members) {
    this(strategy, replicas, partitions, members, Optional.empty(), new TreeMap<>());
  }

  /** With this number of replicas. */
  public KeyspaceSettings withReplicas(int chosen) {
    return new KeyspaceSettings(strategy, chosen, partitions, members, concern, options);
  }

  /** Returns the same with these options. */
  public KeyspaceSettings withOptions(SortedMap<String, String> chosen) {
    return new KeyspaceSettings(strategy, replicas, partitions, members, concern, chosen);
  }

  /** With this write concern. */
  public KeyspaceSettings withConcern(String chosen) {
    return new KeyspaceSettings(
        strategy, replicas, partitions, members, Optional.of(chosen), options);
  }
}
