package folkmoot.client.transport;

import java.time.Duration;

/**
 * Decides how many positions a consumer reads from one partition at a time, and how long it pauses
 * after a failure. A page halves whenever the handler fails, so the events before a bad one get
 * through, and that one ends up alone.
 */
public final class FeedPace {
  /** After so many failures in a row, another instance should have a try. */
  private static final int PATIENCE = 3;

  private final int mostPositions;
  private final Duration firstPause;
  private final Duration longestPause;
  private int positions;
  private int failures;
  private int failuresOfOneEvent;

  public FeedPace(int mostPositions, Duration firstPause, Duration longestPause) {
    this.mostPositions = mostPositions;
    this.firstPause = firstPause;
    this.longestPause = longestPause;
    this.positions = mostPositions;
  }

  /** Returns the limit of the next read. */
  public int positions() {
    return positions;
  }

  /** Notes that a page was handled, or had no events. */
  public void onSuccess() {
    positions = Math.min(mostPositions, 2 * positions);
    failures = 0;
    failuresOfOneEvent = 0;
  }

  /**
   * Notes that the handler has failed for so many events, and returns the pause before the retry.
   */
  public Duration onFailure(int events) {
    failures++;
    if (events > 1) {
      positions = Math.max(1, Math.min(positions, events) / 2);
      return firstPause;
    }
    Duration pause = firstPause.multipliedBy(1L << Math.min(failuresOfOneEvent++, 32));
    return pause.compareTo(longestPause) < 0 ? pause : longestPause;
  }

  /** Tells whether the handler keeps failing. */
  public boolean isStuck() {
    return failures >= PATIENCE;
  }

  /** Tells whether the last failure was the second one of a page with a single event. */
  public boolean hasFoundBadEvent() {
    return failuresOfOneEvent == 2;
  }
}
