package folkmoot.node.logs;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * An output that never blocks its callers. A thread of its own passes whole lines on to the target.
 * Lines are dropped if the queue is full or the target fails.
 */
final class QueuedOutput extends OutputStream {
  /** Hears of lost lines. Its methods must not block. */
  interface Losses {
    void dropped(long lines);

    /** The target takes lines again, after so many were dropped. */
    void resumed(long lines);
  }

  private final OutputStream target;
  private final int mostBytes;
  private final Losses losses;

  /** Opens when all lines are written. The next line closes a new one. */
  private volatile CountDownLatch emptied = new CountDownLatch(0);

  // The monitor of this object guards the fields below.

  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private ByteArrayOutputStream queued = new ByteArrayOutputStream();
  private long unreported;

  private QueuedOutput(OutputStream target, int mostBytes, Losses losses) {
    this.target = target;
    this.mostBytes = mostBytes;
    this.losses = losses;
  }

  /**
   * @param mostBytes of the queue; the thread holds as many again while it writes
   */
  static QueuedOutput start(String name, OutputStream target, int mostBytes, Losses losses) {
    QueuedOutput output = new QueuedOutput(target, mostBytes, losses);
    Thread writer = new Thread(output::passOn, name);
    writer.setDaemon(true);
    writer.start();
    return output;
  }

  @Override
  public void write(int oneByte) {
    write(new byte[] {(byte) oneByte}, 0, 1);
  }

  /** A line may come in pieces. It is queued or dropped as a whole. */
  @Override
  public synchronized void write(byte[] bytes, int offset, int length) {
    if (length == 0) return;
    int kept = Math.min(length, mostBytes + 1 - line.size());
    line.write(bytes, offset, kept);
    if (bytes[offset + length - 1] != '\n') return;
    if (queued.size() + line.size() <= mostBytes) {
      if (emptied.getCount() == 0) emptied = new CountDownLatch(1);
      queued.writeBytes(line.toByteArray());
      notifyAll();
    } else {
      drop(line.toByteArray());
    }
    line.reset();
  }

  /** Waits until all lines are written, but no longer than {@code patience}. */
  void awaitEmpty(Duration patience) {
    try {
      var _ = emptied.await(patience.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void passOn() {
    try {
      while (true) send(take());
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized byte[] take() throws InterruptedException {
    if (queued.size() == 0) emptied.countDown();
    while (queued.size() == 0) wait();
    byte[] lines = queued.toByteArray();
    queued = new ByteArrayOutputStream();
    return lines;
  }

  private void send(byte[] lines) {
    try {
      target.write(lines);
    } catch (IOException closedOrFull) {
      drop(lines);
      return;
    }
    long dropped = takeUnreported();
    if (dropped > 0) losses.resumed(dropped);
  }

  /** The report is a line itself, so it waits until the queue has room. */
  private synchronized long takeUnreported() {
    if (queued.size() > mostBytes / 2) return 0;
    long dropped = unreported;
    unreported = 0;
    return dropped;
  }

  private synchronized void drop(byte[] lines) {
    long count = 1;
    for (int i = 0; i < lines.length - 1; i++) if (lines[i] == '\n') count++;
    unreported += count;
    losses.dropped(count);
  }
}
