package folkmoot.gateway.server;

/**
 * Decides how many connections are accepted at once. A round ends when the streams of its
 * connections run, so a busy node accepts slowly, and answers earlier requests first.
 *
 * <p>If the backlog of the operating system does not drain, the rounds grow. All clients wait there
 * alike, whereas the node can refuse those that cause the overload, and serve the others.
 */
final class AcceptRounds {
  private static final int SMALLEST = 4;
  private static final int LARGEST = 64;

  /** A round has one connection for so many that were accepted without a break. */
  private static final int GROWTH = 8;

  private int size = SMALLEST;
  private int starting;
  private int acceptedInRound;
  private long acceptedWithoutBreak;

  int size() {
    return size;
  }

  boolean isUnderWay() {
    return starting > 0;
  }

  void accepted() {
    starting++;
    acceptedInRound++;
  }

  /** The stream of a connection runs, or has failed to start. */
  void started() {
    if (--starting > 0) return;
    acceptedWithoutBreak = acceptedInRound < SMALLEST ? 0 : acceptedWithoutBreak + acceptedInRound;
    acceptedInRound = 0;
    size = Math.clamp(acceptedWithoutBreak / GROWTH, SMALLEST, LARGEST);
  }
}
