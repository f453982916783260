package folkmoot.node.pbft;

import folkmoot.node.statemachine.StateMachine;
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
 */
final class StateFetcher {
  /** A member that does not answer for so long is not asked again. */
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  /**
   * Members may hash for so long. It has a limit, since a faulty one can claim to hash for ever.
   */
  private static final Duration HASHING = Duration.ofSeconds(30);

  sealed interface Command {}

  record Offered(Signed<OfferState> offer) implements Command {}

  record ChunkCame(Signed<StateChunk> chunk, byte[] bytes) implements Command {}

  private record Stored(StateMachine.Event event) implements Command {}

  private record Late() implements Command {}

  private final ReplicaParts parts;
  private final long transfer;
  private final long sequence;
  private final Duration patience;
  private final long hashingEndsNanos;
  private final ActorRef<StateMachine.Command> stateMachine;
  private final ActorRef<PbftReplica.Command> replica;
  private final TimerScheduler<Command> timers;
  private final ActorRef<StateMachine.Event> stored;
  private final SortedMap<String, Optional<Hash>> offers = new TreeMap<>();
  private final Deque<String> sources = new ArrayDeque<>();
  private Hash content = Hash.ZERO;
  private MessageDigest digest = Hash.sha256();
  private long offset;
  private boolean isLast;

  /** Each source fills a transfer of its own in the state machine. */
  private long attempt;

  private StateFetcher(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      ReplicaParts parts,
      long transfer,
      long sequence,
      int failures,
      ActorRef<StateMachine.Command> stateMachine,
      ActorRef<PbftReplica.Command> replica) {
    this.timers = timers;
    this.parts = parts;
    this.transfer = transfer;
    this.sequence = sequence;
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
      int failures,
      ActorRef<StateMachine.Command> stateMachine,
      ActorRef<PbftReplica.Command> replica) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers ->
                    new StateFetcher(
                            context,
                            timers,
                            parts,
                            transfer,
                            sequence,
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
        .onMessage(Late.class, late -> fail())
        .onAnyMessage(other -> Behaviors.same())
        .build();
  }

  private Behavior<Command> awaitHash(StateChunk sign) {
    if (sign.equals(StateChunk.stillHashing(transfer))
        && parts.clock().nanos() - hashingEndsNanos < 0)
      timers.startSingleTimer(new Late(), patience);
    return Behaviors.same();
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
    offers.forEach(
        (member, hash) -> {
          if (hash.equals(offer.content())) sources.add(member);
        });
    if (!parts.rules().stateTransfer().isTrue(parts.members(), sources.size()))
      return Behaviors.same();
    parts.observer().believes(parts.self(), new TreeSet<>(sources));
    content = offer.content().get();
    return fetchFromNext();
  }

  private Behavior<Command> fetchFromNext() {
    if (sources.isEmpty()) return fail();
    attempt++;
    offset = 0;
    digest = Hash.sha256();
    fetch();
    return Behaviors.receive(Command.class)
        .onMessage(ChunkCame.class, came -> onChunk(came.chunk(), came.bytes()))
        .onMessage(Stored.class, told -> onStored(told.event()))
        .onMessage(Late.class, late -> leaveSource())
        .onAnyMessage(other -> Behaviors.same())
        .build();
  }

  private void fetch() {
    parts.signer().send(List.of(sources.peek()), new FetchChunk(transfer, offset));
    timers.startSingleTimer(new Late(), patience);
  }

  private Behavior<Command> leaveSource() {
    parts.log().warn("{}: {} gives no state", parts.group(), sources.poll());
    return fetchFromNext();
  }

  private long stage() {
    return transfer * 100 + attempt;
  }

  private Behavior<Command> onChunk(Signed<StateChunk> signed, byte[] bytes) {
    StateChunk chunk = signed.message();
    boolean isNext =
        signed.signer().equals(sources.peek())
            && chunk.transfer() == transfer
            && chunk.offset() == offset;
    if (!isNext) return Behaviors.same();
    digest.update(bytes);
    offset += bytes.length;
    isLast = chunk.isLast();
    timers.startSingleTimer(new Late(), patience);
    if (isLast && !Hash.ofDigest(digest.digest()).equals(content)) return leaveSource();
    if (bytes.length > 0) stateMachine.tell(new StateMachine.Stage(stage(), bytes, stored));
    else stateMachine.tell(new StateMachine.Complete(stage(), stored));
    return Behaviors.same();
  }

  private Behavior<Command> onStored(StateMachine.Event event) {
    if (event instanceof StateMachine.Staged staged && staged.transfer() == stage()) {
      if (!staged.good()) return leaveSource();
      if (isLast) stateMachine.tell(new StateMachine.Complete(stage(), stored));
      else fetch();
    }
    if (event instanceof StateMachine.Completed completed && completed.transfer() == stage()) {
      if (completed.end().isEmpty()) return leaveSource();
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
