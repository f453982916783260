package folkmoot.protocol.crdt;

/**
 * Says which copies a read or an update waits for.
 *
 * @param nodes their least number
 * @param isMajority whether they must overlap with those of every other such request
 */
public record Copies(int nodes, boolean isMajority) {
  /** Only the node that was asked takes part. */
  public static final Copies LOCAL = new Copies(1, false);

  public boolean isLocal() {
    return nodes == 1 && !isMajority;
  }
}
