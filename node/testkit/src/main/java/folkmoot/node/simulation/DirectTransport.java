package folkmoot.node.simulation;

import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.node.simulation.machine.SimulatedNetwork;
import folkmoot.node.transport.IncarnationFilter;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.raft.Voter;
import folkmoot.protocol.wire.WireMessage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Passes messages between nodes as objects. It is quicker than the real transport and its frames.
 */
final class DirectTransport {
  /** A message on its way, and the disk of its sender. */
  record Parcel(Voter from, Transport.Received received) {}

  private final Voter self;
  private final Map<String, IncarnationFilter> filters = new HashMap<>();
  private final String address;
  private final SimulatedNetwork network;
  private final Function<String, List<String>> route;
  private final Map<String, ActorRef<Transport.Received>> recipients = new HashMap<>();

  /**
   * @param route gives the ids of the machines that get the messages for a node
   */
  DirectTransport(
      Voter self, String address, SimulatedNetwork network, Function<String, List<String>> route) {
    this.self = self;
    this.address = address;
    this.network = network;
    this.route = route;
  }

  Behavior<Transport.Command> behavior() {
    return Behaviors.receiveMessage(command -> {
      if (command instanceof Transport.Send send)
        route
            .apply(send.toNode())
            .forEach(to -> send(SimulatedMachine.addressOf(to), send.message()));
      if (command instanceof Transport.SendTo send) send(send.toAddress(), send.message());
      if (command instanceof Transport.Register register)
        recipients.put(register.channel(), register.recipient());
      if (command instanceof Transport.Unregister gone)
        recipients.keySet().removeAll(gone.channels());
      return Behaviors.same();
    });
  }

  private void send(String to, WireMessage message) {
    network.send(
        address, to, new Parcel(self, new Transport.Received(self.nodeId(), address, message)));
  }

  /** As the real transport does, it drops what comes from a disk whose successor it has heard. */
  void deliver(Parcel parcel) {
    Transport.Received received = parcel.received();
    IncarnationFilter filter =
        filters.computeIfAbsent(received.fromAddress(), first -> new IncarnationFilter());
    // One incarnation for all starts: late messages of an earlier start are a useful fault.
    if (filter.hear(parcel.from(), 1) == IncarnationFilter.Verdict.STALE) return;
    ActorRef<Transport.Received> recipient = recipients.get(received.message().channel());
    if (recipient != null) recipient.tell(received);
  }
}
