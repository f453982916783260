package folkmoot.node.simulation;

import folkmoot.client.transport.RetryRule;
import folkmoot.node.catalog.CatalogCodec;
import folkmoot.node.catalog.Keyspaces;
import folkmoot.node.engine.Engine;
import folkmoot.node.raft.RaftReplica;
import folkmoot.node.raft.RaftSettings;
import folkmoot.node.simulation.machine.Machines;
import folkmoot.node.simulation.machine.SimulatedMachine;
import folkmoot.node.simulation.machine.SimulatedSystem;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.membership.FoundingRule;
import folkmoot.protocol.membership.InitialMembers;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Runs a node on each simulated machine. All engines use this cluster; a subclass gives the
 * environment of the nodes, and tells them their groups.
 */
abstract class SimulatedCluster implements Machines.Processes, AutoCloseable {
  int helloMillis = 250;
  final Machines.World world;
  Optional<EntityNodes> entities = Optional.empty();
  Consumer<SimulatedEnvironment> onEnvironment = environment -> {};

  /** The rule by which the clients of this cluster send a call again. */
  RetryRule retries = RetryRule.STANDARD;

  /** The setting {@code max-format} of the nodes that start from now on. */
  Optional<Integer> maxFormat = Optional.empty();

  /** Changes what the nodes that start from now on write about their memory. */
  UnaryOperator<RaftSettings.Memory> memoryOfNodes = memory -> memory;

  /** Without this, which is a mutant, the nodes say nothing of their disks. */
  boolean announcesRoom = true;

  private final Machines machines;
  private final Optional<InitialMembers> founding;
  private final SortedMap<String, SimulatedNode> nodes = new TreeMap<>();
  private SimulatedSystem system;
  private long catalogRequests;
  private Catalog latestCatalog = Catalog.EMPTY;
  private long latestVersion;

  /** Runs whenever {@link #latestCatalog} has changed. */
  Runnable onCatalog = () -> {};

  private boolean hasLostMajority;

  SimulatedCluster(Machines.World world, Machines.Settings settings) {
    this.world = world;
    this.machines = new Machines(world, settings, this);
    this.founding = Optional.of(FoundingRule.of(machines.voters()));
  }

  abstract SimulatedEnvironment environment(SimulatedMachine machine);

  /** The actors of a node have started, and must learn which groups they keep. */
  abstract void onStarted(SimulatedNode node);

  void onRaftNotice(SimulatedNode node, RaftReplica.Notice notice) {
    if (notice instanceof RaftReplica.Announced announced && isLater(announced)) {
      latestVersion = announced.value().version();
      latestCatalog = CatalogCodec.decode(announced.value().value());
      onCatalog.run();
    }
    if (notice instanceof RaftReplica.FitnessChanged)
      world.findings().note("the fitness of %s is now %s", node.machine, node.actors.fitness());
    node.actors.onRaftNotice(notice);
  }

  /** Returns the latest version of the real catalog that any node has applied. */
  final Catalog latestCatalog() {
    return latestCatalog;
  }

  /** A recovery uses the versions of lost catalogs again, but its counters leap. */
  private boolean isLater(RaftReplica.Announced told) {
    long ahead =
        hasLostMajority
            ? CatalogCodec.decode(told.value().value()).created() - latestCatalog.created()
            : 0;
    return ahead == 0 ? told.value().version() > latestVersion : ahead > 0;
  }

  /** From now on logs may go back, so their invariants end. */
  final void loseMajority() {
    world.findings().note("a majority of the disks is lost");
    hasLostMajority = true;
  }

  final boolean hasLostMajority() {
    return hasLostMajority;
  }

  void onEngineNotice(SimulatedNode node, Engine.Notice notice) {
    node.actors.onEngineNotice(notice);
  }

  /** Tells whether a disk has never belonged to the cluster. */
  boolean isNew(Voter disk) {
    return false;
  }

  final Machines machines() {
    return machines;
  }

  final List<SimulatedMachine> members() {
    return machines.members();
  }

  final SimulatedMachine member(Voter voter) {
    return machines.member(voter);
  }

  final SimulatedSystem system() {
    return system;
  }

  /** Returns the node of a machine, if it runs. */
  final Optional<SimulatedNode> node(SimulatedMachine machine) {
    return Optional.ofNullable(nodes.get(machine.voter.nodeId()));
  }

  /**
   * @param index of the machine, from 0
   */
  final Optional<SimulatedNode> node(int index) {
    return node(members().get(index));
  }

  final SimulatedNode running(SimulatedMachine machine) {
    return node(machine).orElseThrow();
  }

  /** Asks the catalog at a machine. {@code then} is called once: with the reply, or with none. */
  final void askCatalog(
      SimulatedMachine machine,
      Function<ActorRef<CatalogReply>, CatalogRequest> request,
      Duration patience,
      Consumer<Optional<CatalogReply>> then) {
    AtomicBoolean isTold = new AtomicBoolean();
    Consumer<Optional<CatalogReply>> reply =
        told -> {
          if (!isTold.getAndSet(true)) world.after(0, () -> then.accept(told));
        };
    ActorRef<CatalogReply> replyTo =
        system.spawn(
            Behaviors.receiveMessage(told -> {
              world.findings().note("the catalog at %s says %s", machine, told);
              reply.accept(Optional.of(told));
              return Behaviors.stopped();
            }),
            "catalog-request-" + ++catalogRequests);
    CatalogRequest asked = request.apply(replyTo);
    world.findings().note("the catalog at %s is asked: %s", machine, asked);
    node(machine).ifPresent(node -> node.actors.tellCatalog(new Keyspaces.Asked(asked)));
    world.after(
        machine.isAlive() ? (int) patience.toMillis() : 20, () -> reply.accept(Optional.empty()));
  }

  /** Asks a machine to begin a split, or to cancel it with the present number of partitions. */
  final void split(
      SimulatedMachine machine,
      String keyspace,
      int partitions,
      Consumer<Optional<CatalogReply>> then) {
    Duration timeout = Duration.ofSeconds(1);
    askCatalog(
        machine,
        replyTo -> new CatalogRequest.Split(keyspace, partitions, timeout, replyTo),
        timeout.plusMillis(200),
        then);
  }

  void startAll() {
    system = SimulatedSystem.start(world.time());
    machines.startAll();
    sayHellos();
  }

  private void sayHellos() {
    nodes
        .values()
        .forEach(speaker -> nodes.values().forEach(listener -> sayHello(speaker, listener)));
    world.after(helloMillis, this::sayHellos);
  }

  /** A twin speaks under the name of another node, and is not announced. */
  private void sayHello(SimulatedNode speaker, SimulatedNode listener) {
    Voter disk = speaker.environment.self();
    boolean isHeard =
        disk.equals(speaker.machine.voter)
            && !disk.nodeId().equals(listener.environment.self().nodeId())
            && world.network().reaches(speaker.machine.address(), listener.machine.address());
    if (isHeard || speaker == listener)
      listener.hear(speaker, isNew(disk) ? Optional.empty() : founding);
  }

  @Override
  public Consumer<Object> start(SimulatedMachine machine) {
    SimulatedEnvironment environment = environment(machine);
    environment.entityNodes = entities;
    environment.maxFormat = maxFormat;
    onEnvironment.accept(environment);
    system.spawn(Behaviors.setup(context -> guardian(context, environment)), machine.life().name());
    return arrived ->
        node(machine).ifPresent(node -> environment.receive(arrived, node.actors.transport));
  }

  private Behavior<Object> guardian(
      ActorContext<Object> context, SimulatedEnvironment environment) {
    try {
      SimulatedNode node = new SimulatedNode(context, this, environment);
      nodes.put(node.machine.voter.nodeId(), node);
      onStarted(node);
      for (SimulatedNode other : nodes.values()) {
        sayHello(node, other);
        sayHello(other, node);
      }
      return node.running();
    } catch (RuntimeException failed) {
      environment.machine.failed("the start", failed);
      return Behaviors.ignore();
    }
  }

  @Override
  public final void prepareStop(SimulatedMachine machine) {
    running(machine).actors.engines.tellAll(new Engine.PrepareStop(system.nobody()));
  }

  @Override
  public final void stop(SimulatedMachine machine) {
    running(machine).actors.engines.tellAll(new Engine.Stop());
  }

  @Override
  public final void peerDown(SimulatedMachine machine, String peer) {
    running(machine).actors.onPeerDown(peer);
  }

  @Override
  public void ended(SimulatedMachine machine) {
    nodes.remove(machine.voter.nodeId());
  }

  @Override
  public void paused(SimulatedMachine machine, Duration span) {}

  @Override
  public Optional<SimulatedMachine> primary() {
    return Optional.empty();
  }

  @Override
  public final void close() {
    if (system != null) system.close();
  }
}
