package folkmoot.gateway.server;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.FlowShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.stage.AbstractInHandler;
import org.apache.pekko.stream.stage.AbstractOutHandler;
import org.apache.pekko.stream.stage.AsyncCallback;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.util.ByteString;

/**
 * One socket as a flow: what goes in is sent, what comes out was received. Both directions have
 * backpressure. The socket is closed when the input completes, and reset when it fails.
 */
final class SocketStage extends GraphStage<FlowShape<ByteString, ByteString>> {
  /** Most bytes of one read or write. */
  static final int CHUNK_BYTES = 32 << 10;

  /** The socket is not read while so many bytes wait for the stream. */
  private static final int PAUSE_BYTES = 8 << 10;

  private final Inlet<ByteString> in = Inlet.create("SocketStage.in");
  private final Outlet<ByteString> out = Outlet.create("SocketStage.out");
  private final FlowShape<ByteString, ByteString> shape = FlowShape.of(in, out);

  @Override
  public FlowShape<ByteString, ByteString> shape() {
    return shape;
  }

  /** Must run before the socket is read. */
  @Override
  public GraphStageLogic createLogic(Attributes attributes) {
    Logic logic = new Logic(HttpConnection.of(attributes).socket());
    logic.channel.pipeline().addLast(new Reader(logic));
    return logic;
  }

  /** Passes the events of the socket to the stream. */
  private static final class Reader extends ChannelInboundHandlerAdapter {
    private final Logic logic;

    Reader(Logic logic) {
      this.logic = logic;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      ByteBuf buffer = (ByteBuf) message;
      ByteString bytes = ByteString.fromArrayUnsafe(ByteBufUtil.getBytes(buffer));
      buffer.release();
      if (logic.waitingBytes.addAndGet(bytes.size()) >= PAUSE_BYTES) logic.pauseOrResume();
      logic.inStream.invoke(() -> logic.onReceived(bytes));
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
      if (event instanceof ChannelInputShutdownEvent || event instanceof SslCloseCompletionEvent)
        logic.inStream.invoke(logic::onInputEnded);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      logic.inStream.invoke(logic::completeStage);
    }

    /** The client has reset the connection, or does not speak TLS. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      context.close();
    }
  }

  private final class Logic extends GraphStageLogic {
    private final AsyncCallback<Runnable> inStream = createAsyncCallback(Runnable::run);
    private final Channel channel;
    private final AtomicInteger waitingBytes = new AtomicInteger();
    private ByteString received = ByteString.emptyByteString();
    private boolean hasInputEnded;
    private boolean isWriting;
    private boolean hasFailed;

    Logic(Channel channel) {
      super(shape);
      this.channel = channel;
      setHandler(
          out,
          new AbstractOutHandler() {
            @Override
            public void onPull() {
              deliver();
            }

            /** The response is still sent. */
            @Override
            public void onDownstreamFinish(Throwable cause) {}
          });
      setHandler(
          in,
          new AbstractInHandler() {
            @Override
            public void onPush() {
              write(grab(in));
            }

            @Override
            public void onUpstreamFinish() {
              if (!isWriting) completeStage();
            }

            @Override
            public void onUpstreamFailure(Throwable cause) {
              hasFailed = true;
              failStage(cause);
            }
          });
    }

    @Override
    public void preStart() {
      setKeepGoing(true);
      pull(in);
    }

    @Override
    public void postStop() {
      boolean resets = hasFailed || isWriting;
      if (channel.isOpen()) channel.eventLoop().execute(() -> close(resets));
    }

    /** Runs on the event loop. */
    private void pauseOrResume() {
      channel.config().setAutoRead(waitingBytes.get() < PAUSE_BYTES);
    }

    /** Runs on the event loop. */
    private void close(boolean resets) {
      if (resets && channel.isOpen()) channel.config().setOption(ChannelOption.SO_LINGER, 0);
      channel.close();
    }

    private void onReceived(ByteString bytes) {
      received = received.concat(bytes);
      deliver();
    }

    private void onInputEnded() {
      hasInputEnded = true;
      deliver();
    }

    private void deliver() {
      if (received.nonEmpty() && isAvailable(out)) {
        if (waitingBytes.getAndAdd(-received.size()) >= PAUSE_BYTES)
          channel.eventLoop().execute(this::pauseOrResume);
        push(out, received);
        received = ByteString.emptyByteString();
      }
      if (hasInputEnded && received.isEmpty() && !isClosed(out)) complete(out);
    }

    private void write(ByteString bytes) {
      isWriting = true;
      int size = Math.min(bytes.size(), CHUNK_BYTES);
      ByteBuf buffer = channel.alloc().directBuffer(size);
      bytes.copyToBuffer(buffer.internalNioBuffer(0, size));
      ByteString rest = bytes.drop(size);
      ChannelFuture written = channel.writeAndFlush(buffer.writerIndex(size));
      if (written.isDone() && rest.isEmpty()) onWritten(written, rest);
      else written.addListener(done -> inStream.invoke(() -> onWritten(written, rest)));
    }

    private void onWritten(ChannelFuture written, ByteString rest) {
      isWriting = false;
      if (!written.isSuccess()) completeStage();
      else if (rest.nonEmpty()) write(rest);
      else if (isClosed(in)) completeStage();
      else pull(in);
    }
  }
}
