package folkmoot.node.pbft;

import folkmoot.protocol.heap.HeapAccount;
import java.util.function.IntSupplier;

/**
 * Counts the batches of one replica in the share of all replicas of its node. Each replica is sure
 * of an equal part of half that share, and may hold more while there is room.
 */
final class BatchAccount {
  private final HeapAccount share;
  private final IntSupplier groups;
  private long bytes;

  BatchAccount(HeapAccount share, IntSupplier groups) {
    this.share = share;
    this.groups = groups;
  }

  void set(long held) {
    share.add(held - bytes);
    bytes = held;
  }

  boolean hasRoom() {
    return bytes <= part() || share.hasRoom();
  }

  /** Tells whether the replica should give up batches, so that the share does not become full. */
  boolean isTooLarge() {
    return bytes > part() && share.free() < share.limit() / 2;
  }

  /** Returns how much it may keep then. It is less than its part, so that this happens rarely. */
  long keptBytes() {
    return part() / 2;
  }

  private long part() {
    return share.limit() / 2 / Math.max(1, groups.getAsInt());
  }
}
