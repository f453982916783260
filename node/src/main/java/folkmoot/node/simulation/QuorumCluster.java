package folkmoot.node.simulation;

import folkmoot.gateway.KeyspaceCache;
import folkmoot.node.engine.Engine;
import folkmoot.node.engine.EngineContext;
import folkmoot.node.engine.UnavailableEngine;
import folkmoot.node.quorum.PartitionContent;
import folkmoot.node.quorum.QuorumEngine;
import folkmoot.node.quorum.QuorumObserver;
import folkmoot.node.store.RowStore;
import folkmoot.node.time.Clock;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.engine.EngineTypes;
import folkmoot.protocol.engine.quorum.QuorumStrategy;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.quorum.ConflictPolicy;
import folkmoot.protocol.quorum.KeyState;
import folkmoot.protocol.quorum.QuorumRules;
import folkmoot.protocol.quorum.SeenWrites;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Nodes with the production engine of quorum keyspaces, as processes of {@link Machines}. */
final class QuorumCluster implements Machines.Processes, QuorumCatalog.Listener {

  /** The only group: the first partition of the first keyspace. */
  static final String GROUP = "stock.1.0";

  /**
   * What all nodes are made of.
   *
   * @param clockMillis the step of their wall clocks: large ones give many writes the same time
   * @param partBytes see {@link QuorumEngine.Dependencies}
   */
  record Parts(
      ConflictPolicy policy,
      QuorumRules rules,
      int clockMillis,
      int partBytes,
      QuorumObserver observer) {}

  /** The doors of a node that is alive. */
  private static final class Handles {
    private Consumer<Object> network;
    private ActorRef<Engine.Command> engine;
    private KeyspaceCache directory;
  }

  private final VirtualTime time;
  private final SimulatedNetwork network;
  private final ViolationLog log;
  private final Parts parts;
  private final Machines machines;
  private final QuorumCatalog catalog;
  private final SortedMap<Voter, Handles> handles = new TreeMap<>();

  private SimulatedSystem system;

  /**
   * @param copies so many of the machines keep the keyspace at first
   */
  QuorumCluster(Machines.World world, Machines.Settings settings, int copies, Parts parts) {
    this.time = world.time();
    this.network = world.network();
    this.log = world.findings();
    this.parts = parts;
    this.machines = new Machines(world, settings, this);
    this.catalog = new QuorumCatalog(world, machines, copies, parts.policy(), this);
  }

  QuorumCatalog catalog() {
    return catalog;
  }

  /** Returns the machines that have a copy by the latest catalog. */
  List<SimulatedMachine> keepers() {
    return machinesOf(catalog.group().copies());
  }

  List<SimulatedMachine> machinesOf(SortedSet<Voter> copies) {
    List<String> nodeIds = copies.stream().map(Voter::nodeId).toList();
    return machines.members().stream()
        .filter(machine -> nodeIds.contains(machine.voter.nodeId()))
        .toList();
  }

  Machines machines() {
    return machines;
  }

  void startAll(SimulatedSystem on) {
    system = on;
    machines.startAll();
  }

  /** The engine of a node that is alive. */
  Optional<ActorRef<Engine.Command>> engineOf(int node) {
    return Optional.ofNullable(handles.get(machines.members().get(node).voter))
        .map(each -> each.engine);
  }

  private RowStore store(SimulatedMachine machine) {
    return machine.disk().rows(catalog.diskOf(machine).diskId());
  }

  /** What a node has on its disk. */
  SortedMap<String, KeyState> content(SimulatedMachine machine) {
    return PartitionContent.of(catalog.group().storageOn(machine.voter), store(machine));
  }

  SeenWrites seen(SimulatedMachine machine) {
    return PartitionContent.seen(catalog.group().storageOn(machine.voter), store(machine));
  }

  // ---- lost disks

  /** Whether all members have all data: only then a further disk may be lost. */
  boolean isComplete() {
    Keyspace.Group group = catalog.group();
    boolean isCopying = group.move().filter(move -> move.step() == 0).isPresent();
    SortedSet<Voter> needed = new TreeSet<>(group.settled());
    if (!isCopying) needed.addAll(group.members());
    return machinesOf(needed).stream().allMatch(this::isComplete);
  }

  boolean isComplete(SimulatedMachine machine) {
    return PartitionContent.isComplete(catalog.group().storageOn(machine.voter), store(machine));
  }

  /** A machine comes back with an empty disk, and the nodes learn of it one after the other. */
  void replaceDisk(SimulatedMachine machine, int afterMillis) {
    machines.crash(machine);
    catalog.replaceDisk(machine);
    time.laterForNobody(Duration.ofMillis(afterMillis).toNanos(), () -> machines.start(machine));
  }

  // ---- the catalog

  @Override
  public void learned(SimulatedMachine machine) {
    Handles here = handles.get(machine.voter);
    if (here != null) tellGroups(machine, here);
  }

  @Override
  public void flushed(SimulatedMachine machine, Keyspace.Group group) {
    Handles here = handles.get(machine.voter);
    if (here == null) return;
    SortedSet<String> gone = new TreeSet<>(List.of(GROUP));
    for (long revision = 1; revision <= group.revision(); revision++)
      gone.add(GROUP + "@" + revision);
    if (group.isAt(machine.voter.nodeId())) gone.remove(group.storageOn(machine.voter));
    here.engine.tell(new Engine.DeleteGroups(gone::contains));
  }

  private void tellGroups(SimulatedMachine machine, Handles here) {
    Catalog now = catalog.knownAt(machine);
    Keyspace keyspace = QuorumCatalog.keyspaceIn(now);
    SortedMap<String, Keyspace.Group> groups = new TreeMap<>();
    SortedMap<String, KeyspaceSettings> settings = new TreeMap<>();
    Keyspace.Group group = keyspace.groups().get(0);
    if (group.isAt(machine.voter.nodeId())) groups.put(GROUP, group);
    settings.put(GROUP, keyspace.settings());
    here.directory.become(now);
    here.engine.tell(new Engine.SetGroups(groups, settings, now.disks()));
  }

  // ---- processes

  @Override
  public Consumer<Object> start(SimulatedMachine machine) {
    Handles started = new Handles();
    system.spawn(node(machine, started), machine.life().name());
    handles.put(machine.voter, started);
    return started.network;
  }

  private Behavior<Object> node(SimulatedMachine machine, Handles started) {
    return Behaviors.setup(
        context -> {
          SortedMap<String, ActorRef<Transport.Received>> recipients = DirectTransport.nobody();
          started.network = what -> DirectTransport.deliver(recipients, what);
          ActorRef<Transport.Command> transport =
              watched(
                  context,
                  DirectTransport.create(machine.voter.nodeId(), network, log, recipients),
                  "links");
          started.directory = new KeyspaceCache(new EngineTypes(List.of(QuorumStrategy.values())));
          started.engine =
              watched(
                  context,
                  engine(machine).create(context(context, machine, transport, started.directory)),
                  "quorum");
          tellGroups(machine, started);
          return Behaviors.receive(Object.class)
              .onMessage(Engine.Notice.class, this::onNotice)
              .onSignal(
                  ChildFailed.class,
                  failed -> {
                    machine.failed(failed.getRef().path().name(), failed.cause());
                    return Behaviors.same();
                  })
              .onSignal(
                  Terminated.class,
                  stopped -> {
                    if (stopped.getRef().equals(started.engine)) machine.closed();
                    return Behaviors.same();
                  })
              .build();
        });
  }

  private Behavior<Object> onNotice(Engine.Notice notice) {
    if (notice instanceof Engine.StepDone done) catalog.stepDone(done);
    return Behaviors.same();
  }

  private static <T> ActorRef<T> watched(
      ActorContext<Object> context, Behavior<T> behavior, String name) {
    ActorRef<T> child = context.spawn(behavior, name);
    context.watch(child);
    return child;
  }

  private EngineContext context(
      ActorContext<Object> context,
      SimulatedMachine machine,
      ActorRef<Transport.Command> transport,
      KeyspaceCache directory) {
    return new EngineContext(
        catalog.diskOf(machine),
        machine.incarnation(),
        directory,
        transport,
        context.getSystem().ignoreRef(),
        context.getSystem().ignoreRef(),
        context.getSelf().narrow(),
        clock(machine),
        machine.lot("chance"),
        new SimulatedSignatures(machine.voter.nodeId()),
        Meters.NONE);
  }

  private Clock clock(SimulatedMachine machine) {
    return new Clock() {
      @Override
      public long nanos() {
        return machine.nanos();
      }

      @Override
      public long wallMillis() {
        return machine.wallMillis() / parts.clockMillis() * parts.clockMillis();
      }
    };
  }

  private QuorumEngine engine(SimulatedMachine machine) {
    return new QuorumEngine(
        new QuorumEngine.Dependencies(
            parts.rules(),
            () -> true,
            () -> store(machine),
            nodeId -> "here",
            machines::voters,
            () -> new UnavailableEngine(machine.voter, "starting"),
            SeededExecutor.USES_DISK,
            Props.empty(),
            parts.partBytes(),
            parts.observer()));
  }

  // ---- what happens to a node

  @Override
  public void prepareStop(SimulatedMachine machine) {
    handles.get(machine.voter).engine.tell(new Engine.PrepareStop(system.nobody()));
  }

  @Override
  public void stop(SimulatedMachine machine) {
    handles.get(machine.voter).engine.tell(new Engine.Stop());
  }

  @Override
  public void ended(SimulatedMachine machine) {
    handles.remove(machine.voter);
    catalog.ended(machine);
  }

  @Override
  public void paused(SimulatedMachine machine, Duration span) {}

  @Override
  public void peerDown(SimulatedMachine machine, String peer) {
    handles.get(machine.voter).engine.tell(new Engine.PeerDown(peer));
  }

  /** No member is more than the others. */
  @Override
  public Optional<SimulatedMachine> primary() {
    return Optional.empty();
  }
}
