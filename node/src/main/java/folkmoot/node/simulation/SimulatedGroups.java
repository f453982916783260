package folkmoot.node.simulation;

import folkmoot.gateway.KeyspaceCache;
import folkmoot.gateway.outgoing.ParticipantClient;
import folkmoot.node.catalog.Keyspaces;
import folkmoot.node.engine.Engine;
import folkmoot.node.engine.EngineContext;
import folkmoot.node.engine.EngineRouter;
import folkmoot.node.engine.GroupRedirector;
import folkmoot.node.engine.GroupStorage;
import folkmoot.node.engine.UnavailableEngine;
import folkmoot.node.heartbeat.PeerLiveness;
import folkmoot.node.raft.LeaderBalancer;
import folkmoot.node.raft.MembershipSupport;
import folkmoot.node.raft.RaftGroups;
import folkmoot.node.raft.RaftReplica;
import folkmoot.node.raft.RaftSettings;
import folkmoot.node.raft.SnapshotThrottle;
import folkmoot.node.saga.SagaCoordinator;
import folkmoot.node.saga.SagaMeters;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.call.Participants;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.PlacementSettings;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.engine.EngineTypes;
import folkmoot.protocol.engine.raft.RaftStrategy;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.raft.Configuration;
import folkmoot.protocol.raft.MembershipRules;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** In one life of a node, the groups that its catalog names: put together as a node does it. */
final class SimulatedGroups {
  /**
   * What it takes to keep groups.
   *
   * @param plan has the rules
   * @param judge is told what nodes hear of the catalog, begin and forget
   */
  record Hosting(
      GroupsSimulation.Plan plan,
      SortedSet<Voter> founders,
      PlacementSettings placement,
      Optional<SimulatedServices> services,
      CatalogJudge judge) {}

  /** What the node does for this. */
  interface Actors {
    /** Starts an actor of the node, whose failure is that of the node. */
    <T> ActorRef<T> start(Behavior<T> behavior, String name);

    /** Where the node is told what replicas tell. */
    ActorRef<RaftReplica.Notice> notices();

    /** Where the node is told which groups are closed. */
    ActorRef<Engine.Notice> engineNotices();

    RaftReplica.Dependencies of(
        RaftSettings settings, MembershipSupport membership, ActorRef<RaftReplica.Notice> notices);

    PeerLiveness heartbeats();
  }

  static final Duration PRESENCE = Duration.ofSeconds(1);

  private final SimulatedNode.Parts parts;
  private final SimulatedNode.Handles handles;
  private final Actors actors;
  private final Hosting hosting;
  private final SnapshotThrottle throttle;
  private final EngineRouter engines;
  private final ActorRef<Engine.Command> groups;
  private final ActorRef<GroupStorage.Command> storage;
  private Optional<ActorRef<SagaCoordinator.Leads>> sagas = Optional.empty();

  SimulatedGroups(
      SimulatedNode.Parts parts,
      SimulatedNode.Handles handles,
      ActorRef<Transport.Command> transport,
      Actors actors) {
    this.parts = parts;
    this.handles = handles;
    this.actors = actors;
    this.hosting = parts.hosting().orElseThrow();
    this.throttle =
        new SnapshotThrottle(hosting.placement().bytesPerSecond(), parts.clock()::nanos);
    handles.directory = new KeyspaceCache(new EngineTypes(List.of(RaftStrategy.values())));
    Engine raft = new SimulatedRaft();
    groups = actors.start(raft.create(context(transport)), raft.name());
    engines = new EngineRouter(handles.directory, List.of(new EngineRouter.Started(raft, groups)));
    storage = actors.start(GroupStorage.create(handles.journal, new States()), "group-storage");
    handles.engine = actors.start(engine(), "engine");
    handles.handOver = replyTo -> groups.tell(new Engine.PrepareStop(replyTo.narrow()));
    handles.close = () -> groups.tell(new Engine.Stop());
    handles.peerDown = nodeId -> groups.tell(new Engine.PeerDown(nodeId));
  }

  private EngineContext context(ActorRef<Transport.Command> transport) {
    return new EngineContext(
        self(),
        parts.settings().incarnation(),
        handles.directory,
        transport,
        handles.journal,
        handles.watches,
        actors.engineNotices(),
        parts.clock(),
        new Random(parts.randomSeed()),
        new SimulatedSignatures(self().nodeId()),
        Meters.NONE);
  }

  /** The production groups, with replicas that the simulation can observe. */
  private final class SimulatedRaft implements Engine {
    @Override
    public String name() {
      return "groups";
    }

    @Override
    public List<RaftStrategy> types() {
      return List.of(RaftStrategy.values());
    }

    @Override
    public Behavior<Command> create(EngineContext context) {
      return RaftGroups.create(
          context,
          new RaftGroups.Dependencies(
              SimulatedGroups.this::replica,
              absent(),
              actors.notices(),
              hosting
                  .placement()
                  .balanceAfter()
                  .map(after -> new LeaderBalancer(context, actors.heartbeats(), after))));
    }
  }

  private RaftGroups.Absent absent() {
    GroupRedirector elsewhere = new GroupRedirector(self(), handles.directory, this::others);
    UnavailableEngine starting = new UnavailableEngine(self(), "the catalog is not known yet");
    return new RaftGroups.Absent() {
      @Override
      public void elsewhere(ClientRequest request) {
        elsewhere.answer(request, starting);
      }

      @Override
      public void lost(ClientRequest request, String reason) {
        new UnavailableEngine(self(), reason).answer(request);
      }
    };
  }

  private Behavior<ClientRequest> engine() {
    return Behaviors.receiveMessage(
        request -> {
          engines.accept(request);
          return Behaviors.same();
        });
  }

  private Voter self() {
    return parts.settings().self();
  }

  private SortedSet<Voter> others() {
    SortedSet<Voter> others = new TreeSet<>(parts.voters());
    others.removeIf(each -> each.nodeId().equals(self().nodeId()));
    return others;
  }

  ActorRef<Engine.Command> groups() {
    return groups;
  }

  /** Starts what asks the gateway. */
  void begin() {
    sagas = hosting.services().map(this::startSagas);
    groups.tell(new Engine.PeersChanged(others()));
    handles.keyspaces =
        actors.start(
            Keyspaces.create(
                new Keyspaces.Dependencies(
                    self(),
                    hosting.founders(),
                    handles.gateway,
                    engines,
                    storage,
                    handles.watches,
                    handles.directory,
                    (level, nodes) -> new TreeSet<>(),
                    hosting.plan().catalog(),
                    hosting.plan().removal(),
                    hosting.placement(),
                    PRESENCE,
                    new Random(parts.randomSeed() + 2),
                    parts.clock(),
                    catalog -> {})),
            "catalog");
  }

  private ActorRef<SagaCoordinator.Leads> startSagas(Participants network) {
    Participants participants =
        new ParticipantClient(
            SimulatedServices.PARTICIPANTS,
            participant -> network,
            parts.clock()::nanos,
            this::startParticipant,
            Meters.NONE);
    return actors.start(
        SagaCoordinator.create(
            new SagaCoordinator.Dependencies(
                handles.services(),
                participants,
                hosting.plan().services().sagas(),
                parts.clock(),
                new Random(parts.randomSeed() + 3),
                new SagaMeters(Meters.NONE))),
        "sagas");
  }

  private <T> ActorRef<T> startParticipant(Behavior<T> behavior, String name, Props unused) {
    return actors.start(behavior, name);
  }

  private Behavior<RaftReplica.Command> replica(
      Keyspace.Group wanted, ActorRef<RaftReplica.Notice> notices) {
    String group = wanted.id();
    MembershipRules rules = hosting.plan().membership();
    Configuration configuration =
        rules.configuration().initial(wanted.founders(), wanted.members());
    hosting.judge().begins(wanted.replicaOn(self()), group, Configuration.of(wanted.founders()));
    RaftSettings of = parts.settings();
    RaftSettings settings =
        new RaftSettings(
            group,
            wanted.replicaOn(self()),
            of.incarnation(),
            configuration,
            of.timing(),
            of.limits(),
            of.memory(),
            of.snapshots());
    return RaftReplica.create(
        settings,
        parts.rules(),
        actors.of(
            settings, new MembershipSupport(rules, throttle, wanted.revision() > 0), notices));
  }

  private final class States implements GroupStorage.States {
    /** A state is known to be new by its medium: nobody has to say so. */
    @Override
    public void settle(SortedSet<String> all) {}

    @Override
    public void forget(Predicate<String> dropped) {
      hosting.judge().forgets(self(), dropped);
      parts.machine().forget(dropped);
    }
  }

  /** The engine has closed or moved a group. */
  void told(Engine.Notice notice) {
    handles.keyspaces.tell(new Keyspaces.FromEngine(notice));
  }

  /** A replica has told its node something. */
  void told(RaftReplica.Notice notice) {
    sagas.ifPresent(coordinator -> SagaCoordinator.Leads.of(notice).ifPresent(coordinator::tell));
    if (notice instanceof RaftReplica.RoleChanged changed) {
      if (isSystem(changed.group()) && changed.view().role() != Role.LEADER) tellWhoLeads(false);
    } else if (notice instanceof RaftReplica.Leads leads) {
      if (isSystem(leads.group())) tellWhoLeads(true);
    } else if (notice instanceof RaftReplica.Announced announced) {
      hosting.judge().announced(self(), announced.value());
      handles.keyspaces.tell(new Keyspaces.Announced(announced.value()));
    } else if (notice instanceof RaftReplica.CaughtUp) {
      handles.keyspaces.tell(new Keyspaces.CaughtUp());
    } else if (notice instanceof RaftReplica.Flushed flushed) {
      handles.keyspaces.tell(new Keyspaces.Flushed(flushed.index()));
    }
  }

  private static boolean isSystem(String group) {
    return group.equals(Keyspace.SYSTEM);
  }

  private void tellWhoLeads(boolean self) {
    handles.keyspaces.tell(new Keyspaces.LeaderIs(self));
  }
}
