package folkmoot.node.raft;

import folkmoot.gateway.KeyspaceCache;
import folkmoot.node.engine.Engine;
import folkmoot.node.engine.EngineContext;
import folkmoot.node.engine.HeirRequest;
import folkmoot.node.store.StoreFailedException;
import folkmoot.node.transport.Transport;
import folkmoot.node.watch.Watches;
import folkmoot.protocol.Invariants;
import folkmoot.protocol.backup.DamagedCopy;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.raft.Configuration;
import folkmoot.protocol.raft.RaftMessage;
import folkmoot.protocol.raft.SnapshotMessage;
import folkmoot.protocol.raft.Voter;
import folkmoot.protocol.store.StoreCommand;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Supervises the Raft replicas of this node: it starts and stops one {@code raft-{group}} for each
 * group, and passes on the requests for that group.
 *
 * <p>If a replica fails, this actor fails, and so does the node: nothing is restarted from memory.
 * The exceptions are a replica whose state is damaged, and one whose state no replica has any more.
 * The node then goes on without that copy. A replica that has outlived its damaged state gets no
 * requests of clients.
 */
public final class RaftGroups {

  /** The node itself wants a command committed; only a leader of the group does it. */
  public record Propose(String group, StoreCommand command) implements Engine.Command {}

  /** The {@link FitnessMonitor} has found the node fitter to lead, or less fit. */
  record FitnessChanged() implements Engine.Command {}

  private record Noticed(RaftReplica.Notice notice) implements Engine.Command {}

  private record StartMore() implements Engine.Command {}

  private record Divided(List<String> groups) implements Engine.Command {}

  private record Balance() implements Engine.Command {}

  private record HandedOver(long round) implements Engine.Command {}

  /**
   * What the groups work with.
   *
   * @param spawn makes the replica of a group
   * @param absent answers what is asked of a group that has no replica here
   * @param node is told what the replicas tell
   * @param balancer empty if leaders stay where they were elected
   * @param startPatience returns how long a group without a majority keeps others from starting
   * @param upToDate gets the groups that no longer keep the node from being ready; other threads
   *     read it
   */
  public record Dependencies(
      Spawning spawn,
      Absent absent,
      ActorRef<RaftReplica.Notice> node,
      Optional<LeaderBalancer> balancer,
      Supplier<Duration> startPatience,
      Set<String> upToDate) {}

  /** Answers in place of a replica. */
  public interface Absent {
    /** This node does not keep the group. */
    void elsewhere(ClientRequest request);

    /** This node keeps the group and cannot serve it. */
    void lost(ClientRequest request, String reason);

    /** Damage has stopped the copy of this node. */
    default void stopped(ClientRequest request, String reason, ActorContext<?> parent) {
      lost(request, reason);
    }
  }

  /** Makes the behaviour of a replica. */
  @FunctionalInterface
  public interface Spawning {
    Behavior<RaftReplica.Command> replica(
        Keyspace.Group group, ActorRef<RaftReplica.Notice> notices);
  }

  /** A group that this node keeps. */
  private record LocalGroup(Keyspace.Group group, ActorRef<RaftReplica.Command> replica) {}

  private static final String REPLICA = "raft-";
  private static final String STOPPED =
      "it has stopped at data that cannot be read; moot backup saves the rest";
  private static final Duration LOOK_AT_STARTS = Duration.ofMillis(200);

  private final ActorContext<Engine.Command> context;
  private final TimerScheduler<Engine.Command> timers;
  private final EngineContext engine;
  private final Dependencies dependencies;
  private final ActorRef<RaftReplica.Notice> notices;
  private final SortedMap<String, LocalGroup> groups = new TreeMap<>();
  private final StartQueue starts = new StartQueue();
  private final SortedSet<String> closing = new TreeSet<>();
  private final ClosedHeirs heirs = new ClosedHeirs();

  /** Those that are not served, and why. */
  private final SortedMap<String, String> lost = new TreeMap<>();

  /** The groups whose replicas run without a state. */
  private final SortedSet<String> withoutState = new TreeSet<>();

  private SortedMap<String, Keyspace.Group> lastWanted = new TreeMap<>();
  private SortedSet<Voter> others = new TreeSet<>();
  private Optional<ActorRef<Engine.ReadyToStop>> handingOver = Optional.empty();
  private int stillToHandOver;
  private long handOvers;
  private boolean ending;

  private RaftGroups(
      ActorContext<Engine.Command> context,
      TimerScheduler<Engine.Command> timers,
      EngineContext engine,
      Dependencies dependencies) {
    this.context = context;
    context.setLoggerName(RaftGroups.class);
    this.timers = timers;
    this.engine = engine;
    this.dependencies = dependencies;
    this.notices = context.messageAdapter(RaftReplica.Notice.class, Noticed::new);
  }

  public static Behavior<Engine.Command> create(EngineContext engine, Dependencies dependencies) {
    return Behaviors.withTimers(timers -> {
      if (dependencies.balancer().isPresent())
        timers.startTimerWithFixedDelay(new Balance(), LeaderBalancer.INTERVAL);
      return Behaviors.setup(
          context -> new RaftGroups(context, timers, engine, dependencies).serving());
    });
  }

  private Behavior<Engine.Command> serving() {
    return Behaviors.receive(Engine.Command.class)
        .onMessage(Engine.Execute.class, execute -> onExecute(execute.request()))
        .onMessage(Noticed.class, noticed -> onNotice(noticed.notice()))
        .onMessage(Engine.SetGroups.class, this::onSetGroups)
        .onMessage(Engine.Report.class, this::onReport)
        // The node removes what they have left in the journal and in the stores.
        .onMessage(Engine.DeleteGroups.class, deleted -> Behaviors.same())
        .onMessage(Engine.PeersChanged.class, this::onPeersChanged)
        .onMessage(Engine.PeerDown.class, this::onPeerDown)
        .onMessage(StartMore.class, due -> startMore())
        .onMessage(Divided.class, this::onDivided)
        .onMessage(Balance.class, due -> onBalance())
        .onMessage(FitnessChanged.class, changed -> onFitnessChanged())
        .onMessage(Propose.class, this::onPropose)
        .onMessage(Engine.PrepareStop.class, this::onPrepareStop)
        .onMessage(HandedOver.class, this::onHandedOver)
        .onMessage(Engine.Stop.class, stop -> onStop())
        .onSignal(ChildFailed.class, this::onFailed)
        .onSignal(Terminated.class, this::onStopped)
        .build();
  }

  private Behavior<Engine.Command> onExecute(ClientRequest request) {
    String group = request.group();
    // A recovery must learn how far a stopped copy is, and that it is damaged.
    if (withoutState.contains(group) && !TakeOverHandler.isInspection(request)) {
      dependencies.absent().stopped(request, DamagedCopy.reason(STOPPED), context);
    } else if (groups.containsKey(group)) {
      groups.get(group).replica().tell(new RaftReplica.Client(request));
    } else if (heirs.has(group)) {
      if (TakeOverHandler.isInspection(request)) heirs.keep(request);
      else dependencies.absent().lost(request, ClosedHeirs.REASON);
    } else if (lost.containsKey(group))
      dependencies.absent().stopped(request, lost.get(group), context);
    else if (starts.isWaiting(group))
      dependencies.absent().lost(request, "This copy waits for its turn to start");
    else dependencies.absent().elsewhere(request);
    return Behaviors.same();
  }

  // ---- which groups

  private Behavior<Engine.Command> onSetGroups(Engine.SetGroups wanted) {
    if (ending) return Behaviors.same();
    lastWanted = wanted.groups();
    for (String group : new TreeSet<>(groups.keySet())) {
      if (!wanted.groups().containsKey(group)) close(group);
    }
    SortedSet<String> withoutReplica = starts.waiting();
    withoutReplica.addAll(lost.keySet());
    for (String group : withoutReplica) {
      if (wanted.groups().containsKey(group)) continue;
      lost.remove(group);
      starts.remove(group);
      dependencies.upToDate().remove(group);
      engine.node().tell(new Engine.GroupClosed(group));
    }
    for (Keyspace.Group group : wanted.groups().values()) {
      // The readiness of the node and its catalog wait for no other group.
      boolean isFirst =
          List.of(Keyspace.SYSTEM, Keyspace.DEFAULT).contains(Keyspace.nameOf(group.id()));
      if (groups.containsKey(group.id())) serve(group);
      else if (!lost.containsKey(group.id()) && !heirs.has(group.id())) {
        starts.add(group);
        (isFirst ? starts.take(group.id()) : starts.next()).ifPresent(this::serve);
      }
    }
    return startMore();
  }

  /** Starts the groups that wait, as far as there is room. */
  private Behavior<Engine.Command> startMore() {
    if (ending || starts.isEmpty()) return Behaviors.same();
    starts.expire(engine.clock().nanos(), dependencies.startPatience().get(), this::hasMajority);
    for (var next = starts.next(); next.isPresent(); next = starts.next()) serve(next.get());
    if (!starts.isEmpty()) timers.startSingleTimer(new StartMore(), LOOK_AT_STARTS);
    return Behaviors.same();
  }

  /** Returns true if the nodes of most copies of a group were heard lately. */
  private boolean hasMajority(String group) {
    SortedSet<String> nodes = groups.get(group).group().nodes();
    KeyspaceCache directory = engine.directory();
    long heard =
        nodes.stream()
            .filter(node ->
                directory
                    .regionOf(node)
                    .filter(region -> directory.keepers(group, region).contains(node))
                    .isPresent())
            .count();
    return heard >= Configuration.majority(nodes.size());
  }

  private void serve(Keyspace.Group group) {
    String id = group.id();
    LocalGroup before = groups.get(id);
    if (before != null && before.group().equals(group)) return;
    LocalGroup local = new LocalGroup(group, before == null ? start(group) : before.replica());
    groups.put(id, local);
    if (group.revision() > 0) local.replica().tell(new RaftReplica.SetMembers(group));
    observe(local);
  }

  private ActorRef<RaftReplica.Command> start(Keyspace.Group group) {
    Invariants.check(
        !closing.contains(group.id()), "group %s is not opened while it closes", group.id());
    ActorRef<RaftReplica.Command> replica =
        context.spawn(dependencies.spawn().replica(group, notices), REPLICA + group.id());
    context.watch(replica);
    return replica;
  }

  private void close(String group) {
    closing.add(group);
    withoutState.remove(group);
    starts.remove(group);
    groups.remove(group).replica().tell(new RaftReplica.Close());
  }

  private Behavior<Engine.Command> onStopped(Terminated stopped) {
    String name = stopped.getRef().path().name();
    if (!name.startsWith(REPLICA)) return Behaviors.same();
    String group = name.substring(REPLICA.length());
    Invariants.check(closing.remove(group), "the replica of %s ends when it is told to", group);
    if (ending) return closing.isEmpty() ? Behaviors.stopped() : Behaviors.same();
    unregister(group);
    dependencies.upToDate().remove(group);
    dependencies.balancer().ifPresent(balancer -> balancer.leads(group, false));
    engine.meters().forget("group", group);
    if (heirs.has(group)) heirs.takeClosed(closing).ifPresent(this::divide);
    else engine.node().tell(new Engine.GroupClosed(group));
    return Behaviors.same();
  }

  // ---- children that are made from their ancestors

  private void onInherits(SortedSet<String> wanted) {
    List<String> open = wanted.stream().filter(groups::containsKey).toList();
    heirs.add(open);
    open.forEach(this::close);
  }

  private void divide(List<String> closed) {
    ActorRef<Engine.Command> self = context.getSelf();
    HeirRequest divide = new HeirRequest.Divide(closed, () -> self.tell(new Divided(closed)));
    dependencies.node().tell(new RaftReplica.FromHeir(divide));
  }

  private Behavior<Engine.Command> onDivided(Divided divided) {
    if (ending) return Behaviors.same();
    for (String group : divided.groups()) {
      if (lastWanted.containsKey(group)) serve(lastWanted.get(group));
      else engine.node().tell(new Engine.GroupClosed(group));
      heirs.remove(group).ifPresent(this::onExecute);
    }
    return Behaviors.same();
  }

  /** After all that its replica, which has ended, has registered. */
  private void unregister(String group) {
    engine
        .transport()
        .tell(
            new Transport.Unregister(
                new TreeSet<>(
                    List.of(
                        RaftMessage.channelOf(group),
                        SnapshotMessage.channelOfSource(group),
                        SnapshotMessage.channelOfReceiver(group)))));
  }

  // ---- who is there

  private Behavior<Engine.Command> onPeersChanged(Engine.PeersChanged next) {
    if (next.others().equals(others)) return Behaviors.same();
    others = next.others();
    groups.values().forEach(this::observe);
    return Behaviors.same();
  }

  private Behavior<Engine.Command> onPeerDown(Engine.PeerDown down) {
    RaftReplica.PeerDown told = new RaftReplica.PeerDown(down.nodeId());
    groups.values().forEach(localGroup -> localGroup.replica().tell(told));
    return Behaviors.same();
  }

  /** Every node gets the log of the catalog. A new disk gets the logs that its node has had. */
  private void observe(LocalGroup localGroup) {
    Keyspace.Group group = localGroup.group();
    SortedSet<Voter> observers = new TreeSet<>();
    for (Voter disk : others)
      if (group.id().equals(Keyspace.SYSTEM) || group.isAt(disk.nodeId()))
        observers.add(group.replicaOn(disk));
    localGroup.replica().tell(new RaftReplica.SetLearners(observers));
  }

  // ---- what the node asks

  private Behavior<Engine.Command> onReport(Engine.Report report) {
    RaftReplica.Report asked = new RaftReplica.Report(report.replyTo());
    groups.values().forEach(localGroup -> localGroup.replica().tell(asked));
    return Behaviors.same();
  }

  private Behavior<Engine.Command> onPropose(Propose propose) {
    LocalGroup localGroup = groups.get(propose.group());
    if (localGroup != null) localGroup.replica().tell(new RaftReplica.Propose(propose.command()));
    return Behaviors.same();
  }

  private Behavior<Engine.Command> onNotice(RaftReplica.Notice notice) {
    switch (notice) {
      case RaftReplica.RoleChanged changed -> onRole(changed.group(), changed.view());
      case RaftReplica.UpToDate copy -> dependencies.upToDate().add(copy.group());
      case RaftReplica.StateStopped stopped -> onStateStopped(stopped.group());
      case RaftReplica.Inherits inherits -> onInherits(inherits.groups());
      case RaftReplica.Moved moved ->
          engine.node().tell(new Engine.StepDone(moved.group(), moved.revision(), true));
      case RaftReplica.Filled filled when !filled.group().equals(Keyspace.SYSTEM) ->
          engine.watches().tell(new Watches.Serves(filled.group(), filled.stateMachine()));
      case RaftReplica.Leads _,
          RaftReplica.FitnessChanged _,
          RaftReplica.FormationApplied _,
          RaftReplica.Announced _,
          RaftReplica.CaughtUp _,
          RaftReplica.ParentReleased _,
          RaftReplica.FromHeir _,
          RaftReplica.Flushed _,
          RaftReplica.Filled _,
          RaftReplica.Overdue _,
          RaftReplica.Closed _ -> {}
    }

    dependencies.node().tell(notice);
    return Behaviors.same();
  }

  private void onStateStopped(String group) {
    if (!groups.containsKey(group)) return;
    context.getLog().error("{} is not served: {}", group, STOPPED);
    withoutState.add(group);
    dependencies.upToDate().add(group);
  }

  private void onRole(String group, ReplicaView view) {
    dependencies
        .balancer()
        .ifPresent(balancer -> balancer.leads(group, view.role() == Role.LEADER));
    starts.observe(group, view.leaderId().isPresent(), engine.clock().nanos());
    startMore();
  }

  private Behavior<Engine.Command> onBalance() {
    dependencies.balancer().orElseThrow().next(others).stream()
        .filter(transfer -> groups.containsKey(transfer.group()))
        .forEach(transfer ->
            groups
                .get(transfer.group())
                .replica()
                .tell(new RaftReplica.Balance(transfer.nodeId())));
    return Behaviors.same();
  }

  /** A leader offers its group at a sweep, and one that sleeps has hardly any. */
  private Behavior<Engine.Command> onFitnessChanged() {
    dependencies.node().tell(new RaftReplica.FitnessChanged());
    groups.values().forEach(localGroup -> localGroup.replica().tell(new RaftReplica.Sweep()));
    return Behaviors.same();
  }

  private Behavior<Engine.Command> onPrepareStop(Engine.PrepareStop stop) {
    if (groups.isEmpty()) {
      stop.replyTo().tell(new Engine.ReadyToStop());
      return Behaviors.same();
    }
    long round = ++handOvers;
    stillToHandOver = groups.size();
    handingOver = Optional.of(stop.replyTo());
    ActorRef<RaftReplica.LeadershipTransferred> done =
        context.messageAdapter(
            RaftReplica.LeadershipTransferred.class, over -> new HandedOver(round));
    groups
        .values()
        .forEach(localGroup -> localGroup.replica().tell(new RaftReplica.TransferLeadership(done)));
    return Behaviors.same();
  }

  private Behavior<Engine.Command> onHandedOver(HandedOver over) {
    if (over.round() != handOvers || --stillToHandOver > 0) return Behaviors.same();
    handingOver.ifPresent(asked -> asked.tell(new Engine.ReadyToStop()));
    handingOver = Optional.empty();
    return Behaviors.same();
  }

  // ---- ending

  private Behavior<Engine.Command> onStop() {
    ending = true;
    new TreeSet<>(groups.keySet()).forEach(this::close);
    return closing.isEmpty() ? Behaviors.stopped() : Behaviors.same();
  }

  /**
   * If the state of a group is lost that nobody else has, the node goes on without it: the others
   * are not to suffer, and the group can still be dropped. Without its catalog it cannot.
   */
  private Behavior<Engine.Command> onFailed(ChildFailed failed) {
    String name = failed.getRef().path().name();
    boolean isGroup = name.startsWith(REPLICA) && !name.equals(REPLICA + Keyspace.SYSTEM);
    Optional<String> reason = isGroup ? whyStopped(failed.cause()) : Optional.empty();
    if (reason.isPresent()) {
      String group = name.substring(REPLICA.length());
      if (closing.contains(group)) return onStopped(failed);
      context.getLog().error("{} is not served: {}", group, reason.get());
      dependencies.balancer().ifPresent(balancer -> balancer.leads(group, false));
      groups.remove(group);
      withoutState.remove(group);
      starts.remove(group);
      dependencies.upToDate().add(group);
      unregister(group);
      lost.put(group, DamagedCopy.reason(reason.get()));
      return Behaviors.same();
    }
    // An actor that fails lets go of whom it watches in an order of its own, that no seed repeats.
    context.getChildren().forEach(context::unwatch);
    throw new ReplicaFailed(failed.getRef().path().name(), failed.cause());
  }

  private static Optional<String> whyStopped(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof StateLostException lost) return Optional.of(lost.getMessage());
    }
    return StoreFailedException.damagedStorage(failure).map(storage -> STOPPED);
  }

  /** A replica failed: the node is to stop. */
  static final class ReplicaFailed extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ReplicaFailed(String replica, Throwable cause) {
      super(String.format(Locale.ROOT, "%s failed: %s", replica, cause.getMessage()), cause);
    }
  }
}
