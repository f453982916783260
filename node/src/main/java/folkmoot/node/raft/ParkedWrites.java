package folkmoot.node.raft;

import folkmoot.node.statemachine.WriteCommands;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.IdempotencyKey;
import folkmoot.protocol.client.Mark;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.hold.HoldCommand;
import folkmoot.protocol.hold.HoldReplies;
import folkmoot.protocol.once.Turn;
import folkmoot.protocol.store.Footprint;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.store.StoreCommandCodec;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Lets the writes that a hold or a freeze would stop wait at the leader, oldest first. A new hold
 * also waits behind the older writes of its keys. Safety does not need this queue.
 *
 * <p>It refuses no write of a client itself. A write that has waited long enough, or finds no room,
 * is proposed all the same. Only the state machine knows whether it is a repetition, and else
 * answers {@code HELD}. The gateway then sends it again, and it gets its old place.
 *
 * <p>A hold with an age is sent back to its coordinator instead, since it could take the keys that
 * an older one waits for. The coordinator asks again, and the age gives the hold its place.
 */
final class ParkedWrites {
  /** Takes a write that waits no longer. */
  interface Proposer {
    /** Returns the index that the entry will have, or nothing if the write is refused. */
    OptionalLong propose(ClientRequest request, Operation.Write write, boolean isFree);
  }

  /** Shorter than a gateway waits for an attempt, which would leave its outcome unknown. */
  private static final long PATIENCE_NANOS = Duration.ofMillis(400).toNanos();

  /** The answer of the log must reach the gateway before its deadline. */
  private static final long MARGIN_NANOS = Duration.ofMillis(300).toNanos();

  private static final long BETWEEN_CUTS_NANOS = Duration.ofSeconds(1).toNanos();
  private static final int MOST = 4096;

  private record Asked(ClientRequest request, StoreCommand.Change change, Collection<String> keys) {
    HoldCommand command() {
      return change instanceof StoreCommand.Holding holding ? holding.command() : null;
    }

    Operation.Write write() {
      return (Operation.Write) request.operation();
    }

    Optional<Long> ageMillis() {
      return write() instanceof Operation.Holding holding && command() instanceof HoldCommand.Hold
          ? holding.ageMillis()
          : Optional.empty();
    }

    long nonce() {
      return ((HoldCommand.Hold) command()).nonce();
    }
  }

  /** Gives a write its place: by the time at which it was first sent, and then by its arrival. */
  private record Ticket(long sentMillis, long number) {}

  /** A hold that is away only keeps its keys from younger ones, until its coordinator is back. */
  private record Parked(Asked asked, long sinceNanos, long untilNanos, int bytes, boolean isAway) {}

  /** A hold or a freeze that is proposed, and not yet applied. */
  private record Proposed(long index, Collection<String> keys) {}

  private final Replica replica;
  private final Proposer proposer;
  private final SortedMap<Ticket, Parked> queue =
      new TreeMap<>(Comparator.comparingLong(Ticket::sentMillis).thenComparingLong(Ticket::number));
  private final Set<String> parkedKeys = new HashSet<>();
  private final Deque<Proposed> proposed = new ArrayDeque<>();
  private final Map<String, Long> proposedKeys = new HashMap<>();

  /** The tickets of the last writes that were proposed although they were not free. */
  private final Map<Turn.Place, Ticket> oldTickets = new LinkedHashMap<>();

  /** The tickets of the holds that are away, by their nonces. */
  private final Map<Long, Ticket> away = new HashMap<>();

  private long tickets;
  private long bytes;
  private long freezeIndex;
  private long nextCutNanos;
  private boolean mayBeFree;

  ParkedWrites(Replica replica, Proposer proposer) {
    this.replica = replica;
    this.proposer = proposer;
    this.nextCutNanos = replica.clock().nanos();
  }

  int size() {
    return queue.size();
  }

  /** Proposes a write, now or later. */
  void add(ClientRequest request, Operation.Write write) {
    boolean isQuiet =
        queue.isEmpty() && proposed.isEmpty() && !replica.holds().hasHolds() && !isFrozen();
    if (write instanceof Operation.OpenSession
        || (isQuiet && !(write instanceof Operation.Holding))) {
      proposer.propose(request, write, true);
      return;
    }
    StoreCommand.Change change = WriteCommands.change(write);
    Asked asked = new Asked(request, change, Footprint.keys(change, replica.holdRules().hold()));
    if (asked.ageMillis().isPresent()) away.remove(asked.nonce());
    if (isEarlyCut(asked.command())) refuseCut(request);
    else if (!mustWait(asked) || replica.holds().hasApplied(asked.command()))
      propose(asked, request, true);
    else if (asked.command() instanceof HoldCommand.Freeze) refuseCut(request);
    else if (asked.command() instanceof HoldCommand.Hold hold && !hold.waits()) refuseHold(request);
    else park(asked);
  }

  private boolean isFrozen() {
    return replica.holds().isFrozen() || freezeIndex > replica.appliedIndex();
  }

  private boolean isEarlyCut(HoldCommand command) {
    return command instanceof HoldCommand.Probe probe
        && probe.isFirst()
        && replica.clock().nanos() - nextCutNanos < 0;
  }

  private boolean mustWait(Asked asked) {
    return isStopped(asked)
        || (asked.command() instanceof HoldCommand.Hold
            && asked.keys().stream().anyMatch(parkedKeys::contains));
  }

  private boolean isStopped(Asked asked) {
    if (isFrozen() && !Footprint.passesFreeze(asked.change(), replica.holdRules().cut()))
      return true;
    for (String key : asked.keys())
      if (replica.holds().of(key).isPresent() || proposedKeys.containsKey(key)) return true;
    return false;
  }

  private static void refuseCut(ClientRequest request) {
    request.replyTo().tell(new ClientReply.Overloaded(request.requestId(), "exports", 1000));
  }

  private void refuseHold(ClientRequest request) {
    request
        .replyTo()
        .tell(
            new ClientReply.Conflict(
                request.requestId(),
                HoldReplies.KEY_HELD,
                HoldReplies.KEY_HELD_REASON,
                replica.clients().served()));
  }

  private void park(Asked asked) {
    ClientRequest request = asked.request();
    long waitNanos = Math.min(PATIENCE_NANOS, request.timeLeft().toNanos() - MARGIN_NANOS);
    if (waitNanos <= 0
        || !replica.holdRules().hold().waitsInQueue(asked.command() instanceof HoldCommand.Hold)
        || queue.size() >= MOST
        || bytes >= replica.settings().limits().uncommittedBytes()) {
      propose(asked, request, false);
      return;
    }
    long now = replica.clock().nanos();
    long sentMillis = TimeUnit.NANOSECONDS.toMillis(now) - asked.ageMillis().orElse(0L);
    Ticket ticket =
        place(request).map(oldTickets::remove).orElseGet(() -> new Ticket(sentMillis, ++tickets));
    int size = StoreCommandCodec.encode(asked.change()).length;
    queue.put(ticket, new Parked(asked, now, now + waitNanos, size, false));
    bytes += size;
    parkedKeys.addAll(asked.keys());
    // It may be older than all that wait for its keys.
    if (!isStopped(asked)) resume();
  }

  private static Optional<Turn.Place> place(ClientRequest request) {
    return request.mark().turn().map(turn -> new Turn.Place(turn.session(), turn.sequence()));
  }

  private void propose(Asked asked, ClientRequest request, boolean isFree) {
    OptionalLong index = proposer.propose(request, asked.write(), isFree);
    if (index.isEmpty()) return;
    if (asked.command() instanceof HoldCommand.Freeze) freezeIndex = index.getAsLong();
    if (asked.command() instanceof HoldCommand.Thaw thaw && thaw.snapshot().isPresent())
      nextCutNanos = replica.clock().nanos() + BETWEEN_CUTS_NANOS;
    if (asked.command() == null || asked.command().releases()) return;
    proposed.add(new Proposed(index.getAsLong(), asked.keys()));
    asked.keys().forEach(key -> proposedKeys.put(key, index.getAsLong()));
  }

  void onHolds() {
    mayBeFree = true;
  }

  /** The holds of the state are known up to the applied index. */
  void onApplied() {
    while (!proposed.isEmpty() && proposed.peek().index() <= replica.appliedIndex()) {
      Proposed applied = proposed.remove();
      applied.keys().forEach(key -> proposedKeys.remove(key, applied.index()));
      mayBeFree = true;
    }
    if (mayBeFree) resume();
  }

  /** Proposes the writes that are free, and those that have waited long enough. */
  void resume() {
    mayBeFree = false;
    if (queue.isEmpty()) return;
    long now = replica.clock().nanos();
    parkedKeys.clear();
    for (Ticket ticket : List.copyOf(queue.keySet())) {
      Parked parked = queue.get(ticket);
      if (stays(ticket, parked, now)) {
        parkedKeys.addAll(parked.asked().keys());
      } else {
        queue.remove(ticket);
        bytes -= parked.bytes();
      }
    }
  }

  /** Proposes a write or sends it back if it is due, and tells whether it stays in the queue. */
  private boolean stays(Ticket ticket, Parked parked, long now) {
    Asked asked = parked.asked();
    boolean hasTime = now - parked.untilNanos() < 0;
    if (parked.isAway()) {
      if (!hasTime) away.remove(asked.nonce(), ticket);
      return ticket.equals(away.get(asked.nonce()));
    }
    boolean isFree = !mustWait(asked);
    if (!isFree && hasTime) return true;
    long waitedNanos = now - parked.sinceNanos();
    ClientRequest request = aged(asked.request(), waitedNanos);
    if (!isFree && asked.ageMillis().isPresent()) {
      sendBack(request, asked.write());
      return keepsKeys(ticket, parked, request.timeLeft(), now);
    }
    if (!isFree) keepTicket(request, ticket);
    propose(asked, request, isFree);
    return !replica.holdRules().hold().leavesQueue(isFree, Duration.ofNanos(waitedNanos));
  }

  /** Refuses a hold. One with an idempotency key may be a repetition, which only the log knows. */
  private void sendBack(ClientRequest request, Operation.Write hold) {
    if (request.mark().key().isEmpty()) refuseHold(request);
    else
      proposer.propose(
          request, new Operation.Holding(HoldCommand.Decide.NOTHING, hold.concern()), false);
  }

  /**
   * Keeps the place of a hold that will come back. Only one with several keys needs that: it would
   * never find them all free at once.
   */
  private boolean keepsKeys(Ticket ticket, Parked parked, Duration timeLeft, long now) {
    if (parked.asked().keys().size() < 2 || timeLeft.toNanos() < PATIENCE_NANOS + MARGIN_NANOS)
      return false;
    away.put(parked.asked().nonce(), ticket);
    queue.put(ticket, new Parked(parked.asked(), now, now + PATIENCE_NANOS, parked.bytes(), true));
    return true;
  }

  private void keepTicket(ClientRequest request, Ticket ticket) {
    place(request).ifPresent(place -> oldTickets.put(place, ticket));
    if (oldTickets.size() > MOST) oldTickets.remove(oldTickets.keySet().iterator().next());
  }

  /** The time in the queue counts against the deadline, and adds to the age of an attempt. */
  private ClientRequest aged(ClientRequest request, long waitedNanos) {
    Mark mark = request.mark();
    long waitedMillis = TimeUnit.NANOSECONDS.toMillis(waitedNanos);
    Optional<IdempotencyKey> key =
        mark.key()
            .map(sent ->
                sent.aged(replica.rules().idempotency().age(sent.ageMillis(), waitedMillis)));
    return new ClientRequest(
        request.clientId(),
        request.requestId(),
        request.trace(),
        new Mark(mark.turn(), key, mark.seen()),
        request.group(),
        request.operation(),
        Duration.ofNanos(Math.max(0, request.timeLeft().toNanos() - waitedNanos)),
        request.replyTo());
  }

  /** Leadership is lost before these were proposed. */
  void refuseAll() {
    for (Parked parked : queue.values())
      if (!parked.isAway())
        replica
            .clients()
            .notLeader(parked.asked().request().requestId(), parked.asked().request().replyTo());
    queue.clear();
  }
}
