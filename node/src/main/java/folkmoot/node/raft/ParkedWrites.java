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
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Lets the writes that a hold or a freeze would stop wait at the leader, first come, first served.
 * A new hold also waits behind the parked writes of its keys.
 *
 * <p>Safety does not need this queue, and it refuses no write of a client itself. A write that has
 * waited long enough, or finds no room, is proposed all the same. Only the state machine knows
 * whether it is a repetition, and else answers {@code HELD}. The gateway then sends it again, and
 * it gets its old place.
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
  }

  private record Parked(Asked asked, long sinceNanos, long untilNanos, int bytes) {}

  /** A hold or a freeze that is proposed, and not yet applied. */
  private record Proposed(long index, Collection<String> keys) {}

  private final Replica replica;
  private final Proposer proposer;
  private final SortedMap<Long, Parked> queue = new TreeMap<>();
  private final Set<String> parkedKeys = new HashSet<>();
  private final Deque<Proposed> proposed = new ArrayDeque<>();
  private final Map<String, Long> proposedKeys = new HashMap<>();

  /** The tickets of the last writes that were proposed although they were not free. */
  private final Map<Turn.Place, Long> oldTickets = new LinkedHashMap<>();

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
    if (isFrozen() && !Footprint.passesFreeze(asked.change(), replica.holdRules().cut()))
      return true;
    boolean queues = asked.command() instanceof HoldCommand.Hold;
    for (String key : asked.keys())
      if (replica.holds().of(key).isPresent()
          || proposedKeys.containsKey(key)
          || (queues && parkedKeys.contains(key))) return true;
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
    Optional<Long> oldTicket = place(request).map(oldTickets::remove);
    long now = replica.clock().nanos();
    Parked parked =
        new Parked(asked, now, now + waitNanos, StoreCommandCodec.encode(asked.change()).length);
    queue.put(oldTicket.orElseGet(() -> ++tickets), parked);
    bytes += parked.bytes();
    parkedKeys.addAll(asked.keys());
    if (oldTicket.isPresent()) resume();
  }

  private static Optional<Turn.Place> place(ClientRequest request) {
    return request.mark().turn().map(turn -> new Turn.Place(turn.session(), turn.sequence()));
  }

  private void propose(Asked asked, ClientRequest request, boolean isFree) {
    OptionalLong index = proposer.propose(request, (Operation.Write) request.operation(), isFree);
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
    for (Iterator<Map.Entry<Long, Parked>> each = queue.entrySet().iterator(); each.hasNext(); ) {
      Map.Entry<Long, Parked> next = each.next();
      Parked parked = next.getValue();
      boolean isFree = !mustWait(parked.asked());
      if (!isFree && now - parked.untilNanos() < 0) {
        parkedKeys.addAll(parked.asked().keys());
        continue;
      }
      if (!isFree) keepTicket(parked.asked().request(), next.getKey());
      if (replica
          .holdRules()
          .hold()
          .leavesQueue(isFree, Duration.ofNanos(now - parked.sinceNanos()))) {
        each.remove();
        bytes -= parked.bytes();
      }
      propose(parked.asked(), aged(parked.asked().request(), now - parked.sinceNanos()), isFree);
    }
  }

  private void keepTicket(ClientRequest request, long ticket) {
    place(request).ifPresent(place -> oldTickets.put(place, ticket));
    if (oldTickets.size() > MOST) oldTickets.remove(oldTickets.keySet().iterator().next());
  }

  /** The time in the queue counts against the deadline, and adds to the age of an attempt. */
  private ClientRequest aged(ClientRequest request, long waitedNanos) {
    Mark mark = request.mark();
    long waitedMillis = TimeUnit.NANOSECONDS.toMillis(waitedNanos);
    Optional<IdempotencyKey> key =
        mark.key()
            .map(
                sent ->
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
      replica
          .clients()
          .notLeader(parked.asked().request().requestId(), parked.asked().request().replyTo());
    queue.clear();
  }
}
