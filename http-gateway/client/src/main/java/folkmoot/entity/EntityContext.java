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
   * entity has sent there before. Its reply is dropped, and it is parked if it is rejected.
   */
  <T> void send(EntityType<T, ?, ?> type, String id, T command);

  /** Gives this entity a command after a delay. It replaces an earlier timer of this name. */
  void schedule(String name, Duration delay, C command);

  /** Does the same for a time. One that has passed stands for now. */
  default void scheduleAt(String name, Instant time, C command) {
    schedule(name, Duration.between(now(), time), command);
  }

  /** Cancels a timer, if it is there. It does not fire afterwards, even if it is due. */
  void cancel(String name);

  /**
   * Posts a body as JSON to a participant that the settings of the nodes name. The call is sent at
   * least once, always with the same {@code Idempotency-Key}. Then this entity gets one of the two
   * commands, once.
   */
  void call(String participant, String path, Object body, C onSuccess, C onFailure);

  /**
   * Calls a participant, and tries again until a deadline: then {@code onFailure} comes with {@link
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
   * Asks an entity, and gives up after a time: then {@code onFailure} comes with {@link
   * Answer.Kind#UNKNOWN}, and a later answer is dropped. The command is still delivered.
   */
  default <T> void ask(
      EntityType<T, ?, ?> type, String id, T command, Duration deadline, C onReply, C onFailure) {
    throw new UnsupportedOperationException("this context has no asks with a deadline");
  }

  /**
   * Runs an activity after this command is committed: at least once, unless the deadline passes
   * first. Then this entity gets one of the two commands, once. The command fails if this node has
   * no worker for the activity.
   */
  default <I> void run(
      Activity<I, ?> activity, I input, Duration deadline, C onSuccess, C onFailure) {
    throw new UnsupportedOperationException("this context has no activities");
  }

  /** Runs an activity whose result is not needed. It is parked if it does not succeed. */
  default <I> void run(Activity<I, ?> activity, I input, Duration deadline) {
    throw new UnsupportedOperationException("this context has no activities");
  }

  /**
   * Runs an activity under a name, by which it can be cancelled until its answer comes. The command
   * fails if the name is in use, or if the entity has 16 such names.
   */
  default <I> void run(
      String name, Activity<I, ?> activity, I input, Duration deadline, C onSuccess, C onFailure) {
    throw new UnsupportedOperationException("this context has no named activities");
  }

  /**
   * Frees the name of an activity, if it is in use, and interrupts a running attempt within 5 s.
   * This entity still gets one answer: the result if that came first, or else {@link
   * Answer.Kind#UNKNOWN}.
   */
  default void cancelActivity(String name) {
    throw new UnsupportedOperationException("this context has no named activities");
  }

  /**
   * Appends a record to the events of this entity. It is limited as a message is. The command fails
   * unless the type declares {@link EntityType#events}.
   */
  default void emit(Object event) {
    throw new UnsupportedOperationException("this context has no events");
  }

  /**
   * Turns the deletion of this entity into an erasure, which also deletes its events, calls and
   * parked items. The command must return {@link Effect#delete}, and may only {@link #send}
   * besides.
   */
  default void erase() {
    throw new UnsupportedOperationException("this context has no erasures");
  }

  /**
   * Returns how the call, the activity or the ask has ended that this command is the result of.
   *
   * @throws IllegalStateException if the command is no such result
   */
  default Answer answer() {
    throw new IllegalStateException("this command is no answer to a call, an activity or an ask");
  }
}
