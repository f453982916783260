package folkmoot.protocol.load;

import java.nio.ByteBuffer;
import java.util.Arrays;

/** Writes and reads a page of a load: keys and values, each after its length in four bytes. */
public final class LoadPage {
  /** The largest key and the largest value fit. */
  public static final int MAX_BYTES = (1 << 20) + 1024;

  /** Takes the records of a page. */
  public interface Visitor<E extends Exception> {
    void visit(byte[] key, byte[] value) throws E;
  }

  private final ByteBuffer bytes = ByteBuffer.allocate(MAX_BYTES);

  /** Adds a record, or returns false if it does not fit. */
  public boolean add(byte[] key, byte[] value) {
    if (bytes.remaining() < 2L * Integer.BYTES + key.length + value.length) return false;
    bytes.putInt(key.length).put(key).putInt(value.length).put(value);
    return true;
  }

  /** Returns the page, and begins the next one. */
  public byte[] take() {
    byte[] page = Arrays.copyOf(bytes.array(), bytes.position());
    bytes.clear();
    return page;
  }

  /**
   * Visits the records of a page.
   *
   * @throws IllegalArgumentException if the page is cut short
   */
  public static <E extends Exception> void read(byte[] page, Visitor<E> visitor) throws E {
    ByteBuffer from = ByteBuffer.wrap(page);
    while (from.hasRemaining()) visitor.visit(block(page, from), block(page, from));
  }

  private static byte[] block(byte[] page, ByteBuffer from) {
    int at = from.position();
    int length = from.remaining() < Integer.BYTES ? -1 : from.getInt();
    if (length < 0 || length > from.remaining())
      throw new IllegalArgumentException("the length at byte " + at + " exceeds the page");
    from.position(from.position() + length);
    return Arrays.copyOfRange(page, from.position() - length, from.position());
  }
}
