package folkmoot.node.entity;

import folkmoot.protocol.heap.HeapAccount;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Gives actors room in a share of the heap, in the order in which they have asked. An actor learns
 * the size of its work only when it has read it. If there is no room then, it forgets the work,
 * waits with empty hands, and reads again. One actor always gets room, whatever else fills the
 * share. Any thread may use it.
 */
final class Room {
  /** Work of up to this size never waits, and is limited only by its number. */
  static final int SMALL_BYTES = 8 << 10;

  private final HeapAccount share;
  private final Deque<Claim> line = new ArrayDeque<>();
  private long heldBytes;

  Room(HeapAccount share) {
    this.share = share;
  }

  /** Counts what one actor holds. The actor must release it when it stops. */
  final class Claim {
    private final Runnable onGranted;
    private long bytes;
    private long wantedBytes;

    private Claim(Runnable onGranted) {
      this.onGranted = onGranted;
    }

    /** Grows to about this size. Returns false, and stays as it is, if there is no room. */
    boolean tryHold(long total) {
      synchronized (Room.this) {
        if (total <= bytes + SMALL_BYTES) return true;
        if (!line.isEmpty() || !(share.hasRoom() || heldBytes == bytes)) return false;
        set(total);
        return true;
      }
    }

    /** Does the same, but without room it gives all back, and waits until this size is granted. */
    boolean holdOrWait(long total) {
      synchronized (Room.this) {
        if (tryHold(total)) return true;
        set(0);
        wantedBytes = total;
        line.add(this);
        grant();
        return false;
      }
    }

    /** Gives all back, and waits no longer. */
    void release() {
      synchronized (Room.this) {
        if (wantedBytes > 0) line.remove(this);
        wantedBytes = 0;
        set(0);
        grant();
      }
    }

    private void set(long total) {
      share.add(total - bytes);
      heldBytes += total - bytes;
      bytes = total;
    }
  }

  /**
   * Returns an empty claim.
   *
   * @param onGranted runs on any thread when a wait is over
   */
  Claim claim(Runnable onGranted) {
    return new Claim(onGranted);
  }

  private void grant() {
    while (!line.isEmpty() && (heldBytes == 0 || share.hasRoom())) {
      Claim first = line.remove();
      first.set(first.wantedBytes);
      first.wantedBytes = 0;
      first.onGranted.run();
    }
  }
}
