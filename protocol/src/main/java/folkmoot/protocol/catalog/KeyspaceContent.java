package folkmoot.protocol.catalog;

import folkmoot.protocol.Internal;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Says what a keyspace holds. */
public enum KeyspaceContent {
  KEYS,

  /** Event streams, and keys that belong to a stream. */
  STREAMS,

  /** The states, timers and messages of entities. */
  ENTITIES;

  /** The name of the setting. A keyspace stores it only if it is not the default. */
  public static final String OPTION = "content";

  public static KeyspaceContent of(KeyspaceSettings settings) {
    return of(settings.options().getOrDefault(OPTION, ""));
  }

  public static KeyspaceContent of(String label) {
    return switch (label) {
      case "streams" -> STREAMS;
      case "entities" -> ENTITIES;
      default -> KEYS;
    };
  }

  /** Tells whether a keyspace with this content has streams that users follow by position. */
  @Internal
  public boolean hasPositions(String keyspace) {
    return this == STREAMS || keyspace.equals(Keyspace.SERVICES);
  }

  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /**
   * Returns the settings without the default, and with the write concern that streams and entities
   * have.
   */
  public static KeyspaceSettings complete(KeyspaceSettings settings) {
    SortedMap<String, String> stored = new TreeMap<>(settings.options());
    stored.remove(OPTION, KEYS.label());
    boolean needsConcern = of(settings) != KEYS && settings.concern().isEmpty();
    return (needsConcern ? settings.withConcern("majority") : settings).withOptions(stored);
  }

  public static Optional<InvalidSetting> check(KeyspaceSettings settings) {
    if (!settings.options().containsKey(OPTION)) return Optional.empty();
    KeyspaceContent content = of(settings);
    if (content == KEYS) return invalid(OPTION, "is keys, streams or entities");
    if (content == STREAMS && Integer.bitCount(settings.partitions()) != 1)
      return invalid("partitions", "is a power of two for streams");
    if (settings.options().containsKey(Partitioning.OPTION))
      return invalid(
          Partitioning.OPTION,
          "is not allowed for " + content.label() + ", whose names choose their partitions");
    return settings.concern().equals(Optional.of("majority"))
        ? Optional.empty()
        : invalid("w", "is majority for " + content.label());
  }

  private static Optional<InvalidSetting> invalid(String field, String reason) {
    return Optional.of(new InvalidSetting(field, reason));
  }
}
