package folkmoot.node.raft;

import folkmoot.node.engine.Engine;
import folkmoot.node.engine.EngineContext;
import folkmoot.node.engine.EngineHost;
import folkmoot.node.engine.GroupRedirector;
import folkmoot.node.engine.KeepsStates;
import folkmoot.node.engine.UnavailableEngine;
import folkmoot.node.raft.RaftReplica.Command;
import folkmoot.node.statemachine.StateMachine;
import folkmoot.node.statemachine.StateMachineSettings;
import folkmoot.node.store.CacheBudget;
import folkmoot.node.store.CatchUpPlaces;
import folkmoot.node.watch.Watches;
import folkmoot.protocol.Format;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceContent;
import folkmoot.protocol.catalog.PlacementSettings;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.engine.raft.RaftStrategy;
import folkmoot.protocol.hold.HoldRules;
import folkmoot.protocol.raft.BackOffRule;
import folkmoot.protocol.raft.FailoverRule;
import folkmoot.protocol.raft.FitnessRules;
import folkmoot.protocol.raft.MembershipRules;
import folkmoot.protocol.raft.RaftRules;
import folkmoot.protocol.split.SplitRules;
import folkmoot.protocol.watch.HistoryBounds;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Serves the keyspaces whose partitions are Raft groups. It also keeps the catalog of all
 * keyspaces.
 */
public final class RaftEngine implements Engine, KeepsStates {

  /** The settings that all groups of a node have in common. */
  public record Settings(
      RaftSettings.Timing timing,
      RaftSettings.Limits limits,
      RaftSettings.Memory memory,
      RaftSettings.Snapshots snapshots) {}

  /** The rules by which its replicas decide. */
  public record Rules(
      RaftRules raft,
      MembershipRules membership,
      FailoverRule failover,
      BackOffRule backOff,
      FitnessRules fitness,
      HoldRules holds,
      SplitRules splits) {}

  /**
   * @param node is told who leads the groups, and what becomes of the catalog
   * @param observers gives the observer of a replica that is about to start
   * @param load counts the writes of all groups
   * @param processorNanos returns the processor time that this process has used
   * @param hasGrown the disk knows that the members of the cluster have changed
   */
  public record Dependencies(
      Settings settings,
      Rules rules,
      EngineHost host,
      RaftReplica.NodeFacts facts,
      ActorRef<RaftReplica.Notice> node,
      Function<Keyspace.Group, ReplicaObserver> observers,
      PlacementSettings placement,
      StateMachineSettings stateMachine,
      WriteLoad load,
      LongSupplier processorNanos,
      boolean hasGrown) {}

  /** Holds what the replicas of a node share. */
  private record Shared(
      SnapshotThrottle throttle,
      Timeouts timeouts,
      NodeFitness fitness,
      PlannedLeaders leaders,
      CatchUpPlaces catchUps) {}

  // It only wakes subscriptions. A history this short is gone before a flush would write it.
  private static final HistoryBounds SHORT_HISTORY = HistoryBounds.of(4000, 1 << 20);

  private final Dependencies dependencies;
  private final CacheBudget logCacheBudget;
  private final Set<String> upToDate = ConcurrentHashMap.newKeySet();
  private final Map<String, List<LogGrowth.Stretch>> growths = new ConcurrentHashMap<>();

  public RaftEngine(Dependencies dependencies) {
    this.dependencies = dependencies;
    this.logCacheBudget = new CacheBudget(dependencies.settings().limits().cacheBytes());
  }

  @Override
  public String name() {
    return "groups";
  }

  @Override
  public List<RaftStrategy> types() {
    return List.of(RaftStrategy.values());
  }

  @Override
  public void prepare(Collection<String> storages) {
    dependencies.host().states().prepare(storages);
  }

  @Override
  public boolean isCatchingUp(String group) {
    return !upToDate.contains(group);
  }

  @Override
  public Behavior<Command> create(EngineContext context) {
    RaftSettings.Timing timing = dependencies.settings().timing();
    Timeouts timeouts =
        new Timeouts(dependencies.rules().backOff(), timing, context.clock(), context.meters());
    SnapshotThrottle throttle =
        new SnapshotThrottle(dependencies.placement().bytesPerSecond(), context.clock()::nanos);
    Shared shared =
        new Shared(
            throttle,
            timeouts,
            new NodeFitness(
                dependencies.rules().fitness(), dependencies.facts().health(), context.meters()),
            new PlannedLeaders(context.directory(), dependencies.facts()::avoidingLeadership),
            new CatchUpPlaces(dependencies.host().heap()));
    Behavior<Command> groups =
        RaftGroups.create(
            context,
            new RaftGroups.Dependencies(
                (group, notices) -> replica(context, group, shared, notices),
                absent(context),
                dependencies.node(),
                dependencies
                    .placement()
                    .balanceAfter()
                    .map(after ->
                        new LeaderBalancer(
                            context,
                            dependencies.facts().heartbeats(),
                            after,
                            dependencies.facts()::avoidingLeadership)),
                () -> timing.electionMax().multipliedBy(4L * timeouts.factor()),
                upToDate));
    return Behaviors.setup(parent -> {
      startMonitor(context, shared.fitness(), parent);
      return groups;
    });
  }

  private void startMonitor(
      EngineContext context, NodeFitness fitness, ActorContext<Command> parent) {
    ActorRef<Command> groups = parent.getSelf();
    FitnessMonitor.Dependencies monitor =
        new FitnessMonitor.Dependencies(
            fitness,
            dependencies.facts(),
            dependencies.processorNanos(),
            () -> groups.tell(new RaftGroups.FitnessChanged()));
    parent.watch(parent.spawn(FitnessMonitor.create(context, monitor), "fitness"));
  }

  private RaftGroups.Absent absent(EngineContext context) {
    GroupRedirector redirector =
        new GroupRedirector(context.self(), context.directory(), dependencies.facts()::votersHeard);
    return new RaftGroups.Absent() {
      @Override
      public void elsewhere(ClientRequest request) {
        redirector.answer(request, dependencies.host().starting());
      }

      @Override
      public void lost(ClientRequest request, String reason) {
        new UnavailableEngine(context.self(), reason).answer(request);
      }

      @Override
      public void stopped(ClientRequest request, String reason, ActorContext<?> parent) {
        Keyspace.Group group = context.directory().group(request.group()).orElse(null);
        if (group == null || request.operation() instanceof Operation.Describe)
          lost(request, reason);
        else if (StoppedCopy.salvageOf(request).isPresent())
          parent.spawnAnonymous(
              StoppedCopy.export(
                  dependencies.host().states(),
                  group.storageOn(context.self()),
                  context.self().nodeId(),
                  request),
              dependencies.host().diskThreads());
        else if (group.settled().size() > 1 && !StoppedCopy.isExport(request)) elsewhere(request);
        else lost(request, reason);
      }
    };
  }

  /** Called on the thread of the groups. */
  private Behavior<RaftReplica.Command> replica(
      EngineContext context,
      Keyspace.Group group,
      Shared shared,
      ActorRef<RaftReplica.Notice> notices) {
    Settings settings = dependencies.settings();
    MembershipRules rules = dependencies.rules().membership();
    RaftSettings copy =
        new RaftSettings(
            group.id(),
            group.replicaOn(context.self()),
            context.incarnation(),
            rules.configuration().initial(group.founders(), group.members()),
            settings.timing(),
            settings.limits(),
            memoryOf(group, context),
            settings.snapshots());
    // The group of the catalog starts before its revision is known.
    boolean hasChanged =
        group.id().equals(Keyspace.SYSTEM) ? dependencies.hasGrown() : group.revision() > 0;
    return RaftReplica.create(
        copy,
        dependencies.rules().raft(),
        new RaftReplica.Dependencies(
            context.transport(),
            context.journal(),
            (parent, reportTo) -> spawnStateMachine(context, copy, group, parent, reportTo),
            context.clock(),
            context.random(),
            dependencies.facts(),
            notices,
            dependencies.host().diskThreads(),
            dependencies.observers().apply(group),
            context.meters(),
            Optional.of(logCacheBudget),
            dependencies.rules().failover(),
            new MembershipSupport(
                rules,
                shared.throttle(),
                hasChanged,
                dependencies.host().disk().roomOf(group.id())),
            dependencies.load(),
            Optional.of(shared.timeouts()),
            shared.fitness(),
            new StartSupport(
                Optional.ofNullable(shared.leaders().plan().leaders().get(group.id())),
                () -> notices.tell(new RaftReplica.UpToDate(group.id())),
                new SplitSupport(
                    dependencies.rules().splits().stages(),
                    group.parentSeal(),
                    context.directory()::catalog,
                    growths)),
            dependencies.rules().holds(),
            shared.catchUps(),
            dependencies.host().heap()));
  }

  private RaftSettings.Memory memoryOf(Keyspace.Group group, EngineContext context) {
    RaftSettings.Memory usual = dependencies.settings().memory();
    return context.directory().content(group.id()) != KeyspaceContent.STREAMS
        ? usual
        : new RaftSettings.Memory(usual.idempotencyKeys(), usual.sessions(), SHORT_HISTORY);
  }

  private ActorRef<StateMachine.Command> spawnStateMachine(
      EngineContext context,
      RaftSettings copy,
      Keyspace.Group group,
      ActorContext<RaftReplica.Command> parent,
      ActorRef<StateMachine.Event> reportTo) {
    boolean isSystem = copy.group().equals(Keyspace.SYSTEM);
    StateMachineSettings settings =
        isSystem
            ? dependencies.stateMachine().announcing(Catalog.KEY)
            : dependencies.stateMachine().startingAt(group.versionBase());
    ActorRef<StateMachine.Command> stateMachine =
        parent.spawn(
            StateMachine.createForRaft(
                dependencies.host().states(),
                copy.storage(),
                settings,
                dependencies.host().reads(),
                () -> context.directory().has(Format.LAGGING_COUNT),
                reportTo),
            "state-machine",
            dependencies.host().diskThreads());
    // Other copies serve watches once they are filled.
    if (!isSystem && copy.isFounder())
      context
          .watches()
          .tell(new Watches.Serves(copy.group(), stateMachine, group.parentSeal().version()));
    return stateMachine;
  }
}
