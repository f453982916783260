package folkmoot.node.raft;

import folkmoot.node.heartbeat.PeerLiveness;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.IdempotencyKey;
import folkmoot.protocol.client.Mark;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.once.IdempotencyRule;
import folkmoot.protocol.once.Keeping;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Gives a write with an idempotency key the age that it has in the log. The state machine compares
 * that age with log time, so it must cover all that the log has gained since the first attempt.
 *
 * <p>Each step adds to the age, by its own monotonic clock:
 *
 * <ul>
 *   <li><b>client:</b> the time since the first attempt, as {@code X-Attempt-Age}.
 *   <li><b>route:</b> the {@code timeout} of a repetition, for delays that no node can see.
 *   <li><b>gateway:</b> the time since it took the request, or since its node stood still ({@code
 *       AttemptAges}). A first attempt gets an age from 100 ms on.
 *   <li><b>Raft leader:</b> the time since its node stood still or the forwarding node fell silent,
 *       and until the entry is made.
 * </ul>
 *
 * <p>A gap of more than 4 heartbeats is a silence; clusters of more than five nodes add the time of
 * two rounds. It counts until the node has run for 20 more heartbeats ({@code Silences}).
 *
 * <p>Log time can jump, so the leader also asks what its log has gained within the age ({@code
 * LogGrowth}). If that is more entries than the table has keys, or if their times differ by the
 * lifetime of a key, the age is at least that difference. All that a replica has at its start, or
 * gets as a snapshot, counts as gained then, with times that are not known. So just after its
 * restart, a leader with a full table refuses the unknown keys of older attempts.
 *
 * <p>A delay is unseen during a shorter gap, and in a backlog that outlasts those 20 heartbeats.
 */
final class LateAttempts {
  /** A request whose first attempt may have been sent as early as {@code sentNanos}. */
  record Late(Mark mark, long sentNanos) {}

  private final Replica replica;
  private final IdempotencyRule rule;

  LateAttempts(Replica replica) {
    this.replica = replica;
    this.rule = replica.rules().idempotency();
  }

  /** Returns nothing for a write without a key, and for a first attempt that was not held up. */
  Optional<Late> of(ClientRequest request) {
    IdempotencyKey key = request.mark().key().orElse(null);
    if (key == null || !(request.operation() instanceof Operation.Write)) return Optional.empty();
    PeerLiveness pulses = replica.facts().heartbeats();
    long heldNanos = rule.heldNanos(pulses.heldHereNanos(), pulses.heldNanos(request.clientId()));
    long nowNanos = replica.clock().nanos();
    return rule.age(key.ageMillis(), TimeUnit.NANOSECONDS.toMillis(heldNanos))
        .map(age -> new Late(request.mark(), nowNanos - TimeUnit.MILLISECONDS.toNanos(age)));
  }

  /** Returns the mark for the entry of this index and time. */
  Mark stamp(Late late, long index, long millis) {
    long nowNanos = replica.clock().nanos();
    LogGrowth.Stretch since =
        replica
            .replicatedLog()
            .growth()
            .since(late.sentNanos(), LogGrowth.Stretch.of(nowNanos, index, millis));
    Keeping keeping = replica.settings().memory().idempotencyKeys();
    long logMillis = since.mostMillis() - since.leastMillis();
    long age =
        rule.ageInLog(
            TimeUnit.NANOSECONDS.toMillis(nowNanos - late.sentNanos()),
            index - since.firstIndex(),
            since.hasAllTimes() ? logMillis : Math.max(logMillis, keeping.millis() - 1),
            keeping);
    Mark mark = late.mark();
    return new Mark(mark.turn(), mark.key().map(key -> key.aged(Optional.of(age))), mark.seen());
  }
}
