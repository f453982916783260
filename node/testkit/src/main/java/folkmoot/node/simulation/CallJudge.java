package folkmoot.node.simulation;

import folkmoot.node.simulation.machine.ViolationLog;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.entity.Attachment;
import folkmoot.protocol.entity.Call;
import folkmoot.protocol.entity.Due;
import folkmoot.protocol.entity.Effects;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.Message;
import folkmoot.protocol.entity.Receipt;
import folkmoot.protocol.entity.StoredEntity;
import folkmoot.protocol.entity.Turn;
import folkmoot.protocol.membership.ClockRule;
import folkmoot.protocol.stream.StreamKeys;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Checks that each call, each activity and each ask with a deadline has exactly one answer, unless
 * its entity is erased.
 */
final class CallJudge {
  static final String RERUNS = "rerun/";

  /** Holds the idempotency keys of calls, by what has happened to them outside the cluster. */
  record Seen(Set<String> attempted, Set<String> succeeded, Set<String> cancelled) {
    Seen() {
      this(new TreeSet<>(), new HashSet<>(), new HashSet<>());
    }
  }

  private final ViolationLog log;
  private final Seen seen;

  /** By the nonces of both their result commands. */
  private final Map<Long, Call> calls = new LinkedHashMap<>();

  /** By the nonces of their commands for a failure. */
  private final Map<Long, Attachment.Question> asks = new LinkedHashMap<>();

  /** How often a turn has taken a result command, by its nonce. */
  private final Map<Long, Integer> taken = new HashMap<>();

  /** How often a call or an ask was made, by its nonce for a failure. A repair repeats a step. */
  private final Map<Long, Integer> made = new HashMap<>();

  /** The lowest log time at which each call can have been stored. */
  private final Map<Call, Long> madeMillis = new HashMap<>();

  /** The nonces for a failure of the calls and asks from before an erasure. */
  private final Set<Long> erased = new HashSet<>();

  CallJudge(ViolationLog log, Seen seen) {
    this.log = log;
    this.seen = seen;
  }

  /** Returns the prefix of the witnesses that an activity was run again. */
  static String reruns(Message onFailure) {
    return RERUNS + onFailure.nonce() + "/";
  }

  /** Tells whether a message is the result of a call. */
  boolean isResult(Message message) {
    return calls.containsKey(message.nonce());
  }

  /** Takes the next committed command of an entity. */
  void add(StoredEntity before, Turn.Taken command, EntityJudge.Proposed turn) {
    Effects effects = command.effects();
    boolean isDropped = effects.status() == Receipt.REJECTED && effects.json().length == 0;
    if (command.input() instanceof Due due && !isDropped) {
      taken.merge(due.message().nonce(), 1, Integer::sum);
      if (isResult(due.message())) judgeResult(before, due, turn);
    }
    if (effects.next().isErased() && !before.isErased())
      Stream.concat(
              calls.values().stream().map(Call::onFailure),
              asks.values().stream().map(Attachment.Question::onFailure))
          .filter(answer -> answer.to().equals(turn.turn().entity()))
          .forEach(answer -> erased.add(answer.nonce()));
    for (Call call : effects.calls()) {
      calls.put(call.onSuccess().nonce(), call);
      calls.put(call.onFailure().nonce(), call);
      made.merge(call.onFailure().nonce(), 1, Integer::sum);
      madeMillis.put(call, turn.clocks().getMin());
    }
    for (Message message : effects.sent())
      message
          .attached(Attachment.Question.class)
          .filter(Attachment.Question::hasDeadline)
          .ifPresent(ask -> {
            asks.put(ask.onFailure().nonce(), ask);
            made.merge(ask.onFailure().nonce(), 1, Integer::sum);
          });
  }

  private void judgeResult(StoredEntity before, Due result, EntityJudge.Proposed turn) {
    Call call = calls.get(result.message().nonce());
    log.check(
        before.isErased() || !erased.contains(call.onFailure().nonce()),
        "erasure: a call of %s has outlived it",
        call.onFailure().to());
    if (call.name().isPresent()
        && !before.activities().containsValue(StoredEntity.Answers.of(call))) return;
    // An answer that has waited in the inbox has lost the time of its call, and may be of any host.
    // The majority may have corrected the time of a node between its decision and its turn.
    boolean isLate =
        StreamKeys.streamOf(result.key()).startsWith(EntityKeys.INBOXES)
            ? turn.clocks().getMax() >= call.deadlineMillis(madeMillis.get(call))
            : turn.wallMillis() + ClockRule.CLOSE_MILLIS >= call.deadlineMillis(result.atMillis());
    boolean isGivenUp =
        result
            .message()
            .attached(Attachment.Outcome.class)
            .filter(outcome -> outcome.kind() == Attachment.Outcome.Kind.UNKNOWN)
            .isPresent();
    if (isGivenUp && call.hasDeadline() && !seen.cancelled().contains(call.idempotencyKey()))
      log.check(isLate, "call: that of %s was given up before its deadline", call.onFailure().to());
  }

  /**
   * Judges a cluster in which no message and no call waits.
   *
   * @param timers the nonces of those that are set
   */
  void finish(Function<String, List<ScanRange.Item>> stored, Collection<Long> timers) {
    List<String> reruns =
        stored.apply(RERUNS).stream().map(ScanRange.Item::key).distinct().toList();
    Set<String> strangers = new TreeSet<>(seen.attempted());
    calls.forEach((nonce, call) -> {
      strangers.remove(call.idempotencyKey());
      if (nonce != call.onFailure().nonce()) return;
      String witnesses = reruns(call.onFailure());
      judge(call, reruns.stream().filter(key -> key.startsWith(witnesses)).count());
    });
    log.check(strangers.isEmpty(), "call: no committed turn has made %s", strangers);
    Set<Long> awaited = new HashSet<>(timers);
    for (Attachment.Question ask : asks.values()) {
      int answers = times(ask.onReply()) + times(ask.onFailure());
      log.check(
          answers
                  == made.get(ask.onFailure().nonce())
                      - (awaited.contains(ask.onFailure().nonce()) ? 1 : 0)
              || (answers == 0 && erased.contains(ask.onFailure().nonce())),
          "answer: an ask of %s with a deadline has %s answers, or still awaits one",
          ask.onReply().to(),
          answers);
    }
  }

  private void judge(Call call, long reruns) {
    String key = call.idempotencyKey();
    int successes = times(call.onSuccess());
    int wanted = made.get(call.onFailure().nonce());
    long missing = wanted + reruns - successes - times(call.onFailure());
    if (missing == 1 && successes == 0 && erased.contains(call.onFailure().nonce())) return;
    log.check(
        successes <= wanted && missing == 0,
        "call: that of %s to %s has not one result",
        call.onFailure().to(),
        call.target());
    log.check(
        successes > 0
            ? seen.succeeded().contains(key)
            : seen.attempted().contains(key)
                || call.hasDeadline()
                || seen.cancelled().contains(key),
        "call: that of %s to %s has a result that no attempt has had",
        call.onFailure().to(),
        call.target());
  }

  private int times(Message result) {
    return taken.getOrDefault(result.nonce(), 0);
  }
}
