package folkmoot.protocol;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.Supplier;

/** Reads what a {@link ByteWriter} wrote. The bytes come from others: they may be anything. */
public final class ByteReader {
  private final ByteBuffer bytes;

  private ByteReader(byte[] bytes) {
    this.bytes = ByteBuffer.wrap(bytes);
  }

  /**
   * Reads all of these bytes.
   *
   * @throws IllegalArgumentException if they are not what {@code reader} expects, to the last one
   */
  public static <R> R readAll(byte[] bytes, Function<ByteReader, R> reader) {
    ByteReader from = new ByteReader(bytes);
    try {
      R read = reader.apply(from);
      if (!from.bytes.hasRemaining()) return read;
    } catch (BufferUnderflowException cut) {
      throw new IllegalArgumentException("the bytes are cut short", cut);
    } catch (Invariants.InvariantBroken impossible) {
      // The constructor of a value has refused it. That is a fault of the bytes, not of this node.
      throw new IllegalArgumentException(impossible.getMessage(), impossible);
    }
    throw new IllegalArgumentException(
        String.format(Locale.ROOT, "%d bytes are too many", from.bytes.remaining()));
  }

  /** Tells whether bytes are left, such as those of a field that was added later. */
  public boolean hasMore() {
    return bytes.hasRemaining();
  }

  public int code() {
    return bytes.get();
  }

  /** Reads the code of one of these constants, which is its position. */
  public <E> E oneOf(E[] constants) {
    int code = code();
    if (code < 0 || code >= constants.length)
      throw new IllegalArgumentException("an unknown code: " + code);
    return constants[code];
  }

  public boolean flag() {
    int code = code();
    if (code != 0 && code != 1) throw new IllegalArgumentException("no flag: " + code);
    return code == 1;
  }

  public long number() {
    return VarInt.get(bytes);
  }

  /** One that fits an int. */
  public int smallNumber() {
    return VarInt.getInt(bytes);
  }

  /** 64 bits of any sign. */
  public long bits() {
    return bytes.getLong();
  }

  /** So many bytes. */
  public byte[] fixed(int count) {
    byte[] known = new byte[count];
    bytes.get(known);
    return known;
  }

  public byte[] block() {
    byte[] block = new byte[count(1)];
    bytes.get(block);
    return block;
  }

  public String text() {
    return new String(block(), StandardCharsets.UTF_8);
  }

  public <E> List<E> list(Supplier<E> each) {
    int count = count(1);
    List<E> elements = new ArrayList<>();
    for (int i = 0; i < count; i++) elements.add(each.get());
    return elements;
  }

  /** A number of things that take so many bytes at the least: no more than there are bytes. */
  private int count(int leastBytes) {
    long count = number();
    if (count > bytes.remaining() / leastBytes) throw new BufferUnderflowException();
    return (int) count;
  }
}
