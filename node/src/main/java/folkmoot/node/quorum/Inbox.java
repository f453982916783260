package folkmoot.node.quorum;

import folkmoot.node.store.GroupAccount;
import folkmoot.protocol.heap.HeapAccount;
import folkmoot.protocol.quorum.ReplicaMessage;
import folkmoot.protocol.wire.WireMessage;

/**
 * Limits the bytes of the messages in the mailbox of a replica, which takes none while a read waits
 * for the disk. Any thread may call it.
 */
final class Inbox {
  /** This is about what the objects around a message take. */
  private static final int OVERHEAD_BYTES = 200;

  private final HeapAccount share;
  private final GroupAccount account;
  private long bytes;
  private boolean isClosed;

  Inbox(HeapAccount share) {
    this.share = share;
    this.account = new GroupAccount(share);
  }

  /** Counts a message that a link has received. Returns false if it must be dropped. */
  synchronized boolean admits(WireMessage message) {
    long size = sizeOf(message);
    // Other work that fills the heap must not make the replica lose the answers that it awaits.
    boolean hasRoom = share.used() < share.limit() || account.hasRoom(size);
    if (isClosed || !hasRoom) return false;
    bytes += size;
    account.set(bytes);
    return true;
  }

  synchronized void taken(WireMessage message) {
    bytes -= sizeOf(message);
    account.set(bytes);
  }

  synchronized void close() {
    isClosed = true;
    account.set(0);
  }

  private static long sizeOf(WireMessage message) {
    return ((ReplicaMessage) message).message().length + (long) OVERHEAD_BYTES;
  }
}
