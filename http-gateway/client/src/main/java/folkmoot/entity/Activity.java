package folkmoot.entity;

import java.time.Instant;
import java.util.Objects;

/**
 * Names a side effect that a handler can {@linkplain EntityContext#run ask for}. Its code is given
 * to the nodes apart from it, as an {@link ActivityWorker}. It is immutable.
 *
 * @param <I> the input
 * @param <R> the result; {@link Void} for none
 */
public final class Activity<I, R> {
  /**
   * Does the work. It may block, and may use any library. It may run more than once for one input,
   * even on two nodes at a time, so pass {@link Attempt#idempotencyKey} on.
   */
  @FunctionalInterface
  public interface Code<I, R> {
    /**
     * Makes one attempt. Its thread is interrupted at the deadline, and when the node stops.
     *
     * @throws ActivityRejected if it can never succeed
     * @throws Exception if it should be tried again
     */
    R run(Attempt attempt, I input) throws Exception;
  }

  /** Describes one attempt. */
  public interface Attempt {
    /** Returns a text that is the same for all attempts at one input, on all nodes. */
    String idempotencyKey();

    /** Returns the id of the entity that has asked for the activity. */
    String entityId();

    /** Returns 1 for the first attempt. The count may begin again on another node. */
    int number();

    Instant deadline();

    /** Returns the version of the entity type that has written the input. */
    default int typeVersion() {
      return 1;
    }
  }

  private final String name;
  private final Class<I> inputClass;
  private final Class<R> resultClass;

  private Activity(String name, Class<I> inputClass, Class<R> resultClass) {
    this.name = name;
    this.inputClass = inputClass;
    this.resultClass = resultClass;
  }

  /**
   * Defines an activity. Its input and its result are stored as JSON, as messages are.
   *
   * @param name 1 to 64 of {@code a-z}, {@code 0-9} and {@code -}
   * @throws IllegalArgumentException if the name is not allowed
   */
  public static <I, R> Activity<I, R> of(String name, Class<I> inputClass, Class<R> resultClass) {
    if (!name.matches("[a-z0-9-]{1,64}"))
      throw new IllegalArgumentException(
          "the name of an activity is 1 to 64 of a-z, 0-9 and -, not \"" + name + "\"");
    return new Activity<>(
        name,
        Objects.requireNonNull(inputClass, "inputClass"),
        Objects.requireNonNull(resultClass, "resultClass"));
  }

  /** Returns a worker that runs this activity by the given code. */
  public ActivityWorker<I, R> with(Code<I, R> code) {
    return new ActivityWorker<>(this, Objects.requireNonNull(code, "code"));
  }

  public String name() {
    return name;
  }

  public Class<I> inputClass() {
    return inputClass;
  }

  public Class<R> resultClass() {
    return resultClass;
  }

  @Override
  public String toString() {
    return "activity " + name;
  }
}
