package folkmoot.gateway.server;

import folkmoot.gateway.PekkoStages;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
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
  static EventLoopGroup threads(int count, String name) {
    return new MultiThreadIoEventLoopGroup(
        count, new DefaultThreadFactory(name, true), NioIoHandler.newFactory());
  }

  static SocketLoops of(ActorSystem<?> system, int count) {
    EventLoopGroup acceptor = EventLoop.of(system).sockets();
    if (count == 1) return new SocketLoops(acceptor, acceptor);
    EventLoopGroup own = threads(count, "socket-loop");
    PekkoStages.termination(system)
        .thenRun(() -> {
          var _ = own.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        });
    return new SocketLoops(acceptor, own);
  }
}
