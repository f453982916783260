package folkmoot.protocol.data;

import java.nio.charset.StandardCharsets;

/**
 * Reads and writes the whole numbers that the services keep as values. They are JSON, so
 * transactions can compare and increment them.
 */
public final class Counters {
  private static final int MOST_DIGITS = 18;

  private Counters() {}

  public static byte[] encode(long value) {
    return Long.toString(value).getBytes(StandardCharsets.US_ASCII);
  }

  /**
   * Returns 0 for the empty value of an absent key, and for all else that is no counter: a state
   * machine must not fail on any value.
   */
  public static long decode(byte[] value) {
    if (value.length > MOST_DIGITS) return 0;
    long number = 0;
    for (byte digit : value) {
      if (digit < '0' || digit > '9') return 0;
      number = 10 * number + (digit - '0');
    }
    return number;
  }

  /** Returns the comparison that a counter has this value. One that was never raised is absent. */
  public static Comparison is(String key, long value) {
    return value == 0
        ? Comparison.of(key, Comparison.Relation.ABSENT)
        : Comparison.ofValue(key, Comparison.Relation.EQ, encode(value));
  }
}
