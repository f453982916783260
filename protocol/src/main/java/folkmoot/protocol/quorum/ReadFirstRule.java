package folkmoot.protocol.quorum;

/**
 * Decides whether the coordinator of a write without a context first reads as many copies as the
 * write awaits. Its own copy may lack a write that was acknowledged before.
 */
@FunctionalInterface
public interface ReadFirstRule {
  boolean readsFirst(ConflictPolicy policy, boolean deletes);

  /**
   * Reads if a stale copy would make the write do nothing. A put of a sibling is always kept, and
   * with {@link ConflictPolicy#LWW} the time decides.
   */
  static ReadFirstRule ifWriteMayBeLost() {
    return (policy, deletes) ->
        policy == ConflictPolicy.MERGE || (policy == ConflictPolicy.SIBLINGS && deletes);
  }
}
