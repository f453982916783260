package folkmoot.client.transport;

import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Holds independent calls to one keyspace, which stay together up to the state machine. It is no
 * published API.
 */
public record Bundle(String keyspace, Kind kind, List<Item> items) {
  public static final int MAX_CALLS = 256;

  /** The most bytes of a bundle as {@link BundleCodec} writes it. */
  public static final int MAX_BYTES = 256 << 10;

  /** Says which route takes a bundle, and so which right it needs. */
  public enum Kind {
    READS,
    WRITES,
    APPENDS,
    COMMANDS;

    /** Returns the last segment of its path. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Says what a call does. */
  public enum Verb {
    GET(1, Kind.READS),
    PUT(2, Kind.WRITES),
    DELETE(3, Kind.WRITES),
    INCREMENT(4, Kind.WRITES),
    APPEND(5, Kind.APPENDS),
    COMMAND(6, Kind.COMMANDS);

    final int code;
    private final Kind kind;

    Verb(int code, Kind kind) {
      this.code = code;
      this.kind = kind;
    }

    public Kind kind() {
      return kind;
    }
  }

  /**
   * One call.
   *
   * @param key the name of the stream for an append, and {@code type|id|Command} for a command
   * @param value JSON in UTF-8: the body that a put, an append or a command has alone; else no
   *     bytes
   * @param condition of a put or a delete: {@link #ALWAYS}, {@link #IF_ABSENT}, or the version that
   *     the key must have
   * @param number what an increment adds, or the lifetime of a put in milliseconds; else 0
   */
  @SuppressWarnings("ArrayRecordComponent") // Nobody calls equals.
  public record Item(Verb verb, String key, byte[] value, long condition, long number) {
    public static final long ALWAYS = 0;
    public static final long IF_ABSENT = -1;
    public static final byte[] NO_VALUE = {};

    /** Returns the text that chooses its partition. */
    public String partitionKey() {
      return verb == Verb.COMMAND ? key.substring(0, Math.max(0, key.lastIndexOf('|'))) : key;
    }
  }

  /**
   * One attempt to have a bundle served.
   *
   * @param key the idempotency key, which is the same for all attempts; empty for reads
   * @param ageMillis since the first attempt, if one may have been applied; else 0
   * @param stamp is the same for all attempts, too; 0 for none
   * @param done the positions of the calls that need no answer any more
   * @param traces the entries of {@link CallTraces}
   * @param typeVersions the header of {@link TypeVersions}; empty for none
   */
  public record Attempt(
      Bundle bundle,
      String key,
      long ageMillis,
      long stamp,
      long timeoutMillis,
      BitSet done,
      Map<Integer, String> traces,
      String typeVersions) {
    public Attempt(
        Bundle bundle, String key, long ageMillis, long stamp, long timeoutMillis, BitSet done) {
      this(bundle, key, ageMillis, stamp, timeoutMillis, done, Map.of(), "");
    }
  }

  /**
   * The answer to one call.
   *
   * @param status that the call would have got alone, or {@link #SEND_ALONE}
   * @param number the version or the sum; for a failure, the seconds of {@code Retry-After}
   * @param body the value that was read, or the JSON of a reply or of a failure. A missing key has
   *     no bytes
   */
  @SuppressWarnings("ArrayRecordComponent") // Nobody calls equals.
  public record Result(int position, int status, long number, byte[] body) {
    /** The answer had no room for the value of this read, or this command was left out for good. */
    public static final int SEND_ALONE = 303;
  }

  /**
   * Answers that have come together.
   *
   * @param leader of their partition; empty if it is not known
   */
  public record Results(String leader, List<Result> results) {}
}
