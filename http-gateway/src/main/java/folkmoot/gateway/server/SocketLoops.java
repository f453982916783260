package folkmoot.gateway.server;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Holds the threads of an HTTP server. On a small machine they are one {@link EventLoop}.
 *
 * @param acceptor accepts and counts the connections
 * @param connections read and write them
 */
record SocketLoops(EventLoopGroup acceptor, EventLoopGroup connections) {
  /** An application may choose Netty 4.1, as Spring Boot 3 does, so only its classes are used. */
  @SuppressWarnings("deprecation")
  static EventLoopGroup threads(int count, String name) {
    return new NioEventLoopGroup(count, new DefaultThreadFactory(name, true));
  }

  static SocketLoops of(ActorSystem<?> system, int count) {
    EventLoopGroup acceptor = EventLoop.of(system).sockets();
    if (count == 1) return new SocketLoops(acceptor, acceptor);
    EventLoopGroup own = threads(count, "socket-loop");
    system
        .getWhenTerminated()
        .thenRun(() -> {
          var unused = own.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        });
    return new SocketLoops(acceptor, own);
  }
}
