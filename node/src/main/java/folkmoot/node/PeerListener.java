package folkmoot.node;

import folkmoot.gateway.Gateway;
import folkmoot.node.catalog.Keyspaces;
import folkmoot.node.engine.Engine;
import folkmoot.node.faults.FaultInjector;
import folkmoot.node.heartbeat.HeartbeatSender;
import folkmoot.node.membership.Membership;
import folkmoot.node.monitor.Monitor;
import folkmoot.node.transport.ProcessMonitor;
import folkmoot.protocol.catalog.NodeLocation;
import folkmoot.protocol.membership.Hello;
import folkmoot.protocol.membership.Speaks;
import folkmoot.protocol.raft.Voter;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Tells the parts of a node what it learns of other nodes: which there are, where they are, which
 * release they run, and whose process has ended.
 */
final class PeerListener {
  private final ActorContext<Node.Command> context;
  private final NodeActors actors;
  private final ClusterActors cluster;
  private final SortedMap<String, Voter> peers = new TreeMap<>();

  PeerListener(ActorContext<Node.Command> context, NodeActors actors, ClusterActors cluster) {
    this.context = context;
    this.actors = actors;
    this.cluster = cluster;
  }

  /** Another node, which this one accepts, has said Hello. */
  void onPeerSeen(Hello hello) {
    Voter peer = hello.self();
    actors.connections.tell(new ProcessMonitor.Watch(peer.nodeId(), hello.address()));
    actors.board.heard(peer, hello.incarnation(), hello.mergingSince());
    actors.board.stands(peer.nodeId(), hello.region(), hello.datacenter());

    tellDisk(hello);
    actors.faults.ifPresent(
        faults -> faults.tell(new FaultInjector.Located(peer.nodeId(), hello.address())));
    cluster.tellMembership(new Membership.PeerSeen(hello));
    actors.tellMonitor(new Monitor.PeerSeen(hello));
    Voter before = peers.put(peer.nodeId(), peer);
    if (!peer.equals(before)) tellPeers();
  }

  /** A node has said Hello from another disk than the cluster has assigned to it. */
  void onPeerRefused(Hello hello) {
    tellDisk(hello);
  }

  private void tellDisk(Hello hello) {
    cluster.tellKeyspaces(
        new Keyspaces.Seen(
            new NodeLocation(hello.self(), hello.region(), hello.datacenter()), hello.address()));
    cluster.tellKeyspaces(
        new Keyspaces.Heard(
            hello.self(), hello.founding().isEmpty(), actors.board.publicKey(hello.self())));
  }

  /** Tells the engines and the heartbeats which other nodes there are. */
  void tellPeers() {
    actors.engines.tellAll(new Engine.PeersChanged(new TreeSet<>(peers.values())));
    actors.heartbeats.tell(new HeartbeatSender.Others(new TreeSet<>(peers.values())));
  }

  Behavior<Node.Command> onLevel(Node.HeardLevel heard) {
    if (heard.received().message() instanceof Speaks speaks)
      actors.board.speaks(heard.received().fromNode(), speaks);
    return Behaviors.same();
  }

  Behavior<Node.Command> onDisconnected(Node.Disconnected disconnected) {
    String nodeId = disconnected.down().nodeId();
    context.getLog().info("the process of {} has ended", nodeId);
    actors.engines.tellAll(new Engine.PeerDown(nodeId));
    actors.gateway.tell(new Gateway.PeerDown(nodeId));
    return Behaviors.same();
  }
}
