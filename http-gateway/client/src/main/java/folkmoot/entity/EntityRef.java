package folkmoot.entity;

import folkmoot.client.Consistency;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.function.Predicate;

/**
 * Names one entity. A call that fails has a {@link folkmoot.client.FolkmootException} as its cause;
 * that of a rejection has the code {@code command_rejected}.
 *
 * @param <C> the commands
 * @param <S> the state
 * @param <R> the reply
 */
public interface EntityRef<C, S, R> {
  /** Runs a command. It takes effect once, however many attempts the client needs. */
  CompletableFuture<R> ask(C command);

  /** Runs a command, or returns its first answer if this key was used in the last ten minutes. */
  CompletableFuture<R> ask(C command, String idempotencyKey);

  /**
   * Does the same, and remembers the key for another time. Give each call with this key the same.
   *
   * @param remember one minute to one day
   */
  default CompletableFuture<R> ask(C command, String idempotencyKey, Duration remember) {
    return CompletableFuture.failedFuture(
        new UnsupportedOperationException("this entity remembers keys only for ten minutes"));
  }

  /** Reads the state linearizably. It is empty if the entity has persisted none. */
  default CompletableFuture<Optional<S>> state() {
    return state(Consistency.STRONG);
  }

  CompletableFuture<Optional<S>> state(Consistency level);

  /**
   * Waits until the entity has a state that meets a condition, and returns that state. It fails
   * with {@code timeout} if none has come in time. Several commands may be committed together, so
   * choose a condition that stays true.
   */
  CompletableFuture<S> await(Predicate<? super S> condition, Duration timeout);

  /**
   * Publishes the events that are still kept, also those of a deleted entity, and ends after the
   * last.
   *
   * @param after the number of the last event that the subscriber has, or 0
   */
  default Flow.Publisher<EntityEvent> events(long after) {
    throw new UnsupportedOperationException("this entity has no events");
  }
}
