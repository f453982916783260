package folkmoot.entity;

import java.time.Duration;
import java.time.Instant;
import java.util.random.RandomGenerator;

/**
 * Lets a handler act beyond its state. All that it asks for is committed together with its effect,
 * and is dropped if the command is rejected or fails. A context is good for one command.
 *
 * @param <C> the commands of the entity
 */
public interface EntityContext<C> {
  String id();

  /** Returns the time of the host. It does not advance during a command. */
  Instant now();

  /** Returns random numbers that the test kit can repeat. They are not fit for secrets. */
  RandomGenerator random();

  /**
   * Sends a command to an entity of the same keyspace. It arrives once, and after all that this
   * entity has sent there before. Its reply is dropped.
   */
  <T> void send(EntityType<T, ?, ?> type, String id, T command);

  /** Gives this entity a command after a delay. It replaces an earlier timer of this name. */
  void schedule(String name, Duration delay, C command);

  /** Cancels a timer, if it is there. It does not fire afterwards, even if it is due. */
  void cancel(String name);

  /**
   * Posts a body as JSON to a participant that the settings of the nodes name. The call is sent at
   * least once, always with the same {@code Idempotency-Key}. Then this entity gets one of the two
   * commands, once.
   */
  void call(String participant, String path, Object body, C onSuccess, C onFailure);

  /**
   * Calls a participant, and gives up after a time: then {@code onFailure} comes with {@link
   * Answer.Kind#UNKNOWN}, also if nothing could be sent.
   */
  default void call(
      String participant, String path, Object body, Duration deadline, C onSuccess, C onFailure) {
    throw new UnsupportedOperationException("this context has no calls with a deadline");
  }

  /**
   * Sends a command as {@link #send} does. Then this entity gets {@code onReply}, or {@code
   * onFailure} after a rejection, once. It takes other commands meanwhile.
   */
  default <T> void ask(EntityType<T, ?, ?> type, String id, T command, C onReply, C onFailure) {
    throw new UnsupportedOperationException("this context has no asks");
  }

  /**
   * Returns how the call or the ask has ended that this command is the result of.
   *
   * @throws IllegalStateException if the command is no such result
   */
  default Answer answer() {
    throw new IllegalStateException("this command is no answer to a call or an ask");
  }
}
