package folkmoot.node.quorum;

import folkmoot.node.transport.Delivery;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.quorum.QuorumMessage;
import folkmoot.protocol.quorum.QuorumMessageCodec;
import folkmoot.protocol.quorum.ReplicaMessage;
import folkmoot.protocol.quorum.Roster;
import folkmoot.protocol.quorum.Writer;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;

/** Sends messages to the other members of a partition. */
final class Peers {
  private final String group;
  private final Writer self;
  private final Supplier<Roster> roster;
  private final ActorRef<Transport.Command> transport;
  private final QuorumObserver observer;

  /**
   * @param roster the latest that is on the disk
   */
  Peers(
      String group,
      Writer self,
      Supplier<Roster> roster,
      ActorRef<Transport.Command> transport,
      QuorumObserver observer) {
    this.group = group;
    this.self = self;
    this.roster = roster;
    this.transport = transport;
    this.observer = observer;
  }

  /** The node ids of the other members. */
  SortedSet<String> others() {
    SortedSet<String> others = new TreeSet<>(roster.get().members().keySet());
    others.remove(self.nodeId());
    return others;
  }

  void send(String member, QuorumMessage message) {
    send(List.of(member), message);
  }

  void send(Collection<String> members, QuorumMessage message) {
    send(members, message, Delivery.PLAIN);
  }

  /** Answers a question, unless an answer to the same number is still on its way. */
  void answerOnce(String member, long number, QuorumMessage answer) {
    send(List.of(member), answer, Delivery.once(number));
  }

  private void send(Collection<String> members, QuorumMessage message, Delivery delivery) {
    if (members.isEmpty()) return;
    observer.sent(self, message);
    ReplicaMessage wire =
        new ReplicaMessage(group, self, roster.get().epoch(), QuorumMessageCodec.encode(message));
    for (String member : members) transport.tell(new Transport.Send(member, wire, delivery));
  }

  /** Sends a report to all others, and tells each how far its clock is ahead. */
  void report(QuorumMessage.Have have, ClockOffsets clocks) {
    SortedSet<String> others = others();
    if (others.isEmpty()) return;
    observer.sent(self, have);
    byte[] bytes = QuorumMessageCodec.encode(have);
    for (String member : others) {
      Optional<Long> lead = Optional.of(clocks.leadOf(member));
      transport.tell(
          new Transport.Send(
              member, new ReplicaMessage(group, self, roster.get().epoch(), bytes, lead)));
    }
  }
}
