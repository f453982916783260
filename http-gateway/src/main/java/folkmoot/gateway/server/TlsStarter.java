package folkmoot.gateway.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;

/**
 * Begins TLS with the first bytes of a connection. A client that speaks plain HTTP is told what to
 * do.
 */
final class TlsStarter extends ChannelInboundHandlerAdapter {
  /** The first byte that a TLS client sends (RFC 8446 §5.1). */
  private static final byte HANDSHAKE = 22;

  private static final String ERROR =
      "{\"error\":\"This port speaks TLS: use https://\",\"code\":\"https_required\"}";
  private static final String REFUSAL =
      "HTTP/1.1 400 Bad Request\r\nContent-Type: application/json\r\nConnection: close\r\nContent-Length: "
          + ERROR.length()
          + "\r\n\r\n"
          + ERROR;

  private final Supplier<SSLEngine> engines;

  TlsStarter(Supplier<SSLEngine> engines) {
    this.engines = engines;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    if (bytes.getByte(bytes.readerIndex()) == HANDSHAKE) {
      context.pipeline().replace(this, "tls", new SslHandler(engines.get()));
      context.fireChannelRead(bytes);
    } else {
      bytes.release();
      context
          .writeAndFlush(Unpooled.copiedBuffer(REFUSAL, UTF_8))
          .addListener(ChannelFutureListener.CLOSE);
    }
  }
}
