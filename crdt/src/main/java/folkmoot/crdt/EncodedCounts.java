package folkmoot.crdt;

import java.util.Arrays;
import java.util.Optional;

/**
 * Merges counters in the form that {@link GCounterCodec} writes. Every increment is merged several
 * times at each node, and decoding would cost most of that.
 */
final class EncodedCounts {
  private EncodedCounts() {}

  /**
   * Merges in the usual case: the left counter names all replicas of the right one, and no count
   * needs more bytes than before.
   *
   * @return {@code left} itself if it has all already; empty in an unusual case
   */
  static Optional<byte[]> merge(byte[] left, byte[] right) {
    byte[] merged = left;
    Cursor ours = new Cursor(left);
    Cursor theirs = new Cursor(right);
    while (ours.nextList() && theirs.nextList()) {
      while (theirs.next()) {
        if (!ours.seek(theirs) || ours.digits < theirs.digits) return Optional.empty();
        if (!ours.isBelow(theirs)) continue;
        if (merged == left) merged = left.clone();
        System.arraycopy(right, theirs.count(), merged, ours.count(), ours.digits);
      }
    }
    return Optional.of(merged);
  }

  /** Goes through the lists of a counter: increments, and decrements if it has them. */
  private static final class Cursor {
    private final byte[] bytes;
    private final ValueReader reader;
    private int remaining;
    private int name;
    private int nameEnd;
    private int digits;

    Cursor(byte[] bytes) {
      this.bytes = bytes;
      this.reader = new ValueReader(bytes);
      reader.number(); // The version.
    }

    boolean nextList() {
      while (remaining > 0) next();
      if (!reader.hasMore()) return false;
      remaining = reader.count();
      return true;
    }

    boolean next() {
      if (remaining == 0) return false;
      remaining--;
      name = reader.position();
      reader.skipBlock();
      reader.number();
      nameEnd = reader.position();
      digits = reader.skipBlock();
      return true;
    }

    /** Goes on to the replica at which the other cursor is. */
    boolean seek(Cursor other) {
      while (next())
        if (Arrays.equals(bytes, name, nameEnd, other.bytes, other.name, other.nameEnd))
          return true;
      return false;
    }

    /** Returns where the count begins. */
    int count() {
      return reader.position() - digits;
    }

    /** Counts are positive and as short as possible, with the highest byte first. */
    boolean isBelow(Cursor other) {
      if (digits != other.digits) return digits < other.digits;
      return Arrays.compareUnsigned(
              bytes, count(), count() + digits, other.bytes, other.count(), other.count() + digits)
          < 0;
    }
  }
}
