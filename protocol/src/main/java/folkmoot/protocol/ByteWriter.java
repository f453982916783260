package folkmoot.protocol;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/** Writes fields one after the other. Equal fields give equal bytes, which can be signed. */
public final class ByteWriter {
  private static final int LONGEST_NUMBER = 9;

  private ByteBuffer bytes;

  public ByteWriter() {
    this(256);
  }

  /** Begins with room for so many bytes. */
  @Internal
  public ByteWriter(int expectedBytes) {
    bytes = ByteBuffer.allocate(expectedBytes);
  }

  /** Room for so many more bytes. */
  private ByteBuffer room(int count) {
    if (bytes.remaining() < count) {
      int size = Math.max(2 * bytes.capacity(), bytes.position() + count);
      bytes = ByteBuffer.allocate(size).put(bytes.flip());
    }
    return bytes;
  }

  public ByteWriter code(int code) {
    room(1).put((byte) code);
    return this;
  }

  public ByteWriter flag(boolean value) {
    return code(value ? 1 : 0);
  }

  /**
   * @param value not negative
   */
  public ByteWriter number(long value) {
    VarInt.put(room(LONGEST_NUMBER), value);
    return this;
  }

  /** 64 bits of any sign. */
  public ByteWriter bits(long bits) {
    room(Long.BYTES).putLong(bits);
    return this;
  }

  /** Bytes whose number the reader knows. */
  public ByteWriter fixed(byte[] known) {
    room(known.length).put(known);
    return this;
  }

  /** Bytes after their number. */
  public ByteWriter block(byte[] block) {
    number(block.length);
    room(block.length).put(block);
    return this;
  }

  public ByteWriter text(String text) {
    return block(text.getBytes(StandardCharsets.UTF_8));
  }

  public <E> ByteWriter list(List<E> elements, Consumer<E> each) {
    number(elements.size());
    elements.forEach(each);
    return this;
  }

  public byte[] toBytes() {
    return Arrays.copyOf(bytes.array(), bytes.position());
  }
}
