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
}
