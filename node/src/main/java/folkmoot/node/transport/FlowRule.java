package folkmoot.node.transport;

/** The rules of {@link FlowControl}. A simulation scales them down, or breaks one for a mutant. */
public interface FlowRule {
  FlowRule STANDARD = new FlowRule() {};

  /** Returns how many bytes a link may always leave unconfirmed, if its node has room for them. */
  default long leastWindowBytes() {
    return SendWindow.LEAST_BYTES;
  }

  /** Returns the window that keeps a link busy, which is what arrives in two round trips. */
  default long windowBytes(double bytesPerNano, long idleRoundTripNanos) {
    return (long) (2 * bytesPerNano * idleRoundTripNanos);
  }

  /** Tells whether a link has a window at all. Without one, bulk data would delay all else. */
  default boolean hasWindow() {
    return true;
  }

  /** Tells whether an unconfirmed position is sent again. It may be lost with the last frames. */
  default boolean repeatsPosition() {
    return true;
  }

  /** Tells whether confirmations pass the window. Else two full links would wait for each other. */
  default boolean confirmsAtOnce() {
    return true;
  }

  /**
   * Returns when a waiting message is served. Equal turns are served in the order of their arrival.
   *
   * @param turnBefore that of the last waiting message of its channel, or else the one served last
   */
  default long turn(long turnBefore, int bytes) {
    return turnBefore + bytes;
  }
}
