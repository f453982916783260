package folkmoot.gateway.server;

import static java.nio.charset.StandardCharsets.US_ASCII;

import folkmoot.gateway.routes.RequestPipeline;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.time.Duration;

/**
 * A connection beyond the limit gets one answer. This class knows for how long it has waited for
 * its client, so that a client that is idle or slow cannot keep the place.
 */
final class ExcessConnection implements TlsStarter.Turns {
  /** A client sends its first bytes together with the last packet of the TCP handshake. */
  private static final Duration FIRST_BYTES = Duration.ofMillis(20);

  /** Time for a client to get an answer, and to go on with its TLS handshake. */
  private static final Duration ROUND_TRIP = Duration.ofMillis(500);

  /** A connection without a request is refused after this time even if there is room. */
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  private static final String ERROR =
      "{\"error\":\""
          + RequestPipeline.TOO_MANY_CONNECTIONS
          + "\",\"code\":\"too_many_connections\",\"outcome\":\"not_applied\"}";
  private static final String REFUSAL =
      "HTTP/1.1 503 Service Unavailable\r\nContent-Type: application/json\r\nRetry-After: 1\r\n"
          + "Connection: close\r\nContent-Length: "
          + ERROR.length()
          + "\r\n\r\n"
          + ERROR;

  /** The node has waited for the client since this moment, and owes it this much time. */
  private record Wait(long sinceNanos, Duration grace) {}

  private final Channel socket;
  private final boolean hasTls;

  /** Null while the client waits for the node. */
  private volatile Wait wait;

  private volatile boolean isAdmitted;
  private boolean hasRequest;

  ExcessConnection(Channel socket, boolean hasTls) {
    this.socket = socket;
    this.hasTls = hasTls;
  }

  /** The node begins to read. */
  void started() {
    wait = new Wait(System.nanoTime(), FIRST_BYTES);
  }

  @Override
  public void serversTurn() {
    wait = null;
  }

  @Override
  public void clientsTurn() {
    wait = new Wait(System.nanoTime(), ROUND_TRIP);
  }

  /** A request has arrived that is answered as one beyond the limit. */
  void requested() {
    hasRequest = true;
    serversTurn();
  }

  boolean hasRequest() {
    return hasRequest;
  }

  /** From now on it is an ordinary connection. */
  void admit() {
    isAdmitted = true;
  }

  boolean isAdmitted() {
    return isAdmitted;
  }

  /**
   * Tells whether the client has had its time.
   *
   * @param isCrowded other connections may be waiting for the place
   */
  boolean isOverdue(boolean isCrowded) {
    Wait now = wait;
    if (now == null || (hasRequest && !isCrowded)) return false;
    Duration most = isCrowded ? now.grace() : PATIENCE;
    return System.nanoTime() - now.sinceNanos() > most.toNanos();
  }

  /** Closes the connection. A client that has no answer yet gets a 503, if it can read one. */
  void dismiss() {
    SslHandler tls = socket.pipeline().get(SslHandler.class);
    boolean canRead = !hasTls || (tls != null && tls.handshakeFuture().isSuccess());
    if (!hasRequest && canRead) {
      var _ = socket.writeAndFlush(Unpooled.copiedBuffer(REFUSAL, US_ASCII));
    }
    // A request that is on its way must not be served after that refusal.
    requested();
    var _ = socket.close();
  }
}
