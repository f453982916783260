package folkmoot.gateway;

import folkmoot.protocol.Format;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.IdempotencyKey;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.StampRefusals;
import folkmoot.protocol.once.IdempotencyRule;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * Adds to the age of a write the time that it has spent at this node. Meanwhile another attempt may
 * have been applied, and its idempotency key dropped. It also drops the stamps that the format of
 * the cluster does not allow.
 *
 * @param heldNanos for how long a request may have waited unread, because this node stood still
 * @param formatLevel of the cluster, as this node knows it
 */
public record AttemptAges(IdempotencyRule rule, LongSupplier heldNanos, IntSupplier formatLevel) {
  /** The table of keys lasts so long at its default size, under the highest load. */
  private static final Duration MOST_WITHOUT_AGE = Duration.ofSeconds(5);

  /** Returns the earliest time at which a request that is read now may have come. */
  long arrivedNanos(long now) {
    return now - rule.heldNanos(heldNanos.getAsLong(), 0);
  }

  /** A node that stood still may have missed that a repetition has raised the format. */
  boolean isTooLate(IdempotencyKey key, Operation operation, long waitedNanos) {
    return waitedNanos >= MOST_WITHOUT_AGE.toNanos()
        && operation instanceof Operation.Write
        && !key.takesAge(operation, formatLevel.getAsInt());
  }

  /** A command to an entity bears the time of its first attempt instead of an age. */
  Operation backdated(Operation operation) {
    if (!(operation instanceof Operation.Ask ask)) return operation;
    long heldMillis = TimeUnit.NANOSECONDS.toMillis(rule.heldNanos(heldNanos.getAsLong(), 0));
    IdempotencyKey key = readable(ask.key());
    return heldMillis == 0 && key.equals(ask.key())
        ? ask
        : new Operation.Ask(
            ask.type(),
            ask.id(),
            ask.command(),
            ask.body(),
            key,
            ask.rememberMillis(),
            ask.firstSentMillis() - heldMillis,
            ask.traces(),
            ask.caller());
  }

  IdempotencyKey aged(IdempotencyKey key, Operation operation, long waitedNanos) {
    return readable(
        key.takesAge(operation, formatLevel.getAsInt())
            ? key.aged(rule.age(key.ageMillis(), TimeUnit.NANOSECONDS.toMillis(waitedNanos)))
            : key);
  }

  private IdempotencyKey readable(IdempotencyKey key) {
    return formatLevel.getAsInt() >= Format.STAMPS.level() ? key : key.stamped(Optional.empty());
  }

  /**
   * Returns what a reply means for the whole request. The refusal of a stamp speaks of one try,
   * unless the session of the gateway gives all tries the same outcome.
   */
  ClientReply forAllTries(ClientReply reply, RequestState state) {
    return reply instanceof ClientReply.Conflict conflict
            && conflict.logTime().isPresent()
            && !rule.passesOnRefusal(state.uncertain() && state.place().isEmpty())
        ? StampRefusals.afterUnknownTry(conflict)
        : reply;
  }
}
