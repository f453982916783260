package folkmoot.protocol.entity;

import folkmoot.protocol.Format;
import folkmoot.protocol.stream.StreamKeys;
import java.util.List;
import java.util.Optional;

/** Lists the kinds of keys in a partition of entities. Splits and restores decide about each. */
public enum KeyKind {
  /** An entity: version of the code, state, times of timers, values of indexes, parked timers. */
  RECORD("n/"),
  /** The digest and answer of a client's command, or the answers of a bundle, with a TTL. */
  RECEIPT("r/"),
  /** A timer with its command, sorted by type and time. */
  TIMER("t/"),
  /**
   * A message in an inbox or an outbox, an open call, a parked command, or an event of an entity.
   */
  EVENT(StreamKeys.EVENTS),
  POSITION(StreamKeys.POSITIONS),
  LAST_POSITION(StreamKeys.LAST_POSITION),
  STREAM_VERSION(StreamKeys.version("")),
  /** The number and nonce of the last message that was copied from another partition. */
  WATERMARK("w/"),
  ATTEMPTS("a/"),
  INDEX_ENTRY("i/"),
  INDEX_LIST("x/"),
  INDEX_WALK("y/"),
  PAUSED(EntityKeys.PAUSED),
  SUSPENDED(EntityKeys.SUSPENDED),
  /** The position up to which a consumer has processed the events of a type, as a counter. */
  CONSUMER("c/"),
  FEED("f/"),
  ERASURE("z/"),
  HISTORY_START("h/"),
  /** The {@link StepList} of a type. */
  MIGRATIONS("m/"),
  /** The {@link RequestCount} of an entity. */
  REQUESTS("q/"),
  /** Says that an entity was erased, and that its tombstone is gone. */
  ERASED("g/");

  private static final List<KeyKind> ALL = List.of(values());

  /** It is the whole key unless it ends with a slash. */
  final String prefix;

  KeyKind(String prefix) {
    this.prefix = prefix;
  }

  public static Optional<KeyKind> of(String key) {
    for (KeyKind kind : ALL)
      if (kind.prefix.endsWith("/") ? key.startsWith(kind.prefix) : key.equals(kind.prefix))
        return Optional.of(kind);
    return Optional.empty();
  }

  /** Returns the format without which no such key may be stored. */
  public Format format() {
    return this == REQUESTS || this == ERASED ? Format.SAFE_DEFAULTS : Format.OLDEST;
  }

  /** Returns what follows the prefix in a key of this kind. */
  public String rest(String key) {
    return key.substring(prefix.length());
  }
}
