package folkmoot.node.simulation;

import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.entity.Attachment;
import folkmoot.protocol.entity.Call;
import folkmoot.protocol.entity.Due;
import folkmoot.protocol.entity.Effects;
import folkmoot.protocol.entity.Message;
import folkmoot.protocol.entity.Receipt;
import folkmoot.protocol.entity.Turn;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** Checks that each call, each activity and each ask with a deadline has exactly one answer. */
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

  /** Takes the next committed command of an entity, whose host has sent it at this time. */
  void add(Turn.Taken command, long wallMillis) {
    Effects effects = command.effects();
    boolean isDropped = effects.status() == Receipt.REJECTED && effects.json().length == 0;
    if (command.input() instanceof Due due && !isDropped) {
      taken.merge(due.message().nonce(), 1, Integer::sum);
      if (isResult(due.message())) judgeTime(due, calls.get(due.message().nonce()), wallMillis);
    }
    for (Call call : effects.calls()) {
      calls.put(call.onSuccess().nonce(), call);
      calls.put(call.onFailure().nonce(), call);
    }
    for (Message message : effects.sent())
      message
          .attached(Attachment.Question.class)
          .filter(Attachment.Question::hasDeadline)
          .ifPresent(ask -> asks.put(ask.onFailure().nonce(), ask));
  }

  private void judgeTime(Due result, Call call, long wallMillis) {
    boolean isGivenUp =
        result
            .message()
            .attached(Attachment.Outcome.class)
            .filter(outcome -> outcome.kind() == Attachment.Outcome.Kind.UNKNOWN)
            .isPresent();
    if (isGivenUp && call.hasDeadline() && !seen.cancelled().contains(call.idempotencyKey()))
      log.check(
          wallMillis >= call.deadlineMillis(result.atMillis()),
          "call: that of %s was given up before its deadline",
          call.onFailure().to());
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
    calls.forEach(
        (nonce, call) -> {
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
          answers == (awaited.contains(ask.onFailure().nonce()) ? 0 : 1),
          "answer: an ask of %s with a deadline has %s answers, or still awaits one",
          ask.onReply().to(),
          answers);
    }
  }

  private void judge(Call call, long reruns) {
    String key = call.idempotencyKey();
    int successes = times(call.onSuccess());
    log.check(
        successes <= 1 && successes + times(call.onFailure()) == 1 + reruns,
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
