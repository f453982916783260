package folkmoot.protocol.raft;

/**
 * Says how far a node has backed off, see {@link BackOffRule}.
 *
 * @param steps failed terms and late messages that are not forgotten yet
 * @param raisedNanos when the last step was added
 * @param neededNanos since when nothing has shown that the last step is needed
 */
public record BackOff(int steps, long raisedNanos, long neededNanos) {

  /** No term has failed lately. */
  public static final BackOff NONE = new BackOff(0, 0, 0);
}
