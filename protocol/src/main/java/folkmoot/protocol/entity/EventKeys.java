package folkmoot.protocol.entity;

import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.stream.StreamKeys;
import java.util.Locale;
import java.util.Optional;

/** Names the keys of the events of entities, of their consumers, and of erasures. */
public final class EventKeys {
  /** Begins the names of the streams. They sort behind all queues. */
  public static final String STREAMS = "v/";

  private EventKeys() {}

  public static String stream(EntityId entity) {
    return STREAMS + entity;
  }

  /** Returns the entity of a stream, unless that is a queue. */
  public static Optional<EntityId> entityOf(String stream) {
    int bar = stream.indexOf('|');
    return stream.startsWith(STREAMS) && bar > 0
        ? Optional.of(
            new EntityId(stream.substring(STREAMS.length(), bar), stream.substring(bar + 1)))
        : Optional.empty();
  }

  /** Returns the entity of an event or of its counter, unless the key is of something else. */
  public static Optional<EntityId> ownerOf(String key) {
    return StreamKeys.ownerOf(key).flatMap(EventKeys::entityOf);
  }

  /** Returns the prefix of the events of all entities of a type. */
  public static String events(String type) {
    return StreamKeys.EVENTS + stream(new EntityId(type, ""));
  }

  /** Returns the prefix of the positions of the consumers of a type. The rest is a name. */
  public static String consumers(String type) {
    return KeyKind.CONSUMER.prefix + type + "/";
  }

  /** Returns the scan of the positions of all consumers of a type. */
  public static ScanRange consumerScan(String type) {
    return new ScanRange(consumers(type), Optional.empty(), 4 * EntityLimits.CONSUMERS, 1 << 17);
  }

  /** Returns the key that counts the creations of consumers, and that a deletion compares. */
  public static String feed(String type) {
    return KeyKind.FEED.prefix + type;
  }

  /** Returns the prefix of the erasures of a type. They sort by the times of their next steps. */
  public static String erasures(String type) {
    return KeyKind.ERASURE.prefix + type + "/";
  }

  /**
   * Returns the prefix of the erasures that end at this time. The rest is an id. The time is 0
   * while the entity may still have events, calls or parked items.
   */
  public static String erasures(String type, long endMillis) {
    return erasures(type) + String.format(Locale.ROOT, "%019d", endMillis) + '\1';
  }

  public static String erasure(EntityId entity, long endMillis) {
    return erasures(entity.type(), endMillis) + entity.id();
  }

  public static EntityId erasedBy(String key) {
    String rest = KeyKind.ERASURE.rest(key);
    return new EntityId(
        rest.substring(0, rest.indexOf('/')), rest.substring(rest.indexOf('\1') + 1));
  }

  /** Returns the key of the version up to which no watch may show the changes of a type. */
  public static String historyStart(String type) {
    return KeyKind.HISTORY_START.prefix + type;
  }
}
