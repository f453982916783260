package folkmoot.node;

import folkmoot.node.archive.Archive;
import folkmoot.node.catalog.CatalogCopy;
import folkmoot.node.catalog.Keyspaces;
import folkmoot.node.engine.Engine;
import folkmoot.node.engine.UnavailableEngine;
import folkmoot.node.entity.Entities;
import folkmoot.node.faults.BlockedPeers;
import folkmoot.node.faults.FaultInjector;
import folkmoot.node.faults.FaultInjectorSettings;
import folkmoot.node.membership.Bootstrap;
import folkmoot.node.membership.BootstrapSettings;
import folkmoot.node.membership.HelloTurns;
import folkmoot.node.membership.Membership;
import folkmoot.node.membership.MembershipSettings;
import folkmoot.node.membership.PekkoCluster;
import folkmoot.node.membership.QuickGossip;
import folkmoot.node.monitor.Monitor;
import folkmoot.node.raft.RaftReplica;
import folkmoot.node.scrub.CopyVerifier;
import folkmoot.node.scrub.Findings;
import folkmoot.node.scrub.Scrubber;
import folkmoot.node.scrub.StateRepair;
import folkmoot.node.settings.NodeSettings;
import folkmoot.node.statemachine.CopyDiffers;
import folkmoot.node.transport.ProcessMonitor;
import folkmoot.protocol.DiskUse;
import folkmoot.protocol.backup.ArchiveStatus;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.membership.BootstrapRule;
import folkmoot.protocol.membership.DiskAssignments;
import folkmoot.protocol.membership.DowningRule;
import folkmoot.protocol.membership.FormationRule;
import folkmoot.protocol.membership.InitialMembers;
import folkmoot.protocol.membership.NodeRoster;
import folkmoot.protocol.membership.Successions;
import folkmoot.protocol.monitor.NodeReport;
import folkmoot.protocol.monitor.Thresholds;
import folkmoot.protocol.raft.Voter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.eventstream.EventStream;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Starts {@link NodeActors}, and adds what the simulator leaves out: bootstrap, the Pekko Cluster,
 * CRDTs, plug-in jars, fault injection and the monitor.
 */
final class ServerActors implements NodeActors.Guardian {
  final NodeActors node;
  final ActorRef<ProcessMonitor.Command> connections;
  final Optional<ActorRef<FaultInjector.Command>> faults;
  final ActorRef<Bootstrap.Command> bootstrap;
  final Optional<ActorRef<Monitor.Command>> monitor;

  private final ActorContext<Node.Command> context;
  private final ServerEnvironment environment;
  private final NodeSettings settings;
  private final Supplier<UnavailableEngine> starting;
  private final Findings findings = new Findings();
  private List<String> pluginStrategies = List.of();
  private Optional<ActorRef<Membership.Command>> membership = Optional.empty();

  ServerActors(
      ActorContext<Node.Command> context,
      ServerEnvironment environment,
      Supplier<UnavailableEngine> starting) {
    this.context = context;
    this.environment = environment;
    this.settings = environment.node();
    this.starting = starting;
    node = new NodeActors(this, environment, this::engines);
    connections = startProcessMonitor();
    faults = settings.faults() ? Optional.of(startFaultInjector()) : Optional.empty();
    bootstrap = startBootstrap();
    node.announceDiskBy(() -> bootstrap.tell(new Bootstrap.Announce()));
    monitor = settings.monitor().map(this::startMonitor);
    startScrubber();
    startQuotaWatch();
    spawn(
        FolderSize.create(settings.dataDir(), node.disk::setStoredBytes),
        "folder-size",
        DispatcherSelector.blocking());
  }

  @Override
  public <T> ActorRef<T> spawn(Behavior<T> behavior, String name, Props props) {
    ActorRef<T> part = context.spawn(behavior, name, props);
    context.watch(part);
    return part;
  }

  @Override
  public ActorSystem<?> system() {
    return context.getSystem();
  }

  @Override
  public ActorRef<RaftReplica.Notice> raftNotices() {
    return context.messageAdapter(RaftReplica.Notice.class, Node.RaftNotice::new);
  }

  @Override
  public ActorRef<Engine.Notice> engineNotices() {
    return context.messageAdapter(Engine.Notice.class, Node.FromEngine::new);
  }

  @Override
  public UnavailableEngine starting() {
    return starting.get();
  }

  /** The first strategy of the first engine is the default. */
  private List<Engine> engines(Engines factory) {
    List<Engine> all =
        new ArrayList<>(
            List.of(
                factory.raft(),
                factory.crdt(environment, this::tellDisks),
                factory.pbft(),
                factory.quorum()));
    List<Engine> ofPlugins =
        environment
            .plugins()
            .engines(
                Engines.typesOf(all).names(),
                plugin -> factory.host(plugin.name(), plugin.settings()));
    pluginStrategies = Engines.typesOf(ofPlugins).names();
    all.addAll(ofPlugins);
    return all;
  }

  Optional<ArchiveStatus> archiveStatus() {
    return node.archive().map(Archive::status);
  }

  Entities entities() {
    return node.entities().orElseThrow();
  }

  private ActorRef<ProcessMonitor.Command> startProcessMonitor() {
    return spawn(
        ProcessMonitor.create(
            context.messageAdapter(ProcessMonitor.PeerDown.class, Node.Disconnected::new),
            node.transport,
            settings.membership().helloInterval(),
            node.clock,
            environment.meters()),
        "connections",
        Props.empty());
  }

  private ActorRef<FaultInjector.Command> startFaultInjector() {
    return spawn(
        FaultInjector.create(
            new FaultInjectorSettings(environment.self().nodeId(), new TreeMap<>()),
            new FaultInjector.Dependencies(
                node.transport,
                BlockedPeers.of(context.getSystem())::to,
                environment.faultyMember()::become,
                node.clock,
                environment.random(),
                environment.meters())),
        "faults",
        Props.empty());
  }

  private ActorRef<Bootstrap.Command> startBootstrap() {
    SortedSet<String> addresses = JoinFile.read(settings.dataDir());
    boolean joins = settings.where().joins() || !addresses.isEmpty();
    addresses.addAll(settings.where().addresses());
    DataDirectory data = environment.data();
    ActorRef<Runnable> rosterWriter =
        spawn(
            Behaviors.receiveMessage(write -> {
              write.run();
              return Behaviors.same();
            }),
            "roster-writer",
            DispatcherSelector.blocking());
    return spawn(
        Bootstrap.create(
            new BootstrapSettings(
                settings.where().address(),
                addresses,
                settings.where().expectedIds(),
                settings.membership().helloInterval(),
                settings.membership().helloIntervalSettled(),
                settings.region(),
                settings.datacenter(),
                data.crdt().replica().incarnation(),
                data.crdt().disks(),
                Optional.of(environment.publicKey()),
                Optional.of(settings.where().httpPort()),
                joins,
                pluginStrategies,
                entities().table()::own,
                entities().table()::ownDetails,
                speaks ->
                    node.peers
                        .withOwnHold(environment.tokens().addTo(speaks))
                        .withDisk(node.diskUse())
                        .withFitness(node.fitness()),
                environment.repairOffer()),
            data.identity(),
            node.transport,
            BootstrapRule.STRICT,
            new HelloTurns(
                node.heartbeatTable,
                node.clock::nanos,
                settings.membership().helloIntervalSettled()),
            rosterWriter::tell,
            context.messageAdapter(Bootstrap.Outcome.class, Node.Bootstrapped::new)),
        "bootstrap",
        Props.empty());
  }

  private ActorRef<Monitor.Command> startMonitor(Thresholds thresholds) {
    return spawn(
        Monitor.create(
            new Monitor.Dependencies(
                environment.self(),
                environment.incarnation(),
                settings,
                thresholds,
                node.keyspaces,
                replyTo -> node.engines.report(environment.self().nodeId(), replyTo),
                node.gateway,
                faults,
                node.transport,
                node.sendBudget,
                node.heartbeatTable,
                environment.disk()::takeSyncTimes,
                node.health,
                node.incidents,
                node.disk::receivedBytes,
                node.sagaMeters::stuck,
                entities()::report,
                findings::first,
                node.repair::reports,
                node::isSpare,
                this::archiveStatus,
                new NodeReport.Protection(
                    environment.gateway().access().isPresent(),
                    environment.gateway().self().exposure().isInsecure()),
                node.clock,
                environment.meters())),
        "monitor",
        Props.empty());
  }

  private void startQuotaWatch() {
    ActorRef<Node.Command> guardian = context.getSelf();
    String reason = "the states take no write since a quota was used up, and there is room again";
    QuotaWatch watch =
        new QuotaWatch(
            environment.quota(),
            environment.data().calls(),
            node.health,
            () -> guardian.tell(new Node.Repair(reason, new ExitReason.Restart(reason))));
    spawn(watch.behavior(), "quota-watch", DispatcherSelector.blocking());
  }

  private void startScrubber() {
    ActorRef<Node.Command> guardian = context.getSelf();
    ActorRef<CopyDiffers> differences =
        context.messageAdapter(
            CopyDiffers.class,
            differs ->
                new Node.Repair(
                    "a copy differs from those of other nodes at index " + differs.index(),
                    new ExitReason.StateDiffers()));
    system().eventStream().tell(new EventStream.Subscribe<>(CopyDiffers.class, differences));
    ActorRef<CopyVerifier.Command> verifier =
        spawn(
            CopyVerifier.create(
                new CopyVerifier.Dependencies(
                    node.client,
                    settings.scrub(),
                    findings,
                    node.clock,
                    environment.random(),
                    environment.meters())),
            "verifier",
            Props.empty());
    DataDirectory data = environment.data();
    spawn(
        Scrubber.create(
            new Scrubber.Dependencies(
                settings.scrub(),
                node.journal,
                data.stores().tables(),
                data.stores().damage(),
                data::otherDatabases,
                data.quorum()::damage,
                DataDirectory.state(settings.dataDir()).replaced(),
                damage -> guardian.tell(new Node.Repair(damage, new ExitReason.Restart(damage))),
                node.client,
                verifier,
                findings,
                node.clock,
                environment.meters())),
        "scrubber",
        DispatcherSelector.blocking());
    spawn(
        StateRepair.create(
            new StateRepair.Dependencies(
                data.stores(),
                node.journal,
                node.client,
                (damage, states) ->
                    guardian.tell(
                        new Node.Repair(damage, new ExitReason.StateDamaged(damage, states))),
                findings,
                environment.random())),
        "state-repair",
        DispatcherSelector.blocking());
  }

  /** Starts the catalog and the Pekko Cluster, once the node belongs to a cluster. */
  void join(InitialMembers founding) {
    ActorRef<Catalog> spareCopy =
        spawn(
            CatalogCopy.writer(settings.dataDir()), "catalog-copy", DispatcherSelector.blocking());
    node.archive().ifPresent(archive -> archive.belongsTo(founding.clusterId()));
    node.startCatalog(
        founding.voters(),
        catalog -> {
          spareCopy.tell(catalog);
          onCatalog(catalog);
        });
    node.tellCatalog(new Keyspaces.Seen(environment.location(), settings.where().address()));
    node.tellCatalog(
        new Keyspaces.Heard(
            environment.self(),
            false,
            Optional.of(environment.publicKey()),
            pluginStrategies,
            environment.repairOffer(),
            DiskUse.UNKNOWN,
            DiskAssignments.NONE));
    Behavior<Membership.Command> behavior =
        Membership.create(
            new MembershipSettings(
                environment.self(),
                environment.incarnation(),
                founding.voters(),
                settings.membership().presenceTimeout(),
                settings.membership().downAfter()),
            new Membership.Rules(FormationRule.STRICT, DowningRule.STRICT),
            PekkoCluster.of(context.getSystem()),
            bootstrap,
            node.transport,
            context.messageAdapter(Membership.Request.class, Node.Requested::new));
    membership = Optional.of(spawn(behavior, "membership", Props.empty()));
    spawn(QuickGossip.create(), "quick-gossip", Props.empty());
    tellMonitor(new Monitor.Joined(founding));
  }

  private void onCatalog(Catalog catalog) {
    tellDisks(catalog.disks());
    catalog
        .topology()
        .ifPresent(topology -> {
          SortedMap<Voter, String> members = new TreeMap<>();
          topology.nodes().values().forEach(member -> members.put(member.disk(), member.address()));
          bootstrap.tell(new Bootstrap.Members(new NodeRoster(topology.revision(), members)));
        });
  }

  /** The catalog and the CRDT engine call this on their own threads. */
  private void tellDisks(DiskAssignments disks) {
    bootstrap.tell(new Bootstrap.Knows(Successions.of(disks)));
  }

  Behavior<Node.Command> onRaftNotice(Node.RaftNotice told) {
    RaftReplica.Notice notice = told.notice();
    node.onRaftNotice(notice);
    NodeActors.leadsCatalog(notice).map(Membership.LeaderIs::new).ifPresent(this::tellMembership);
    if (notice instanceof RaftReplica.RoleChanged changed)
      tellMonitor(
          new Monitor.LeaderChanged(
              changed.group(), changed.view().term(), changed.view().leaderId()));
    if (notice instanceof RaftReplica.FitnessChanged) bootstrap.tell(new Bootstrap.Announce());
    if (notice instanceof RaftReplica.FormationApplied applied)
      tellMembership(new Membership.Applied(applied.formation()));
    return Behaviors.same();
  }

  void tellMembership(Membership.Command fact) {
    membership.ifPresent(actor -> actor.tell(fact));
  }

  void tellMonitor(Monitor.Command fact) {
    monitor.ifPresent(actor -> actor.tell(fact));
  }
}
