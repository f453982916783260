package folkmoot.protocol.stream;

import folkmoot.protocol.data.ScanRange;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Names the keys of streams. The name of a stream has no control characters. Numbers have 19
 * digits, so keys sort by them.
 */
public final class StreamKeys {
  /** The longest name of a stream in a keyspace of streams, in bytes of UTF-8. */
  public static final int MAX_NAME_BYTES = 255;

  /** The position of the last event that was appended to any stream. */
  public static final String LAST_POSITION = "position";

  /** Under this prefix each position has the key of its event, or of its mark. */
  public static final String POSITIONS = "p/";

  /** Under this prefix are the keys that users keep at streams. */
  public static final String KEYS = "k/";

  /** Under this prefix the end of each {@link SkippedRange} has the last position before it. */
  public static final String SKIPPED = "skipped/";

  /** Under this prefix are the {@link TrimMarks}. Their keys have the form of those of events. */
  public static final String MARKS = "t/";

  public static final String EVENTS = "e/";
  private static final String CHANGES = "\2";
  private static final int DIGITS = 19;
  private static final Pattern NUMBER = Pattern.compile("0[0-9]{18}");

  private StreamKeys() {}

  /** Returns the key of the number of events that a stream has ever had. */
  public static String version(String stream) {
    return "s/" + stream;
  }

  /** Returns the prefix of the events of a stream. */
  public static String events(String stream) {
    return EVENTS + stream + '\1';
  }

  public static String event(String stream, long version) {
    return events(stream) + digits(version);
  }

  /** Returns the prefix of the marks of a stream. */
  public static String marks(String stream) {
    return MARKS + stream + '\1';
  }

  public static String mark(String stream, long version) {
    return marks(stream) + digits(version);
  }

  public static String position(long position) {
    return POSITIONS + digits(position);
  }

  public static String skipped(long end) {
    return SKIPPED + digits(end);
  }

  /** Returns the prefix of the keys that users keep at a stream. */
  public static String keysAt(String stream) {
    return KEYS + stream + '\1';
  }

  /**
   * Returns the name of the hidden stream that tells of the last change of a key at a stream. It is
   * in the partition of that stream, and keeps only its last event.
   */
  public static String changesOf(String stream) {
    return stream + CHANGES;
  }

  public static boolean isOfChanges(String stream) {
    return stream.endsWith(CHANGES);
  }

  /** Returns the name that users know of a stream, or of its changes. */
  public static String idOf(String stream) {
    return isOfChanges(stream) ? stream.substring(0, stream.length() - CHANGES.length()) : stream;
  }

  /**
   * Returns the stream to which a key belongs: its version, one of its events or marks, or a key of
   * its users.
   */
  public static Optional<String> ownerOf(String key) {
    if (key.startsWith(version(""))) return Optional.of(key.substring(version("").length()));
    int end = key.indexOf('\1');
    boolean hasOwner =
        end > 0 && (key.startsWith(KEYS) || key.startsWith(EVENTS) || key.startsWith(MARKS));
    return hasOwner ? Optional.of(key.substring(key.indexOf('/') + 1, end)) : Optional.empty();
  }

  public static boolean isEvent(String key, String stream) {
    return hasNumberAfter(events(stream), key);
  }

  public static boolean isMark(String key, String stream) {
    return hasNumberAfter(marks(stream), key);
  }

  private static boolean hasNumberAfter(String prefix, String key) {
    return key.startsWith(prefix)
        && NUMBER.matcher(key).region(prefix.length(), key.length()).matches();
  }

  /** Returns the key of the stream that a consumer follows. */
  public static String followed(String consumer) {
    return "followed/" + consumer;
  }

  /** Returns the key of the number up to which a consumer has processed. */
  public static String consumer(String name) {
    return "c/" + name;
  }

  /** Returns the version in the key of an event, or the position in the key of a position. */
  public static long numberOf(String key) {
    return Long.parseLong(key.substring(key.length() - DIGITS));
  }

  /** Returns the stream in the key of an event or of a mark. */
  public static String streamOf(String eventKey) {
    return eventKey.substring(EVENTS.length(), eventKey.length() - DIGITS - 1);
  }

  /** Returns the range of the events or positions with this prefix that follow a number. */
  public static ScanRange after(String prefix, long number, int limit, int mostBytes) {
    return new ScanRange(prefix, Optional.of(prefix + digits(number)), limit, mostBytes);
  }

  private static String digits(long number) {
    String text = Long.toString(number);
    return "0".repeat(DIGITS - text.length()) + text;
  }
}
