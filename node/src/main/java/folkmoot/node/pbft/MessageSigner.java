package folkmoot.node.pbft;

import folkmoot.node.crypto.Signatures;
import folkmoot.node.transport.Delivery;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.pbft.Epoch;
import folkmoot.protocol.pbft.MessageCodec;
import folkmoot.protocol.pbft.PbftMessage;
import folkmoot.protocol.pbft.PbftMessage.Request;
import folkmoot.protocol.pbft.Signed;
import folkmoot.protocol.pbft.SignedMessage;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;

/** Signs what a node says in a group, and sends it. */
final class MessageSigner {
  /** Hands a message to the replica or the client of this very node. */
  @FunctionalInterface
  interface Loopback {
    void deliver(boolean forClient, Signed<?> signed, byte[] attachment);
  }

  private final Epoch epoch;
  private final String self;
  private final Signatures signatures;
  private final ActorRef<Transport.Command> transport;
  private final Loopback loopback;
  private final Adversary adversary;
  private final PbftObserver observer;

  /**
   * @param adversary decides what is really sent; {@link Adversary#NONE} at a correct node
   */
  MessageSigner(
      Epoch epoch,
      String self,
      Signatures signatures,
      ActorRef<Transport.Command> transport,
      Loopback loopback,
      Adversary adversary,
      PbftObserver observer) {
    this.epoch = epoch;
    this.self = self;
    this.signatures = signatures;
    this.transport = transport;
    this.loopback = loopback;
    this.adversary = adversary;
    this.observer = observer;
  }

  <M extends PbftMessage> Signed<M> sign(M message) {
    observer.signed(self, message);
    return new Signed<>(self, message, signatures.sign(MessageCodec.encode(epoch.name(), message)));
  }

  /** Sends a message to the replicas of these nodes, but not to that of this one. */
  void send(List<String> nodeIds, PbftMessage message) {
    send(nodeIds, message, SignedMessage.NOTHING);
  }

  void send(List<String> nodeIds, PbftMessage message, byte[] attachment) {
    send(nodeIds, sign(message), attachment);
  }

  /** The same with a message that was signed before, perhaps by another node. */
  void send(List<String> nodeIds, Signed<?> signed, byte[] attachment) {
    byte[] bytes = MessageCodec.encode(epoch.name(), signed.message());
    if (signed.signer().equals(self)) observer.sent(self, signed.message());
    for (String nodeId : nodeIds) {
      if (!nodeId.equals(self)) deliver(nodeId, false, signed, bytes, attachment);
    }
  }

  /** Sends the request of the client of this node, also to the replica of this node. */
  void request(List<String> nodeIds, Signed<Request> request) {
    if (nodeIds.contains(self)) loopback.deliver(false, request, SignedMessage.NOTHING);
    send(nodeIds, request, SignedMessage.NOTHING);
  }

  /** Sends a message to the client of a node. */
  void reply(String nodeId, PbftMessage message) {
    Signed<?> signed = sign(message);
    if (nodeId.equals(self)) {
      loopback.deliver(true, signed, SignedMessage.NOTHING);
      return;
    }
    byte[] bytes = MessageCodec.encode(epoch.name(), message);
    deliver(nodeId, true, signed, bytes, SignedMessage.NOTHING);
  }

  private void deliver(
      String nodeId, boolean forClient, Signed<?> signed, byte[] bytes, byte[] attachment) {
    if (adversary == Adversary.NONE || !signed.signer().equals(self)) {
      tell(nodeId, forClient, signed, bytes, attachment);
      return;
    }
    Adversary.Draft draft = new Adversary.Draft(nodeId, signed.message(), attachment);
    for (Adversary.Draft real : adversary.alter(draft)) {
      if (real == draft) {
        tell(nodeId, forClient, signed, bytes, attachment);
        continue;
      }
      byte[] altered = MessageCodec.encode(epoch.name(), real.message());
      Signed<?> lie = new Signed<>(self, real.message(), signatures.sign(altered));
      tell(nodeId, forClient, lie, altered, real.attachment());
    }
  }

  private void tell(
      String nodeId, boolean forClient, Signed<?> signed, byte[] bytes, byte[] attachment) {
    // A signature names its message, but not the attachment.
    Delivery delivery =
        Delivery.once(List.of(ByteBuffer.wrap(signed.signature()), attachment.length));
    adversary.send(
        transport,
        new Transport.Send(
            nodeId,
            new SignedMessage(
                epoch.name(), forClient, signed.signer(), bytes, signed.signature(), attachment),
            delivery));
  }
}
