package folkmoot.node.store;

import folkmoot.protocol.heap.HeapAccount;

/**
 * Counts what one group holds of a share of the heap. A group that holds little is not counted and
 * always has room. So each group goes on with one item, and small writes cost no atomic operation.
 * Only the actor of the group may call it.
 */
public final class GroupAccount {
  /** A group that holds fewer bytes than this is not counted. */
  public static final int SMALL_BYTES = 64 << 10;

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

  /** Returns true if the group may take one more item. */
  public boolean hasRoom() {
    return counted == 0 || nodeHasRoom();
  }

  /** Returns true if the share has room, whatever this group holds. */
  public boolean nodeHasRoom() {
    return share.hasRoom();
  }
}
