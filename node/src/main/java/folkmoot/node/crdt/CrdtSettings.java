package folkmoot.node.crdt;

import folkmoot.crdt.update.Limits;
import java.time.Duration;

/**
 * Bounds and pace of the CRDT keyspaces of a node.
 *
 * @param bucketBytes past which a bucket is split
 * @param limits of a value
 * @param waiting requests that wait at a time; past it they are refused
 * @param openTexts documents that are held in memory as texts, beside those that are in use
 * @param gossip between two rounds in which a node compares with another; deltas go five times as
 *     often
 * @param notice after a change has come from another node, how long until it is seen here
 * @param gossipEntries that one round transfers at the most
 * @param maxBytes the budget for all values in the heap
 */
public record CrdtSettings(
    int bucketBytes,
    Limits limits,
    int waiting,
    int openTexts,
    Duration gossip,
    Duration notice,
    int gossipEntries,
    long maxBytes) {
  public static final CrdtSettings DEFAULT =
      new CrdtSettings(
          64 << 10,
          new Limits(60 << 10, 1 << 20),
          10_000,
          256,
          Duration.ofSeconds(1),
          Duration.ofMillis(100),
          500);

  /** Takes the budget that follows from the heap. */
  public CrdtSettings(
      int bucketBytes,
      Limits limits,
      int waiting,
      int openTexts,
      Duration gossip,
      Duration notice,
      int gossipEntries) {
    this(
        bucketBytes,
        limits,
        waiting,
        openTexts,
        gossip,
        notice,
        gossipEntries,
        budgetOf(Runtime.getRuntime().maxMemory()));
  }

  /**
   * Returns the default budget for a heap of this size. Each side of a partition may fill the
   * budget, and merges are never refused: a heap of 152 MiB has room for three sides.
   */
  public static long budgetOf(long heapBytes) {
    return heapBytes / 8;
  }
}
