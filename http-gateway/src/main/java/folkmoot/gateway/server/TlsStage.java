package folkmoot.gateway.server;

import java.nio.ByteBuffer;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.BidiShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.stage.AbstractInHandler;
import org.apache.pekko.stream.stage.AbstractOutHandler;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.util.ByteString;

/**
 * Passes the bytes of one connection through an {@link SSLEngine}. The end of the connection passes
 * through unchanged, so the limits of {@link HttpConnection} hold, also for the handshake.
 *
 * <p>Pekko's own stage keeps 90 KB of buffers per connection, which is more than the heap has for
 * {@code max-connections}. It also keeps a socket open until the client agrees to close it.
 */
final class TlsStage extends GraphStage<BidiShape<ByteString, ByteString, ByteString, ByteString>> {
  /** The first byte that a TLS client sends (RFC 8446 §5.1). */
  private static final byte HANDSHAKE = 22;

  private static final String NOT_TLS =
      "{\"error\":\"This port speaks TLS: use https://\",\"code\":\"https_required\"}";

  /** Has room for the largest record that the JDK takes. */
  private static final ThreadLocal<ByteBuffer> RECORD =
      ThreadLocal.withInitial(() -> ByteBuffer.allocate(36 << 10));

  private final Inlet<ByteString> fromHttp = Inlet.create("TlsStage.fromHttp");
  private final Outlet<ByteString> toClient = Outlet.create("TlsStage.toClient");
  private final Inlet<ByteString> fromClient = Inlet.create("TlsStage.fromClient");
  private final Outlet<ByteString> toHttp = Outlet.create("TlsStage.toHttp");
  private final BidiShape<ByteString, ByteString, ByteString, ByteString> shape =
      new BidiShape<>(fromHttp, toClient, fromClient, toHttp);
  private final Supplier<SSLEngine> engines;

  TlsStage(Supplier<SSLEngine> engines) {
    this.engines = engines;
  }

  @Override
  public BidiShape<ByteString, ByteString, ByteString, ByteString> shape() {
    return shape;
  }

  @Override
  public GraphStageLogic createLogic(Attributes attributes) {
    return new Logic();
  }

  private final class Logic extends GraphStageLogic {
    private final SSLEngine engine = engines.get();
    private ByteString partOfRecord = ByteString.emptyByteString();
    private ByteString unsent = ByteString.emptyByteString();
    private boolean hasBegun;
    private boolean isEstablished;
    private boolean isEnding;

    Logic() {
      super(shape);
      AbstractOutHandler demand =
          new AbstractOutHandler() {
            @Override
            public void onPull() {
              proceed();
            }
          };
      setHandler(toHttp, demand);
      setHandler(toClient, demand);
      setHandler(
          fromClient,
          new AbstractInHandler() {
            @Override
            public void onPush() throws SSLException {
              if (!isEnding) receive(grab(fromClient));
              proceed();
            }
          });
      setHandler(
          fromHttp,
          new AbstractInHandler() {
            @Override
            public void onPush() throws SSLException {
              ByteBuffer plain = grab(fromHttp).asByteBuffer();
              while (!isEnding && plain.hasRemaining()) {
                if (!wrap(plain)) end();
              }
              proceed();
            }

            @Override
            public void onUpstreamFinish() throws SSLException {
              end();
              proceed();
            }
          });
    }

    /** Takes no more bytes from either side while some wait to be sent. */
    private void proceed() {
      if (!unsent.isEmpty()) {
        if (!isAvailable(toClient)) return;
        push(toClient, unsent);
        unsent = ByteString.emptyByteString();
      }
      if (isEnding) complete(toClient);
      else if (isAvailable(toClient) && !hasBeenPulled(fromHttp)) pull(fromHttp);
      if (!isEnding && isAvailable(toHttp) && !hasBeenPulled(fromClient)) pull(fromClient);
    }

    private void receive(ByteString bytes) throws SSLException {
      if (!hasBegun && bytes.head() != HANDSHAKE) {
        unsent =
            ByteString.fromString(
                "HTTP/1.1 400 Bad Request\r\nConnection: close\r\nContent-Type: application/json\r\n"
                    + "Content-Length: "
                    + NOT_TLS.length()
                    + "\r\n\r\n"
                    + NOT_TLS);
        isEnding = true;
        return;
      }
      hasBegun = true;
      ByteBuffer records = partOfRecord.concat(bytes).toByteBuffer();
      try {
        ByteString plain = unwrap(records);
        partOfRecord = ByteString.fromByteBuffer(records);
        if (!plain.isEmpty()) push(toHttp, plain);
        if (engine.isInboundDone()) end();
      } catch (SSLException refused) {
        end();
      }
    }

    private ByteString unwrap(ByteBuffer records) throws SSLException {
      ByteString plain = ByteString.emptyByteString();
      while (records.hasRemaining()) {
        ByteBuffer record = RECORD.get().clear();
        SSLEngineResult result = engine.unwrap(records, record);
        if (result.getStatus() == Status.BUFFER_UNDERFLOW || engine.isInboundDone()) break;
        if (result.bytesConsumed() == 0) throw new SSLException("a record cannot be read");
        isEstablished |= result.getHandshakeStatus() == HandshakeStatus.FINISHED;
        plain = plain.concat(ByteString.fromByteBuffer(record.flip()));
        handshake();
      }
      return plain;
    }

    private void handshake() throws SSLException {
      do {
        for (Runnable task = engine.getDelegatedTask();
            task != null;
            task = engine.getDelegatedTask()) {
          if (isEstablished && engine.getSession().getProtocol().equals("TLSv1.2"))
            throw new SSLException("renegotiation is not allowed");
          task.run();
        }
      } while (engine.getHandshakeStatus() == HandshakeStatus.NEED_WRAP
          && wrap(ByteBuffer.allocate(0)));
    }

    /** Makes one record; returns false if the engine has none to send. */
    private boolean wrap(ByteBuffer plain) throws SSLException {
      ByteBuffer record = RECORD.get().clear();
      SSLEngineResult result = engine.wrap(plain, record);
      isEstablished |= result.getHandshakeStatus() == HandshakeStatus.FINISHED;
      unsent = unsent.concat(ByteString.fromByteBuffer(record.flip()));
      return result.bytesProduced() > 0;
    }

    /** Sends the last alert, and does not wait for that of the client. */
    private void end() throws SSLException {
      if (isEnding) return;
      isEnding = true;
      engine.closeOutbound();
      while (hasBegun && wrap(ByteBuffer.allocate(0))) continue;
    }
  }
}
