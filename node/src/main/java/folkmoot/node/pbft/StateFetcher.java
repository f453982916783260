package folkmoot.node.pbft;

import folkmoot.node.statemachine.StateMachine;
import folkmoot.node.store.ChunkWindow;
import folkmoot.protocol.pbft.Hash;
import folkmoot.protocol.pbft.PbftMessage.FetchChunk;
import folkmoot.protocol.pbft.PbftMessage.FetchState;
import folkmoot.protocol.pbft.PbftMessage.OfferState;
import folkmoot.protocol.pbft.PbftMessage.StateChunk;
import folkmoot.protocol.pbft.Signed;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Gets the state of the other members, for a replica that has missed batches which nobody has any
 * more. It believes the hash that f + 1 members offer, and takes the bytes from one of them after
 * the other until they have this hash.
 *
 * <p>It leaves a source that is silent for 2 s, or for up to 22 s if much of the state has come
 * from it.
 */
final class StateFetcher {
  /** A member that does not answer for so long is not asked again. */
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  /** The next source would begin anew, so a source gets a second more for so many bytes it sent. */
  private static final int BYTES_PER_EXTRA_SECOND = 256 << 10;

  private static final int MOST_EXTRA_SECONDS = 20;

  /**
   * Members may hash for so long. It has a limit, since a faulty one can claim to hash for ever.
   */
  private static final Duration HASHING = Duration.ofSeconds(30);

  sealed interface Command {}

  record Offered(Signed<OfferState> offer) implements Command {}

  record ChunkCame(Signed<StateChunk> chunk, byte[] bytes) implements Command {}

  /** The group has come closer to the batch after which the state is wanted. */
  record Closer() implements Command {}

  private record Stored(StateMachine.Event event) implements Command {}

  private record Late() implements Command {}

  /** A question or its answer may be lost. */
  private record AskAgain() implements Command {}

  private final ReplicaParts parts;
  private final long transfer;
  private final long sequence;
  private final String primary;
  private final Duration patience;
  private final long hashingEndsNanos;
  private final ActorRef<StateMachine.Command> stateMachine;
  private final ActorRef<PbftReplica.Command> replica;
  private final TimerScheduler<Command> timers;
  private final ActorRef<StateMachine.Event> stored;
  private final SortedMap<String, Optional<Hash>> offers = new TreeMap<>();
  private final Deque<String> sources = new ArrayDeque<>();
  private final ChunkWindow window = new ChunkWindow(StateProvider.WINDOW_CHUNKS);
  private Hash content = Hash.ZERO;
  private MessageDigest digest = Hash.sha256();
  private boolean isLast;

  /** So many bytes have come from the present source. */
  private long offset;

  /** The offset of the first chunk that has not been asked for. */
  private long askedEnd;

  /** Chunks that the state machine has not stored yet. */
  private int unstored;

  /** Each source fills a transfer of its own in the state machine. */
  private long attempt;

  private StateFetcher(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      ReplicaParts parts,
      long transfer,
      long sequence,
      String primary,
      int failures,
      ActorRef<StateMachine.Command> stateMachine,
      ActorRef<PbftReplica.Command> replica) {
    this.timers = timers;
    this.parts = parts;
    this.transfer = transfer;
    this.sequence = sequence;
    this.primary = primary;
    // Failures lengthen both times, so that a large state comes from slow members, too.
    this.patience = PATIENCE.multipliedBy(1L << Math.min(failures / 2, 3));
    this.hashingEndsNanos = parts.clock().nanos() + HASHING.multipliedBy(1L + failures).toNanos();
    this.stateMachine = stateMachine;
    this.replica = replica;
    this.stored = context.messageAdapter(StateMachine.Event.class, Stored::new);
  }

  /**
   * @param transfer number of this attempt, higher than all before it
   * @param sequence the batch after which the state is wanted
   * @param failures how many attempts in a row have failed
   */
  static Behavior<Command> create(
      ReplicaParts parts,
      long transfer,
      long sequence,
      String primary,
      int failures,
      ActorRef<StateMachine.Command> stateMachine,
      ActorRef<PbftReplica.Command> replica) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(timers ->
            new StateFetcher(
                    context,
                    timers,
                    parts,
                    transfer,
                    sequence,
                    primary,
                    failures,
                    stateMachine,
                    replica)
                .ask()));
  }

  private Behavior<Command> ask() {
    parts.signer().send(parts.members().nodeIds(), new FetchState(transfer, sequence));
    timers.startSingleTimer(new Late(), patience);
    return Behaviors.receive(Command.class)
        .onMessage(Offered.class, offered -> onOffer(offered.offer()))
        .onMessage(ChunkCame.class, came -> awaitHash(came.chunk().message()))
        .onMessage(Closer.class, closer -> awaitOffers())
        .onMessage(Late.class, late -> fail())
        .onAnyMessage(other -> Behaviors.same())
        .build();
  }

  private Behavior<Command> awaitOffers() {
    timers.startSingleTimer(new Late(), patience);
    return Behaviors.same();
  }

  private Behavior<Command> awaitHash(StateChunk sign) {
    boolean mayHash = parts.clock().nanos() - hashingEndsNanos < 0;
    return mayHash && sign.equals(StateChunk.stillHashing(transfer))
        ? awaitOffers()
        : Behaviors.same();
  }

  private Behavior<Command> onOffer(Signed<OfferState> signed) {
    OfferState offer = signed.message();
    if (offer.transfer() != transfer) return Behaviors.same();
    offers.put(signed.signer(), offer.sequence() == sequence ? offer.content() : Optional.empty());
    if (offer.content().isEmpty()) {
      long without = offers.values().stream().filter(Optional::isEmpty).count();
      return without >= parts.members().quorum() ? fail() : Behaviors.same();
    }
    sources.clear();
    offers.forEach((member, hash) -> {
      if (hash.equals(offer.content())) sources.add(member);
    });
    if (!parts.rules().stateTransfer().isTrue(parts.members(), sources.size()))
      return Behaviors.same();
    parts.observer().believes(parts.self(), new TreeSet<>(sources));
    content = offer.content().get();
    // The link of the primary has all new batches to carry.
    if (sources.remove(primary)) sources.add(primary);
    return fetchFromNext();
  }

  private Behavior<Command> fetchFromNext() {
    if (sources.isEmpty()) return fail();
    attempt++;
    offset = 0;
    askedEnd = 0;
    unstored = 0;
    isLast = false;
    digest = Hash.sha256();
    fetch();
    awaitChunk();
    return Behaviors.receive(Command.class)
        .onMessage(ChunkCame.class, came -> onChunk(came.chunk(), came.bytes()))
        .onMessage(Stored.class, told -> onStored(told.event()))
        .onMessage(Late.class, late -> leaveSource())
        .onMessage(AskAgain.class, due -> askAgain())
        .onAnyMessage(other -> Behaviors.same())
        .build();
  }

  private void fetch() {
    // Most states fit into their first chunk.
    int chunks = offset == 0 ? 1 : window.chunks() - unstored;
    while (!isLast && askedEnd < offset + (long) chunks * StateProvider.CHUNK_BYTES) {
      parts.signer().send(List.of(sources.peek()), new FetchChunk(transfer, askedEnd));
      askedEnd += StateProvider.CHUNK_BYTES;
    }
  }

  private void awaitChunk() {
    awaitSource();
    timers.startTimerWithFixedDelay(new AskAgain(), patience.dividedBy(2));
  }

  private void awaitSource() {
    long extra = Math.min(offset / BYTES_PER_EXTRA_SECOND, MOST_EXTRA_SECONDS);
    timers.startSingleTimer(new Late(), patience.plusSeconds(extra));
  }

  /** The link of the source does not send a chunk again that is still on its way. */
  private Behavior<Command> askAgain() {
    askedEnd = offset;
    fetch();
    return Behaviors.same();
  }

  private Behavior<Command> leaveSource() {
    parts.log().warn("{}: {} gives no state", parts.group(), sources.poll());
    return fetchFromNext();
  }

  /** Another source does not help if the disk here has no room. */
  private Behavior<Command> onRefused() {
    return parts.room().isWaiting() ? fail() : leaveSource();
  }

  private long stage() {
    return transfer * 100 + attempt;
  }

  private Behavior<Command> onChunk(Signed<StateChunk> signed, byte[] bytes) {
    StateChunk chunk = signed.message();
    boolean isNext =
        signed.signer().equals(sources.peek())
            && chunk.transfer() == transfer
            && chunk.offset() == offset
            && !isLast;
    if (!isNext) return Behaviors.same();
    window.onChunk(parts.clock().nanos());
    digest.update(bytes);
    offset += bytes.length;
    isLast = chunk.isLast();
    if (!isLast && bytes.length != StateProvider.CHUNK_BYTES) return leaveSource();
    awaitChunk();
    if (isLast && !Hash.ofDigest(digest.digest()).equals(content)) return leaveSource();
    if (bytes.length > 0) {
      unstored++;
      stateMachine.tell(new StateMachine.Stage(stage(), bytes, stored));
    }
    completeIfAllIsStored();
    return Behaviors.same();
  }

  private void completeIfAllIsStored() {
    if (isLast && unstored == 0) stateMachine.tell(new StateMachine.Complete(stage(), stored));
  }

  private Behavior<Command> onStored(StateMachine.Event event) {
    if (event instanceof StateMachine.Staged staged && staged.transfer() == stage()) {
      if (!staged.good()) return onRefused();
      unstored--;
      awaitSource();
      fetch();
      completeIfAllIsStored();
    }
    if (event instanceof StateMachine.Completed completed && completed.transfer() == stage()) {
      if (completed.end().isEmpty()) return onRefused();
      replica.tell(new PbftReplica.StateFetched(sequence));
      return Behaviors.stopped();
    }
    return Behaviors.same();
  }

  private Behavior<Command> fail() {
    replica.tell(new PbftReplica.FetchFailed());
    return Behaviors.stopped();
  }
}
