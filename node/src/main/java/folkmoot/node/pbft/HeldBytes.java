package folkmoot.node.pbft;

import java.util.HashMap;
import java.util.Map;

/**
 * Limits the bytes of one kind of messages that all replicas of a node hold. A sender may have as
 * much as is still free, so a faulty one cannot take the room of the others. Any thread may call
 * it.
 */
final class HeldBytes {
  /** A sender has room below this size, so that votes pass however full the node is. */
  static final long LEAST_BYTES = 32 << 10;

  private long free;

  HeldBytes(long limit) {
    this.free = limit;
  }

  /** Counts the bytes of one table of one replica, for each sender. */
  final class Account {
    private final Map<String, Long> bySender = new HashMap<>();
    private boolean isClosed;

    /** Counts a message, unless its sender has no room left. It may be larger than that room. */
    boolean tryAdd(String sender, long bytes) {
      synchronized (HeldBytes.this) {
        if (isClosed || bySender.getOrDefault(sender, 0L) >= Math.max(LEAST_BYTES, free))
          return false;
        bySender.merge(sender, bytes, Long::sum);
        free -= bytes;
        return true;
      }
    }

    void remove(String sender, long bytes) {
      synchronized (HeldBytes.this) {
        if (isClosed) return;
        bySender.merge(sender, -bytes, Long::sum);
        free += bytes;
      }
    }

    /** Gives back all bytes. Children of the replica may still call it afterwards. */
    void close() {
      synchronized (HeldBytes.this) {
        isClosed = true;
        for (long bytes : bySender.values()) free += bytes;
        bySender.clear();
      }
    }
  }

  Account newAccount() {
    return new Account();
  }
}
