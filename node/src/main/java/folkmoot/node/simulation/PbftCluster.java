package folkmoot.node.simulation;

import folkmoot.gateway.KeyspaceCache;
import folkmoot.node.crypto.Signatures;
import folkmoot.node.engine.Engine;
import folkmoot.node.engine.EngineContext;
import folkmoot.node.engine.UnavailableEngine;
import folkmoot.node.journal.Journal;
import folkmoot.node.journal.JournalSettings;
import folkmoot.node.pbft.Adversary;
import folkmoot.node.pbft.PbftEngine;
import folkmoot.node.statemachine.StateMachine;
import folkmoot.node.statemachine.StateMachineSettings;
import folkmoot.node.store.SortedMapStateStore;
import folkmoot.node.store.StateStore;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.engine.EngineTypes;
import folkmoot.protocol.engine.pbft.PbftStrategy;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.pbft.Epoch;
import folkmoot.protocol.pbft.PbftRules;
import folkmoot.protocol.raft.Voter;
import folkmoot.protocol.store.StateRules;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Nodes with the production engine of PBFT, as processes of {@link Machines}. */
final class PbftCluster implements Machines.Processes {
  private static final String KEYSPACE = "ledger";

  /** The only group: the first partition of the first keyspace. */
  static final String GROUP = "ledger.1.0";

  /**
   * What all nodes are made of.
   *
   * @param members how many at first; the last machine may be the {@link Twins twin} of a member
   * @param adversaries by the node ids of the faulty members
   */
  record Parts(
      int members,
      Optional<Twins> twins,
      PbftRules rules,
      SortedMap<String, SeededAdversary> adversaries,
      PbftEpochs epochs,
      StateMachineSettings state,
      long keptBytes) {}

  /** The doors of a node that is alive. */
  private static final class Handles {
    private final KeyspaceCache directory =
        new KeyspaceCache(new EngineTypes(List.of(PbftStrategy.PBFT)));
    private ActorRef<Journal.Command> journal;
    private Consumer<Object> network;
    private ActorRef<Engine.Command> engine;
    private Optional<StateStore> store = Optional.empty();
  }

  private final SimulatedNetwork network;
  private final ViolationLog log;
  private final Parts parts;
  private final Machines machines;
  private final PbftCatalogs catalogs;
  private final SortedMap<Voter, Handles> handles = new TreeMap<>();

  /** The last life of each machine on a disk that it has lost. */
  private final SortedMap<Voter, Long> lostInLife = new TreeMap<>();

  private Optional<Consumer<Engine.StepDone>> scheduler = Optional.empty();
  private SimulatedSystem system;

  PbftCluster(Machines.World world, Machines.Settings settings, Parts parts) {
    this.network = world.network();
    this.log = world.findings();
    this.parts = parts;
    this.machines = new Machines(world, settings, this);
    SortedSet<Voter> members = new TreeSet<>(machines.voters());
    while (members.size() > parts.members()) members.remove(members.last());
    this.catalogs =
        new PbftCatalogs(
            world,
            machines,
            catalog(members),
            machine -> applyCatalog(machine, handles.get(machine.voter)));
  }

  private Catalog catalog(SortedSet<Voter> voters) {
    KeyspaceSettings settings = new KeyspaceSettings("pbft", voters.size(), 1, new TreeSet<>());
    Catalog catalog = Catalog.EMPTY.with(KEYSPACE, settings, List.of(voters));
    for (Voter voter : machines.voters()) {
      byte[] key = new SimulatedSignatures(voter.nodeId()).publicKey();
      catalog = catalog.withKey(voter, HexFormat.of().formatHex(key));
    }
    return catalog;
  }

  Keyspace.Group group() {
    return catalogs.latest().group(GROUP).orElseThrow();
  }

  PbftCatalogs catalogs() {
    return catalogs;
  }

  SimulatedMachine machine(String nodeId) {
    return machines.members().stream()
        .filter(each -> each.voter.nodeId().equals(nodeId))
        .findFirst()
        .orElseThrow();
  }

  /** Tells the listener what the engines report. Call it before the machines start. */
  void onStepDone(Consumer<Engine.StepDone> listener) {
    scheduler = Optional.of(listener);
  }

  /** Starts a machine again with an empty disk, and records its new key. */
  void replaceDisk(SimulatedMachine machine, int afterMillis) {
    machines.crash(machine, afterMillis);
    erase(machine.disk());
    lostInLife.put(machine.voter, machine.incarnation());
    String key = HexFormat.of().formatHex(signaturesOf(machine).publicKey());
    catalogs.write(catalogs.latest().onDisk(diskOf(machine)).withKey(diskOf(machine), key));
  }

  private static void erase(MachineDisk disk) {
    disk.forget(group -> true);
    try {
      for (String file : disk.files().list()) disk.files().delete(file);
      disk.files().syncFolder();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private Voter diskOf(SimulatedMachine machine) {
    return new Voter(
        nameOf(machine),
        lostInLife.containsKey(machine.voter) ? "new-disk" : machine.voter.diskId());
  }

  private Signatures signaturesOf(SimulatedMachine machine) {
    return new SimulatedSignatures(
        lostInLife.containsKey(machine.voter) ? diskOf(machine).toString() : nameOf(machine));
  }

  private void applyCatalog(SimulatedMachine machine, Handles node) {
    Catalog catalog = catalogs.at(machine);
    node.directory.become(catalog);
    if (node.engine == null) return;
    Keyspace.Group group = catalog.group(GROUP).orElseThrow();
    Optional.ofNullable(parts.adversaries().get(nameOf(machine)))
        .ifPresent(liar -> liar.enter(Epoch.of(group)));
    SortedMap<String, Keyspace.Group> groups = new TreeMap<>();
    if (group.isAt(nameOf(machine))) groups.put(GROUP, group);
    node.engine.tell(new Engine.SetGroups(groups, new TreeMap<>(), catalog.disks()));
  }

  /** Passes finished steps to the scheduler, and deletes a copy that has left. */
  private Behavior<Engine.Notice> notices(SimulatedMachine machine, Handles node) {
    return Behaviors.receiveMessage(
        notice -> {
          if (notice instanceof Engine.StepDone done) scheduler.orElseThrow().accept(done);
          else deleteCopies(machine, node);
          return Behaviors.same();
        });
  }

  private void deleteCopies(SimulatedMachine machine, Handles node) {
    Keyspace.Group group = catalogs.at(machine).group(GROUP).orElseThrow();
    if (group.isAt(nameOf(machine))) return;
    catalogs.flush(machine);
    // A catalog that is old knows nothing of later copies.
    Predicate<String> isDeleted =
        name ->
            name.equals(GROUP)
                || Long.parseLong(name.substring(GROUP.length() + 1)) <= group.revision();
    machine.disk().forget(isDeleted);
    node.journal.tell(new Journal.DeleteGroups(isDeleted));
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

  /** The state of a member, if it has one. */
  Optional<StateStore> storeOf(String nodeId) {
    return handles.entrySet().stream()
        .filter(each -> each.getKey().nodeId().equals(nodeId))
        .findFirst()
        .flatMap(each -> each.getValue().store);
  }

  @Override
  public Consumer<Object> start(SimulatedMachine machine) {
    Handles started = new Handles();
    catalogs.restart(machine);
    system.spawn(node(machine, started), machine.life().name());
    handles.put(machine.voter, started);
    return started.network;
  }

  /** As who the machine speaks. */
  private String nameOf(SimulatedMachine machine) {
    return parts
        .twins()
        .filter(twins -> twins.second().equals(machine.voter.nodeId()))
        .map(Twins::first)
        .orElse(machine.voter.nodeId());
  }

  private Behavior<Object> node(SimulatedMachine machine, Handles started) {
    return Behaviors.setup(
        context -> {
          ActorRef<Transport.Command> transport = transport(context, machine, started);
          started.journal =
              watched(
                  context,
                  Journal.create(
                      machine.disk().files(), new JournalSettings(64 << 10, 16 << 10), Meters.NONE),
                  "journal",
                  SeededExecutor.USES_DISK);
          started.engine =
              watched(
                  context,
                  engine(machine, started).create(context(context, machine, transport, started)),
                  "pbft",
                  Props.empty());
          applyCatalog(machine, started);
          return Behaviors.receive(Object.class)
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

  private static <T> ActorRef<T> watched(
      ActorContext<Object> context, Behavior<T> behavior, String name, Props props) {
    ActorRef<T> child = context.spawn(behavior, name, props);
    context.watch(child);
    return child;
  }

  private ActorRef<Transport.Command> transport(
      ActorContext<Object> context, SimulatedMachine machine, Handles started) {
    SortedMap<String, ActorRef<Transport.Received>> recipients = DirectTransport.nobody();
    started.network = what -> DirectTransport.deliver(recipients, what);
    return watched(
        context,
        DirectTransport.create(
            nameOf(machine),
            machine.address(),
            to ->
                parts
                    .twins()
                    .map(twins -> twins.route(machine.voter.nodeId(), to, log.nowNanos()))
                    .orElseGet(() -> List.of(to))
                    .stream()
                    .map(SimulatedMachine::addressOf)
                    .toList(),
            network,
            log,
            recipients),
        "links",
        Props.empty());
  }

  private EngineContext context(
      ActorContext<Object> context,
      SimulatedMachine machine,
      ActorRef<Transport.Command> transport,
      Handles started) {
    ActorRef<Engine.Notice> node =
        scheduler.isPresent()
            ? watched(context, notices(machine, started), "notices", Props.empty())
            : context.getSystem().ignoreRef();
    return new EngineContext(
        diskOf(machine),
        machine.incarnation() - lostInLife.getOrDefault(machine.voter, 0L),
        started.directory,
        transport,
        started.journal,
        context.getSystem().ignoreRef(),
        node,
        machine,
        machine.lot("chance"),
        signaturesOf(machine),
        Meters.NONE);
  }

  private PbftEngine engine(SimulatedMachine machine, Handles started) {
    String self = nameOf(machine);
    return new PbftEngine(
        new PbftEngine.Dependencies(
            parts.rules(),
            (group, versionBase, replica, replyTo) ->
                replica.spawn(
                    StateMachine.create(
                        () -> store(machine, group, started),
                        parts.state().startingAt(versionBase),
                        replyTo),
                    "state-machine",
                    SeededExecutor.USES_DISK),
            machines::voters,
            () -> new UnavailableEngine(machine.voter, "starting"),
            Optional.<Adversary>ofNullable(parts.adversaries().get(self)).orElse(Adversary.NONE),
            Props.empty(),
            SeededExecutor.USES_DISK,
            parts.keptBytes(),
            (context, group) -> parts.epochs().of(Epoch.of(group))));
  }

  private static StateStore store(SimulatedMachine machine, String group, Handles started) {
    StateStore store = SortedMapStateStore.open(machine.disk().medium(group), StateRules.paper());
    started.store = Optional.of(store);
    return store;
  }

  /** Sends a request of a user to a node. */
  static void ask(ActorRef<Engine.Command> engine, ClientRequest request) {
    engine.tell(new Engine.Execute(request));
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
  }

  @Override
  public void paused(SimulatedMachine machine, Duration span) {}

  @Override
  public void peerDown(SimulatedMachine machine, String peer) {
    handles.get(machine.voter).engine.tell(new Engine.PeerDown(peer));
  }

  @Override
  public Optional<SimulatedMachine> primary() {
    Epoch epoch = Epoch.of(group());
    long view = parts.epochs().of(epoch).highestView();
    SimulatedMachine primary =
        scheduler.isPresent()
            ? machine(epoch.members().primary(view))
            : machines.members().get((int) (view % machines.members().size()));
    return primary.isAlive() ? Optional.of(primary) : Optional.empty();
  }
}
