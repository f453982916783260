package folkmoot.node.store.rocks;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps values outside the heap, each in a block that is at most an eighth larger. A block that is
 * freed takes the next value of about its size. So keys that are put again and again, and a history
 * that drops a page for each new one, take no further memory.
 */
final class ValueBlocks implements AutoCloseable {
  static final int LARGEST_VALUE = 64 << 10;

  private static final int CHUNK_BYTES = 512 << 10;
  private static final int UNIT_BYTES = 16;
  private static final int NONE = 0;

  private final Arena arena = Arena.ofShared();
  private final List<MemorySegment> chunks = new ArrayList<>();

  /** The place of a free block of each size in units. That block begins with the next one's. */
  private final int[] free = new int[LARGEST_VALUE / UNIT_BYTES + 1];

  private int end = UNIT_BYTES;

  /** Returns how many bytes it has taken, with those of free blocks. */
  int bytes() {
    return end;
  }

  /** Copies a value, and returns its place. */
  int add(byte[] value) {
    int place = take(units(value.length));
    MemorySegment.copy(value, 0, chunk(place), JAVA_BYTE, place % CHUNK_BYTES, value.length);
    return place;
  }

  byte[] read(int place, int length) {
    byte[] value = new byte[length];
    MemorySegment.copy(chunk(place), JAVA_BYTE, place % CHUNK_BYTES, value, 0, length);
    return value;
  }

  void free(int place, int length) {
    int units = units(length);
    chunk(place).set(JAVA_INT, place % CHUNK_BYTES, free[units]);
    free[units] = place;
  }

  private int take(int units) {
    int place = free[units];
    if (place != NONE) {
      free[units] = chunk(place).get(JAVA_INT, place % CHUNK_BYTES);
      return place;
    }
    int limit = chunks.size() * CHUNK_BYTES;
    if (end + units * UNIT_BYTES > limit) {
      chunks.add(arena.allocate(CHUNK_BYTES, UNIT_BYTES));
      end = Math.max(end, limit);
    }
    place = end;
    end += units * UNIT_BYTES;
    return place;
  }

  private MemorySegment chunk(int place) {
    return chunks.get(place / CHUNK_BYTES);
  }

  /** Rounds up to one of eight sizes between two powers of two. */
  private static int units(int length) {
    int units = Math.max(1, Math.ceilDiv(length, UNIT_BYTES));
    int step = Math.max(1, Integer.highestOneBit(units) / 8);
    return (units + step - 1) & -step;
  }

  @Override
  public void close() {
    arena.close();
  }
}
