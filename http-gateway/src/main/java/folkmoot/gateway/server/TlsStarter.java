package folkmoot.gateway.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;

/**
 * Begins TLS with the first bytes of a connection. A client that speaks plain HTTP is told what to
 * do.
 */
final class TlsStarter extends ChannelInboundHandlerAdapter {
  /** Hears which side of a handshake has to go on. */
  interface Turns {
    Turns IGNORED = new Turns() {};

    default void serversTurn() {}

    default void clientsTurn() {}
  }

  /** The first byte that a TLS client sends (RFC 8446 §5.1). */
  private static final byte HANDSHAKE = 22;

  private static final String ERROR =
      "{\"error\":\"This port speaks TLS: use https://\",\"code\":\"https_required\"}";
  private static final String REFUSAL =
      "HTTP/1.1 400 Bad Request\r\nContent-Type: application/json\r\nConnection: close\r\nContent-Length: "
          + ERROR.length()
          + "\r\n\r\n"
          + ERROR;

  /** A client sends no more than this while it waits for the answer to its hello. */
  private static final int MOST_EARLY_BYTES = 32 << 10;

  /** Answering a hello takes milliseconds. On the event loop, many new clients would stall Raft. */
  private static final Executor HELLOS =
      Executors.newSingleThreadExecutor(new DefaultThreadFactory("tls-hello", true));

  private final Supplier<SSLEngine> engines;
  private final Turns turns;
  private SslHandler tls;
  private int earlyBytes;
  private boolean hasHello;
  private volatile boolean isHelloAnswered;

  TlsStarter(Supplier<SSLEngine> engines, Turns turns) {
    this.engines = engines;
    this.turns = turns;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    if (tls == null && bytes.getByte(bytes.readerIndex()) == HANDSHAKE) {
      tls = new SslHandler(engines.get(), task -> run(task, context));
      context.pipeline().addAfter(context.name(), "tls", tls);
    }
    if (!isHelloAnswered) earlyBytes += bytes.readableBytes();
    if (tls != null && earlyBytes <= MOST_EARLY_BYTES) {
      context.fireChannelRead(bytes);
      return;
    }
    bytes.release();
    if (tls != null) {
      context.close();
    } else {
      context
          .writeAndFlush(Unpooled.copiedBuffer(REFUSAL, UTF_8))
          .addListener(ChannelFutureListener.CLOSE);
    }
  }

  /**
   * Runs a step of a handshake. TLS 1.2 has further steps only to renegotiate, which is refused.
   */
  private void run(Runnable task, ChannelHandlerContext context) {
    if (!hasHello) {
      hasHello = true;
      turns.serversTurn();
      HELLOS.execute(() -> {
        isHelloAnswered = true;
        if (context.channel().isOpen()) task.run();
        turns.clientsTurn();
      });
    } else if (tls.handshakeFuture().isDone()
        && tls.engine().getSession().getProtocol().equals("TLSv1.2")) {
      // Past the SslHandler, which would wait for the task and buffer all input meanwhile.
      context.executor().execute(context::close);
    } else {
      task.run();
    }
  }
}
