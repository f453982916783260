package folkmoot.protocol.engine;

/** Says how the copies of a strategy follow a change of the nodes. */
public enum Mobility {
  /** The copies stay where they were created. Their nodes cannot be removed. */
  FIXED,
  /** A copy belongs to a disk, so a lost disk causes a move. One move may change many copies. */
  BY_DISK,
  /** As {@link #BY_DISK}, and every node has a copy. */
  EVERY_DISK,
  /**
   * A copy belongs to a node, and the engine fills a new disk of that node by itself. One move adds
   * at most one copy and removes at most one.
   */
  BY_NODE
}
