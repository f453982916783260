package folkmoot.node.transport;

import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Reports within milliseconds that the process of another node has ended, because the operating
 * system then closes its connections. It has one {@link ProcessProbe} for each peer. A power
 * failure or a broken network closes no connection; timeouts detect those.
 */
public final class ProcessMonitor {
  /** What the node tells it. */
  public sealed interface Command {}

  /**
   * The node is at this address from now on.
   *
   * @param address where its remoting listens, {@code host:remotePort}
   */
  public record Watch(String nodeId, String address) implements Command {}

  /** The node is no longer watched. */
  public record Forget(String nodeId) implements Command {}

  /** The process of this node has ended: it closed its connection and refuses a new one. */
  public record PeerDown(String nodeId) {}

  private record Watched(String address, ActorRef<ProcessProbe.Command> connection) {}

  private final ActorContext<Command> context;
  private final ActorRef<PeerDown> listener;
  private final Duration retry;
  private final SortedMap<String, Watched> peers = new TreeMap<>();

  private ProcessMonitor(
      ActorContext<Command> context, ActorRef<PeerDown> listener, Duration retry) {
    this.context = context;
    this.listener = listener;
    this.retry = retry;
  }

  /**
   * @param retry pause before a peer that is down is tried again
   */
  public static Behavior<Command> create(ActorRef<PeerDown> listener, Duration retry) {
    return Behaviors.setup(
        context -> {
          ProcessMonitor connections = new ProcessMonitor(context, listener, retry);
          return Behaviors.receive(Command.class)
              .onMessage(Watch.class, connections::onWatch)
              .onMessage(Forget.class, connections::onForget)
              .build();
        });
  }

  private Behavior<Command> onWatch(Watch watch) {
    Watched before = peers.get(watch.nodeId());
    if (before != null && before.address().equals(watch.address())) return Behaviors.same();
    if (before != null) context.stop(before.connection());
    ActorRef<ProcessProbe.Command> connection =
        context.spawnAnonymous(
            ProcessProbe.create(watch.address(), new PeerDown(watch.nodeId()), listener, retry));
    peers.put(watch.nodeId(), new Watched(watch.address(), connection));
    return Behaviors.same();
  }

  private Behavior<Command> onForget(Forget forget) {
    Watched watched = peers.remove(forget.nodeId());
    if (watched != null) context.stop(watched.connection());
    return Behaviors.same();
  }
}
