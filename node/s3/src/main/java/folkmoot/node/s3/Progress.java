package folkmoot.node.s3;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.function.LongSupplier;
import software.amazon.awssdk.http.ContentStreamProvider;

/** Tells how long one upload may still be silent. Any thread may call it. */
final class Progress {
  private final Duration silence;
  private final LongSupplier nanoClock;
  private volatile long advancedNanos;

  Progress(Duration silence, LongSupplier nanoClock) {
    this.silence = silence;
    this.nanoClock = nanoClock;
  }

  void note() {
    advancedNanos = nanoClock.getAsLong();
  }

  /** The result is not positive once the upload has stalled. */
  Duration left() {
    return silence.minusNanos(nanoClock.getAsLong() - advancedNanos);
  }

  /** A client reads the next bytes only when the socket has taken the last ones. */
  ContentStreamProvider watched(ContentStreamProvider content) {
    return () -> watched(content.newStream());
  }

  private InputStream watched(InputStream content) {
    return new FilterInputStream(content) {
      @Override
      public int read(byte[] into, int offset, int length) throws IOException {
        note();
        return super.read(into, offset, length);
      }
    };
  }
}
