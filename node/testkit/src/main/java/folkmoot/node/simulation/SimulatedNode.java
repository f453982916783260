package folkmoot.node.simulation;

import folkmoot.gateway.Gateway;
import folkmoot.node.NodeActors;
import folkmoot.node.engine.Engine;
import folkmoot.node.engine.UnavailableEngine;
import folkmoot.node.raft.RaftReplica;
import folkmoot.node.simulation.machine.MachineDisk;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.node.store.StateStore;
import folkmoot.node.transport.Transport;
import folkmoot.node.watch.Watches;
import folkmoot.protocol.Release;
import folkmoot.protocol.membership.Hello;
import folkmoot.protocol.membership.InitialMembers;
import folkmoot.protocol.membership.Speaks;
import folkmoot.protocol.membership.Successions;
import folkmoot.protocol.raft.Voter;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The guardian of one start of a node: it runs {@link NodeActors} in a simulated environment. */
final class SimulatedNode implements NodeActors.Guardian {
  final SimulatedMachine machine;
  final SimulatedEnvironment environment;
  final NodeActors actors;

  private final ActorContext<Object> context;
  private final SimulatedCluster cluster;
  private final SortedMap<String, Voter> peers = new TreeMap<>();
  private final Set<ActorRef<?>> openEngines = new HashSet<>();

  SimulatedNode(
      ActorContext<Object> context, SimulatedCluster cluster, SimulatedEnvironment environment) {
    this.context = context;
    this.cluster = cluster;
    this.environment = environment;
    this.machine = environment.machine;
    this.actors = new NodeActors(this, environment, environment::engines);
    actors.engines.all().forEach(engine -> openEngines.add(engine.actor()));
    actors.transport.tell(new Transport.Join("simulated"));
    for (SimulatedMachine other : cluster.members())
      actors.transport.tell(new Transport.Bind(other.voter.nodeId(), other.address()));
  }

  /** Returns the store of a group, or null if this start has opened none. */
  StateStore store(String group) {
    return environment.stores.get(group);
  }

  /** Returns the store of a group, unless the node closes or has given the group up. */
  Optional<StateStore> openStore(String group) {
    return actors
        .keyspaces
        .group(group)
        .filter(known -> !machine.isClosing() && known.isAt(machine.voter.nodeId()))
        .map(known -> environment.storesOfCopies.get(known.storageOn(machine.voter)))
        .map(store -> store.isOpen() ? store : null);
  }

  StateStore store() {
    return store(RaftCluster.GROUP);
  }

  /** Starts the catalog. A node remembers that the cluster has grown, as a server's disk does. */
  void startCatalog(SortedSet<Voter> founders) {
    MachineDisk disk = machine.disk();
    actors.startCatalog(
        founders,
        catalog -> {
          disk.hasGrown |=
              !catalog.disks().byNode().keySet().stream().allMatch(machine.voter.nodeId()::equals);
          if (catalog.disks().areNewerThan(disk.assignments)) disk.assignments = catalog.disks();
        });
  }

  /**
   * Stands in for the bootstrap: this node hears the Hello of another one, or its own.
   *
   * @param founding empty if the speaker belongs to no cluster yet
   */
  void hear(SimulatedNode speaker, Optional<InitialMembers> founding) {
    Voter disk = speaker.environment.self();
    Hello hello =
        new Hello(
            disk,
            speaker.machine.incarnation(),
            speaker.machine.address(),
            new TreeSet<>(),
            new TreeSet<>(),
            founding,
            0,
            true,
            "default",
            "default",
            0,
            Successions.of(speaker.machine.disk().assignments));
    Speaks speaks = speaker.speaks();
    if (speaker == this) {
      actors.onDiskSeen(hello, speaks);
      return;
    }
    actors.onPeerSeen(hello, speaks);
    if (environment.frames) actors.transport.tell(new Transport.Send(disk.nodeId(), speaks()));
    if (!disk.equals(peers.put(disk.nodeId(), disk)))
      actors.onPeersChanged(new TreeSet<>(peers.values()));
  }

  private Speaks speaks() {
    Speaks plain =
        new Speaks(
            machine.voter.diskId(),
            machine.incarnation(),
            Release.LEVEL,
            "simulated",
            Optional.of(HexFormat.of().formatHex(environment.signatures().publicKey())),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.of(environment.pluginStrategies()),
            actors.entities().map(entities -> entities.table().own()),
            Optional.empty(),
            actors.entities().map(entities -> entities.table().ownDetails()),
            Optional.of(environment.avoidsLeading()),
            Optional.of(environment.repairOffer()),
            Optional.of(actors.diskUse()).filter(any -> cluster.announcesRoom),
            Optional.empty(),
            Optional.empty());
    Speaks unpinned = plain.withFitness(actors.fitness());
    return environment
        .maxFormat()
        .map(pin -> unpinned.holding(new Speaks.Hold(pin, Release.LEVEL), actors.keyspaces.level()))
        .orElse(unpinned);
  }

  @Override
  @SuppressWarnings("unchecked")
  public <T> ActorRef<T> spawn(Behavior<T> behavior, String name, Props props) {
    if (name.equals("gateway") && environment.archive.isPresent())
      behavior =
          MessageFilter.around(
              behavior, (Class<T>) Gateway.Submit.class, (Predicate<T>) environment.passesGateway);
    boolean hidesGroups = name.equals("watches") && !environment.servesWatches();
    ActorRef<T> child =
        context.spawn(
            hidesGroups
                ? MessageFilter.around(
                    behavior,
                    (Class<T>) Watches.Command.class,
                    command -> !(command instanceof Watches.Serves))
                : behavior,
            name,
            props);
    context.watch(child);
    return child;
  }

  @Override
  public ActorSystem<?> system() {
    return context.getSystem();
  }

  @Override
  public ActorRef<RaftReplica.Notice> raftNotices() {
    return context.getSelf().narrow();
  }

  @Override
  public ActorRef<Engine.Notice> engineNotices() {
    return context.getSelf().narrow();
  }

  @Override
  public UnavailableEngine starting() {
    return new UnavailableEngine(environment.self(), "the catalog is not known yet");
  }

  Behavior<Object> running() {
    return Behaviors.receive(Object.class)
        .onMessage(
            RaftReplica.Notice.class, notice -> then(() -> cluster.onRaftNotice(this, notice)))
        .onMessage(Engine.Notice.class, notice -> then(() -> cluster.onEngineNotice(this, notice)))
        .onSignal(
            ChildFailed.class,
            failed -> then(() -> machine.failed(failed.getRef().path().name(), failed.cause())))
        .onSignal(Terminated.class, stopped -> then(() -> onStopped(stopped.getRef())))
        .build();
  }

  private static Behavior<Object> then(Runnable action) {
    action.run();
    return Behaviors.same();
  }

  /** Only engines stop, and only when the node closes. */
  private void onStopped(ActorRef<?> child) {
    if (!machine.isClosing() || !openEngines.remove(child))
      machine.failed(child.path().name(), new IllegalStateException("it has stopped by itself"));
    else if (openEngines.isEmpty()) machine.closed();
  }
}
