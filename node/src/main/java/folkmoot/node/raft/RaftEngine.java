package folkmoot.node.raft;

import folkmoot.node.engine.Engine;
import folkmoot.node.engine.EngineContext;
import folkmoot.node.engine.GroupRedirector;
import folkmoot.node.engine.KeepsStates;
import folkmoot.node.engine.UnavailableEngine;
import folkmoot.node.statemachine.StateMachine;
import folkmoot.node.statemachine.StateMachineSettings;
import folkmoot.node.store.CacheBudget;
import folkmoot.node.store.StateStores;
import folkmoot.node.watch.Watches;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.PlacementSettings;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.engine.raft.RaftStrategy;
import folkmoot.protocol.raft.BackOffRule;
import folkmoot.protocol.raft.FailoverRule;
import folkmoot.protocol.raft.MembershipRules;
import folkmoot.protocol.raft.RaftRules;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/**
 * Serves the keyspaces whose partitions are Raft groups. It also keeps the catalog of all
 * keyspaces.
 */
public final class RaftEngine implements Engine, KeepsStates {
  private static final DispatcherSelector DISK_THREADS =
      DispatcherSelector.fromConfig("folkmoot.state-machine-dispatcher");

  /** The settings that all groups of a node have in common. */
  public record Settings(
      RaftSettings.Timing timing,
      RaftSettings.Limits limits,
      RaftSettings.Memory memory,
      RaftSettings.Snapshots snapshots) {}

  /**
   * What only this engine needs.
   *
   * @param stores opens the state of a group
   * @param facts what replicas ask of their node
   * @param starting answers while the node knows of no keyspaces
   * @param node is told who leads, and what becomes of the catalog
   * @param hasGrown whether this disk knows that other nodes were added or replaced
   */
  public record Dependencies(
      Settings settings,
      RaftRules rules,
      StateStores stores,
      RaftReplica.NodeFacts facts,
      Supplier<UnavailableEngine> starting,
      ActorRef<RaftReplica.Notice> node,
      ReplicaObserver probe,
      PlacementSettings placement,
      boolean hasGrown) {}

  /** Holds what the replicas of a node share. */
  private record Shared(SnapshotThrottle throttle, Timeouts timeouts, PlannedLeaders leaders) {}

  private final Dependencies dependencies;
  private final CacheBudget logCacheBudget;
  private final WriteLoad load = WriteLoad.standard();
  private final Set<String> upToDate = ConcurrentHashMap.newKeySet();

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
    dependencies.stores().prepare(storages);
  }

  @Override
  public boolean isCatchingUp(String group) {
    return !upToDate.contains(group);
  }

  @Override
  public Behavior<Command> create(EngineContext context) {
    RaftSettings.Timing timing = dependencies.settings().timing();
    Timeouts timeouts =
        new Timeouts(BackOffRule.DOUBLING, timing, context.clock(), context.meters());
    SnapshotThrottle throttle =
        new SnapshotThrottle(dependencies.placement().bytesPerSecond(), context.clock()::nanos);
    Shared shared = new Shared(throttle, timeouts, new PlannedLeaders(context.directory()));
    return RaftGroups.create(
        context,
        new RaftGroups.Dependencies(
            (group, notices) -> replica(context, group, shared, notices),
            absent(context),
            dependencies.node(),
            dependencies
                .placement()
                .balanceAfter()
                .map(
                    after -> new LeaderBalancer(context, dependencies.facts().heartbeats(), after)),
            () -> timing.electionMax().multipliedBy(4L * timeouts.factor()),
            upToDate));
  }

  private RaftGroups.Absent absent(EngineContext context) {
    GroupRedirector redirector =
        new GroupRedirector(context.self(), context.directory(), dependencies.facts()::votersHeard);
    return new RaftGroups.Absent() {
      @Override
      public void elsewhere(ClientRequest request) {
        redirector.answer(request, dependencies.starting().get());
      }

      @Override
      public void lost(ClientRequest request, String reason) {
        new UnavailableEngine(context.self(), reason).answer(request);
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
    MembershipRules rules = MembershipRules.PAPER;
    RaftSettings copy =
        new RaftSettings(
            group.id(),
            group.replicaOn(context.self()),
            context.incarnation(),
            rules.configuration().initial(group.founders(), group.members()),
            settings.timing(),
            settings.limits(),
            settings.memory(),
            settings.snapshots());
    // The group of the catalog starts before its revision is known.
    boolean hasChanged =
        group.id().equals(Keyspace.SYSTEM) ? dependencies.hasGrown() : group.revision() > 0;
    return RaftReplica.create(
        copy,
        dependencies.rules(),
        new RaftReplica.Dependencies(
            context.transport(),
            context.journal(),
            (parent, reportTo) ->
                spawnStateMachine(context, copy, group.versionBase(), parent, reportTo),
            context.clock(),
            context.random(),
            dependencies.facts(),
            notices,
            DISK_THREADS,
            dependencies.probe(),
            context.meters(),
            Optional.of(logCacheBudget),
            FailoverRule.inTurn(),
            new MembershipSupport(rules, shared.throttle(), hasChanged),
            load,
            Optional.of(shared.timeouts()),
            new StartSupport(
                Optional.ofNullable(shared.leaders().plan().leaders().get(group.id())),
                () -> notices.tell(new RaftReplica.UpToDate(group.id())))));
  }

  private ActorRef<StateMachine.Command> spawnStateMachine(
      EngineContext context,
      RaftSettings copy,
      long versionBase,
      ActorContext<RaftReplica.Command> parent,
      ActorRef<StateMachine.Event> reportTo) {
    boolean isSystem = copy.group().equals(Keyspace.SYSTEM);
    StateMachineSettings settings =
        isSystem
            ? StateMachineSettings.DEFAULT.announcing(Catalog.KEY)
            : StateMachineSettings.DEFAULT.startingAt(versionBase);
    ActorRef<StateMachine.Command> stateMachine =
        parent.spawn(
            StateMachine.create(dependencies.stores(), copy.storage(), settings, reportTo),
            "state-machine",
            DISK_THREADS);
    // Other copies serve watches once they are filled.
    if (!isSystem && copy.isFounder())
      context.watches().tell(new Watches.Serves(copy.group(), stateMachine));
    return stateMachine;
  }
}
