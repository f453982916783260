package folkmoot.protocol.entity;

import folkmoot.protocol.data.Comparison;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.data.Transaction.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides what gives each call, activity and ask exactly one answer. The simulation breaks each of
 * these decisions.
 *
 * <ul>
 *   <li><b>Asks:</b> The question carries both commands of the asker. The turn of the target
 *       appends one of them, with the answer beside its body. An answer arrives once, as any
 *       message. Nothing waits for it.
 *   <li><b>Deadlines of asks:</b> The asker has a timer with a reserved name. The answer runs only
 *       while its record has that timer, and removes it. Only the first of the answer and the
 *       deadline runs.
 *   <li><b>Calls and activities:</b> One stream has all of a type; an activity is a call to
 *       {@code @name}. The turn that takes the result deletes the call. Each participant has places
 *       for first attempts and for retries ({@code CallQueue}). Each has one result, whoever has
 *       made attempts. One that is down holds back no other.
 *   <li><b>Attempts:</b> Each reads its call at {@code strong} first. The host tells the other
 *       nodes every 5 s that it makes attempts. They step in if the first call stays for 5 minutes
 *       without that. No attempt begins after its call has ended. A long retry is not repeated by
 *       all nodes.
 * </ul>
 */
public interface CallRule {
  CallRule STANDARD = new CallRule() {};

  /** Of a call without a deadline. */
  int RETRIES = 10;

  Duration SHORTEST_TIMEOUT = Duration.ofSeconds(10);
  Duration LONGEST_TIMEOUT = Duration.ofMinutes(5);

  /**
   * Returns how long one attempt at a call may take. A connection that hangs must leave time for a
   * retry.
   *
   * @param left until the deadline
   * @param configured for the participant
   */
  static Duration timeout(Call call, Duration left, Optional<Duration> configured) {
    long half = call.hasDeadline() ? left.toMillis() / 2 : 0;
    long usual = Math.clamp(half, SHORTEST_TIMEOUT.toMillis(), LONGEST_TIMEOUT.toMillis());
    return Duration.ofMillis(
        Math.min(left.toMillis(), configured.map(Duration::toMillis).orElse(usual)));
  }

  /** A call with a deadline is tried until then. */
  default boolean isRetried(Call call, int failures) {
    return call.hasDeadline() || failures <= RETRIES;
  }

  /** Returns the key of an attempt. It is the same for all of them. */
  default String idempotencyKey(Call call, int attempt) {
    return call.idempotencyKey();
  }

  /** Returns the command that ends a call. An activity without result commands may be parked. */
  default Message answer(Call call, Attachment.Outcome outcome) {
    boolean hasSucceeded = outcome.kind() == Attachment.Outcome.Kind.SUCCEEDED;
    if (call.hasResultCommands())
      return (hasSucceeded ? call.onSuccess() : call.onFailure()).with(outcome);
    return hasSucceeded ? call.onSuccess() : Attachment.FailedActivity.of(call, outcome);
  }

  /**
   * Ends a call for an operator, unless its entity has got an answer meanwhile.
   *
   * @param lastError empty text for none
   */
  default Transaction cancel(Due stored, Call call, String lastError) {
    String reason =
        "an operator has ended the attempts"
            + (lastError.isEmpty() ? "" : "; last failure: " + lastError);
    Message failure =
        answer(call, Attachment.Outcome.withoutBody(Attachment.Outcome.Kind.UNKNOWN, 0, reason));
    return toInbox(stored.with(failure), List.of(stored.isThere()));
  }

  /** Stores a call again, behind the others, with the time of its next attempt. */
  static Transaction postpone(Due stored, Call retried) {
    List<Step> steps = new ArrayList<>(stored.deletion());
    steps.add(TurnBuilder.append(EntityKeys.calls(stored.message().to().type()), retried.encode()));
    return new Transaction(List.of(stored.isThere(), EntityKeys.notPaused()), steps, List.of(), 0);
  }

  /** Stores an answer that its entity cannot take now, so that the work is not done again. */
  static Transaction keep(Due answer) {
    return toInbox(answer, List.of(answer.isThere(), EntityKeys.notPaused()));
  }

  private static Transaction toInbox(Due answer, List<Comparison> conditions) {
    Message message = answer.message();
    List<Step> steps = new ArrayList<>(answer.deletion());
    steps.add(TurnBuilder.append(EntityKeys.inbox(message.to().type()), message.encode()));
    return new Transaction(conditions, steps, List.of(), 0);
  }

  /** Other nodes leave the calls to a host that says that it makes attempts. */
  default boolean defersToHost() {
    return true;
  }

  /** The answer to an ask is dropped if its deadline has fired. */
  default boolean takesAnswer(StoredEntity asker, Attachment.Awaited answer) {
    return asker.timers().containsKey(answer.deadline());
  }

  /** An answer ends the deadline of its ask, whatever its handler does. */
  default StoredEntity afterAnswer(StoredEntity asker, Attachment.Awaited answer) {
    Long dueMillis = asker.timers().get(answer.deadline());
    return dueMillis == null ? asker : asker.withoutTimer(answer.deadline(), dueMillis);
  }

  /** An attempt that reads its call during a pause does not begin. */
  default boolean waitsDuringPause() {
    return true;
  }

  /** The nonces tell a cancelled activity from a successor of the same name. */
  default boolean isCancelled(Call named, StoredEntity entity) {
    return !StoredEntity.Answers.of(named).equals(entity.activities().get(named.path()));
  }
}
