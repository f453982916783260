package folkmoot.node.pbft;

import folkmoot.node.journal.Journal;
import folkmoot.node.pbft.PbftReplica.Command;
import folkmoot.node.pbft.PbftReplica.Received;
import folkmoot.node.statemachine.StateMachine;
import folkmoot.protocol.pbft.Certificate;
import folkmoot.protocol.pbft.ClientOperation;
import folkmoot.protocol.pbft.DurabilityRule.Revealed;
import folkmoot.protocol.pbft.Epoch;
import folkmoot.protocol.pbft.Hash;
import folkmoot.protocol.pbft.LogRecord;
import folkmoot.protocol.pbft.MessageCodec;
import folkmoot.protocol.pbft.OperationResult;
import folkmoot.protocol.pbft.PbftLimits;
import folkmoot.protocol.pbft.PbftMessage;
import folkmoot.protocol.pbft.PbftMessage.Checkpoint;
import folkmoot.protocol.pbft.PbftMessage.Commit;
import folkmoot.protocol.pbft.PbftMessage.CommittedBatch;
import folkmoot.protocol.pbft.PbftMessage.Evidence;
import folkmoot.protocol.pbft.PbftMessage.FoundBatch;
import folkmoot.protocol.pbft.PbftMessage.Prepare;
import folkmoot.protocol.pbft.PbftMessage.Reply;
import folkmoot.protocol.pbft.PbftMessage.Request;
import folkmoot.protocol.pbft.PbftMessage.Resign;
import folkmoot.protocol.pbft.PbftMessage.StableCheckpoint;
import folkmoot.protocol.pbft.PbftMessage.Status;
import folkmoot.protocol.pbft.Signed;
import folkmoot.protocol.pbft.SignedMessage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * A replica that takes part in its group. It writes down what it accepts and proves, says it to the
 * others when that is durable, and has committed batches executed. {@link Agreement} votes on
 * batches, {@link ViewChanger} decides about the view, {@link Proposer} does the work of the
 * primary, {@link CatchUp} gives and gets what was lost, {@link Handover} ends the epoch.
 */
final class ActiveReplica
    implements Agreement.Listener, BatchExecutor.Listener, ViewChanger.Listener {
  static final Duration TICK = Duration.ofMillis(100);

  /** So long requests gather while a batch is on its way. */
  private static final Duration GATHERING = Duration.ofMillis(2);

  /**
   * The state of the replica on its disk.
   *
   * @param bytes of the log
   */
  record Opened(
      Promises promises,
      Journal.Opened log,
      long bytes,
      StateMachine.Opened state,
      ActorRef<StateMachine.Command> stateMachine) {}

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final PbftReplica.Dependencies dependencies;
  private final ReplicaParts parts;
  private final Promises promises;
  private final ActorRef<StateMachine.Command> stateMachine;
  private final PeerStatuses peers = new PeerStatuses();
  private final LostLog lostLog;
  private final ViewChanger views;
  private final Proposer proposer;
  private final BatchExecutor executor;
  private final ReplicaQueries queries;
  private final PhaseReporter reporter;
  private final Agreement agreement;
  private final CatchUp catchUp;
  private final Handover handover;
  private final StartLag startLag;
  private final ActorRef<Signed<Checkpoint>> checkpoints;
  private final EarlyVotes early;

  /** By the time of the batches; known as soon as a batch has changed it. */
  private long nextExpiryMillis = Long.MAX_VALUE;

  ActiveReplica(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      PbftReplica.Dependencies dependencies,
      Opened opened,
      ActorRef<Journal.Event> journalReplies,
      ActorRef<StateMachine.Event> stateReplies) {
    this.context = context;
    this.timers = timers;
    this.dependencies = dependencies;
    this.promises = opened.promises();
    this.early = new EarlyVotes(dependencies.memory().early());
    this.stateMachine = opened.stateMachine();
    Epoch epoch = dependencies.epoch();
    this.lostLog =
        new LostLog(
            dependencies.rules().corruptLog(),
            epoch.members().quorum(),
            epoch.firstTerm(),
            opened.log().damage());
    this.parts =
        ReplicaParts.of(dependencies, promises, journal(opened, journalReplies), context.getLog());
    this.executor =
        new BatchExecutor(
            promises,
            parts.rules().exchange(),
            stateMachine,
            stateReplies,
            this,
            opened.state().lastBatch(),
            opened.state().appliedIndex());
    this.handover = new Handover(parts, executor, peers, stateMachine, dependencies.node());
    this.views = new ViewChanger(parts, peers, this);
    this.catchUp =
        new CatchUp(
            context,
            parts,
            peers,
            executor,
            views,
            lostLog,
            stateMachine,
            stateReplies,
            dependencies.disk());
    this.agreement = new Agreement(context, parts, this);
    this.proposer =
        new Proposer(
            parts,
            executor::sent,
            this::wanted,
            next -> hasRoomFor(next, SignedMessage.NOTHING),
            agreement::begin);
    this.queries = new ReplicaQueries(parts, stateMachine, stateReplies, dependencies.answers());
    this.reporter = new PhaseReporter(parts, executor, peers, lostLog, handover);
    this.startLag =
        new StartLag(epoch.members().oneCorrect(), parts.clock().nanos(), dependencies.upToDate());
    this.checkpoints =
        context.spawn(
            CheckpointCollector.create(parts.members(), parts.rules(), context.getSelf()),
            "checkpoints");
  }

  private ReplicaJournal journal(Opened opened, ActorRef<Journal.Event> replyTo) {
    boolean votes =
        dependencies.rules().exchange().votes(dependencies.epoch().members(), dependencies.self());
    return new ReplicaJournal(
        dependencies,
        () -> !votes || lostLog.isSilent(),
        promises,
        replyTo,
        opened.log().log().end(),
        opened.bytes());
  }

  Behavior<Command> start() {
    timers.startTimerWithFixedDelay(new PbftReplica.Tick(), TICK);
    dependencies
        .observer()
        .opened(
            parts.self(),
            dependencies.storage(),
            promises.records(),
            executor.sent(),
            !lostLog.isSilent());
    MessageVerifier.listen(context, dependencies, parts);
    takeUp();
    executed(executor.last().sequence(), Hash.ofDigest(executor.last().history()));
    executor.proceed();
    catchUp.say();
    return Behaviors.receive(Command.class)
        .onAnyMessage(command -> {
          switch (command) {
            case Received received -> onReceived(received);
            case PbftReplica.Reported reported -> onReport(reported.report());
            case PbftReplica.CheckpointStable stable -> onStable(stable.proof());
            case PbftReplica.JournalSaid said -> onJournal(said.event());
            case PbftReplica.StateSaid said -> {
              return onState(said.event());
            }
            case PbftReplica.StateFetched fetched -> catchUp.fetched(fetched.sequence());
            case PbftReplica.FetchFailed _ -> catchUp.fetchFailed();
            case PbftReplica.Execute execute -> queries.ask(execute.request());
            case PbftReplica.PeerDown down -> views.peerDown(down.nodeId());
            case PbftReplica.Report asked -> reporter.report(asked.replyTo());
            case PbftReplica.Revised revised -> onRevised(revised);
            case PbftReplica.Tick _ -> look();
            case PbftReplica.Gathered _ -> proposer.propose(true);
            case PbftReplica.Resign _ -> resign();
            case PbftReplica.Close _ -> stateMachine.tell(new StateMachine.Close());
          }
          return Behaviors.same();
        })
        .onSignal(
            PostStop.class,
            stopped -> {
              dependencies.memory().close();
              return Behaviors.same();
            })
        .build();
  }

  /** Goes on where the log ends. A primary may have proposed more than its log has. */
  private void takeUp() {
    if (!promises.hasView()) {
      if (promises.epoch() > 0)
        parts.journal().append(new LogRecord.EpochEntered(promises.epoch()));
      parts.journal().append(new LogRecord.ViewEntered(0, Optional.empty()));
      proposer.entered();
    } else if (!promises.entered()) {
      views.announceWhenDurable();
    } else if (parts.isPrimary() && !parts.rules().primaryRestart().mayPropose(false)) {
      resign();
    } else {
      agreement.takeUp();
    }
  }

  private void resign() {
    if (!promises.entered() || !parts.isPrimary()) return;
    parts.signer().send(parts.all(), new Resign(promises.view()));
    views.giveUp(promises.view());
  }

  private void look() {
    views.look(catchUp.isCatchingUp() || !parts.hasBegun() || executor.isStopped());
    catchUp.look(!parts.requests().isIdle() || lastKnown() > executor.sent());
    lookWhetherWhole();
    proposer.look();
    handover.look();
    if (dependencies.memory().batches().isTooLarge()) giveUpBatches();
    startLag.look(peers, executor.executed(), parts.clock().nanos());
  }

  /** The replica may have missed the batch with this number, or have had no room for it. */
  private long lastKnown() {
    return Math.max(
        agreement.lastVoted(), Math.max(promises.lastAccepted(), promises.lastCommitted()));
  }

  private void onRevised(PbftReplica.Revised revised) {
    parts.roster().become(revised.exchange());
    if (!parts.roster().isEnding()) peers.forgetJoining();
  }

  /** Up to where batches are wanted without requests: keys expire by the time of a batch. */
  private long wanted() {
    boolean expires = nextExpiryMillis <= parts.clock().wallMillis();
    return Math.max(peers.wanted(), expires ? executor.executed() + 1 : 0);
  }

  private void lookWhetherWhole() {
    if (!lostLog.ends(promises.stable(), promises.view(), peers)) return;
    parts.log().info("{}: takes part again", parts.group());
    parts.journal().madeWhole();
  }

  // ---- messages of other nodes

  private void onReceived(Received received) {
    Signed<?> signed = received.signed();
    PbftMessage message = signed.message();
    switch (message) {
      case Prepare prepare -> {
        Signed<Prepare> vote = new Signed<>(signed.signer(), prepare, signed.signature());
        if (isEarly(prepare.view(), received)) return;
        byte[] batch = received.attachment();
        if (batch.length > 0 && hasRoomFor(prepare.sequence(), batch))
          agreement.proposed(vote, batch);
        else agreement.voted(vote);
      }
      case Commit commit -> {
        if (isEarly(commit.view(), received)) return;
        agreement.committing(new Signed<>(signed.signer(), commit, signed.signature()));
      }
      case Request request -> onRequest(new Signed<>(signed.signer(), request, signed.signature()));
      case Checkpoint checkpoint ->
          checkpoints.tell(new Signed<>(signed.signer(), checkpoint, signed.signature()));
      case Status status -> onStatus(signed.signer(), status);
      case StableCheckpoint stable -> onStable(stable.proof());
      case CommittedBatch committed -> onCommitted(committed.proof(), received.attachment());
      case FoundBatch _ -> onFound(received.attachment());
      case PbftMessage.Stopped _ -> handover.stopped(signed.signer());
      case Evidence evidence -> convict(evidence);
      case PbftMessage.ViewChange change ->
          views.changed(new Signed<>(signed.signer(), change, signed.signature()));
      case PbftMessage.NewView newView ->
          views.begun(new Signed<>(signed.signer(), newView, signed.signature()));
      case Resign resign -> views.resigned(signed.signer(), resign);
      case PbftMessage.FetchState _,
          PbftMessage.OfferState _,
          PbftMessage.FetchChunk _,
          PbftMessage.StateChunk _ ->
          catchUp.transfer(signed, received.attachment());
      case Reply _ -> {} // Only clients take replies.
    }
  }

  private void onStatus(String member, Status status) {
    if (parts.roster().isJoining(member)) handover.joiningAt(status.executed());
    else if (!parts.members().contains(member)) return;
    catchUp.heard(member, status);
    views.consider();
    proposer.propose(true);
  }

  /** Keeps a message of a view or an epoch that others have begun already. */
  private boolean isEarly(long view, Received received) {
    boolean isLater =
        !parts.hasBegun()
            || view > promises.view()
            || view == promises.view() && !promises.entered();
    if (isLater) early.keep(received);
    return isLater;
  }

  private void receiveEarly() {
    early.takeAll().forEach(this::onReceived);
  }

  // ---- requests

  private void onRequest(Signed<Request> request) {
    Optional<Reply> known = parts.requests().reply(request);
    if (known.isPresent()) {
      parts.signer().reply(request.signer(), known.get());
      return;
    }
    if (parts.requests().isJustAnswered(request, parts.isPrimary(), parts.clock().nanos())) return;
    // The others then replace this primary.
    if (parts.isPrimary() && !dependencies.storesWrites().getAsBoolean() && hasWrites(request))
      return;
    if (!parts.requests().add(request, parts.clock().nanos())) return;
    if (parts.isPrimary()) {
      proposer.propose(false);
      if (!timers.isTimerActive(PbftReplica.Gathered.class))
        timers.startSingleTimer(PbftReplica.Gathered.class, new PbftReplica.Gathered(), GATHERING);
    } else {
      String primary = parts.members().primary(promises.view());
      parts.signer().send(List.of(primary), request, SignedMessage.NOTHING);
    }
  }

  // ---- batches

  /**
   * Tells whether the replica may take a batch now; if not, it gets the batch again later. One that
   * it can execute at once waits only for the journal, so that the group goes on.
   */
  private boolean hasRoomFor(long sequence, byte[] batch) {
    if (!dependencies.storesWrites().getAsBoolean() && hasWrites(batch)) return false;
    ReplicaMemory memory = dependencies.memory();
    boolean isNext = sequence == executor.executed() + 1;
    return memory.unsynced().hasRoom(batch.length) && (isNext || memory.batches().hasRoom());
  }

  /** Reads are ordered, too, and go on while the disk is full. */
  private static boolean hasWrites(byte[] batch) {
    return batch.length > 0
        && MessageCodec.decodeBatch(batch).requests().stream().anyMatch(ActiveReplica::hasWrites);
  }

  private static boolean hasWrites(Signed<Request> request) {
    return request.message().operations().stream()
        .anyMatch(ClientOperation.Write.class::isInstance);
  }

  /**
   * Forgets batches that are durable in the state, even after the stable checkpoint. A member that
   * lacks one gets it from another member, or else from the state that f + 1 members then have.
   */
  private void giveUpBatches() {
    if (executor.flushed() < executor.executed()) stateMachine.tell(new StateMachine.FlushNow());
    long before = promises.bytes();
    parts.journal().forget(executor.flushed(), dependencies.memory().batches().keptBytes());
    // A restart reads the whole log into the heap.
    parts.journal().compact(promises.bytes() < before / 2);
  }

  @Override
  public void convict(Evidence evidence) {
    long view = evidence.one().message().view();
    if (view != promises.view()) return;
    parts
        .log()
        .warn(
            "{}: {} has proposed two batches: {}",
            parts.group(),
            evidence.one().signer(),
            evidence);
    dependencies.observer().convicted(evidence.one().signer());
    views.giveUp(view);
  }

  private void onReport(ConsensusInstance.Report report) {
    switch (report) {
      case ConsensusInstance.Committed committed ->
          onCommitted(committed.proof(), SignedMessage.NOTHING);
      case ConsensusInstance.Prepared prepared -> agreement.prepared(prepared.proof());
    }
  }

  /**
   * A batch is committed.
   *
   * @param batch no bytes if it did not come along
   */
  private void onCommitted(Certificate<Commit> proof, byte[] batch) {
    Commit commit = proof.message();
    long sequence = commit.sequence();
    if (sequence <= executor.sent() || promises.committed(sequence).isPresent()) return;
    if (promises.accepted(sequence).isEmpty() && !hasRoomFor(sequence, batch)) return;
    if (batch.length > 0)
      parts.journal().append(new LogRecord.Stored(sequence, commit.digest(), batch));
    parts.journal().append(new LogRecord.Committed(proof));
    proceed();
  }

  private void onFound(byte[] batch) {
    Optional<LogRecord.Stored> record = executor.found(batch);
    if (record.isEmpty() || !hasRoomFor(record.get().sequence(), batch)) return;
    parts.journal().append(record.get());
    proceed();
  }

  @Override
  public void proceed() {
    boolean wasBehind = catchUp.isBehind();
    executor.proceed();
    if (wasBehind || executor.missing().isPresent()) catchUp.say();
    proposer.propose(false);
  }

  // ---- execution

  @Override
  public void answered(Signed<Request> request, long sequence, List<OperationResult> results) {
    parts.observer().answered(parts.self(), results.size());
    parts.requests().ordered(request);
    if (!parts.isMember()) return;
    Reply reply =
        new Reply(
            promises.view(),
            request.message().incarnation(),
            request.message().number(),
            sequence,
            results);
    parts.requests().answered(request, reply, parts.clock().nanos());
    parts.signer().reply(request.signer(), reply);
  }

  @Override
  public void executed(long sequence, Hash history) {
    dependencies.observer().executed(parts.self(), sequence, history);
    boolean isCheckpoint = sequence % PbftLimits.CHECKPOINT_INTERVAL == 0 || !parts.hasBegun();
    if (!isCheckpoint || sequence <= promises.stable()) return;
    parts
        .journal()
        .whenDurable(
            Revealed.CHECKPOINT,
            () -> {
              Signed<Checkpoint> own = parts.signer().sign(new Checkpoint(sequence, history));
              catchUp.signed(own);
              parts.signer().send(parts.all(), own, SignedMessage.NOTHING);
              checkpoints.tell(own);
            });
  }

  private void onStable(Certificate<Checkpoint> proof) {
    long sequence = proof.message().sequence();
    if (sequence <= promises.stable()) return;
    boolean begins = !parts.hasBegun();
    parts.journal().append(new LogRecord.Stable(proof));
    agreement.forgetThrough(sequence);
    views.progressed();
    truncate(begins);
    // The batches of a flush would else stay until the next flush begins.
    if (executor.flushed() < sequence) stateMachine.tell(new StateMachine.ReportFlushed());
    if (begins) receiveEarly();
    proposer.propose(false);
  }

  private void truncate(boolean now) {
    long needed = Math.min(executor.flushed(), promises.stable());
    parts.journal().forget(needed, dependencies.keptBytes().getAsLong());
    parts.journal().compact(now);
  }

  private Behavior<Command> onState(StateMachine.Event event) {
    if (queries.answer(event)) return Behaviors.same();
    switch (event) {
      case StateMachine.Applied applied -> executor.applied(applied);
      case StateMachine.KeyRead read -> executor.read(read);
      case StateMachine.RangeScanned scanned -> executor.scanned(scanned);
      case StateMachine.ExpiryKnown known -> nextExpiryMillis = known.atMillis();
      case StateMachine.Flushed done -> {
        executor.flushedThrough(done.flushedIndex());
        handover.look();
      }
      case StateMachine.SnapshotOpened opened -> catchUp.opened(opened);
      case StateMachine.Installed installed -> onInstalled(installed);
      case StateMachine.Closed _ -> {
        return Behaviors.stopped();
      }
      case StateMachine.Opened _,
          StateMachine.FormationApplied _,
          StateMachine.Announced _,
          StateMachine.HistoryKept _,
          StateMachine.HoldsKnown _,
          StateMachine.AnswersSent _,
          StateMachine.Watched _,
          StateMachine.ReadDamaged _,
          StateMachine.ChangesRead _,
          StateMachine.Summary _,
          StateMachine.Staged _,
          StateMachine.Completed _,
          StateMachine.LoadAnswered _,
          StateMachine.LoadMissing _,
          StateMachine.CutNeeded _,
          StateMachine.ChildrenFilled _,
          StateMachine.SplitKnown _,
          StateMachine.ReadSealed _ -> {}
    }
    return Behaviors.same();
  }

  private void onInstalled(StateMachine.Installed installed) {
    executor.installed(installed.lastBatch(), installed.end().index());
    long sequence = executor.sent();
    dependencies.observer().installed(parts.self(), sequence);
    parts.log().info("{}: has the state after batch {}", parts.group(), sequence);
    executed(sequence, Hash.ofDigest(installed.lastBatch().history()));
    proceed();
    catchUp.say();
  }

  private void onJournal(Journal.Event event) {
    switch (event) {
      case Journal.Persisted persisted -> {
        parts.journal().persisted(persisted.sequence());
        proposer.propose(false);
      }
      case Journal.Pins _ -> truncate(true);
      case Journal.Opened _,
          Journal.MadeWhole _,
          Journal.Entries _,
          Journal.ArchiveLimitReached _,
          Journal.RoomLeft _ -> {}
    }
  }

  // ---- views

  @Override
  public void left() {
    agreement.leaveView();
  }

  @Override
  public void entered() {
    left();
    proposer.entered();
    promises.accepted().forEach(agreement::begin);
    receiveEarly();
    executor.proceed();
    proposer.propose(false);
  }

  @Override
  public void statusChanged() {
    catchUp.say();
  }
}
