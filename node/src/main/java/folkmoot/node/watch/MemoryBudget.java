package folkmoot.node.watch;

import folkmoot.protocol.heap.HeapAccount;

/**
 * How many bytes of changes are held in a node for one purpose, so that memory stays flat whatever
 * is watched and however slowly. What is not held is in the state, and is read again. Safe to use
 * from any thread.
 */
final class MemoryBudget {
  private final HeapAccount held;

  MemoryBudget(HeapAccount held) {
    this.held = held;
  }

  /**
   * Holds so many more, if there is room.
   *
   * @return false if there is none; always true while nothing is held
   */
  synchronized boolean take(long bytes) {
    if (held.used() > 0 && bytes > held.free()) return false;
    held.add(bytes);
    return true;
  }

  void give(long bytes) {
    held.add(-bytes);
  }
}
