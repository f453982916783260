package folkmoot.node.simulation;

import folkmoot.node.simulation.machine.ViolationLog;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.entity.Attachment;
import folkmoot.protocol.entity.Call;
import folkmoot.protocol.entity.Due;
import folkmoot.protocol.entity.Effects;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.IndexKeys;
import folkmoot.protocol.entity.Message;
import folkmoot.protocol.entity.Parked;
import folkmoot.protocol.entity.Receipt;
import folkmoot.protocol.entity.StoredEntity;
import folkmoot.protocol.entity.Turn;
import folkmoot.protocol.stream.StreamEvent;
import folkmoot.protocol.stream.StreamKeys;
import folkmoot.workflow.RunInfo;
import folkmoot.workflow.run.Run;
import folkmoot.workflow.run.RunCommand;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Follows the states, timers, messages and calls of all entities through their committed turns. */
final class EntityReplay {
  /** A message, and its place among those of its sender. */
  private record Sent(Message message, EntityId from, long place) {}

  private static final List<String> REPAIRS =
      List.of(
          RunCommand.RetryRun.class.getSimpleName(), RunCommand.RewindRun.class.getSimpleName());

  private final ViolationLog log;
  private final CallJudge calls;
  private final EventJudge events = new EventJudge();
  private final SortedMap<String, StoredEntity> records = new TreeMap<>();

  /** The nonces of the timers that are set, by their keys. */
  private final SortedMap<String, Long> timers = new TreeMap<>();

  private final Map<Long, Sent> sent = new LinkedHashMap<>();
  private final List<Message> received = new ArrayList<>();

  /** How often a message was sent again by a step that an operator has made its run repeat. */
  private final Map<Long, Integer> repeats = new HashMap<>();

  /** For each nonce, the repairs that its entity had had when it gave it last. */
  private final Map<Long, Integer> nonces = new HashMap<>();

  /** Counts the retries and rewinds of each run. A step keeps its nonces through them. */
  private final Map<EntityId, Integer> repairs = new HashMap<>();

  /** The runs that have been stuck. */
  private final Set<EntityId> stuck = new HashSet<>();

  private final List<Message> parked = new ArrayList<>();

  /** The nonces of the timers that are parked. A retry brings each through the inbox, once. */
  private final Set<Long> parkedTimers = new HashSet<>();

  /** The nonces of the parked items that erasures must delete. */
  private final Set<Long> erased = new HashSet<>();

  /** Begins with empty entities. */
  EntityReplay(ViolationLog log, CallJudge.Seen seen) {
    this.log = log;
    this.calls = new CallJudge(log, seen);
  }

  /** Takes the next turn of its partition. */
  void add(EntityJudge.Proposed proposed) {
    Turn turn = proposed.turn();
    EntityId entity = turn.entity();
    StoredEntity stored = records.getOrDefault(EntityKeys.record(entity), StoredEntity.NONE);
    log.check(
        stored.isSameAs(turn.before()),
        "state: a turn of %s has run on %s, but the state was %s",
        entity,
        text(turn.before()),
        text(stored));
    for (Turn.Taken taken : turn.taken()) {
      if (taken.input() instanceof Due due) {
        boolean isRetry = due.timer().isEmpty() && parkedTimers.remove(due.message().nonce());
        if (!isRetry) take(due, proposed.wallMillis());
        // The deadline of an ask shares its nonce with an answer that may still come.
        boolean isTimer = due.timer().filter(name -> !EntityKeys.isDeadline(name)).isPresent();
        if ((isRetry || isTimer) && taken.effects().status() == Receipt.FAILED)
          parkedTimers.add(due.message().nonce());
      }
      taken
          .input()
          .message()
          .attached(Attachment.Question.class)
          .ifPresent(question -> judgeAnswer(question, taken.effects()));
      Effects effects = taken.effects();
      stored
          .timers()
          .forEach((name, dueMillis) -> {
            if (!dueMillis.equals(effects.next().timers().get(name)))
              timers.remove(EntityKeys.timer(entity, name, dueMillis));
          });
      effects
          .scheduled()
          .forEach((name, message) ->
              timers.put(
                  EntityKeys.timer(entity, name, effects.next().timers().get(name)),
                  message.nonce()));
      followRun(entity, taken);
      for (Message message : effects.sent())
        if (sent.put(message.nonce(), new Sent(message, entity, sent.size())) != null)
          repeats.merge(message.nonce(), 1, Integer::sum);
      calls.add(stored, taken, proposed);
      events.add(entity, effects);
      judgeNonces(entity, effects);
      followErasure(stored, taken);
      stored = effects.next();
    }
    stored = turn.after();
    if (stored.isEmpty()) records.remove(EntityKeys.record(entity));
    else records.put(EntityKeys.record(entity), stored);
  }

  /** The deadline of an ask shares the nonce of its command for a failure. */
  private void judgeNonces(EntityId entity, Effects effects) {
    List<Long> given = new ArrayList<>();
    effects
        .scheduled()
        .forEach((name, timer) -> {
          if (!EntityKeys.isDeadline(name)) given.add(timer.nonce());
        });
    effects.sent().forEach(message -> given.add(message.nonce()));
    effects.events().forEach(event -> given.add(event.id().high()));
    for (Call call : effects.calls())
      given.addAll(List.of(call.onSuccess().nonce(), call.onFailure().nonce()));
    int repaired = repairs.getOrDefault(entity, 0);
    for (long nonce : given) {
      Integer before = nonces.put(nonce, repaired);
      log.check(before == null || before < repaired, "nonce: %s gives one a second time", entity);
    }
  }

  private void followRun(EntityId entity, Turn.Taken taken) {
    String phase = taken.effects().next().indexValues().get(Run.PHASE_INDEX);
    if (phase == null) return;
    if (phase.equals(Run.indexValue(RunInfo.Phase.STUCK))) stuck.add(entity);
    if (REPAIRS.contains(taken.input().message().command())
        && taken.effects().status() == Receipt.REPLIED) repairs.merge(entity, 1, Integer::sum);
  }

  /** No turn sends the message with which a new host wakes a stuck run. */
  private boolean isWakeOfHost(Message message) {
    return stuck.contains(message.to())
        && message.command().equals(RunCommand.Wake.class.getSimpleName());
  }

  private void followErasure(StoredEntity before, Turn.Taken taken) {
    EntityId entity = taken.input().message().to();
    Effects effects = taken.effects();
    log.check(
        !before.isErased() || (effects.next().isErased() && effects.status() != Receipt.FAILED),
        "erasure: the tombstone of %s has run or parked a command",
        entity);
    if (taken.input() instanceof Due due && effects.status() == Receipt.FAILED)
      parked.add(due.message());
    if (!effects.next().isErased()) return;
    if (!before.isErased() && effects.events().isEmpty()) events.unannounced.add(entity);
    for (Message item : parked)
      if (item.to().equals(entity) && erased.add(item.nonce()))
        // No turn sends this answer, so it has no place among the messages of the entity.
        item.attached(Attachment.Question.class)
            .map(Attachment.Question::onFailure)
            .ifPresent(answer ->
                sent.put(
                    answer.nonce(), new Sent(answer, new EntityId("erasure", entity.id()), 0)));
  }

  /** A question whose command is parked has no answer yet. */
  private void judgeAnswer(Attachment.Question question, Effects effects) {
    List<Long> answers = List.of(question.onReply().nonce(), question.onFailure().nonce());
    List<Long> wanted =
        effects.status() == Receipt.FAILED
            ? List.of()
            : List.of(answers.get(effects.status() == Receipt.REPLIED ? 0 : 1));
    log.check(
        effects.sent().stream()
            .map(Message::nonce)
            .filter(answers::contains)
            .toList()
            .equals(wanted),
        "answer: the ask of %s has not the one answer of its outcome",
        question.onReply().to());
  }

  private void take(Due due, long wallMillis) {
    if (due.timer().isEmpty()) {
      if (!calls.isResult(due.message()) && !isWakeOfHost(due.message()))
        received.add(due.message());
      return;
    }
    log.check(
        timers.remove(due.key(), due.message().nonce()),
        "timer: %s of %s has fired, but was cancelled, replaced or has fired before",
        due.timer().get(),
        due.message().to());
    log.check(
        wallMillis >= due.atMillis(),
        "timer: %s of %s has fired %s ms early",
        due.timer().get(),
        due.message().to(),
        due.atMillis() - wallMillis);
  }

  /** Compares the end of the replay with what is stored. */
  void finish(Function<String, List<ScanRange.Item>> stored) {
    judgeEntries(stored.apply(IndexKeys.ENTRIES));
    List<ScanRange.Item> storedTimers = stored.apply(EntityKeys.TIMERS);
    for (ScanRange.Item item : stored.apply("n/")) {
      StoredEntity expected =
          Objects.requireNonNullElse(records.remove(item.key()), StoredEntity.NONE);
      log.check(
          Arrays.equals(expected.encode(), item.value()),
          "state: %s is not %s, as its turns have left it",
          item.key(),
          text(expected));
    }
    log.check(records.isEmpty(), "lost: %s are not stored", records.keySet());
    log.check(
        timers
            .keySet()
            .equals(storedTimers.stream().map(ScanRange.Item::key).collect(Collectors.toSet())),
        "timer: %s are set, and %s are stored",
        timers.size(),
        storedTimers.size());
    events.judgeStored(stored.apply(EntityNodes.EVENTS), log);
    for (ScanRange.Item item : stored.apply(StreamKeys.events(EntityKeys.PARKED))) {
      Message left = Parked.decode(StreamEvent.of(item).data()).message();
      log.check(!erased.contains(left.nonce()), "erasure: %s has kept a parked item", left.to());
    }
    judgeMessages();
    calls.finish(stored, timers.values());
  }

  private void judgeEntries(List<ScanRange.Item> entries) {
    SortedSet<String> wanted = new TreeSet<>();
    records.forEach((key, record) -> {
      EntityId entity =
          new EntityId(key.substring(2, key.indexOf('|')), key.substring(key.indexOf('|') + 1));
      record
          .indexValues()
          .forEach((name, value) -> wanted.add(IndexKeys.entry(entity, name, value)));
    });
    for (ScanRange.Item entry : entries)
      log.check(wanted.remove(entry.key()), "index: the entry %s has stayed", entry.key());
    log.check(wanted.isEmpty(), "index: the entries %s are missing", wanted);
  }

  private void judgeMessages() {
    Set<Long> arrived = new HashSet<>();
    Map<List<EntityId>, Long> lastPlaces = new HashMap<>();
    for (Message message : received) {
      boolean isRepeat = !arrived.add(message.nonce());
      log.check(
          !isRepeat || repeats.merge(message.nonce(), -1, Integer::sum) >= 0,
          "once: %s has come to %s twice",
          message.command(),
          message.to());
      Sent origin = sent.get(message.nonce());
      if (origin == null || repeats.containsKey(message.nonce())) continue;
      Long before = lastPlaces.put(List.of(origin.from(), message.to()), origin.place());
      log.check(
          before == null || before <= origin.place(),
          "order: the messages from %s to %s have overtaken each other",
          origin.from(),
          message.to());
    }
    for (Sent each : sent.values())
      log.check(
          arrived.remove(each.message().nonce())
              && repeats.getOrDefault(each.message().nonce(), 0) <= 0,
          "lost: %s from %s has not come to %s",
          each.message().command(),
          each.from(),
          each.message().to());
    log.check(
        arrived.isEmpty(),
        "stranger: %s messages have come that no committed turn has sent",
        arrived.size());
  }

  private static String text(StoredEntity stored) {
    return (stored.hasState() ? new String(stored.state(), StandardCharsets.UTF_8) : "none")
        + (stored.timers().isEmpty() ? "" : " with " + stored.timers());
  }
}
