package folkmoot.protocol.client;

/** Marks the reads that a node repeats in the background. They let a Raft group go on resting. */
public final class Polls {
  /** No client's request id has a tab. */
  public static final String TRACE = "\tpoll";

  private Polls() {}
}
