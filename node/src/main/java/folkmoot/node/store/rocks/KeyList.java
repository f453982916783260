package folkmoot.node.store.rocks;

import java.util.Arrays;

/**
 * Numbers keys from 0 on, and keeps all of them in one array, which costs the collector nothing.
 */
final class KeyList {
  private byte[] bytes = new byte[128];

  /** A key begins where the one before it ends. */
  private int[] starts = new int[16];

  private int size;

  int size() {
    return size;
  }

  /** Returns the length of all keys together. */
  int bytes() {
    return starts[size];
  }

  /** Returns the number of the new key. */
  int add(byte[] key) {
    int end = bytes() + key.length;
    if (end > bytes.length) bytes = Arrays.copyOf(bytes, end + end / 2);
    if (size + 1 == starts.length) starts = Arrays.copyOf(starts, 2 * starts.length);
    System.arraycopy(key, 0, bytes, bytes(), key.length);
    starts[size + 1] = end;
    return size++;
  }

  byte[] get(int number) {
    return Arrays.copyOfRange(bytes, starts[number], starts[number + 1]);
  }

  int length(int number) {
    return starts[number + 1] - starts[number];
  }

  int byteAt(int number, int offset) {
    return Byte.toUnsignedInt(bytes[starts[number] + offset]);
  }

  int compare(int number, byte[] other) {
    return Arrays.compareUnsigned(
        bytes, starts[number], starts[number + 1], other, 0, other.length);
  }

  /** Keeps the arrays. */
  void clear() {
    size = 0;
  }
}
