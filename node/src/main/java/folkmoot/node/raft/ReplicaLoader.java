package folkmoot.node.raft;

import folkmoot.node.journal.Journal;
import folkmoot.node.logging.Routine;
import folkmoot.node.raft.RaftReplica.Close;
import folkmoot.node.raft.RaftReplica.Closed;
import folkmoot.node.raft.RaftReplica.Command;
import folkmoot.node.raft.RaftReplica.Dependencies;
import folkmoot.node.raft.RaftReplica.FormationApplied;
import folkmoot.node.raft.RaftReplica.FromJournal;
import folkmoot.node.raft.RaftReplica.FromStateMachine;
import folkmoot.node.raft.RaftReplica.Incoming;
import folkmoot.node.statemachine.StateMachine;
import folkmoot.node.statemachine.StateMachineRef;
import folkmoot.node.store.StateStore;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.Invariants;
import folkmoot.protocol.raft.HardState;
import folkmoot.protocol.raft.LogPosition;
import folkmoot.protocol.raft.LogTerms;
import folkmoot.protocol.raft.RaftMessage;
import folkmoot.protocol.raft.RaftRules;
import folkmoot.protocol.split.Seal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.StashBuffer;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Loads the log and the state of a replica from the disk, checks that they belong together, and
 * then starts the {@link Replica}. Messages that come before that wait.
 */
final class ReplicaLoader {
  /** Messages that may come while the disk is read; beyond it the oldest senders time out. */
  private static final int STASH = 10_000;

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final StashBuffer<Command> stash;
  private final RaftSettings settings;
  private final RaftRules rules;
  private final Dependencies dependencies;
  private final ActorRef<Journal.Event> journalReplies;
  private final ActorRef<StateMachine.Event> stateMachineReplies;
  private ActorRef<StateMachine.Command> stateMachine;
  private Journal.Opened log;
  private Optional<StateStore.Versioned> catalog = Optional.empty();
  private final List<StateMachine.Event> earlyReports = new ArrayList<>();
  private StateMachine.Opened state;

  private ReplicaLoader(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      StashBuffer<Command> stash,
      RaftSettings settings,
      RaftRules rules,
      Dependencies dependencies) {
    this.context = context;
    this.timers = timers;
    this.stash = stash;
    this.settings = settings;
    this.rules = rules;
    this.dependencies = dependencies;
    this.journalReplies = context.messageAdapter(Journal.Event.class, FromJournal::new);
    this.stateMachineReplies =
        context.messageAdapter(StateMachine.Event.class, FromStateMachine::new);
  }

  static Behavior<Command> create(
      ActorContext<Command> context,
      RaftSettings settings,
      RaftRules rules,
      Dependencies dependencies) {
    return Behaviors.withTimers(timers ->
        Behaviors.withStash(
            STASH,
            stash ->
                new ReplicaLoader(context, timers, stash, settings, rules, dependencies).start()));
  }

  private Behavior<Command> start() {
    dependencies.journal().tell(new Journal.Open(settings.storage(), journalReplies));
    stateMachine = dependencies.stateMachine().spawn(context, stateMachineReplies);
    context.watch(stateMachine);
    ActorRef<Transport.Received> incoming =
        context.messageAdapter(
            Transport.Received.class, received -> new Incoming((RaftMessage) received.message()));
    dependencies
        .transport()
        .tell(new Transport.Register(RaftMessage.channelOf(settings.group()), incoming));
    return Behaviors.receive(Command.class)
        .onMessage(FromJournal.class, this::onJournal)
        .onMessage(FromStateMachine.class, this::onStateMachine)
        .onMessage(Close.class, close -> Behaviors.stopped(this::tellClosed))
        .onAnyMessage(this::later)
        .onSignal(ChildFailed.class, this::onChildFailed)
        .build();
  }

  /** Why it failed decides what becomes of the node: a damaged state can be rebuilt. */
  private Behavior<Command> onChildFailed(ChildFailed failure) {
    throw new IllegalStateException(failure.getRef().path().name() + " failed", failure.cause());
  }

  private Behavior<Command> onJournal(FromJournal report) {
    if (!(report.event() instanceof Journal.Opened opened)) return later(report);
    log = opened;
    Seal seal = dependencies.start().split().parentSeal();
    if (settings.isFounder()
        && dependencies.start().split().rule().beginsLogAfter(seal, log.log().lastIndex()))
      beginAfter(new LogPosition(seal.term(), seal.index()));
    return serveIfOpen();
  }

  private Behavior<Command> onStateMachine(FromStateMachine report) {
    switch (report.event()) {
      case StateMachine.Opened opened -> {
        state = opened;
        opened.formation().map(FormationApplied::new).ifPresent(dependencies.node()::tell);
      }
      case StateMachine.Installed installed -> {
        LogPosition end = installed.end();
        dependencies.probe().installed(settings.self(), end);
        state =
            new StateMachine.Opened(
                end.index(),
                end.term(),
                end.index(),
                Optional.empty(),
                installed.formation(),
                state.rebuilding(),
                installed.lineage(),
                installed.logMillis(),
                installed.lastBatch(),
                installed.configuration(),
                state.versionBase());
        installed.formation().map(FormationApplied::new).ifPresent(dependencies.node()::tell);
      }
      case StateMachine.Announced announced -> {
        catalog = Optional.of(announced.value());
        return Behaviors.same();
      }
      case StateMachine.HoldsKnown _, StateMachine.SplitKnown _ -> {
        earlyReports.add(report.event());
        return Behaviors.same();
      }
      case StateMachine.Applied _,
          StateMachine.FormationApplied _,
          StateMachine.ExpiryKnown _,
          StateMachine.HistoryKept _,
          StateMachine.Flushed _,
          StateMachine.KeyRead _,
          StateMachine.RangeScanned _,
          StateMachine.AnswersSent _,
          StateMachine.Watched _,
          StateMachine.ReadDamaged _,
          StateMachine.ChangesRead _,
          StateMachine.Summary _,
          StateMachine.SnapshotOpened _,
          StateMachine.Staged _,
          StateMachine.Completed _,
          StateMachine.LoadAnswered _,
          StateMachine.LoadMissing _,
          StateMachine.CutNeeded _,
          StateMachine.ChildrenFilled _,
          StateMachine.ReadSealed _,
          StateMachine.Closed _ -> {}
    }
    return serveIfOpen();
  }

  /** There is nothing to flush; the state machine has ended before this one does. */
  private void tellClosed() {
    dependencies.node().tell(new Closed(settings.group()));
  }

  private Behavior<Command> later(Command command) {
    if (!stash.isFull()) stash.stash(command);
    return Behaviors.same();
  }

  private Behavior<Command> serveIfOpen() {
    if (log == null || state == null) return Behaviors.same();
    boolean alone =
        !dependencies.membership().hasChanged()
            && settings.configuration().voters().equals(Set.of(settings.self()));
    return switch (rules.rebuild().begin(log.log(), state.applied(), state.staged(), alone)) {
      case GO_ON -> goOn();
      case INSTALL -> install();
      case FETCH -> serve();
      case REFUSE -> throw new StateLostException(log.log().base().index());
    };
  }

  /**
   * A crash came between the log's new beginning and the state's, see {@link SnapshotInstaller}.
   */
  private Behavior<Command> install() {
    stateMachine.tell(new StateMachine.Install());
    return Behaviors.same();
  }

  private Behavior<Command> goOn() {
    // All that the state has is committed, so a damaged log may begin after it.
    if (log.damage().isPresent() && state.appliedIndex() > log.log().lastIndex())
      beginAfter(state.applied());
    Invariants.check(
        state.appliedIndex() <= log.log().lastIndex(),
        "the state at %s is not ahead of the log, which ends at %s",
        state.appliedIndex(),
        log.log().lastIndex());
    LogTerms terms = log.log();
    Invariants.check(
        terms.termAt(state.appliedIndex()) == state.appliedTerm(),
        "the state at %s.%s is that of this log %s",
        state.appliedTerm(),
        state.appliedIndex(),
        terms);
    return serve();
  }

  private Behavior<Command> serve() {
    if (state.staged().isPresent()) stateMachine.tell(new StateMachine.Unstage());
    DurableLog durable = new DurableLog(settings, rules, dependencies, journalReplies, log);
    Replica replica =
        new Replica(
            context,
            timers,
            settings,
            rules,
            dependencies,
            durable,
            new StateMachineRef(stateMachine, stateMachineReplies),
            state,
            log);
    Routine.STEP.log(
        context,
        "{}: log after {} up to {}, state up to {}, term {}",
        settings.group(),
        durable.terms().base(),
        durable.terms().end(),
        state.appliedIndex(),
        durable.term());
    catalog.ifPresent(replica.catalogCatchUp()::announce);
    Behavior<Command> begun = replica.begin();
    earlyReports.forEach(replica.storageEvents()::onStateMachine);
    return stash.unstashAll(begun);
  }

  /** Begins the log after a committed entry. The journal stores that before any vote. */
  private void beginAfter(LogPosition applied) {
    Optional<HardState> atLeast =
        applied.term() > log.hardState().term()
            ? Optional.of(new HardState(applied.term(), Optional.empty()))
            : Optional.empty();
    dependencies
        .journal()
        .tell(
            new Journal.Write(
                settings.storage(),
                0,
                atLeast,
                Optional.of(applied),
                0,
                List.of(),
                journalReplies));
    log =
        new Journal.Opened(
            settings.storage(),
            atLeast.orElse(log.hardState()),
            log.log().beginAfter(applied),
            log.damage(),
            List.of());
  }
}
