package folkmoot.node.simulation;

import folkmoot.node.catalog.Keyspaces;
import folkmoot.protocol.catalog.NodeLocation;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/** Tells each node which others it can hear, as their Hellos do in production. */
final class SimulatedHellos {
  private static final Duration INTERVAL = Duration.ofMillis(250);

  private final Machines.World world;
  private final SimulatedCluster cluster;
  private final Predicate<Voter> isNew;

  SimulatedHellos(Machines.World world, SimulatedCluster cluster, Predicate<Voter> isNew) {
    this.isNew = isNew;
    this.world = world;
    this.cluster = cluster;
  }

  void begin() {
    for (SimulatedMachine to : cluster.members())
      cluster.doorsIfAlive(to).ifPresent(handles -> greet(to, handles));
    world.time().laterForNobody(INTERVAL.toNanos(), this::begin);
  }

  private void greet(SimulatedMachine to, SimulatedNode.Handles handles) {
    for (SimulatedMachine from : cluster.members()) {
      if (!from.isAlive() || from != to && !world.network().reaches(from.address(), to.address()))
        continue;
      handles.keyspaces.tell(
          new Keyspaces.Seen(new NodeLocation(from.voter, "", ""), from.address()));

      handles.keyspaces.tell(
          new Keyspaces.Heard(from.voter, isNew.test(from.voter), Optional.empty()));
      if (from != to) handles.peerSeen.accept(from.voter);
    }
  }
}
