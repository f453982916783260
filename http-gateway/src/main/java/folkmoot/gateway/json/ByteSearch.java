package folkmoot.gateway.json;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Finds bytes in long texts, eight at a time. Each search returns {@code to} if it finds none. */
public final class ByteSearch {
  private static final VarHandle WORDS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final long ONES = 0x0101010101010101L;
  private static final long HIGH_BITS = ONES << 7;

  private ByteSearch() {}

  /** Returns the index of the first line feed or carriage return. */
  public static int lineEnd(byte[] text, int from, int to) {
    return either(text, from, to, '\n', '\r');
  }

  public static int lineFeed(byte[] text, int from, int to) {
    return either(text, from, to, '\n', '\n');
  }

  private static int either(byte[] text, int from, int to, char one, char other) {
    int at = from;
    for (; at + Long.BYTES <= to; at += Long.BYTES) {
      long word = (long) WORDS.get(text, at);
      long found = equal(word, one) | equal(word, other);
      if (found != 0) return at + first(found);
    }
    while (at < to && text[at] != one && text[at] != other) at++;
    return at;
  }

  /** Returns the index of the first quote, backslash, control character or byte beyond ASCII. */
  static int endOfPlainText(byte[] text, int from, int to) {
    int at = from;
    for (; at + Long.BYTES <= to; at += Long.BYTES) {
      long word = (long) WORDS.get(text, at);
      long found = equal(word, '"') | equal(word, '\\') | below(word, ' ') | (word & HIGH_BITS);
      if (found != 0) return at + first(found);
    }
    while (at < to && text[at] >= ' ' && text[at] != '"' && text[at] != '\\') at++;
    return at;
  }

  private static long equal(long word, char wanted) {
    return below(word ^ (ONES * wanted), (char) 1);
  }

  /**
   * Sets the high bit of the first byte that is less than the limit. A borrow may mark later bytes,
   * too.
   */
  private static long below(long word, char limit) {
    return (word - ONES * limit) & ~word & HIGH_BITS;
  }

  private static int first(long found) {
    return Long.numberOfTrailingZeros(found) / Byte.SIZE;
  }
}
