package folkmoot.node.store;

import folkmoot.protocol.heap.HeapAccount;

/**
 * Counts what one group holds of a share of the heap. A group that holds little is not counted, so
 * small writes cost no atomic operation. It also has room for a small item while the share is full.
 * Only the actor of the group may call it.
 */
public final class GroupAccount {
  /** A group that holds fewer bytes than this is not counted. */
  public static final int SMALL_BYTES = 64 << 10;

  /** Groups that hold little may take a large item each, until the share is passed by this. */
  private static final long RESERVE_BYTES = 16 << 20;

  private final HeapAccount share;
  private long counted;

  public GroupAccount(HeapAccount share) {
    this.share = share;
  }

  /** Sets how many bytes the group holds now. It must be set to 0 when the group stops. */
  public void set(long bytes) {
    long next = bytes < SMALL_BYTES ? 0 : bytes;
    if (next != counted) share.add(next - counted);
    counted = next;
  }

  /** Returns true if the group may take one more item of this size. */
  public boolean hasRoom(long bytes) {
    if (counted > 0) return nodeHasRoom();
    return bytes < SMALL_BYTES
        || share.used() < share.limit() + Math.min(share.limit(), RESERVE_BYTES);
  }

  /** Returns true if the share has room, whatever this group holds. */
  public boolean nodeHasRoom() {
    return share.hasRoom();
  }
}
