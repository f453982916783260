package folkmoot.node.simulation.machine;

import folkmoot.node.transport.Frame;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;

/**
 * One direction of a link with a bandwidth. Its queue has no limit, as that of remoting has none.
 */
public final class NarrowLink {
  /** The headers of a frame, of remoting and of TCP. */
  private static final int HEADER_BYTES = 250;

  private final double nanosPerByte;
  private final long delayNanos;
  private final ArrayDeque<Frame> frames = new ArrayDeque<>();
  private long busyUntilNanos;
  private long carriedBytes;
  private long mostQueuedBytes;

  public NarrowLink(long bitsPerSecond, Duration delay) {
    this.nanosPerByte = 8e9 / bitsPerSecond;
    this.delayNanos = delay.toNanos();
  }

  /** Takes a frame, and returns the time after which it arrives. */
  long carry(Frame frame, long nowNanos) {
    int bytes = HEADER_BYTES + frame.payload().length;
    frames.add(frame);
    carriedBytes += bytes;
    busyUntilNanos = Math.max(busyUntilNanos, nowNanos) + (long) (bytes * nanosPerByte);
    long waitNanos = busyUntilNanos - nowNanos;
    mostQueuedBytes = Math.max(mostQueuedBytes, (long) (waitNanos / nanosPerByte));
    return waitNanos + delayNanos;
  }

  /** Gives up the oldest frame that it holds. */
  Optional<Frame> take() {
    return Optional.ofNullable(frames.poll());
  }

  public boolean holds(Frame frame) {
    return frame.equals(frames.peekLast()) || frames.contains(frame);
  }

  /** Returns the bytes that it has taken, including those that still wait. */
  public long carriedBytes() {
    return carriedBytes;
  }

  public long mostQueuedBytes() {
    return mostQueuedBytes;
  }
}
