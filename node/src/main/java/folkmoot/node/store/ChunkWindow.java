package folkmoot.node.store;

import java.time.Duration;
import java.util.Arrays;
import java.util.OptionalLong;

/**
 * Decides for how many chunks of a state its receiver asks at a time. On a narrow link, the
 * heartbeats and entries of all other groups wait behind these chunks.
 *
 * <p>The shortest recent gap between two chunks is the time that the link needs for one. A busy
 * node or a long round trip delays chunks together, so neither shrinks the window. It is for one
 * thread.
 */
public final class ChunkWindow {
  /** The chunks that are asked for may occupy the link for this time. */
  private static final long LINK_NANOS = Duration.ofMillis(300).toNanos();

  /** Only two chunks that travel together show the speed of the link. */
  private static final int LEAST_CHUNKS = 2;

  private final int mostChunks;
  private final long[] gaps = new long[8];
  private int nextGap;
  private OptionalLong lastNanos = OptionalLong.empty();

  /** Begins with the least window, and never grows beyond the given one. */
  public ChunkWindow(int mostChunks) {
    this.mostChunks = mostChunks;
    Arrays.fill(gaps, LINK_NANOS);
  }

  /** Notes that the next chunk has arrived. */
  public void onChunk(long nanos) {
    if (lastNanos.isPresent()) {
      gaps[nextGap] = Math.max(1, nanos - lastNanos.getAsLong());
      nextGap = (nextGap + 1) % gaps.length;
    }
    lastNanos = OptionalLong.of(nanos);
  }

  /** Returns how many chunks may be on their way. */
  public int chunks() {
    long fitting = LINK_NANOS / Arrays.stream(gaps).min().orElseThrow();
    return (int) Math.min(mostChunks, Math.max(LEAST_CHUNKS, fitting));
  }
}
