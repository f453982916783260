package folkmoot.node.raft;

import folkmoot.node.journal.Journal;
import folkmoot.node.raft.RaftReplica.Command;
import folkmoot.node.statemachine.StateMachine;
import folkmoot.node.statemachine.StateMachineRef;
import folkmoot.node.store.GroupAccount;
import folkmoot.node.time.Clock;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.heap.Share;
import folkmoot.protocol.hold.HoldRules;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.raft.BackOffRule;
import folkmoot.protocol.raft.Configuration;
import folkmoot.protocol.raft.FailoverRule;
import folkmoot.protocol.raft.FitnessRules;
import folkmoot.protocol.raft.RaftMessage;
import folkmoot.protocol.raft.RaftRules;
import folkmoot.protocol.raft.TermRule;
import folkmoot.protocol.raft.Voter;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Holds the parts that a replica has in every role, and starts and stops them. {@link DurableLog}
 * and {@link ReplicatedLog} keep the log, {@link Transitions} changes the role, {@link
 * RequestHandler} handles clients, {@link Peers} sends to other replicas, and {@link SweepTimer}
 * runs periodic checks. This file is long because it lists them all.
 */
final class Replica {
  enum Timer {
    ELECTION,
    HEARTBEAT,
    SWEEP,
    RETRY_READS,
    QUORUM,
    APPLY
  }

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final RaftSettings settings;
  private final RaftRules rules;
  private final RaftReplica.Dependencies dependencies;
  private final DurableLog log;
  private final StateMachineRef stateMachine;
  private final AppliedTermIndex terms;
  private final StalenessTracker staleness;
  private long appliedMillis;
  private final KnownHolds holds = new KnownHolds();
  private final LocalReads reads;
  private final RequestHandler clients;
  private final PendingWrites pending;
  private final Applier applier;
  private final RaftMeters meters;
  private final SnapshotMeters snapshotMeters;
  private final ReplicaStats board;
  private final VoteHandler votes;
  private final Transitions transitions;
  private final SnapshotInstaller intake;
  private final ReplicaHealth health;
  private final LagDetector lag;
  private final StallDetector stall;
  private final Recovery recovery;
  private final StateRebuild rebuild;
  private final CatalogCatchUp catalogCatchUp;
  private final Compaction compaction;
  private final StorageEventHandler storageEventHandler;
  private final ReplicatedLog replicatedLog;
  private final Peers peers;
  private final Configurations configurations;
  private final InitialCatchUp initialCatchUp;
  private final Candidacy candidacy;
  private final ChildActors children;
  private final SweepTimer sweepTimer;
  private final Timeouts timeouts;
  private final Listing listing;
  private final TermTracker termTracker;
  private final StartCatchUp startCatchUp;
  private final LoadHandler loads;
  private final SplitHandler split;

  private ActorRef<SnapshotSender.Command> snapshots;
  private final long flushedAtStart;

  Replica(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      RaftSettings settings,
      RaftRules rules,
      RaftReplica.Dependencies dependencies,
      DurableLog log,
      StateMachineRef stateMachine,
      StateMachine.Opened state,
      Journal.Opened opened) {
    this.context = context;
    this.timers = timers;
    this.settings = settings;
    this.rules = rules;
    this.dependencies = dependencies;
    this.log = log;
    this.stateMachine = stateMachine;
    this.timeouts =
        dependencies
            .timeouts()
            .orElseGet(
                () -> new Timeouts(BackOffRule.DOUBLING, settings.timing(), clock(), Meters.NONE));
    this.listing = new Listing(this);
    this.termTracker = new TermTracker(timeouts, clock(), log.term());
    this.startCatchUp = new StartCatchUp(this, dependencies.start().upToDate());
    this.health = new ReplicaHealth(clock(), log, rules.slowDisk(), () -> timing().diskPatience());
    this.lag = new LagDetector(this);
    this.stall = new StallDetector(this);
    this.recovery = new Recovery(this, opened.damage());
    this.configurations =
        new Configurations(
            membership().rules().configuration(), settings.configuration(), opened, state);
    this.initialCatchUp = new InitialCatchUp(this, stateMachine.actor());
    this.compaction = new Compaction(this, state.flushedIndex(), () -> role().held());
    this.terms = new AppliedTermIndex(rules.seen(), state.lineage());
    this.staleness = new StalenessTracker(rules.staleness());
    this.appliedMillis = state.logMillis();
    this.reads =
        new LocalReads(
            stateMachine,
            terms,
            staleness,
            dependencies.clock(),
            () -> clients().served(),
            new HeldReads(holdRules().hold(), holds));
    this.clients = new RequestHandler(this, reads);
    this.pending = new PendingWrites(rules.answer(), rules.repetition(), clients::served);
    pending.versionBaseIs(state.versionBase());
    this.applier =
        new Applier(
            rules,
            log,
            stateMachine,
            reads,
            new GroupAccount(dependencies.heap().account(Share.UNAPPLIED_ENTRIES)),
            settings.limits().applyBytes(),
            state.appliedIndex());
    this.meters = new RaftMeters(dependencies.meters(), settings.group());
    this.board = new ReplicaStats(this, stateMachine, dependencies.facts());
    this.votes = new VoteHandler(this);
    this.transitions = new Transitions(this);
    this.snapshotMeters = new SnapshotMeters(dependencies.meters(), settings.group());
    this.intake = new SnapshotInstaller(this, stateMachine, dependencies.heap(), snapshotMeters);
    this.rebuild = new StateRebuild(this, stateMachine, state);
    this.loads =
        new LoadHandler(
            this,
            stateMachine,
            new GroupAccount(dependencies.heap().account(Share.UNSYNCED_WRITES)));
    this.catalogCatchUp = new CatalogCatchUp(this);
    this.flushedAtStart = state.flushedIndex();
    this.storageEventHandler = new StorageEventHandler(this, applier, compaction, stateMachine);
    this.replicatedLog =
        new ReplicatedLog(
            this,
            applier,
            dependencies.load(),
            Math.max(state.appliedIndex(), log.terms().base().index()));
    this.split = new SplitHandler(this, stateMachine.actor(), dependencies.start().split());
    this.peers = new Peers(this);
    this.candidacy = new Candidacy(this, dependencies.random());
    this.children = new ChildActors(context, stateMachine.actor());
    this.sweepTimer = new SweepTimer(this, applier, compaction);
  }

  /** Begins as a follower of nobody (Raft §5.2). */
  Behavior<Command> begin() {
    observer().opened(self(), log.hardState(), log.terms(), commitIndex());
    if (configurations.isKnown()) observer().configured(self(), configuration());
    recovery.begin();
    health.begin();
    sweepTimer.speedUp();
    snapshots =
        children.spawn(
            SnapshotSender.create(
                settings,
                stateMachine.actor(),
                transport(),
                dependencies.catchUps(),
                dependencies.facts(),
                snapshotMeters),
            "snapshot-source",
            dependencies.diskThread());
    if (rebuild.lacks()) applier.suspend();
    transitions.firstFollower(dependencies.start().plannedLeader());
    rebuild.look();
    split.begin();
    catalogCatchUp.flushed(flushedAtStart);
    catalogCatchUp.look();
    initialCatchUp.look();
    startCatchUp.begin();
    return role().behavior();
  }

  /** Leaves its role, closes the state machine, and stops when that has flushed. */
  Behavior<Command> close() {
    role().leave();
    pending.abandon();
    timers.cancelAll();
    // One after the other: a parent that ends lets go of its children in an order of its own.
    intake.close();
    context.stop(snapshots);
    // The role then gets PostStop, which releases the memory.
    if (rebuild.isStopped()) return closed();
    releaseMemory();
    stateMachine.close();
    return Behaviors.receive(Command.class)
        .onMessage(RaftReplica.FromStateMachine.class, report -> onClosing(report.event()))
        .onAnyMessage(ignored -> Behaviors.same())
        .onSignal(ChildFailed.class, children::onFailed)
        // The children of the role that was left; unhandled, it would be this replica's end.
        .onSignal(Terminated.class, stopped -> Behaviors.same())
        .build();
  }

  /** Goes on without a state machine that damage has stopped, and fails with any other child. */
  Behavior<Command> onChildFailed(ChildFailed failure) {
    if (!failure.getRef().equals(stateMachine.actor()) || !rebuild.outlives(failure.cause()))
      return children.onFailed(failure);
    applier.suspend();
    applier.close();
    loads.close();
    intake.close();
    snapshots.tell(new SnapshotSender.StateStopped());
    rebuild.stop();
    return Behaviors.same();
  }

  /** The node may go on without a replica that has failed, and needs its bytes back. */
  Behavior<Command> onStoppedWithoutClose() {
    releaseMemory();
    return Behaviors.same();
  }

  private void releaseMemory() {
    listing.close();
    stall.close();
    log.close();
    applier.close();
    loads.close();
  }

  private Behavior<Command> onClosing(StateMachine.Event event) {
    return event instanceof StateMachine.Closed ? closed() : Behaviors.same();
  }

  private Behavior<Command> closed() {
    notice(new RaftReplica.Closed(settings.group()));
    return Behaviors.stopped();
  }

  // ---- the parts

  ActorContext<Command> context() {
    return context;
  }

  TimerScheduler<Command> timers() {
    return timers;
  }

  RaftSettings settings() {
    return settings;
  }

  /** Returns the timing with the timeouts as they are now. */
  RaftSettings.Timing timing() {
    int factor = timeouts.factor();
    if (factor > 1) observer().backedOff(self(), factor);
    return settings.timing().stretched(factor);
  }

  Timeouts timeouts() {
    return timeouts;
  }

  Listing listing() {
    return listing;
  }

  TermTracker termTracker() {
    return termTracker;
  }

  StartCatchUp startCatchUp() {
    return startCatchUp;
  }

  RaftRules rules() {
    return rules;
  }

  HoldRules holdRules() {
    return dependencies.holds();
  }

  KnownHolds holds() {
    return holds;
  }

  Clock clock() {
    return dependencies.clock();
  }

  RaftReplica.NodeFacts facts() {
    return dependencies.facts();
  }

  FailoverRule failover() {
    return dependencies.failover();
  }

  ReplicaObserver observer() {
    return dependencies.probe();
  }

  ActorRef<Transport.Command> transport() {
    return dependencies.transport();
  }

  DurableLog log() {
    return log;
  }

  RequestHandler clients() {
    return clients;
  }

  PendingWrites pending() {
    return pending;
  }

  LocalReads reads() {
    return reads;
  }

  AppliedTermIndex appliedTerms() {
    return terms;
  }

  StalenessTracker staleness() {
    return staleness;
  }

  /** Returns the time in the state. */
  long appliedMillis() {
    return appliedMillis;
  }

  void setAppliedMillis(long millis) {
    appliedMillis = millis;
  }

  /** Returns the time of this node, or that in the state if it is later. */
  long logMillis() {
    return Math.max(appliedMillis, clock().wallMillis());
  }

  ReplicaStats stats() {
    return board;
  }

  RaftMeters meters() {
    return meters;
  }

  VoteHandler votes() {
    return votes;
  }

  Transitions transitions() {
    return transitions;
  }

  SnapshotInstaller snapshots() {
    return intake;
  }

  StateRebuild rebuild() {
    return rebuild;
  }

  SplitHandler split() {
    return split;
  }

  LoadHandler loads() {
    return loads;
  }

  CatalogCatchUp catalogCatchUp() {
    return catalogCatchUp;
  }

  ReplicaRole role() {
    return transitions.role();
  }

  ReplicaHealth health() {
    return health;
  }

  LagDetector lag() {
    return lag;
  }

  StallDetector stall() {
    return stall;
  }

  NodeFitness node() {
    return dependencies.fitness();
  }

  FitnessRules fitnessRules() {
    return node().rules();
  }

  Recovery recovery() {
    return recovery;
  }

  StorageEventHandler storageEvents() {
    return storageEventHandler;
  }

  ReplicatedLog replicatedLog() {
    return replicatedLog;
  }

  Peers peers() {
    return peers;
  }

  MembershipSupport membership() {
    return dependencies.membership();
  }

  Configurations configurations() {
    return configurations;
  }

  /** Returns who votes now. */
  Configuration configuration() {
    return configurations.latest().configuration();
  }

  /** Returns the voters whose answers a leader counts, as the rule for configurations says. */
  Configuration countedConfiguration() {
    return membership().rules().configuration().counted(configuration(), peers.wanted().members());
  }

  InitialCatchUp initialCatchUp() {
    return initialCatchUp;
  }

  Candidacy candidacy() {
    return candidacy;
  }

  ChildActors children() {
    return children;
  }

  SweepTimer sweepTimer() {
    return sweepTimer;
  }

  Voter self() {
    return settings.self();
  }

  long term() {
    return log.term();
  }

  long commitIndex() {
    return replicatedLog.commitIndex();
  }

  long appliedIndex() {
    return applier.appliedIndex();
  }

  TermRule.Standing judge(RaftMessage message) {
    return rules.term().judge(term(), message);
  }

  void notice(RaftReplica.Notice notice) {
    dependencies.node().tell(notice);
  }
}
