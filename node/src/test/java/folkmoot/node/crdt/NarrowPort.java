package folkmoot.node.crdt;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Stands before the remoting port of a node, as one link that all other nodes share. Artery's
 * control stream passes freely, so the node stays reachable for the Pekko Cluster.
 */
@SuppressWarnings("JdkObsolete") // Several threads use the buffer.
final class NarrowPort implements AutoCloseable {
  /** A connection of Artery begins with four fixed bytes and the id of its stream. */
  private static final int HEAD_BYTES = 5;

  private static final int CONTROL_STREAM = 1;

  private final ServerSocket server;
  private final int target;
  private final long bitsPerSecond;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final ExecutorService linkThread = Executors.newSingleThreadExecutor();
  private final Semaphore wire = new Semaphore(1, true);
  private final AtomicLong bytes = new AtomicLong();
  private volatile StringBuffer recording;

  NarrowPort(int target, long bitsPerSecond) throws IOException {
    this.server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    this.target = target;
    this.bitsPerSecond = bitsPerSecond;
    threads.execute(this::accept);
  }

  int port() {
    return server.getLocalPort();
  }

  int target() {
    return target;
  }

  /** Returns the bytes that have crossed the link. */
  long bytes() {
    return bytes.get();
  }

  /** Returns what remoting sends over the link from now on, with one character for each byte. */
  StringBuffer record() {
    recording = new StringBuffer();
    return recording;
  }

  /** Nothing crosses the link until {@link #resume}. Nothing is lost. */
  void stall() {
    wire.acquireUninterruptibly();
  }

  void resume() {
    wire.release();
  }

  /** Carries a message of the transport over the same link. */
  void carry(int length, Runnable arrival) {
    linkThread.execute(() -> {
      try {
        occupy(length);
        arrival.run();
      } catch (InterruptedException closed) {
        Thread.currentThread().interrupt();
      }
    });
  }

  private void occupy(int length) throws InterruptedException {
    wire.acquire();
    LockSupport.parkNanos(8_000_000_000L * length / bitsPerSecond);
    bytes.addAndGet(length);
    wire.release();
  }

  private void accept() {
    try {
      while (true) {
        Socket from = server.accept();
        threads.execute(() -> relay(from));
      }
    } catch (IOException closed) {
      // The test has ended.
    }
  }

  private void relay(Socket from) {
    try (from;
        Socket to = new Socket(InetAddress.getLoopbackAddress(), target)) {
      InputStream in = from.getInputStream();
      OutputStream out = to.getOutputStream();
      byte[] head = in.readNBytes(HEAD_BYTES);
      out.write(head);
      byte[] buffer = new byte[16 << 10];
      for (int length = in.read(buffer); length > 0; length = in.read(buffer)) {
        if (head[HEAD_BYTES - 1] != CONTROL_STREAM) {
          occupy(length);
          if (recording != null)
            recording.append(new String(buffer, 0, length, StandardCharsets.ISO_8859_1));
        }
        out.write(buffer, 0, length);
      }
    } catch (IOException | InterruptedException ended) {
      // A node has stopped, or the test has ended.
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
    threads.shutdownNow();
    linkThread.shutdownNow();
  }
}
