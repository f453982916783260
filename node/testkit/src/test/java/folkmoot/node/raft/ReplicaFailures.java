package folkmoot.node.raft;

/** Makes failures of replicas for tests in other packages. */
public final class ReplicaFailures {
  private ReplicaFailures() {}

  /** Returns one that stops a replica, and lets its node go on. */
  public static RuntimeException lostState() {
    return new StateLostException(1);
  }
}
