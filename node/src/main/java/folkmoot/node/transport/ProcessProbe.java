package folkmoot.node.transport;

import folkmoot.node.time.Clock;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * An idle TCP connection to the remoting port of one peer. It carries no byte: remoting waits for
 * the first one and takes the end of such a connection for what it is.
 *
 * <p>When the connection ends, a new one is tried at once. If the port refuses it, the process has
 * ended. If not, something between the nodes has only dropped an idle connection.
 *
 * <p>The two operating systems exchange keep-alive packets on it, however slow or paused the
 * processes are. If those are lost, or a new connection gets no answer, the network is cut.
 *
 * <p>It has a thread of its own. As a stream it would pass a dozen mailboxes, and wait at each of
 * them on a busy node.
 */
final class ProcessProbe implements AutoCloseable {
  /** A port that refuses a connection does so within this time; a later failure is a time-out. */
  private static final Duration PROMPT = Duration.ofSeconds(1);

  /**
   * A connection is given up shortly after its second SYN. If it waited longer, the network might
   * heal meanwhile, and the new connections of remoting would be aborted.
   */
  private static final Duration CONNECT = Duration.ofMillis(1200);

  /** Most connections that are tried within {@link #PROMPT}, without a pause between them. */
  private static final int PROMPT_TRIES = 5;

  /**
   * A connection that replaces a broken one is itself replaced after this time. If the port closes
   * during its handshake, Linux may drop it without a reset, and it would never end.
   */
  private static final Duration RECHECK = Duration.ofMillis(20);

  /** A cut of two seconds is noticed. After a shorter one, TCP sends again soon by itself. */
  private static final int KEEP_ALIVE_SECONDS = 1;

  private static final int KEEP_ALIVE_PROBES = 2;

  /** The JDK's own text. Other errors have texts of the system, which depend on the locale. */
  private static final String RESET = "Connection reset";

  private enum End {
    /** The connection was established first. */
    DROPPED,
    /** The connection was still open after {@link #RECHECK}. */
    EXPIRED,
    REFUSED,
    /** The connection failed in another way before it was established. */
    FAILED,
    /** The host is unknown, cannot be reached, or does not answer. */
    UNREACHABLE
  }

  private final String host;
  private final int port;
  private final Duration retry;
  private final Clock clock;
  private final Runnable onDown;
  private final Consumer<InetSocketAddress> onCut;
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile Socket socket = new Socket(Proxy.NO_PROXY);

  private ProcessProbe(
      String address,
      Duration retry,
      Clock clock,
      Runnable onDown,
      Consumer<InetSocketAddress> onCut) {
    int colon = address.lastIndexOf(':');
    this.host = address.substring(0, colon);
    this.port = Integer.parseInt(address.substring(colon + 1));
    this.retry = retry;
    this.clock = clock;
    this.onDown = onDown;
    this.onCut = onCut;
  }

  /**
   * @param address {@code host:remotePort}
   * @param retry pause before a peer that is down is tried again
   * @param onDown runs on the thread of the probe, once for each process that ends there
   * @param onCut runs on that thread, every few seconds while packets to this address are lost
   */
  static ProcessProbe start(
      String address,
      Duration retry,
      Clock clock,
      Runnable onDown,
      Consumer<InetSocketAddress> onCut) {
    ProcessProbe probe = new ProcessProbe(address, retry, clock, onDown, onCut);
    Thread thread = new Thread(probe::run, "process-probe-" + address);
    thread.setDaemon(true);
    thread.start();
    return probe;
  }

  private void run() {
    boolean wasUp = false;
    boolean wasBroken = false;
    int tries = 0;
    try {
      while (closed.getCount() > 0) {
        long began = clock.nanos();
        End end = connectAndWait(wasBroken ? RECHECK : Duration.ZERO);
        boolean isPrompt = clock.nanos() - began < PROMPT.toNanos();
        tries = isPrompt ? tries + 1 : 0;
        wasUp |= end == End.DROPPED || end == End.EXPIRED;
        wasBroken = end == End.DROPPED || end == End.FAILED;
        if ((wasBroken || end == End.EXPIRED) && tries < PROMPT_TRIES) continue;
        if (end == End.REFUSED && isPrompt && wasUp) {
          wasUp = false;
          onDown.run();
        }
        tries = 0;
        closed.await(retry.toNanos(), TimeUnit.NANOSECONDS);
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * @param longest how long the connection is kept; zero means no limit
   */
  private End connectAndWait(Duration longest) {
    InetSocketAddress peer = new InetSocketAddress(host, port);
    Socket next = new Socket(Proxy.NO_PROXY);
    socket = next;
    try (next) {
      if (closed.getCount() == 0) return End.UNREACHABLE;
      KeepAlive.enable(next, KEEP_ALIVE_SECONDS, KEEP_ALIVE_PROBES);
      next.connect(peer, (int) CONNECT.toMillis());
      // On one machine, the system may give this socket the free port of the peer.
      if (next.getLocalSocketAddress().equals(next.getRemoteSocketAddress())) {
        next.setSoLinger(true, 0);
        return End.REFUSED;
      }
      next.setSoTimeout((int) longest.toMillis());
      next.getInputStream().transferTo(OutputStream.nullOutputStream());
      return End.DROPPED;
    } catch (ConnectException refused) {
      return End.REFUSED;
    } catch (SocketTimeoutException | NoRouteToHostException late) {
      if (next.isConnected()) return End.EXPIRED;
      onCut.accept(peer);
      return End.UNREACHABLE;
    } catch (IOException failed) {
      if (next.isConnected()) {
        if (closed.getCount() > 0 && !RESET.equals(failed.getMessage())) onCut.accept(peer);
        return End.DROPPED;
      }
      // A process that is ending resets the connections that wait at its port.
      return failed.getClass() == SocketException.class ? End.FAILED : End.UNREACHABLE;
    }
  }

  @Override
  public void close() throws IOException {
    closed.countDown();
    socket.close();
  }
}
