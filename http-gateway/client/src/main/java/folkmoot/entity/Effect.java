package folkmoot.entity;

import java.util.Objects;

/**
 * Says what a command does to its entity, and what the caller is told.
 *
 * @param <S> the state
 * @param <R> the reply
 */
public sealed interface Effect<S, R> {
  /** The entity gets this state. */
  record Persist<S, R>(S state, R reply) implements Effect<S, R> {
    public Persist {
      Objects.requireNonNull(state, "a state is never null: use Effect.delete");
    }
  }

  /** The state stays. */
  record Reply<S, R>(R reply) implements Effect<S, R> {}

  /** The state and all timers go. The next command gets the empty state. */
  record Delete<S, R>(R reply) implements Effect<S, R> {}

  /**
   * The state stays, and nothing that the handler has asked of its context happens.
   *
   * @param reason for programs
   * @param text for people
   */
  record Reject<S, R>(String reason, String text) implements Effect<S, R> {
    public Reject {
      Objects.requireNonNull(reason, "reason");
      Objects.requireNonNull(text, "text");
    }
  }

  static <S, R> Effect<S, R> persist(S state, R reply) {
    return new Persist<>(state, reply);
  }

  static <S, R> Effect<S, R> reply(R reply) {
    return new Reply<>(reply);
  }

  static <S, R> Effect<S, R> delete(R reply) {
    return new Delete<>(reply);
  }

  static <S, R> Effect<S, R> reject(String reason, String text) {
    return new Reject<>(reason, text);
  }
}
