package folkmoot.protocol.catalog;

import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Says which part of a key chooses its partition. */
public enum Partitioning {
  /** The whole key is hashed. */
  KEY,

  /**
   * Only the text between the first opening brace and the next closing one is hashed, as in Redis
   * Cluster. A key without such a text is hashed whole.
   */
  TAG;

  /** The name of the setting. A keyspace stores it only if it is not the default. */
  public static final String OPTION = "partitionBy";

  public static Partitioning of(KeyspaceSettings settings) {
    return of(settings.options().getOrDefault(OPTION, ""));
  }

  public static Partitioning of(String label) {
    return label.equals("tag") ? TAG : KEY;
  }

  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the options without the default, which earlier releases could not restore. */
  public static SortedMap<String, String> withoutDefault(SortedMap<String, String> options) {
    SortedMap<String, String> stored = new TreeMap<>(options);
    stored.remove(OPTION, KEY.label());
    return stored;
  }

  public static Optional<InvalidSetting> check(KeyspaceSettings settings) {
    return settings.options().containsKey(OPTION) && of(settings) == KEY
        ? Optional.of(new InvalidSetting(OPTION, "is key or tag"))
        : Optional.empty();
  }

  /** Returns the number of the partition of a key, from 0. */
  public int partitionOf(String key, int partitions) {
    return partitionOfHash(Hash64.of(tagOf(key).orElse(key)), partitions);
  }

  /** Does the same, given the {@link Hash64} of a key. */
  public static int partitionOfHash(long hash, int partitions) {
    return (int) Long.remainderUnsigned(hash, partitions);
  }

  /** All keys that begin with this text have the tag that it has. */
  Optional<String> tagOf(String text) {
    int open = this == TAG ? text.indexOf('{') : -1;
    int close = open < 0 ? -1 : text.indexOf('}', open);
    return close > open + 1 ? Optional.of(text.substring(open + 1, close)) : Optional.empty();
  }
}
