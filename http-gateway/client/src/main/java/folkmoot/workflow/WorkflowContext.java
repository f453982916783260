package folkmoot.workflow;

import folkmoot.entity.Activity;
import folkmoot.entity.EntityType;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * Lets a workflow act and wait. Its code runs again from the start whenever something arrives, and
 * a call that was made before returns its recorded result at once. So the code must depend on
 * nothing but its input and these results, and must have no other effects.
 *
 * <p>A call that has to wait leaves the code by an {@link Error}, which it must not catch. Only the
 * thread that runs the code may use the context.
 */
public interface WorkflowContext {
  /**
   * Runs an activity, and tries again until it succeeds. All attempts have one idempotency key,
   * also after a restore.
   *
   * @throws StepRejected if its worker throws {@link folkmoot.entity.ActivityRejected}
   */
  <I, R> R run(Activity<I, R> activity, I input);

  /**
   * Runs an activity, and gives up after a time.
   *
   * @throws StepUnknown if the deadline passes
   */
  <I, R> R run(Activity<I, R> activity, I input, Duration deadline);

  /**
   * Adds an undo. The undos run in reverse if a failure or a cancellation leaves the run, or the
   * round of a loop in which they were added. A round that ends normally drops its undos. This call
   * records nothing, so newer code changes the undos of open runs.
   */
  <I> void onFailure(Activity<I, ?> activity, I input);

  /** Waits. Once it has begun, its end stays as it is, whatever later code says. */
  void sleep(String name, Duration time);

  /** Waits until an instant. One that has passed ends the wait at once. */
  void sleepUntil(String name, Instant end);

  /** Takes the oldest signal of a record or a sealed interface, and waits if there is none. */
  <T> T receive(Class<T> signal);

  /** Does the same, and returns nothing if no such signal has come in time. */
  <T> Optional<T> receive(Class<T> signal, Duration timeout);

  /**
   * Runs a branch for each item, and returns their results in order. A branch uses this context,
   * and must change nothing that another one reads. If some fail, it throws the failure of the
   * first of them when all have ended.
   */
  <T, R> List<R> parallel(List<T> items, Function<? super T, ? extends R> branch);

  /**
   * Runs rounds while a condition holds, and returns the last state. Of the finished rounds only
   * that state is kept, so a loop may go on for ever. The two functions may capture only this
   * context and immutable values.
   *
   * @param first the state before the first round
   * @param round returns the next state, which is never null
   */
  <S> S loop(
      String name,
      Class<S> stateClass,
      S first,
      Predicate<? super S> goesOn,
      UnaryOperator<S> round);

  /**
   * Begins a run in the same keyspace, and waits for its result. It passes a cancellation on.
   *
   * @throws StepRejected if that run fails or is cancelled by somebody else, or its id is taken
   */
  <I, R> R child(WorkflowType<I, R> type, String id, I input);

  /**
   * Begins a run that goes on by itself. It does nothing if that run exists with an equal input.
   *
   * @throws StepRejected if its id is taken by a run with another input
   */
  <I> void start(WorkflowType<I, ?> type, String id, I input);

  /**
   * Sends a command to an entity of the same keyspace, and waits for its reply.
   *
   * @throws StepRejected if the entity rejects it
   */
  <C, R> R ask(EntityType<C, ?, R> type, String id, C command);

  /** Sends a command as {@link folkmoot.entity.EntityContext#send} does, and does not wait. */
  <C> void send(EntityType<C, ?, ?> type, String id, C command);

  /** Sets what clients read as the status of this run. The type must declare its class. */
  void status(Object value);

  /**
   * Tells whether the code of this version may act here. It is false only if older code has been
   * here before, and has gone on.
   *
   * @param version at most that of the type
   */
  boolean since(int version);

  String id();

  /** Returns when the last wait of this branch has ended, or else when the run has begun. */
  Instant now();

  /** Returns random numbers that are the same in each replay. They are not fit for secrets. */
  RandomGenerator random();
}
