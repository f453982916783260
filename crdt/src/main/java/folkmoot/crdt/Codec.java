package folkmoot.crdt;

import java.util.Arrays;
import java.util.Optional;

/**
 * The bytes of a type: equal exactly for equal values, and first the version of their form. What
 * {@link #encode} does not write is refused: there is one form of each value.
 *
 * @param <T> a value, or what an operation changed of one
 */
public abstract class Codec<T> {
  private static final int VERSION = 1;

  /** Only nodes of level 7 read this version. */
  private static final int COMPACT_VERSION = 2;

  /** Tells whether these bytes of a value are in the compact form. */
  public static boolean isCompactForm(byte[] bytes) {
    return bytes[0] == COMPACT_VERSION;
  }

  public final byte[] encode(T value) {
    ValueWriter into = new ValueWriter().number(isCompact(value) ? COMPACT_VERSION : VERSION);
    write(value, into);
    return into.bytes();
  }

  /**
   * @throws MalformedValueException if {@link #encode} makes these bytes of no value; nothing else
   *     is thrown, whatever the bytes
   */
  public final T decode(byte[] bytes) {
    ValueReader from = new ValueReader(bytes);
    T value = readAnyVersion(from);
    ValueReader.check(!from.hasMore(), "more than a value");
    ValueReader.check(Arrays.equals(bytes, encode(value)), "not in the one form of a value");
    return value;
  }

  /** The same of bytes that {@link #encode} has made, or {@link #decode} has seen. */
  public final T decodeKnown(byte[] bytes) {
    return readAnyVersion(new ValueReader(bytes));
  }

  private T readAnyVersion(ValueReader from) {
    long version = from.number();
    if (version == VERSION) return read(from);
    if (version == COMPACT_VERSION) return readCompact(from);
    throw new MalformedValueException("of an unknown version: " + version);
  }

  /** Tells whether {@link #write} uses the compact form for this value. Few types have one. */
  protected boolean isCompact(T value) {
    return false;
  }

  protected T readCompact(ValueReader from) {
    throw new MalformedValueException("of an unknown version: " + COMPACT_VERSION);
  }

  /**
   * Merges two valid values without decoding them.
   *
   * @return {@code left} itself if it has all already; empty if they must be decoded
   */
  public Optional<byte[]> mergeEncoded(byte[] left, byte[] right) {
    return Optional.empty();
  }

  protected abstract void write(T value, ValueWriter into);

  /**
   * Reads what may be a value; that it was in its one form is seen to by {@link #decode}.
   *
   * @throws MalformedValueException and nothing else
   */
  protected abstract T read(ValueReader from);
}
