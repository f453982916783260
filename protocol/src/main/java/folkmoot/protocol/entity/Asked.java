package folkmoot.protocol.entity;

import folkmoot.protocol.client.Operation;
import folkmoot.protocol.once.Digest;
import folkmoot.protocol.once.Stamps;
import java.util.Optional;

/**
 * A command of a client.
 *
 * @param key of its receipt
 * @param request the digest of the command
 * @param sorted its digest with all maps and sets in order, if the receipt must have that
 * @param rememberMillis how long its receipt lives
 * @param lastRunMillis after this time an earlier receipt may be gone, so it must not run
 * @param stamp of its call; see {@link Stamps}
 * @param caller the code of its client, if that has named it
 * @param hasKeyOfCaller true if its idempotency key may come again in another call
 */
public record Asked(
    Message message,
    String key,
    Digest request,
    Optional<Digest> sorted,
    long rememberMillis,
    long lastRunMillis,
    Optional<Long> stamp,
    Optional<Operation.Ask.Caller> caller,
    boolean hasKeyOfCaller)
    implements Input {
  /** The digest of a command without an idempotency key, and of a stored one. */
  public static final Digest NO_REQUEST = new Digest(0, 0);

  /** Returns what a request asks for. */
  public static Asked of(Operation.Ask ask) {
    EntityId entity = new EntityId(ask.type(), ask.id());
    return new Asked(
        new Message(
            0,
            entity,
            CodeVersion.of(Message.FROM_CLIENT),
            ask.command(),
            ask.body(),
            Optional.empty(),
            Trace.of(ask, 0),
            Optional.empty()),
        EntityKeys.receipt(entity, ask.key().name()),
        ask.key().request(),
        Optional.empty(),
        ask.rememberMillis(),
        ask.firstSentMillis() + ask.rememberMillis() / 2,
        ask.key().stamp(),
        ask.caller(),
        ask.key().ofCaller().orElse(false));
  }

  /** Returns it with the nonce from which those of its requests follow. */
  public Asked withNonce(long nonce) {
    Message cause =
        new Message(nonce, message.to(), message.code(), message.command(), message.body())
            .with(message.trace());
    return new Asked(
        cause, key, request, sorted, rememberMillis, lastRunMillis, stamp, caller, hasKeyOfCaller);
  }

  public Asked withSorted(Optional<Digest> digest) {
    return new Asked(
        message,
        key,
        request,
        digest,
        rememberMillis,
        lastRunMillis,
        stamp,
        caller,
        hasKeyOfCaller);
  }
}
