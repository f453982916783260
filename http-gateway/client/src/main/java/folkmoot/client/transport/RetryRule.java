package folkmoot.client.transport;

import folkmoot.client.transport.CallState.Next;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Decides after each attempt whether a call is done, has failed, has an unknown outcome, or is sent
 * again, and which headers the next attempt has. The Java client, {@code moot} and the clients of
 * the simulator all ask this rule. They only choose nodes, send, pause and keep the deadline. The
 * rule also says what an error means for the node of the next calls.
 *
 * <p>A write is applied at most once, because a call that may be applied keeps its idempotency key,
 * its stamp and its bundle, and is not sent again if it has no key.
 *
 * <table>
 *   <caption>What follows an attempt</caption>
 *   <tr><th>result<th>if no attempt may be applied<th>if one may be applied
 *   <tr><td>success<td>done<td>done
 *   <tr><td>not sent, 408, 429, 5xx, no answer<td>again<td>again; unknown without a key
 *   <tr><td>an error that is stored with the key<td>failed<td>failed
 *   <tr><td>the keyspace takes no key<td>again without it<td>again without it
 *   <tr><td>the stamp is too new<td>again with a new stamp<td>again with the same stamp
 *   <tr><td>the stamp is too old<td>again with a new stamp<td>unknown
 *   <tr><td>the key is forgotten, or the answer is about another key<td>unknown<td>unknown
 *   <tr><td>any other error<td>failed<td>unknown
 *   <tr><td>the bundle is refused<td>alone<td>again in the bundle
 * </table>
 */
public interface RetryRule {
  String KEY_HEADER = "Idempotency-Key";
  String AGE_HEADER = "X-Attempt-Age";

  /** Begins each key that a client makes for one call. Such keys push out none of a caller. */
  String OWN_KEY_PREFIX = "moot~";

  /** A call takes so many new stamps without a pause. */
  int QUICK_STAMPS = 8;

  /** The log gives these errors, and stores them with the idempotency key. */
  Set<String> STORED_ERRORS =
      Set.of(
          "precondition_failed",
          "version_mismatch",
          "stream_erased",
          "not_an_integer",
          "out_of_range",
          "not_comparable",
          "results_too_large",
          "lock_lost",
          "command_rejected",
          "handler_failed");

  /** These errors are results like a success: the call has found that something is absent. */
  Set<String> ABSENCES = Set.of("key_not_found", "entity_not_found");

  RetryRule STANDARD = new RetryRule() {};

  /** The rule of {@code moot} differs in one point. */
  RetryRule OF_MOOT =
      new RetryRule() {
        // Its commands go on after errors that the log does not store, such as a lock that is held
        // or an invalid line of a file. But tokens and keyspaces may have changed since an earlier
        // attempt got through, a node may lack the route during an upgrade, and the error of a
        // proxy
        // has no code.
        @Override
        public boolean holdsForAllAttempts(AttemptResult error) {
          return error.status() != 401
              && error.status() != 403
              && !Set.of("", "not_found", "keyspace_not_found", "not_all_updated")
                  .contains(error.code());
        }
      };

  /**
   * Returns the state of a call after one more attempt.
   *
   * @param newStamp what {@link CallStamps#learn} has returned for this result
   */
  default CallState after(CallState before, AttemptResult result, long newStamp) {
    boolean isWrite = before.repeat() != Repeat.READ;
    CallState call =
        before.withMayBeApplied(isWrite && (before.mayBeApplied() || result.mayBeApplied()));
    return switch (result.kind()) {
      case SUCCESS -> call.then(Next.DONE);
      case NOT_SENT, NO_ANSWER -> again(call, result);
      case WRONG_ANSWER -> call.givenUp();
      case ERROR -> afterError(call, result, newStamp);
      // No attempt with a key can have been applied where keys are refused.
      case KEY_NOT_OFFERED ->
          call.repeat() == Repeat.WITH_OPTIONAL_KEY
              ? CallState.first(Repeat.NEVER)
              : afterError(call, result, newStamp);
      // Another engine or a proxy takes no bundles. Single calls would only add to the load of a
      // busy node.
      case BUNDLE_REFUSED ->
          call.then(call.mayBeApplied() || result.status() == 429 ? Next.AGAIN : Next.ALONE);
      case LEFT_OUT -> call.withMayBeApplied(false).then(Next.ALONE);
    };
  }

  private CallState afterError(CallState call, AttemptResult error, long newStamp) {
    if (ABSENCES.contains(error.code())) return call.then(Next.DONE);
    if (error.code().equals("idempotency_key_forgotten")) return call.givenUp();
    if (error.refusesStamp() && call.stamp() != CallStamps.NONE)
      return afterRefusedStamp(call, error, newStamp);
    if (AttemptResult.isTemporary(error.status())) return again(call, error);
    boolean isSettled = isAppliedOnce(call) && !error.mayBeApplied() && holdsForAllAttempts(error);
    return (isSettled ? call.withMayBeApplied(false) : call).givenUp();
  }

  private static CallState again(CallState call, AttemptResult result) {
    return call.repeat() == Repeat.NEVER && result.mayBeApplied()
        ? call.givenUp()
        : call.then(Next.AGAIN);
  }

  /** A partition knows a late attempt by its stamp, so a call that may be applied keeps it. */
  private static CallState afterRefusedStamp(CallState call, AttemptResult error, long newStamp) {
    if (call.mayBeApplied()) return error.isStampTooNew() ? call.then(Next.AGAIN) : call.givenUp();
    // Other calls of the bundle may be applied, so its stamp stays.
    if (call.repeat() == Repeat.IN_BUNDLE) return call.then(Next.ALONE);
    boolean isQuick = call.renewedStamps() < QUICK_STAMPS;
    return call.withStamp(newStamp).then(isQuick ? Next.AT_ONCE : Next.AGAIN);
  }

  private static boolean isAppliedOnce(CallState call) {
    return switch (call.repeat()) {
      case WITH_KEY, WITH_OPTIONAL_KEY, IN_BUNDLE -> true;
      case READ, FREELY, NEVER -> false;
    };
  }

  /** Tells whether a final error proves that no attempt with the same key is applied. */
  default boolean holdsForAllAttempts(AttemptResult error) {
    return STORED_ERRORS.contains(error.code());
  }

  /**
   * Tells whether other calls keep away from a node that has given this error. One whose disk hangs
   * uses up the time of each attempt, and may still call itself ready.
   */
  default boolean avoidsNode(AttemptResult error) {
    return error.status() == 504 && !error.code().equals("idempotency_key_forgotten");
  }

  /**
   * Tells whether a client asks a node that has given this error if it is ready. The error alone
   * may be about a key or a partition, and then other calls do best to stay.
   */
  default boolean doubtsNode(AttemptResult error) {
    return error.status() >= 500;
  }

  /**
   * Returns for how long calls keep away from a node that has failed: a second, and up to 16 s if
   * it fails again soon after each return.
   *
   * @param lastNanos the result after its last failure, or 0
   * @param usedNanos for how long it has had calls again
   */
  default long avoidNanos(long lastNanos, long usedNanos) {
    long second = TimeUnit.SECONDS.toNanos(1);
    return usedNanos > 60 * second ? second : Math.clamp(2 * lastNanos, second, 16 * second);
  }

  /**
   * Returns the age of the next attempt, or 0 if it has none. By the age, a partition sees whether
   * it may have forgotten the key of an earlier attempt.
   */
  default long ageMillis(CallState call, long nanosSinceFirstAttempt) {
    boolean hasAge = call.mayBeApplied() && !call.key().isEmpty();
    return hasAge ? 1 + nanosSinceFirstAttempt / 1_000_000 : 0;
  }

  /**
   * Returns the given headers of a call with the key, the stamp and the age of its next attempt.
   */
  default Map<String, String> headers(
      CallState call, Map<String, String> given, long nanosSinceFirstAttempt) {
    if (call.key().isEmpty() && call.stamp() == CallStamps.NONE) return given;
    Map<String, String> all = new HashMap<>(given);
    if (!call.key().isEmpty()) all.put(KEY_HEADER, call.key());
    if (call.stamp() != CallStamps.NONE) all.put(CallStamps.HEADER, Long.toString(call.stamp()));
    long age = ageMillis(call, nanosSinceFirstAttempt);
    if (age > 0) all.put(AGE_HEADER, Long.toString(age));
    return all;
  }
}
