package folkmoot.protocol.entity;

import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.data.Comparison;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.stream.StreamEvent;
import folkmoot.protocol.stream.StreamKeys;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Names the keys and streams of a partition of entities. Ids and names have no control characters.
 * Each key has a {@link KeyKind}.
 */
public final class EntityKeys {
  /** Is {@code true} while a backup is restored. No turn and no relay commits meanwhile. */
  public static final String PAUSED = "paused";

  /**
   * Exists while an operator has paused the timers, messages and calls. Its value is {@code true}.
   */
  public static final String SUSPENDED = "suspended";

  /** The stream of the messages and timers whose handlers have failed. */
  public static final String PARKED = "parked";

  public static final String INBOXES = "in/";
  public static final String OUTBOXES = "out/";
  public static final String CALLS = "call/";
  public static final String TIMERS = KeyKind.TIMER.prefix;

  private static final int DIGITS = 19;
  private static final byte[] TRUE = "true".getBytes(StandardCharsets.US_ASCII);

  private EntityKeys() {}

  public static String record(EntityId entity) {
    return KeyKind.RECORD.prefix + entity;
  }

  /** Returns the prefix of the records of a type. The rest of each key is an id. */
  public static String records(String type) {
    return record(new EntityId(type, ""));
  }

  public static String receipt(EntityId entity, Digest commandId) {
    return KeyKind.RECEIPT.prefix + entity + '\1' + text(commandId);
  }

  /** Returns the prefix of the timers of a type. They sort by time. */
  public static String timers(String type) {
    return TIMERS + type + "/";
  }

  /** Returns the least key of the timers that are due at this time or later. */
  public static String timersFrom(String type, long dueMillis) {
    String digits = Long.toString(dueMillis);
    return timers(type) + "0".repeat(DIGITS - digits.length()) + digits;
  }

  public static String timer(EntityId entity, String name, long dueMillis) {
    return timersFrom(entity.type(), dueMillis) + '\1' + entity.id() + '\1' + name;
  }

  /** Returns the name of the timer that ends an ask. No handler can choose such a name. */
  public static String deadline(Message onFailure) {
    return '\2' + HexFormat.of().toHexDigits(onFailure.nonce());
  }

  public static boolean isDeadline(String timer) {
    return timer.startsWith("\2");
  }

  /** Returns the stream of the messages that wait for the entities of a type. */
  public static String inbox(String type) {
    return INBOXES + type;
  }

  /** Returns the stream of the messages that wait to be copied to another partition. */
  public static String outbox(int target) {
    return OUTBOXES + target;
  }

  public static String calls(String type) {
    return CALLS + type;
  }

  /** Returns the inbox or the outbox in which a partition puts its messages to an entity. */
  public static String streamTo(EntityId target, Keyspace keyspace, String from) {
    String group = keyspace.groupOf(target.toString()).id();
    return group.equals(from) ? inbox(target.type()) : outbox(partitionOf(group));
  }

  public static int partitionOf(String group) {
    return Integer.parseInt(group.substring(group.lastIndexOf('.') + 1));
  }

  /** Returns the key that names the last message which was copied from another partition. */
  public static String watermark(int source) {
    return KeyKind.WATERMARK.prefix + source;
  }

  /** Returns the key that counts the hosts which have begun with a stored command. */
  public static String attempts(Due due) {
    return KeyKind.ATTEMPTS.prefix
        + due.version()
        + "/"
        + text(Digest.of(due.key().getBytes(StandardCharsets.UTF_8)));
  }

  /**
   * Reads a record of a backup as its kind is read, and returns what it holds.
   *
   * @throws IllegalArgumentException if it is none of a keyspace of entities
   */
  public static Object check(String key, byte[] value) {
    ScanRange.Item item = new ScanRange.Item(key, 0, value);
    return switch (KeyKind.of(key)
        .orElseThrow(() -> new IllegalArgumentException("an unknown key"))) {
      case RECORD -> StoredEntity.decode(value);
      case RECEIPT -> Receipt.decode(value);
      case TIMER -> Due.ofTimer(item);
      case EVENT -> checkEvent(item);
      case MIGRATIONS -> StepList.decode(value);
      case INDEX_LIST -> IndexList.decode(value);
      case POSITION, LAST_POSITION, STREAM_VERSION -> value;
      case WATERMARK, ATTEMPTS, INDEX_ENTRY, INDEX_WALK, PAUSED -> value;
      case SUSPENDED, CONSUMER, FEED, HISTORY_START -> value;
      case REQUESTS, ERASED -> value;
      case ERASURE -> EventKeys.erasedBy(key);
    };
  }

  private static Object checkEvent(ScanRange.Item item) {
    if (EventKeys.ownerOf(item.key()).isPresent()) return StoredEvent.of(StreamEvent.of(item));
    if (item.key().startsWith(StreamKeys.events(PARKED)))
      return Due.ofEvent(item, data -> Parked.decode(data).message());
    if (!item.key().startsWith(KeyKind.EVENT.prefix + CALLS))
      return Due.ofEvent(item, Message::decode);
    Call call = Call.decode(StreamEvent.of(item).data());
    Due _ = Due.ofEvent(item, data -> call.onFailure());
    return call;
  }

  /** Tells whether a {@linkplain #check valid} record of a backup may be in a group. */
  public static boolean fits(String key, byte[] value, Keyspace keyspace, String group) {
    if (key.startsWith(KeyKind.RECORD.prefix))
      return keyspace.groupOf(KeyKind.RECORD.rest(key)).id().equals(group);
    Object content = check(key, value);
    Optional<EntityId> owner =
        content instanceof EntityId erased ? Optional.of(erased) : EventKeys.ownerOf(key);
    if (owner.isPresent()) return keyspace.groupOf(owner.get().toString()).id().equals(group);
    if (!(content instanceof Due due)) return true;
    EntityId target = due.message().to();
    return key.startsWith(KeyKind.EVENT.prefix + OUTBOXES)
        ? key.startsWith(StreamKeys.events(streamTo(target, keyspace, group)))
        : keyspace.groupOf(target.toString()).id().equals(group);
  }

  /** Tells whether a record of a backup makes a node call a participant. */
  public static boolean callsParticipant(String key, byte[] value) {
    return key.startsWith(KeyKind.EVENT.prefix + CALLS)
        && Stored.read(() -> check(key, value)).orElse(null) instanceof Call call
        && call.activity().isEmpty();
  }

  /**
   * Tells whether a restore copies a key. The hosts build the indexes again afterwards. The start
   * of a history is a version of the old cluster.
   */
  public static boolean isRestored(String key) {
    return !key.equals(PAUSED)
        && !IndexKeys.isProgress(key)
        && !key.startsWith(KeyKind.HISTORY_START.prefix);
  }

  public static Comparison notPaused() {
    return Comparison.ofValue(PAUSED, Comparison.Relation.NE, TRUE);
  }

  public static Comparison notSuspended() {
    return Comparison.of(SUSPENDED, Comparison.Relation.ABSENT);
  }

  public static boolean isPaused(byte[] value) {
    return Arrays.equals(value, TRUE);
  }

  private static String text(Digest digest) {
    return Base64.getUrlEncoder()
        .withoutPadding()
        .encodeToString(
            ByteBuffer.allocate(Digest.BYTES).putLong(digest.high()).putLong(digest.low()).array());
  }
}
