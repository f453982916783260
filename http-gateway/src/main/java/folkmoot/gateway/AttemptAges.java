package folkmoot.gateway;

import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.IdempotencyKey;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.StampRefusals;
import folkmoot.protocol.once.IdempotencyRule;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Adds to the age of a write the time that it has spent at this node. Meanwhile another attempt may
 * have been applied, and its idempotency key dropped.
 *
 * @param heldNanos for how long a request may have waited unread, because this node stood still
 */
public record AttemptAges(IdempotencyRule rule, LongSupplier heldNanos) {
  /** Returns the earliest time at which a request that is read now may have come. */
  long arrivedNanos(long now) {
    return now - rule.heldNanos(heldNanos.getAsLong(), 0);
  }

  /** A command to an entity bears the time of its first attempt instead of an age. */
  Operation backdated(Operation operation) {
    if (!(operation instanceof Operation.Ask ask)) return operation;
    long heldMillis = TimeUnit.NANOSECONDS.toMillis(rule.heldNanos(heldNanos.getAsLong(), 0));
    return heldMillis == 0
        ? ask
        : new Operation.Ask(
            ask.type(),
            ask.id(),
            ask.command(),
            ask.body(),
            ask.key(),
            ask.rememberMillis(),
            ask.firstSentMillis() - heldMillis,
            ask.traces(),
            ask.caller());
  }

  IdempotencyKey aged(IdempotencyKey key, Operation operation, long waitedNanos) {
    return operation instanceof Operation.Write
        ? key.aged(rule.age(key.ageMillis(), TimeUnit.NANOSECONDS.toMillis(waitedNanos)))
        : key;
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
