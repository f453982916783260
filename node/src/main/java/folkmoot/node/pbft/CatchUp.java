package folkmoot.node.pbft;

import folkmoot.node.statemachine.StateMachine;
import folkmoot.node.statemachine.StateMachine.SnapshotOpened;
import folkmoot.protocol.pbft.Certificate;
import folkmoot.protocol.pbft.DurabilityRule.Revealed;
import folkmoot.protocol.pbft.Hash;
import folkmoot.protocol.pbft.PbftLimits;
import folkmoot.protocol.pbft.PbftMessage;
import folkmoot.protocol.pbft.PbftMessage.Commit;
import folkmoot.protocol.pbft.PbftMessage.CommittedBatch;
import folkmoot.protocol.pbft.PbftMessage.FetchChunk;
import folkmoot.protocol.pbft.PbftMessage.FetchState;
import folkmoot.protocol.pbft.PbftMessage.FoundBatch;
import folkmoot.protocol.pbft.PbftMessage.OfferState;
import folkmoot.protocol.pbft.PbftMessage.Prepare;
import folkmoot.protocol.pbft.PbftMessage.StableCheckpoint;
import folkmoot.protocol.pbft.PbftMessage.StateChunk;
import folkmoot.protocol.pbft.PbftMessage.Status;
import folkmoot.protocol.pbft.Signed;
import folkmoot.protocol.pbft.SignedMessage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/**
 * Gives other members what they lack, and gets what this one lacks. A member says where it is; to
 * one that says the same twice, the others send again what it is missing: votes, proofs, batches,
 * or the whole state.
 */
final class CatchUp {
  private static final Duration BUSY = Duration.ofMillis(250);
  static final Duration IDLE = Duration.ofSeconds(5);

  /** A replica that gets no batch for so long asks for the state. */
  private static final Duration STUCK = Duration.ofMillis(1500);

  /** After so many failed fetches of the state, the replica judges the primary again. */
  private static final int MOST_FAILURES = 3;

  /** Most numbers for which a member gets something at a time. */
  private static final int NUMBERS = 16;

  private static final long BYTES = 1 << 20;

  /** All members send a batch up to this size. For a larger one they take turns. */
  private static final int SMALL_BATCH_BYTES = 16 << 10;

  /** The next member has its turn when a status has been repeated so often. */
  private static final int REPEATS_OF_A_TURN = 4;

  private final ActorContext<PbftReplica.Command> context;
  private final ReplicaParts parts;
  private final PeerStatuses peers;
  private final BatchExecutor executor;
  private final ViewChanger views;
  private final LostLog lostLog;
  private final ActorRef<StateMachine.Command> stateMachine;
  private final ActorRef<StateMachine.Event> stateReplies;
  private final Props disk;
  private final ActorRef<StateProvider.Command> provider;

  /** The members that wait for a snapshot, by the token of the request for it. */
  private final SortedMap<Long, String> receivers = new TreeMap<>();

  /** The number after which each member has last asked for the state. */
  private final SortedMap<String, Long> fetchedBy = new TreeMap<>();

  private long openings;

  private Optional<ActorRef<StateFetcher.Command>> fetcher = Optional.empty();
  private Optional<Signed<PbftMessage.Checkpoint>> ownCheckpoint = Optional.empty();
  private long transfers;
  private long fetching;

  /** The group had executed so many batches when the fetcher last heard of it. */
  private long reachedForFetcher;

  private int failedFetches;
  private int failuresWithoutProgress;
  private long saidNanos;
  private long progressed;
  private long progressedNanos;

  CatchUp(
      ActorContext<PbftReplica.Command> context,
      ReplicaParts parts,
      PeerStatuses peers,
      BatchExecutor executor,
      ViewChanger views,
      LostLog lostLog,
      ActorRef<StateMachine.Command> stateMachine,
      ActorRef<StateMachine.Event> stateReplies,
      Props disk) {
    this.context = context;
    this.parts = parts;
    this.peers = peers;
    this.executor = executor;
    this.views = views;
    this.lostLog = lostLog;
    this.stateMachine = stateMachine;
    this.stateReplies = stateReplies;
    this.disk = disk;
    this.transfers = parts.clock().wallMillis();
    this.provider =
        context.spawn(
            StateProvider.create(parts.group(), parts.signer(), parts.catchUps()),
            "state-provider",
            disk);
  }

  /** Tells whether others have executed more than this replica. */
  boolean isBehind() {
    return fetcher.isPresent()
        || parts.promises().stable() > executor.sent()
        || peers.executedBy(parts.members().oneCorrect()) > executor.sent();
  }

  /**
   * Tells whether the replica is behind, and may still hope to catch up. If just one correct member
   * is ahead, and has forgotten the batch, only a new view helps.
   */
  boolean isCatchingUp() {
    return isBehind() && failuresWithoutProgress < MOST_FAILURES;
  }

  // ---- what this replica says

  /** Says where the replica is, if it is time for that. */
  void look(boolean isBusy) {
    long now = parts.clock().nanos();
    // A replica that has just learned that it is behind waits for batches first.
    if (executor.sent() != progressed || !isBehind()) {
      progressed = executor.sent();
      failuresWithoutProgress = 0;
      progressedNanos = now;
    }
    boolean isStuck = isBehind() && now - progressedNanos > STUCK.toNanos();
    if (isStuck && fetcher.isEmpty() && !executor.isPaused() && parts.room().mayFetch())
      fetchState();
    // A slow group needs longer for its empty batches than members need for an offer.
    if (reachedForFetcher < Math.min(reached(), fetching)) {
      reachedForFetcher = reached();
      fetcher.ifPresent(running -> running.tell(new StateFetcher.Closer()));
    }
    boolean isChanging = !parts.hasBegun() || parts.roster().exchange().isPresent();
    Duration pause =
        isBusy || isChanging || isBehind() || !parts.promises().entered() ? BUSY : IDLE;
    if (now - saidNanos >= pause.toNanos()) say();
  }

  void say() {
    saidNanos = parts.clock().nanos();
    parts
        .signer()
        .send(
            parts.all(),
            new Status(
                parts.promises().view(),
                parts.promises().entered(),
                views.suspects(),
                parts.promises().stable(),
                executor.sent(),
                Math.max(lostLog.wanted(), fetching),
                executor.missing().map(List::of).orElseGet(List::of)));
  }

  /** This replica has signed a checkpoint, which others may have missed. */
  void signed(Signed<PbftMessage.Checkpoint> checkpoint) {
    ownCheckpoint = Optional.of(checkpoint);
  }

  // ---- what others lack

  /** A member says where it is. */
  void heard(String member, Status status) {
    boolean isStuck =
        parts.members().contains(member)
            ? peers.heard(member, status)
            : peers.heardJoining(member, status);
    // It has just come from the epoch before, and has missed what was sent until now.
    boolean isNew = !parts.rules().exchange().hasBegun(parts.epoch().number(), status.stable());
    if (isStuck || isNew || isNext(member) && status.executed() + NUMBERS < executor.executed())
      help(member, status);
  }

  /** One member is enough for one that gets on. */
  private boolean isNext(String member) {
    List<String> all = parts.members().nodeIds();
    return all.get((all.indexOf(member) + 1) % all.size()).equals(parts.self());
  }

  private static boolean isSmall(byte[] batch) {
    return batch.length <= SMALL_BATCH_BYTES;
  }

  /**
   * Tells whether this replica sends large batches to a member. The next member in the list sends
   * them first. The others join one by one while the member makes no progress.
   */
  private boolean isOwnTurn(String member) {
    List<String> all = parts.members().nodeIds();
    int before = Math.floorMod(all.indexOf(parts.self()) - all.indexOf(member) - 1, all.size());
    return peers.repeats(member) >= before * REPEATS_OF_A_TURN;
  }

  private void help(String member, Status theirs) {
    if (!parts.isMember()) return;
    Promises promises = parts.promises();
    if (theirs.stable() < promises.stable())
      promises.stableProof().ifPresent(proof -> send(member, new StableCheckpoint(proof)));
    ownCheckpoint
        .filter(own -> own.message().sequence() > theirs.stable())
        .ifPresent(own -> send(member, own, SignedMessage.NOTHING));
    boolean lacksView =
        theirs.view() < promises.view() || theirs.view() == promises.view() && !theirs.entered();
    if (lacksView && parts.rules().retransmission().repeatsNewView())
      promises
          .newView()
          .ifPresent(begun ->
              whenDurable(Revealed.NEW_VIEW, () -> send(member, begun, SignedMessage.NOTHING)));
    views.own().ifPresent(own -> send(member, own, SignedMessage.NOTHING));
    boolean isHere = theirs.entered() && parts.isIn(theirs.view());
    // Large batches are of no use to a member that fetches the state, or cannot get one before
    // them.
    boolean isUseful = theirs.wanted() != fetchedBy.getOrDefault(member, -1L);
    long bytes = 0;
    for (long next = theirs.executed() + 1;
        next <= theirs.executed() + NUMBERS && bytes < BYTES;
        next++) {
      Optional<Certificate<Commit>> committed = promises.committed(next);
      Optional<byte[]> batch = committed.flatMap(this::batchOf);
      if (batch.isPresent()) {
        bytes += batch.get().length;
        if (isSmall(batch.get()) || (isUseful && isOwnTurn(member)))
          parts.signer().send(List.of(member), new CommittedBatch(committed.get()), batch.get());
      } else {
        isUseful &= next > executor.executed();
        if (committed.isEmpty() && isHere) vote(member, next);
      }
    }
    for (Hash missing : theirs.missing())
      promises
          .batch(missing)
          .ifPresent(found -> parts.signer().send(List.of(member), new FoundBatch(), found));
  }

  private void send(String member, PbftMessage message) {
    parts.signer().send(List.of(member), message);
  }

  private void send(String member, Signed<?> signed, byte[] attachment) {
    parts.signer().send(List.of(member), signed, attachment);
  }

  private Optional<byte[]> batchOf(Certificate<Commit> proof) {
    Hash digest = proof.message().digest();
    Optional<byte[]> batch = parts.promises().batch(proof.message().sequence(), digest);
    return digest.equals(Hash.ZERO) ? batch.or(() -> Optional.of(SignedMessage.NOTHING)) : batch;
  }

  /** Repeats the proposal of the primary and the own votes for a number. */
  private void vote(String member, long sequence) {
    Promises promises = parts.promises();
    Optional<Signed<Prepare>> proposal = promises.accepted(sequence);
    if (proposal.isEmpty()) return;
    Prepare accepted = proposal.get().message();
    byte[] batch = promises.batch(sequence, accepted.digest()).orElse(SignedMessage.NOTHING);
    boolean isPrepared =
        promises.prepared(sequence).filter(proof -> proof.message().equals(accepted)).isPresent();
    whenDurable(
        Revealed.PREPARE,
        () -> {
          if (parts.isPrimary() || isSmall(batch) || isOwnTurn(member))
            send(member, proposal.get(), batch);
          if (!parts.isPrimary()) send(member, accepted);
          if (isPrepared) send(member, new Commit(accepted.view(), sequence, accepted.digest()));
        });
  }

  /** Sends what was true when the replica wrote it, unless it has left the view meanwhile. */
  private void whenDurable(Revealed what, Runnable sending) {
    long view = parts.promises().view();
    parts
        .journal()
        .whenDurable(
            what,
            () -> {
              if (parts.isIn(view)) sending.run();
            });
  }

  // ---- the state of others

  /**
   * A number that is divisible by the interval of checkpoints: there, all members stand at some
   * time. The primary proposes empty batches up to it. It cannot between two epochs, or if it lacks
   * the state itself: so the replica also asks for the state that the others have now.
   */
  private void fetchState() {
    long interval = PbftLimits.CHECKPOINT_INTERVAL;
    long reached = reached();
    long next = (reached / interval + 1 + failedFetches % 4) * interval;
    long last = parts.rules().watermark().last(parts.promises().stable());
    boolean mayStandStill =
        !parts.hasBegun() || parts.roster().isEnding() || failedFetches % 2 == 1;
    long target = mayStandStill ? reached : Math.max(reached, Math.min(next, last));
    if (target <= executor.sent()) return;
    fetching = target;
    reachedForFetcher = reached;
    transfers++;
    parts.log().info("{}: fetches the state after batch {}", parts.group(), target);
    fetcher =
        Optional.of(
            context.spawn(
                StateFetcher.create(
                    parts,
                    transfers,
                    target,
                    parts.members().primary(parts.promises().view()),
                    failedFetches,
                    stateMachine,
                    context.getSelf()),
                "state-fetcher-" + transfers,
                disk));
    say();
  }

  /** In a busy group the stable checkpoint is later than what the members have last said. */
  private long reached() {
    return Math.max(parts.promises().stable(), peers.executedBy(parts.members().oneCorrect()));
  }

  void fetched(long sequence) {
    fetcher = Optional.empty();
    fetching = 0;
    failedFetches = 0;
    if (sequence <= executor.sent()) {
      stateMachine.tell(new StateMachine.Unstage());
      return;
    }
    executor.pause();
    stateMachine.tell(new StateMachine.Install());
  }

  void fetchFailed() {
    fetcher = Optional.empty();
    fetching = 0;
    failedFetches++;
    failuresWithoutProgress++;
    progressedNanos = parts.clock().nanos();
    stateMachine.tell(new StateMachine.Unstage());
  }

  /** A member wants a snapshot, or answers this one that does. */
  void transfer(Signed<?> signed, byte[] attachment) {
    switch (signed.message()) {
      case FetchState fetch -> provide(signed.signer(), fetch);
      case FetchChunk fetch -> provider.tell(new StateProvider.ChunkAsked(signed.signer(), fetch));
      case OfferState offer -> {
        Signed<OfferState> offered = new Signed<>(signed.signer(), offer, signed.signature());
        fetcher.ifPresent(running -> running.tell(new StateFetcher.Offered(offered)));
      }
      case StateChunk chunk -> {
        Signed<StateChunk> came = new Signed<>(signed.signer(), chunk, signed.signature());
        fetcher.ifPresent(running -> running.tell(new StateFetcher.ChunkCame(came, attachment)));
      }
      case PbftMessage.Request _,
          Prepare _,
          Commit _,
          PbftMessage.Reply _,
          PbftMessage.Checkpoint _,
          PbftMessage.ViewChange _,
          PbftMessage.NewView _,
          PbftMessage.Resign _,
          PbftMessage.Evidence _,
          Status _,
          StableCheckpoint _,
          CommittedBatch _,
          FoundBatch _,
          PbftMessage.Stopped _ -> {}
    }
  }

  private void provide(String member, FetchState fetch) {
    fetchedBy.put(member, fetch.sequence());
    if (fetch.sequence() < executor.sent()) {
      send(member, new OfferState(fetch.transfer(), executor.sent(), Optional.empty()));
      return;
    }
    receivers.values().removeIf(member::equals);
    long token = ++openings;
    receivers.put(token, member);
    provider.tell(new StateProvider.Asked(member, fetch.transfer(), fetch.sequence(), token));
    StateMachine.OpenSnapshot open = new StateMachine.OpenSnapshot(token, stateReplies.narrow());
    executor.after(
        fetch.sequence(),
        () -> {
          stateMachine.tell(open);
          stateMachine.tell(open);
        });
  }

  /** The state machine has opened a snapshot for a member. */
  void opened(SnapshotOpened opened) {
    provider.tell(new StateProvider.Opened(receivers.getOrDefault(opened.token(), ""), opened));
  }
}
