package folkmoot.node.simulation;

import com.typesafe.config.Config;
import folkmoot.gateway.KeyspaceCache;
import folkmoot.node.engine.Engine;
import folkmoot.node.engine.EngineContext;
import folkmoot.node.engine.EngineHost;
import folkmoot.node.engine.UnavailableEngine;
import folkmoot.node.heartbeat.HeartbeatSender;
import folkmoot.node.heartbeat.HeartbeatTable;
import folkmoot.node.heartbeat.PeerLiveness;
import folkmoot.node.journal.Journal;
import folkmoot.node.journal.JournalSettings;
import folkmoot.node.plugin.Plugin;
import folkmoot.node.plugin.Scenario;
import folkmoot.node.store.RowStore;
import folkmoot.node.store.SortedMapStateStore;
import folkmoot.node.store.StateStore;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.engine.EngineTypes;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.raft.Voter;
import folkmoot.protocol.store.StateRules;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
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

/** Runs the engine of a plug-in on {@link Machines}. Each has a copy of the only group. */
final class EngineCluster implements Machines.Processes {
  static final String KEYSPACE = "stock";
  static final String GROUP = "stock.1.0";

  private static final Duration HEARTBEAT = Duration.ofMillis(200);
  private static final Duration PRESENCE = Duration.ofSeconds(3);

  private final Machines.World world;
  private final Plugin plugin;
  private final Scenario scenario;
  private final KeyspaceSettings settings;
  private final Machines machines;
  private final Catalog catalog;
  private final SortedMap<String, ActorRef<Engine.Command>> engines = new TreeMap<>();
  private SimulatedSystem system;

  EngineCluster(
      Machines.World world,
      Machines.Settings conditions,
      Plugin plugin,
      Scenario scenario,
      KeyspaceSettings settings) {
    this.world = world;
    this.plugin = plugin;
    this.scenario = scenario;
    this.settings = settings;
    this.machines = new Machines(world, conditions, this);
    Catalog known =
        Catalog.EMPTY
            .with(KEYSPACE, settings, List.of(machines.voters()))
            .sealed("5ea1".repeat(16));
    for (Voter voter : machines.voters())
      known =
          known.withKey(
              voter, HexFormat.of().formatHex(new SimulatedSignatures(voter.nodeId()).publicKey()));
    this.catalog = known;
  }

  Machines machines() {
    return machines;
  }

  void startAll(SimulatedSystem on) {
    system = on;
    machines.startAll();
  }

  /** Returns the engine of a node that is alive. */
  Optional<ActorRef<Engine.Command>> engineOf(String nodeId) {
    return Optional.ofNullable(engines.get(nodeId));
  }

  @Override
  public Consumer<Object> start(SimulatedMachine machine) {
    SortedMap<String, ActorRef<Transport.Received>> recipients = DirectTransport.nobody();
    system.spawn(
        Behaviors.setup(
            context -> {
              try {
                startActors(context, machine, recipients);
              } catch (RuntimeException failed) {
                machine.failed("the start", failed);
              }
              return supervise(machine);
            }),
        machine.life().name());
    return message -> DirectTransport.deliver(recipients, message);
  }

  private void startActors(
      ActorContext<Object> context,
      SimulatedMachine machine,
      SortedMap<String, ActorRef<Transport.Received>> recipients) {
    String nodeId = machine.voter.nodeId();
    SortedSet<Voter> others = new TreeSet<>(machines.voters());
    others.remove(machine.voter);
    ActorRef<Transport.Command> transport =
        context.spawn(
            DirectTransport.create(nodeId, world.network(), world.findings(), recipients), "links");
    ActorRef<Journal.Command> journal =
        context.spawn(
            Journal.create(
                machine.disk().files(), new JournalSettings(64 << 10, 16 << 10), Meters.NONE),
            "journal",
            SeededExecutor.USES_DISK);
    HeartbeatTable heartbeats = new HeartbeatTable(machine, machine.incarnation());
    context
        .spawn(HeartbeatSender.create(heartbeats, HEARTBEAT, transport), "heart")
        .tell(new HeartbeatSender.Others(others));
    KeyspaceCache directory = new KeyspaceCache(new EngineTypes(plugin.types()));
    directory.become(catalog);
    EngineContext common =
        new EngineContext(
            machine.voter,
            machine.incarnation(),
            directory,
            transport,
            journal,
            system.nobody(),
            system.nobody(),
            machine,
            machine.lot("chance"),
            new SimulatedSignatures(nodeId),
            Meters.NONE);
    Host host = new Host(machine, others, heartbeats, plugin.settings());
    engines.put(
        nodeId,
        context.spawn(scenario.engine(nodeId, host).create(common), "engine", host.diskThreads()));
    context.getChildren().forEach(context::watch);
    tell(machine, new Engine.PeersChanged(others));
    tell(
        machine,
        new Engine.SetGroups(
            new TreeMap<>(Map.of(GROUP, catalog.group(GROUP).orElseThrow())),
            new TreeMap<>(Map.of(GROUP, settings)),
            catalog.disks()));
  }

  private static Behavior<Object> supervise(SimulatedMachine machine) {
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
              if (machine.isClosing()) machine.closed();
              else
                machine.failed(
                    stopped.getRef().path().name(),
                    new IllegalStateException("it has stopped by itself"));
              return Behaviors.same();
            })
        .build();
  }

  private void tell(SimulatedMachine machine, Engine.Command command) {
    engineOf(machine.voter.nodeId()).ifPresent(engine -> engine.tell(command));
  }

  @Override
  public void prepareStop(SimulatedMachine machine) {
    tell(machine, new Engine.PrepareStop(system.nobody()));
  }

  @Override
  public void stop(SimulatedMachine machine) {
    tell(machine, new Engine.Stop());
  }

  @Override
  public void ended(SimulatedMachine machine) {
    engines.remove(machine.voter.nodeId());
  }

  @Override
  public void paused(SimulatedMachine machine, Duration span) {}

  @Override
  public void peerDown(SimulatedMachine machine, String peer) {
    tell(machine, new Engine.PeerDown(peer));
  }

  @Override
  public Optional<SimulatedMachine> primary() {
    return Optional.empty();
  }

  private record Host(
      SimulatedMachine machine, SortedSet<Voter> others, PeerLiveness heartbeats, Config settings)
      implements EngineHost {
    @Override
    public boolean hasRows() {
      return machine.disk().hasRows();
    }

    @Override
    public RowStore rows() {
      return machine.disk().rows(machine.voter.diskId());
    }

    @Override
    public Optional<Path> folder() {
      return Optional.empty();
    }

    @Override
    public StateStore state(String storageName) {
      return SortedMapStateStore.open(machine.disk().medium(storageName), StateRules.paper());
    }

    @Override
    public Props diskThreads() {
      return SeededExecutor.USES_DISK;
    }

    @Override
    public Props cpuThreads() {
      return Props.empty();
    }

    @Override
    public SortedSet<Voter> heard() {
      long since = machine.nanos() - PRESENCE.toNanos();
      SortedSet<Voter> heard = new TreeSet<>(others);
      heard.removeIf(other -> heartbeats.heardNanos(other).orElse(since) <= since);
      return heard;
    }

    @Override
    public String placeOf(String nodeId) {
      return "default/default";
    }

    @Override
    public UnavailableEngine starting() {
      return new UnavailableEngine(machine.voter, "starting");
    }
  }
}
