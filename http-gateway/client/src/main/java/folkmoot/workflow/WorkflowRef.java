package folkmoot.workflow;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;

/**
 * Names one run. A call that fails has a {@link folkmoot.client.FolkmootException} as its cause.
 * Before the start, most have the code {@code no_run}.
 *
 * @param <I> the input
 * @param <R> the result
 */
public interface WorkflowRef<I, R> {
  /**
   * Begins the run. It does nothing if the run exists with an equal input, and fails with {@code
   * run_exists} if that has another one.
   */
  CompletableFuture<Void> start(I input);

  /**
   * Stores a signal, which waits in the run until its code receives it. It fails with {@code
   * run_ended} after the end, and with {@code too_many_signals} if 32000 bytes of them wait.
   */
  CompletableFuture<Void> signal(Object signal);

  /** Does the same, or repeats the first answer if this key was used in the last ten minutes. */
  CompletableFuture<Void> signal(Object signal, String idempotencyKey);

  /**
   * Asks the run to end, and does not wait for that. It fails with {@code run_ended} if the run has
   * completed or failed.
   */
  CompletableFuture<Void> cancel();

  /**
   * Waits for the end, also of a run that has not begun or is stuck. It fails with {@code
   * run_failed}, {@code run_cancelled} or {@code timeout}.
   */
  CompletableFuture<R> result(Duration timeout);

  /** Reads the status linearizably. It is empty if the code has set none. */
  <S> CompletableFuture<Optional<S>> status(Class<S> statusClass);

  /** Reads linearizably how far the run is. */
  CompletableFuture<RunInfo> info();

  /** Publishes what has happened and is still kept, the oldest first, and then ends. */
  Flow.Publisher<HistoryEntry> history();
}
