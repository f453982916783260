package folkmoot.protocol.call;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides whether a failed call may be repeated (Nygard: <i>Release It!</i>, 2007, §5.2). First
 * attempts do not ask it, or the failures of some sagas would stop all others. Times are
 * milliseconds of a monotonic clock.
 *
 * @param epoch rises when the results of the calls that are under way must no longer count
 */
public record CircuitBreaker(long epoch, State state) {
  public static final CircuitBreaker CLOSED = new CircuitBreaker(0, new Closed(List.of()));

  private static final int WINDOW_SECONDS = 10;
  private static final int FEWEST_CALLS = 10;
  private static final int SUCCESSES_TO_CLOSE = 2;
  private static final Backoff PAUSE = new Backoff(Duration.ofSeconds(5), Duration.ofSeconds(60));

  /** The breaker is closed, open, or waits for the result of a probe. */
  public sealed interface State {}

  private record Closed(List<Second> window) implements State {}

  private record Open(long probeAt, int openings, int successes) implements State {}

  private record Probing(Open before) implements State {}

  /** Counts the calls that ended in one second. */
  private record Second(long number, int calls, int failures) {}

  public boolean isClosed() {
    return state instanceof Closed;
  }

  /** Tells whether a call may begin. Unless the breaker is closed, that call is its only probe. */
  public boolean allows(long now) {
    return isClosed() || state instanceof Open open && now >= open.probeAt();
  }

  /** Returns how long it surely allows no call. */
  public Duration pause(long now) {
    return Duration.ofMillis(state instanceof Open open ? Math.max(0, open.probeAt() - now) : 0);
  }

  /** Returns the breaker after an allowed call has begun. */
  public CircuitBreaker begin() {
    return state instanceof Open open ? with(new Probing(open)) : this;
  }

  /**
   * Returns the breaker after a call has ended. A rejection is no failure: the participant works.
   */
  public CircuitBreaker end(long epochAtBegin, CallResult result, long now) {
    if (epochAtBegin != epoch) return this;
    boolean hasFailed = result instanceof CallResult.Failed;
    if (state instanceof Closed closed) return count(closed.window(), hasFailed, now);
    Open before = ((Probing) state).before();
    if (!(result instanceof CallResult.Failed failed)) return afterSuccess(before, now);
    // A participant that answers is probed often, so that calls which always fail use up their
    // retries.
    return open(failed.cause() == CallResult.Cause.ERROR ? 1 : before.openings() + 1, now);
  }

  /**
   * Returns the breaker after the end of a first attempt that began while it was not closed. Only a
   * success counts: it shows that the participant works.
   */
  public CircuitBreaker endBesideProbes(CallResult result, long now) {
    if (result instanceof CallResult.Failed || isClosed()) return this;
    Open before = state instanceof Probing probing ? probing.before() : (Open) state;
    return new CircuitBreaker(epoch + 1, afterSuccess(before, now).state);
  }

  private CircuitBreaker afterSuccess(Open before, long now) {
    int successes = before.successes() + 1;
    return with(
        successes < SUCCESSES_TO_CLOSE
            ? new Open(now, before.openings(), successes)
            : CLOSED.state);
  }

  private CircuitBreaker count(List<Second> before, boolean hasFailed, long now) {
    long number = Math.floorDiv(now, 1000);
    Second present = new Second(number, 0, 0);
    List<Second> window = new ArrayList<>();
    for (Second each : before) {
      if (each.number() == number) present = each;
      else if (number - each.number() < WINDOW_SECONDS) window.add(each);
    }
    window.add(new Second(number, present.calls() + 1, present.failures() + (hasFailed ? 1 : 0)));
    int calls = window.stream().mapToInt(Second::calls).sum();
    int failures = window.stream().mapToInt(Second::failures).sum();
    return calls >= FEWEST_CALLS && 2 * failures >= calls ? open(1, now) : with(new Closed(window));
  }

  private CircuitBreaker open(int openings, long now) {
    return new CircuitBreaker(
        epoch + 1, new Open(now + PAUSE.after(openings, 0).toMillis(), openings, 0));
  }

  private CircuitBreaker with(State next) {
    return new CircuitBreaker(epoch, next);
  }
}
