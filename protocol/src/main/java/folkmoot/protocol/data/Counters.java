package folkmoot.protocol.data;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * Reads and writes the whole numbers that the services keep as values. They are JSON, so
 * transactions can compare and increment them.
 */
public final class Counters {
  private static final Pattern NUMBER = Pattern.compile("[0-9]{1,18}");

  private Counters() {}

  public static byte[] encode(long value) {
    return Long.toString(value).getBytes(StandardCharsets.US_ASCII);
  }

  /**
   * Returns 0 for the empty value of an absent key, and for all else that is no counter: a state
   * machine must not fail on any value.
   */
  public static long decode(byte[] value) {
    String text = new String(value, StandardCharsets.US_ASCII);
    return NUMBER.matcher(text).matches() ? Long.parseLong(text) : 0;
  }

  /** Returns the comparison that a counter has this value. One that was never raised is absent. */
  public static Comparison is(String key, long value) {
    return value == 0
        ? Comparison.of(key, Comparison.Relation.ABSENT)
        : Comparison.ofValue(key, Comparison.Relation.EQ, encode(value));
  }
}
