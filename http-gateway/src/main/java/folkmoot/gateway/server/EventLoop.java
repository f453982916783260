package folkmoot.gateway.server;

import folkmoot.gateway.PekkoStages;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.EventExecutor;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.setup.Setup;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The thread that reads and writes the sockets of the HTTP server. If the setup of an actor system
 * has one, the server uses it, and actors can run on it as well. Otherwise the server starts its
 * own.
 *
 * <p>On the loop, the streams of HTTP connections take turns of 1 ms, and the other actors turns of
 * 10 ms. Otherwise a vote or an entry would wait behind all connections at every actor that it
 * passes. New connections are accepted four at a time, each time after the streams of the previous
 * four have started.
 */
public final class EventLoop extends Setup implements Executor, AutoCloseable {
  private final EventLoopGroup group = SocketLoops.threads(1, "event-loop");
  private final EventExecutor loop = group.next();

  static EventLoop of(ActorSystem<?> system) {
    Optional<EventLoop> shared = system.settings().setup().get(EventLoop.class);
    if (shared.isPresent()) return shared.get();
    EventLoop own = new EventLoop();
    PekkoStages.termination(system).thenRun(own::close);
    return own;
  }

  /** Returns the time by which the loop schedules its tasks. */
  public long nanos() {
    return System.nanoTime();
  }

  EventLoopGroup sockets() {
    return group;
  }

  /** Runs a task. One that submits itself again and again does not keep the sockets waiting. */
  @Override
  public void execute(Runnable task) {
    // Netty empties its task queue before it polls the sockets, but takes scheduled tasks only
    // once.
    if (loop.inEventLoop()) loop.schedule(task, 0, TimeUnit.NANOSECONDS);
    else loop.execute(task);
  }

  /** Closes all sockets and ends the thread. */
  @Override
  public void close() {
    var ended = group.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    if (!loop.inEventLoop()) ended.awaitUninterruptibly(5, TimeUnit.SECONDS);
  }
}
