package folkmoot.node.entity;

import folkmoot.node.entity.WakeUp.Envelope;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.entity.Stored;
import folkmoot.protocol.wire.EngineMessage;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.apache.pekko.actor.typed.ActorRef;

/** Takes each {@link WakeUp} to the node that it is for, which may be this one. */
final class WakeUpRouter {
  /** No plug-in can have this name. */
  private static final String ENGINE = "_entities";

  /** The wake-ups of other nodes arrive on this channel of the transport. */
  static final String CHANNEL = EngineMessage.channelOf(ENGINE);

  private final EntityNode node;
  private final ActorRef<Transport.Command> transport;
  private final BiConsumer<String, WakeUp> wakeHere;

  /**
   * Creates a router.
   *
   * @param wakeHere gets the wake-ups for this node, each with its group
   */
  WakeUpRouter(
      EntityNode node, ActorRef<Transport.Command> transport, BiConsumer<String, WakeUp> wakeHere) {
    this.node = node;
    this.transport = transport;
    this.wakeHere = wakeHere;
  }

  /** A node without a copy does not know the leader, so it wakes a member, which passes it on. */
  void sendToHost(String group, WakeUp wakeUp) {
    node.hosts()
        .host(group, wakeUp.type())
        .ifPresent(host -> send(host, group, wakeUp, !node.store().isMember(group)));
  }

  /** Tells all other nodes that have the code of the type, since each of them may step in. */
  void sendToOthers(String group, WakeUp.HostAtWork atWork) {
    for (String other : node.hosts().nodesWith(atWork.type()))
      if (!other.equals(node.self())) send(other, group, atWork, false);
  }

  /** Tells all nodes that have any type, since each type may send to the entity. */
  void sendToAll(String group, WakeUp.Overfull news) {
    SortedSet<String> hosts = new TreeSet<>();
    node.hosts().all().values().forEach(byNode -> hosts.addAll(byNode.keySet()));
    hosts.forEach(host -> send(host, group, news, false));
  }

  /** Drops a message whose body or group is malformed. Any other is passed on at most once. */
  void onReceived(EngineMessage message) {
    String group = message.group();
    Optional<Envelope> envelope = Stored.read(() -> Envelope.decode(message.body()));
    if (envelope.isEmpty()) return;
    WakeUp wakeUp = envelope.get().wakeUp();
    if (envelope.get().isGuess())
      Stored.read(() -> node.hosts().host(group, wakeUp.type()).orElse(node.self()))
          .ifPresent(host -> send(host, group, wakeUp, false));
    else wakeHere.accept(group, wakeUp);
  }

  private void send(String receiver, String group, WakeUp wakeUp, boolean isGuess) {
    if (receiver.equals(node.self())) {
      wakeHere.accept(group, wakeUp);
      return;
    }
    byte[] body = new Envelope(wakeUp, isGuess).encode();
    transport.tell(new Transport.Send(receiver, new EngineMessage(ENGINE, group, body)));
  }
}
