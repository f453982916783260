package folkmoot.node.simulation;

import folkmoot.gateway.CountedHeap;
import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.NarrowLink;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.node.simulation.machine.SimulatedNetwork;
import folkmoot.node.simulation.machine.SimulatedSystem;
import folkmoot.node.transport.FlowRule;
import folkmoot.node.transport.Frame;
import folkmoot.node.transport.SendBudget;
import folkmoot.node.transport.SpeaksSamples;
import folkmoot.node.transport.Transport;
import folkmoot.node.transport.TransportSettings;
import folkmoot.node.transport.WireCodec;
import folkmoot.protocol.Release;
import folkmoot.protocol.heap.Share;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.raft.Voter;
import folkmoot.protocol.wire.EngineMessage;
import folkmoot.protocol.wire.WireMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Runs the transports of two nodes, and nothing else of them, on the simulated network. */
final class TwoTransports implements AutoCloseable {
  static final String BULK = "bulk";
  static final String CATALOG = "catalog";
  static final int MESSAGE_BYTES = 1000;

  private static final Duration ONE_WAY = Duration.ofMillis(40);
  private static final WireCodec CODEC = new WireCodec();

  /** One of the two nodes. */
  final class End {
    private final Voter voter;
    private final ActorRef<Transport.Command> transport;
    private final List<String> received = new ArrayList<>();

    private End(String nodeId, FlowRule rule) {
      voter = new Voter(nodeId, "disk-of-" + nodeId);
      transport =
          system.spawn(
              Transport.create(
                  TransportSettings.of(voter, address(), 1),
                  (to, frame) -> network().send(address(), to, frame),
                  CODEC,
                  Meters.NONE,
                  new Transport.Resources(
                      new SendBudget(CountedHeap.smallest().account(Share.LINKS).limitTo(16 << 20)),
                      world.time()::nowNanos,
                      Optional.empty(),
                      rule)),
              nodeId);
      network().listen(address(), frame -> transport.tell((Frame) frame));
      ActorRef<Transport.Received> recipient =
          system.spawn(
              Behaviors.receiveMessage(arrived -> {
                received.add(((EngineMessage) arrived.message()).group());
                return Behaviors.same();
              }),
              "recipient-at-" + nodeId);
      transport.tell(new Transport.Join("simulated"));
      for (String group : List.of(BULK, CATALOG))
        transport.tell(new Transport.Register(messageOf(group).channel(), recipient));
    }

    String address() {
      return SimulatedMachine.addressOf(voter.nodeId());
    }

    void send(String group, int messages) {
      for (int sent = 0; sent < messages; sent++) tellOther(messageOf(group));
    }

    /** Returns the groups of the messages that have come, in their order. */
    List<String> received() {
      return received;
    }

    private void tellOther(WireMessage message) {
      transport.tell(new Transport.SendTo(other().address(), message));
    }

    private End other() {
      return equals(near) ? far : near;
    }
  }

  private final Machines.World world = Machines.World.of(1, Optional.empty());
  private final SimulatedSystem system = SimulatedSystem.start(world.time());
  final End near;
  final End far;

  TwoTransports(FlowRule rule) {
    near = new End("near", rule);
    far = new End("far", rule);
  }

  private static WireMessage messageOf(String group) {
    return new EngineMessage(group, group, new byte[MESSAGE_BYTES]);
  }

  /** Gives both directions a bandwidth, and lets both nodes hear each other. */
  void connect(long bitsPerSecond) {
    for (End end : List.of(near, far)) {
      network()
          .narrow(end.address(), end.other().address(), new NarrowLink(bitsPerSecond, ONE_WAY));
      end.tellOther(SpeaksSamples.plain(end.voter.diskId(), 1, Release.LEVEL, "test"));
    }
    run(Duration.ofSeconds(1));
  }

  SimulatedNetwork network() {
    return world.network();
  }

  void run(Duration time) {
    world.time().runUntil(world.time().nowNanos() + time.toNanos(), () -> true);
  }

  @Override
  public void close() {
    system.close();
  }
}
