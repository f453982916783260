package folkmoot.node.watch;

import folkmoot.protocol.heap.HeapAccount;
import java.util.Map;
import java.util.TreeMap;

/**
 * How many bytes of changes are held for all clients of a node until they have taken them, so that
 * memory stays flat however slow they are. Whoever finds none has its turn: nobody who comes later
 * is given any before, however little that one wants, or a large change would wait for ever among
 * small ones. Safe to use from any thread.
 */
final class FairMemoryBudget {
  /** So much is given without waiting even if nothing is free. */
  private static final int SMALL_BYTES = 16 << 10;

  /** The most watches of a node together take a quarter of the room with batches of this part. */
  private static final int SHARE_OF_SMALL_BATCH = 1024;

  private final HeapAccount held;
  private long turns;

  /** Who waits, those who have waited longest first. */
  private final TreeMap<Long, Turn> line = new TreeMap<>();

  FairMemoryBudget(HeapAccount held) {
    this.held = held;
  }

  /** The changes of one group for one client. */
  final class Turn {
    private final Runnable room;
    private long wanted;

    /** Its place in the line, if it has been refused since it was last given something. */
    private long number;

    private Turn(Runnable room) {
      this.room = room;
    }

    /**
     * Holds so many bytes more, if there is room; more than all while nothing is held.
     *
     * @return false if there is none, or it is another's turn. Then it is told when to ask again.
     */
    boolean take(long bytes) {
      synchronized (FairMemoryBudget.this) {
        wanted = bytes;
        boolean isFirst = line.isEmpty() || line.firstEntry().getValue() == this;
        if (isFirst && fits(bytes)) {
          held.add(bytes);
          line.remove(number);
          number = 0;
          tellFirst();
          return true;
        }
        if (number == 0) number = ++turns;
        line.put(number, this);
        return false;
      }
    }

    /** Holds up nobody until it asks again, and has its turn then. */
    void stepAside() {
      synchronized (FairMemoryBudget.this) {
        if (line.remove(number) != null) tellFirst();
      }
    }

    boolean isWaiting() {
      synchronized (FairMemoryBudget.this) {
        return line.containsKey(number);
      }
    }
  }

  /**
   * @param room called, on any thread, when there seems to be room for what it was refused last
   */
  Turn turn(Runnable room) {
    return new Turn(room);
  }

  /**
   * Holds room for some of {@code most} items without waiting, and returns their number. They get
   * an eighth of what is free, and at least one item fits.
   */
  synchronized int takeSome(int most, long bytesOfEach) {
    if (bytesOfEach == 0) return most;
    long room = Math.max(SMALL_BYTES, held.free() / 8);
    int count = (int) Math.max(1, Math.min(most, room / bytesOfEach));
    held.add(count * bytesOfEach);
    return count;
  }

  /** Tells whether so few bytes need not wait behind the large changes of other clients. */
  boolean isSmall(long bytes) {
    return bytes <= held.limit() / SHARE_OF_SMALL_BATCH;
  }

  synchronized boolean isAwaited() {
    return !line.isEmpty();
  }

  /** So many bytes that some turn took are held no longer. */
  synchronized void give(long bytes) {
    if (bytes == 0) return;
    held.add(-bytes);
    tellFirst();
  }

  private boolean fits(long bytes) {
    return held.used() == 0 || bytes <= held.free();
  }

  private void tellFirst() {
    Map.Entry<Long, Turn> first = line.firstEntry();
    if (first != null && fits(first.getValue().wanted)) first.getValue().room.run();
  }
}
