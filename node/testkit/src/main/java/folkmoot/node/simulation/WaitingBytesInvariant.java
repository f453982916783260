package folkmoot.node.simulation;

import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.NarrowLink;
import folkmoot.node.simulation.machine.SmallLinks;
import folkmoot.node.transport.Frame;
import folkmoot.node.transport.IncarnationFilter;
import folkmoot.node.transport.Payload;
import folkmoot.node.transport.SendBudget;
import folkmoot.node.transport.WireCodec;
import folkmoot.protocol.membership.NodeHeartbeat;
import folkmoot.protocol.membership.Speaks;
import folkmoot.protocol.raft.RaftMessage;
import folkmoot.protocol.raft.SnapshotMessage;
import folkmoot.protocol.wire.LinkMessage;
import folkmoot.protocol.wire.WireMessage;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Checks that the bytes which wait for the peers of one start of a node stay within the limit of
 * {@link SmallLinks}. They wait in the queues of the node and in narrow links. Two kinds of
 * messages do not count: those that bypass the window, and those to a peer of an unknown release.
 */
final class WaitingBytesInvariant {
  private record Carried(Frame frame, int bytes) {}

  private static final class Peer {
    final IncarnationFilter lives = new IncarnationFilter();
    final ArrayDeque<Carried> inLink = new ArrayDeque<>();
    long bytesInLink;
    boolean hasNamedItsRelease;
    boolean isFull;
  }

  private final Machines.World world;
  private final String address;
  private final WireCodec codec;
  private final SendBudget budget;
  private final SortedMap<String, Peer> peers = new TreeMap<>();
  private int largestBytes;

  WaitingBytesInvariant(Machines.World world, String address, WireCodec codec, SendBudget budget) {
    this.world = world;
    this.address = address;
    this.codec = codec;
    this.budget = budget;
  }

  /** The node hands a message to its transport. */
  void offered(WireMessage message) {
    largestBytes = Math.max(largestBytes, codec.encode(message).length);
  }

  void received(Frame frame) {
    Peer peer = peer(frame.fromAddress());
    IncarnationFilter.Verdict verdict = peer.lives.hear(frame.from(), frame.incarnation());
    if (verdict == IncarnationFilter.Verdict.STALE) return;
    if (verdict == IncarnationFilter.Verdict.NEW) {
      // A real connection to the former process would have ended, with all that it carried.
      peer.inLink.clear();
      peer.bytesInLink = 0;
      peer.hasNamedItsRelease = false;
    }
    if (!peer.hasNamedItsRelease)
      peer.hasNamedItsRelease = Payload.read(frame.payload()).stream().anyMatch(this::isSpeaks);
  }

  private boolean isSpeaks(Payload.Item item) {
    return item instanceof Payload.Whole whole && codec.decode(whole.message()) instanceof Speaks;
  }

  /** The network has taken a frame of the node. */
  void sent(String to, Frame frame) {
    Peer peer = peer(to);
    if (budget.isFull(to) && !peer.isFull) world.network().countFullLink();
    peer.isFull = budget.isFull(to);
    if (peer.hasNamedItsRelease && isInLink(to, frame)) {
      int bytes = Payload.read(frame.payload()).stream().mapToInt(this::limitedBytes).sum();
      peer.inLink.add(new Carried(frame, bytes));
      peer.bytesInLink += bytes;
    }
    peers.forEach(this::forgetArrived);
    check();
  }

  private void forgetArrived(String to, Peer peer) {
    while (!peer.inLink.isEmpty() && !isInLink(to, peer.inLink.peek().frame()))
      peer.bytesInLink -= peer.inLink.remove().bytes();
  }

  private boolean isInLink(String to, Frame frame) {
    Optional<NarrowLink> link = world.network().narrowLink(address, to);
    return link.isPresent() && link.get().holds(frame);
  }

  /**
   * The budget counts the queues and all that is unconfirmed. The bytes in the links are a part of
   * that, and are counted again here, in case the node leaves some out.
   */
  private void check() {
    long inLinks = peers.values().stream().mapToLong(peer -> peer.bytesInLink).sum();
    // Beyond the budget, a link may have its notices, a quarter of a window, and a last message
    // in its window and in its queue.
    long allowed =
        SmallLinks.BUDGET_BYTES + peers.size() * (SmallLinks.WINDOW_BYTES + 2L * largestBytes);
    if (Math.max(budget.used(), inLinks) > allowed)
      world
          .findings()
          .violated(
              "flow control: %s counts %s waiting bytes, its links carry %s, and %s are allowed",
              address, budget.used(), inLinks, allowed);
  }

  private int limitedBytes(Payload.Item item) {
    return switch (item) {
      case Payload.Chunk chunk -> chunk.part().length;
      case Payload.Whole whole -> {
        byte[] message = whole.message();
        yield mayPassTheWindow(codec.decode(message)) ? 0 : message.length;
      }
    };
  }

  private static boolean mayPassTheWindow(WireMessage message) {
    if (message instanceof RaftMessage.AppendEntries append) return append.entries().isEmpty();
    return message instanceof LinkMessage
        || message instanceof NodeHeartbeat
        || message instanceof Speaks
        || message instanceof SnapshotMessage.SnapshotDelayed
        || message instanceof RaftMessage.AppendEntriesReply
        || message instanceof RaftMessage.RequestPreVote
        || message instanceof RaftMessage.PreVoteReply
        || message instanceof RaftMessage.RequestVote
        || message instanceof RaftMessage.VoteReply
        || message instanceof RaftMessage.AddressedVote;
  }

  private Peer peer(String peerAddress) {
    return peers.computeIfAbsent(peerAddress, first -> new Peer());
  }
}
