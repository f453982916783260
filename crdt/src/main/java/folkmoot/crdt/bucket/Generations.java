package folkmoot.crdt.bucket;

import folkmoot.crdt.ValueReader;
import folkmoot.crdt.update.ReplicatedType;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Encodes what a bucket has of a key: a generation, and a value unless the key was deleted. A
 * deletion raises the generation, and the higher one wins a merge.
 *
 * <p>An entry of generation 0 is the plain value. Any other begins with a zero byte, as no value
 * does, and with the generation in eight bytes.
 */
final class Generations {
  private static final int HEAD_BYTES = 1 + Long.BYTES;

  private Generations() {}

  static long of(byte[] entry) {
    return entry.length < HEAD_BYTES || entry[0] != 0 ? 0 : ByteBuffer.wrap(entry).getLong(1);
  }

  /** Returns no bytes for the marker of a deletion. */
  static byte[] value(byte[] entry) {
    return of(entry) == 0 ? entry : Arrays.copyOfRange(entry, HEAD_BYTES, entry.length);
  }

  static boolean isMarker(byte[] entry) {
    return entry.length == HEAD_BYTES && of(entry) != 0;
  }

  static byte[] entry(long generation, byte[] value) {
    if (generation == 0) return value;
    return ByteBuffer.allocate(HEAD_BYTES + value.length)
        .put((byte) 0)
        .putLong(generation)
        .put(value)
        .array();
  }

  /**
   * @throws folkmoot.crdt.MalformedValueException if the bytes are no entry of this type
   */
  static void check(ReplicatedType<?> type, byte[] entry) {
    ValueReader.check(of(entry) >= 0, "a negative generation");
    if (!isMarker(entry)) type.codec().decode(value(entry));
  }
}
