package folkmoot.node.pbft;

import folkmoot.protocol.heap.HeapAccount;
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

  private final HeapAccount share;

  HeldBytes(HeapAccount share) {
    this.share = share;
  }

  /** Counts the bytes of one table of one replica, for each sender. */
  final class Account {
    private final Map<String, Long> bySender = new HashMap<>();
    private boolean isClosed;

    /** Counts a message, unless its sender has no room left. It may be larger than that room. */
    boolean tryAdd(String sender, long bytes) {
      synchronized (HeldBytes.this) {
        // Other work may fill the heap for long, and must not make a group lose its messages.
        long free = share.limit() - share.used();
        if (isClosed || bySender.getOrDefault(sender, 0L) >= Math.max(LEAST_BYTES, free))
          return false;
        bySender.merge(sender, bytes, Long::sum);
        share.add(bytes);
        return true;
      }
    }

    void remove(String sender, long bytes) {
      synchronized (HeldBytes.this) {
        if (isClosed) return;
        bySender.merge(sender, -bytes, Long::sum);
        share.add(-bytes);
      }
    }

    /** Gives back all bytes. Children of the replica may still call it afterwards. */
    void close() {
      synchronized (HeldBytes.this) {
        isClosed = true;
        for (long bytes : bySender.values()) share.add(-bytes);
        bySender.clear();
      }
    }
  }

  Account newAccount() {
    return new Account();
  }
}
