package folkmoot.node.crdt;

/**
 * Records on disk that others may have fetched the entries of a group for a move. A node that
 * starts with an older catalog must not act as if that move had not begun.
 */
record Fence(long revision, boolean isLeaving) {
  static final Fence NONE = new Fence(0, false);
}
