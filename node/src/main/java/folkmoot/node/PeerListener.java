package folkmoot.node;

import folkmoot.node.faults.FaultInjector;
import folkmoot.node.membership.Admission;
import folkmoot.node.membership.Bootstrap;
import folkmoot.node.membership.Membership;
import folkmoot.node.membership.PeerEntry;
import folkmoot.node.monitor.Monitor;
import folkmoot.node.settings.NodeAddresses;
import folkmoot.node.transport.ProcessMonitor;
import folkmoot.protocol.membership.Hello;
import folkmoot.protocol.membership.NodeRoster;
import folkmoot.protocol.membership.Speaks;
import folkmoot.protocol.raft.Voter;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Tells the parts of a node what it learns of other nodes: which there are, where they are, which
 * release they run, and whose process has ended.
 */
final class PeerListener {
  private final ActorContext<Node.Command> context;
  private final ServerActors actors;
  private final String self;
  private final PeerTable peers;
  private final TokenCheck tokens;

  private volatile List<String> urls = List.of();
  private volatile Optional<String> notMember = Optional.empty();

  PeerListener(
      ActorContext<Node.Command> context,
      NodeAddresses where,
      ServerActors actors,
      TokenCheck tokens) {
    this.tokens = tokens;
    this.self = where.nodeId();
    this.peers = new PeerTable(where);
    this.context = context;
    this.actors = actors;
    tellEntries();
  }

  /** Returns the HTTP addresses of the other nodes; any thread may ask. */
  List<String> urls() {
    return urls;
  }

  /**
   * Says why this node is no full member of its cluster, unless it is a spare; any thread may ask.
   */
  Optional<String> notMember() {
    if (actors.node.isSpare(self)) return Optional.empty();
    // A new member may have no copy yet that could give this reason.
    return notMember.or(actors.node.repair::missingVotes);
  }

  void onMembers(NodeRoster roster) {
    notMember =
        roster.has(self)
            ? Optional.empty()
            : Optional.of(self + " is no member yet; " + Admission.howToAdd(self));

    peers.setRoster(roster);
    tokens.onMembers(roster);
    actors.tellMembership(new Membership.MembersChanged(roster));
    tellEntries();
  }

  void onPeerGone(String nodeId) {
    context.getLog().info("forgets {}", nodeId);
    peers.forget(nodeId);
    tokens.onPeerGone(nodeId);
    actors.node.onPeerGone(nodeId);
    actors.connections.tell(new ProcessMonitor.Forget(nodeId));
    actors.tellMembership(new Membership.PeerGone(nodeId));
    tellPeers();
  }

  /** Another node, which this one accepts, has said Hello. */
  void onPeerSeen(Hello hello, Speaks speaks) {
    Voter peer = hello.self();
    actors.connections.tell(new ProcessMonitor.Watch(peer.nodeId(), hello.address()));
    actors.node.onPeerSeen(hello, speaks);
    actors.tellMembership(new Membership.PeerSeen(hello));
    if (peers.heard(hello, speaks.httpPort())) tellPeers();
  }

  /** A node has said Hello from another disk than the cluster has assigned to it. */
  void onPeerRefused(Hello hello, Speaks speaks) {
    actors.node.onDiskSeen(hello, speaks);
  }

  /** Tells the parts of this node which other nodes there are. */
  void tellPeers() {
    actors.node.onPeersChanged(peers.voters());
    tellEntries();
  }

  private void tellEntries() {
    List<PeerEntry> all = peers.all();
    urls = all.stream().map(PeerEntry::url).toList();
    actors.tellMonitor(new Monitor.Peers(all));
    SortedMap<String, String> idsByAddress = new TreeMap<>();
    all.forEach(peer -> idsByAddress.put(peer.address(), peer.id()));
    idsByAddress.remove("");
    actors.faults.ifPresent(faults -> faults.tell(new FaultInjector.Peers(idsByAddress)));
  }

  Behavior<Node.Command> onDisconnected(Node.Disconnected disconnected) {
    String nodeId = disconnected.down().nodeId();
    context.getLog().info("the process of {} has ended", nodeId);
    actors.bootstrap.tell(new Bootstrap.PeerDown(nodeId));
    actors.node.onPeerDown(nodeId);
    return Behaviors.same();
  }
}
