package folkmoot.protocol.catalog;

import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Says what a keyspace holds. */
public enum KeyspaceContent {
  KEYS,

  /** Event streams, and keys that belong to a stream. */
  STREAMS;

  /** The name of the setting. A keyspace stores it only if it is not the default. */
  public static final String OPTION = "content";

  /** Earlier releases would serve the records of streams as keys. */
  public static final int STREAMS_LEVEL = 10;

  public static KeyspaceContent of(KeyspaceSettings settings) {
    return of(settings.options().getOrDefault(OPTION, ""));
  }

  public static KeyspaceContent of(String label) {
    return label.equals("streams") ? STREAMS : KEYS;
  }

  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the settings without the default, and with the write concern that streams have. */
  public static KeyspaceSettings complete(KeyspaceSettings settings) {
    SortedMap<String, String> stored = new TreeMap<>(settings.options());
    stored.remove(OPTION, KEYS.label());
    boolean needsConcern = of(settings) == STREAMS && settings.concern().isEmpty();
    return (needsConcern ? settings.withConcern("majority") : settings).withOptions(stored);
  }

  public static Optional<InvalidSetting> check(KeyspaceSettings settings) {
    if (!settings.options().containsKey(OPTION)) return Optional.empty();
    if (of(settings) == KEYS) return invalid(OPTION, "is keys or streams");
    if (Integer.bitCount(settings.partitions()) != 1)
      return invalid("partitions", "is a power of two for streams");
    if (settings.options().containsKey(Partitioning.OPTION))
      return invalid(
          Partitioning.OPTION, "is not allowed for streams, whose names choose their partitions");
    return settings.concern().equals(Optional.of("majority"))
        ? Optional.empty()
        : invalid("w", "is majority for streams");
  }

  private static Optional<InvalidSetting> invalid(String field, String reason) {
    return Optional.of(new InvalidSetting(field, reason));
  }
}
