package folkmoot.node.store;

import folkmoot.protocol.Invariants;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.token.SessionToken;
import folkmoot.protocol.token.SessionTokenCodec;
import folkmoot.protocol.watch.Position;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/**
 * Defines the records of a group, in every store and in snapshots. The first byte of a key is its
 * kind:
 *
 * <ul>
 *   <li>0: data of the store itself, where terms begin, and the end of the last batch.
 *   <li>1: a key of a client, followed by its UTF-8 bytes, so records have the order of the keys.
 *       The value is the version, 8 bytes big-endian, and the JSON bytes. If the highest bit of the
 *       version is set, the log time at which the key expires is between them, 8 bytes.
 *   <li>2: remembered results of commands, with a version as well.
 *   <li>3: expiry times: 8 bytes of log time and the UTF-8 bytes of the key, without a value.
 *   <li>4: the latest changes, in pages: index and number of the first change, 12 bytes, as in
 *       {@code HistoryPage}.
 *   <li>5: markers of saga steps: the byte 255 and a name. The value is like that of a key that
 *       expires, and its version is the number of the marker. No UTF-8 has that byte, so expiry
 *       times tell markers from keys.
 *   <li>6: holds and decisions, each under the index of a hold, and a freeze; see {@link
 *       HoldTable}.
 * </ul>
 *
 * <p>Other first bytes are free for later use.
 */
public final class RecordLayout {
  private static final byte EXACT_COUNT = 1;
  private static final byte LOWER_BOUND = 2;
  private static final byte OWN = 0;
  private static final byte USER = 1;
  private static final byte COMMANDS = 2;
  private static final byte EXPIRIES = 3;
  private static final byte CHANGES = 4;
  private static final byte HOLDING = 6;
  private static final byte[] MARKERS = {5, (byte) 0xff};
  static final int VERSION_BYTES = Long.BYTES;

  /** As much of a user's value as says when it expires. */
  public static final int HEAD_BYTES = 2 * Long.BYTES;

  /** What no key reaches. */
  static final long NEVER = Long.MAX_VALUE;

  private static final long EXPIRES = Long.MIN_VALUE;

  /** Where {@link Progress} is kept: the one record that is no part of the content. */
  public static final byte[] PROGRESS_KEY = {OWN, 'p'};

  /** Where the standing formation is kept, as the bytes of its command. */
  static final byte[] FORMATION_KEY = {OWN, 'f'};

  /** The last configuration of a Raft group; absent while its founders vote. */
  static final byte[] CONFIGURATION = {OWN, 'c'};

  /** In front of a term, 8 bytes, whose first index is the value, 8 bytes. */
  static final byte[] TERMS = {OWN, 't'};

  /** What the state depends on in other groups, as the bytes of a token; none if on nothing. */
  static final byte[] BEHIND = {OWN, 'd'};

  /**
   * The end of the last batch: the index of its entry and the sequence of the batch, 8 bytes each,
   * and the hash over the history, 32 bytes; none if the log has no batches.
   */
  static final byte[] BATCH_END = {OWN, 'b'};

  /** The base of versions, once the log has changed it. Other records hold versions without it. */
  static final byte[] VERSION_BASE = {OWN, 'v'};

  /** The end of the positions that the next append skips. No backup has it. */
  static final byte[] PENDING_SKIP = {OWN, 'k'};

  /** The position that a sealed partition has refused to skip to. It skips if it reopens. */
  static final byte[] POSTPONED_SKIP = {OWN, 'j'};

  /** The open load and the last adoption; see {@link Loads}. */
  static final byte[] LOADS = {OWN, 'l'};

  /** The last command of a split, and its seal; see {@link SplitState}. */
  static final byte[] SPLIT = {OWN, 's'};

  /** The first place where a user's key may be. */
  public static final byte[] FIRST_USER_KEY = {USER};

  /** The time in the replicated state. */
  static final byte[] TIME = {COMMANDS, 't'};

  /** In front of the number of a session. */
  static final byte[] SESSIONS = {COMMANDS, 's'};

  /** In front of the name of an idempotency key. */
  static final byte[] IDEMPOTENCY_KEYS = {COMMANDS, 'k'};

  /** In front of the name of one of the {@link LastingKeys}. */
  static final byte[] LASTING_KEYS = {COMMANDS, 'K'};

  /** In front of the time at which a lasting key expires, and its name. */
  static final byte[] LASTING_KEY_EXPIRIES = {COMMANDS, 'X'};

  static final byte[] LASTING_KEY_COUNT = {COMMANDS, 'N'};

  /** The highest stamp of all idempotency keys that were dropped; none if no such key had one. */
  static final byte[] HIGHEST_DROPPED_STAMP = {COMMANDS, 'd'};

  /** The log time before which all stamps are refused; none if the data were never replaced. */
  static final byte[] STAMP_LIMIT = {COMMANDS, 'e'};

  /** Present while a sealed partition has yet to raise its {@link StampLimit}. */
  static final byte[] POSTPONED_STAMP_LIMIT = {OWN, 'e'};

  /** In front of the number of one of the {@link LargeAnswers}. */
  static final byte[] LARGE_ANSWERS = {COMMANDS, 'a'};

  static final byte[] LARGE_ANSWERS_HEAD = {COMMANDS, 'b'};

  /** The same two for the keys that callers have chosen. */
  static final byte[] LARGE_ANSWERS_OF_CALLERS = {COMMANDS, 'A'};

  static final byte[] LARGE_ANSWERS_OF_CALLERS_HEAD = {COMMANDS, 'B'};

  /** What is remembered of changes, and how much; see {@link ChangeHistory}. */
  static final byte[] HISTORY_HEAD = {CHANGES, 'h'};

  /** In front of the position of the first change of a page. */
  static final byte[] HISTORY_PAGES = {CHANGES, 'p'};

  /** In front of the index of a hold. */
  static final byte[] HOLDS = {HOLDING, 'h'};

  /** In front of the index of the hold at the home, which the decision has replaced. */
  static final byte[] DECISIONS = {HOLDING, 'd'};

  static final byte[] FREEZE = {HOLDING, 'f'};

  private RecordLayout() {}

  /**
   * Tells whether a split copies a record of the store itself. Sessions, holds, voters and history
   * stay behind.
   */
  static boolean isForAllChildren(byte[] key) {
    return key[0] == COMMANDS
        ? !startsWith(key, SESSIONS)
        : startsWith(key, MARKERS)
            || Arrays.equals(key, BEHIND)
            || Arrays.equals(key, PENDING_SKIP)
            || Arrays.equals(key, VERSION_BASE);
  }

  /** Tells whether it is the key of a hold, a decision or a freeze. */
  public static boolean isOfHolding(byte[] key) {
    return key.length > 0 && key[0] == HOLDING;
  }

  /**
   * How far the data is, written in the same batch as the data.
   *
   * @param isExact false if there may be more keys, see {@link KeyCount}
   */
  public record Progress(AppliedPoint applied, long keys, boolean isExact) {
    static final int BYTES = 1 + 3 * Long.BYTES;
    public static final Progress START = new Progress(AppliedPoint.START, 0);

    public Progress(AppliedPoint applied, long keys) {
      this(applied, keys, true);
    }

    public byte[] encoded() {
      return ByteBuffer.allocate(BYTES)
          .put(isExact ? EXACT_COUNT : LOWER_BOUND)
          .putLong(applied.index())
          .putLong(applied.term())
          .putLong(keys)
          .array();
    }

    public static Progress decode(byte[] bytes) {
      Invariants.check(
          bytes.length == BYTES && (bytes[0] == EXACT_COUNT || bytes[0] == LOWER_BOUND),
          "a store's progress is %s bytes of a known format",
          BYTES);
      ByteBuffer from = ByteBuffer.wrap(bytes).position(1);
      return new Progress(
          new AppliedPoint(from.getLong(), from.getLong()),
          from.getLong(),
          bytes[0] == EXACT_COUNT);
    }
  }

  /** True of every record that the log has made; how far the log is applied is told beside it. */
  public static boolean isContent(byte[] key) {
    return !Arrays.equals(key, PROGRESS_KEY);
  }

  public static byte[] userKey(String key) {
    return userKey(key.getBytes(StandardCharsets.UTF_8));
  }

  static byte[] userKey(byte[] text) {
    byte[] stored = new byte[1 + text.length];
    stored[0] = USER;
    System.arraycopy(text, 0, stored, 1, text.length);
    return stored;
  }

  /** Returns a key above those of all records. */
  public static byte[] afterAll() {
    return new byte[] {(byte) 0xff};
  }

  public static byte[] firstAfterUserKeys() {
    return new byte[] {USER + 1};
  }

  static byte[] marker(String name) {
    byte[] text = name.getBytes(StandardCharsets.UTF_8);
    return behind(MARKERS, text.length).put(text).array();
  }

  public static boolean isUserKey(byte[] stored) {
    return stored.length > 0 && stored[0] == USER;
  }

  static String userKeyText(byte[] stored) {
    return new String(stored, 1, stored.length - 1, StandardCharsets.UTF_8);
  }

  static byte[] termKey(AppliedPoint start) {
    return behind(TERMS, Long.BYTES).putLong(start.term()).array();
  }

  static byte[] termValue(AppliedPoint start) {
    return ByteBuffer.allocate(Long.BYTES).putLong(start.index()).array();
  }

  static AppliedPoint termStart(byte[] key, byte[] value) {
    return new AppliedPoint(
        ByteBuffer.wrap(value).getLong(), ByteBuffer.wrap(key).getLong(TERMS.length));
  }

  static byte[] behind(SessionToken token) {
    ByteBuffer bytes = ByteBuffer.allocate(SessionTokenCodec.size(token));
    SessionTokenCodec.write(token, bytes);
    return bytes.array();
  }

  static SessionToken behind(Optional<byte[]> value) {
    return value
        .map(bytes -> SessionTokenCodec.read(ByteBuffer.wrap(bytes)))
        .orElse(SessionToken.EMPTY);
  }

  static byte[] session(long number) {
    return behind(SESSIONS, Long.BYTES).putLong(number).array();
  }

  static byte[] indexed(byte[] prefix, long index) {
    return behind(prefix, Long.BYTES).putLong(index).array();
  }

  static long sessionNumber(byte[] stored) {
    return ByteBuffer.wrap(stored).getLong(SESSIONS.length);
  }

  static byte[] idempotencyKey(Digest name) {
    return behind(IDEMPOTENCY_KEYS, Digest.BYTES).putLong(name.high()).putLong(name.low()).array();
  }

  static byte[] lastingKey(Digest name) {
    return behind(LASTING_KEYS, Digest.BYTES).putLong(name.high()).putLong(name.low()).array();
  }

  /** Tells whether a record belongs to one idempotency key, and so goes with it. */
  public static boolean isOfIdempotencyKey(byte[] stored) {
    return startsWith(stored, IDEMPOTENCY_KEYS)
        || startsWith(stored, LASTING_KEYS)
        || startsWith(stored, LASTING_KEY_EXPIRIES)
        || startsWith(stored, LARGE_ANSWERS)
        || startsWith(stored, LARGE_ANSWERS_OF_CALLERS);
  }

  static Digest idempotencyKeyName(byte[] stored) {
    ByteBuffer from = ByteBuffer.wrap(stored).position(IDEMPOTENCY_KEYS.length);
    return new Digest(from.getLong(), from.getLong());
  }

  static byte[] historyPage(Position first) {
    return behind(HISTORY_PAGES, Long.BYTES + Integer.BYTES)
        .putLong(first.index())
        .putInt(first.count())
        .array();
  }

  public static boolean isHistoryPage(byte[] stored) {
    return startsWith(stored, HISTORY_PAGES);
  }

  static Position firstOfPage(byte[] stored) {
    ByteBuffer from = ByteBuffer.wrap(stored).position(HISTORY_PAGES.length);
    return new Position(from.getLong(), from.getInt());
  }

  private static ByteBuffer behind(byte[] prefix, int bytes) {
    return ByteBuffer.allocate(prefix.length + bytes).put(prefix);
  }

  /** Returns the least key above all keys with a prefix, whose last byte is less than 255. */
  static byte[] endOf(byte[] prefix) {
    byte[] end = prefix.clone();
    end[end.length - 1]++;
    return end;
  }

  public static boolean startsWith(byte[] stored, byte[] prefix) {
    return stored.length >= prefix.length
        && Arrays.equals(stored, 0, prefix.length, prefix, 0, prefix.length);
  }

  /** In front of what expires when. */
  static byte[] firstExpiry() {
    return new byte[] {EXPIRIES};
  }

  static byte[] expiry(long untilMillis, byte[] userKey) {
    return ByteBuffer.allocate(1 + Long.BYTES + userKey.length - 1)
        .put(EXPIRIES)
        .putLong(untilMillis)
        .put(userKey, 1, userKey.length - 1)
        .array();
  }

  static boolean isExpiry(byte[] stored) {
    return stored.length > Long.BYTES && stored[0] == EXPIRIES;
  }

  static long expiresAt(byte[] expiry) {
    return ByteBuffer.wrap(expiry).getLong(1);
  }

  /** The user's key or the marker that expires, as it is stored. */
  static byte[] expiring(byte[] expiry) {
    byte[] stored = Arrays.copyOfRange(expiry, Long.BYTES, expiry.length);
    stored[0] = stored.length > 1 && stored[1] == MARKERS[1] ? MARKERS[0] : USER;
    return stored;
  }

  static long version(byte[] stored) {
    return ByteBuffer.wrap(stored).getLong() & ~EXPIRES;
  }

  /** When the value with this head expires. */
  static long until(byte[] head) {
    ByteBuffer from = ByteBuffer.wrap(head);
    return from.getLong() < 0 ? from.getLong() : NEVER;
  }

  static StateStore.Versioned versioned(byte[] stored) {
    int head = until(stored) == NEVER ? VERSION_BYTES : HEAD_BYTES;
    byte[] json = Arrays.copyOfRange(stored, head, stored.length);
    return new StateStore.Versioned(json, version(stored));
  }

  /** Returns these bytes, followed by the JSON bytes of a user's record. */
  static byte[] withValueOf(byte[] start, byte[] stored) {
    int head = until(stored) == NEVER ? VERSION_BYTES : HEAD_BYTES;
    return behind(start, stored.length - head).put(stored, head, stored.length - head).array();
  }

  /**
   * Stands for the unreadable records from its key up to, but without, another. It is never stored.
   */
  public static byte[] gap(byte[] end) {
    return value(Long.MAX_VALUE, end);
  }

  static boolean isGap(byte[] record) {
    return ByteBuffer.wrap(record).getLong() == Long.MAX_VALUE;
  }

  /** A value that expires. */
  static byte[] value(long version, long untilMillis, byte[] json) {
    return ByteBuffer.allocate(HEAD_BYTES + json.length)
        .putLong(version | EXPIRES)
        .putLong(untilMillis)
        .put(json)
        .array();
  }

  static byte[] value(long version, byte[] json) {
    byte[] stored = new byte[VERSION_BYTES + json.length];
    ByteBuffer.wrap(stored).putLong(version);
    System.arraycopy(json, 0, stored, VERSION_BYTES, json.length);
    return stored;
  }
}
