package folkmoot.node.transport;

import folkmoot.node.time.Clock;
import folkmoot.protocol.metrics.Counter;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.metrics.Metric;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Reports within milliseconds that the process of another node has ended, because the operating
 * system then closes its connections. It has one {@link ProcessProbe} for each peer. A power
 * failure or a broken network closes no connection; timeouts detect those. When a probe finds the
 * network cut, the {@link TcpConnections} to that peer are given up, so that new ones are opened as
 * soon as it works again.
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

  private record Cut(String nodeId, InetSocketAddress address) implements Command {}

  private record Watched(String address, ProcessProbe probe) {}

  private static final Metric ABORTED =
      Metric.counter(
          "folkmoot_link_aborted_connections_total",
          "Connections to other nodes that were given up because the network lost their packets.");

  private final ActorContext<Command> context;
  private final TcpConnections tcp;
  private final Counter aborted;
  private final ActorRef<PeerDown> listener;
  private final ActorRef<Transport.Command> transport;
  private final Duration retry;
  private final Clock clock;
  private final SortedMap<String, Watched> peers = new TreeMap<>();

  private ProcessMonitor(
      ActorContext<Command> context,
      ActorRef<PeerDown> listener,
      ActorRef<Transport.Command> transport,
      Duration retry,
      Clock clock,
      Meters meters) {
    this.context = context;
    this.tcp = new TcpConnections(context.getSystem());
    this.aborted = meters.counter(ABORTED);
    this.listener = listener;
    this.transport = transport;
    this.retry = retry;
    this.clock = clock;
  }

  /**
   * @param retry pause before a peer that is down is tried again
   */
  public static Behavior<Command> create(
      ActorRef<PeerDown> listener,
      ActorRef<Transport.Command> transport,
      Duration retry,
      Clock clock,
      Meters meters) {
    return Behaviors.setup(context -> {
      ProcessMonitor connections =
          new ProcessMonitor(context, listener, transport, retry, clock, meters);
      return Behaviors.receive(Command.class)
          .onAnyMessage(command ->
              switch (command) {
                case Watch watch -> connections.onWatch(watch);
                case Forget forget -> connections.onForget(forget);
                case Cut cut -> connections.onCut(cut);
              })
          .onSignal(PostStop.class, stopped -> connections.onStopped())
          .build();
    });
  }

  private Behavior<Command> onWatch(Watch watch) throws IOException {
    Watched before = peers.get(watch.nodeId());
    if (before != null && before.address().equals(watch.address())) return Behaviors.same();
    if (before != null) before.probe().close();
    PeerDown report = new PeerDown(watch.nodeId());
    ActorRef<Command> self = context.getSelf();
    ProcessProbe probe =
        ProcessProbe.start(
            watch.address(),
            retry,
            clock,
            () -> listener.tell(report),
            address -> self.tell(new Cut(watch.nodeId(), address)));
    peers.put(watch.nodeId(), new Watched(watch.address(), probe));
    return Behaviors.same();
  }

  private Behavior<Command> onForget(Forget forget) throws IOException {
    Watched watched = peers.remove(forget.nodeId());
    if (watched != null) watched.probe().close();
    return Behaviors.same();
  }

  private Behavior<Command> onCut(Cut cut) {
    Watched watched = peers.get(cut.nodeId());
    if (watched != null) transport.tell(new Transport.Cut(watched.address()));
    int count = tcp.abandon(cut.address());
    aborted.add(count);
    if (count > 0)
      context.getLog().warn("the network loses the packets to {}: connecting again", cut.nodeId());
    return Behaviors.same();
  }

  private Behavior<Command> onStopped() throws IOException {
    for (Watched watched : peers.values()) watched.probe().close();
    return Behaviors.same();
  }
}
