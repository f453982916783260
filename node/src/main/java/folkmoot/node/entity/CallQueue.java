package folkmoot.node.entity;

import folkmoot.protocol.call.Backoff;
import folkmoot.protocol.entity.Call;
import folkmoot.protocol.entity.Due;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.Repairs;
import folkmoot.protocol.entity.StoredEntity;
import folkmoot.protocol.heap.HeapAccount;
import folkmoot.protocol.stream.StreamKeys;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Decides when each call of one type and partition is attempted. A call that waits takes no place
 * of an attempt. Calls that find no room in the heap stay in the stream, and are read again later.
 */
final class CallQueue {
  /** So many calls of a lane are kept whatever else fills the heap. */
  private static final int ALWAYS_KEPT = 128;

  private static final int MAX_ANSWERED = 128;

  /** Further calls keep only the beginning of an error that is theirs alone. */
  private static final int MAX_WHOLE_ERRORS = 1000;

  /** Calls that cannot be sent for so long raise an alert. */
  private static final long LONG_MILLIS = 15_000;

  /** An activity that fails for so long raises an alert. */
  private static final long FAILING_MILLIS = 300_000;

  /** A pause of a minute is stored. A moment of it has passed when it is measured. */
  private static final long STORED_PAUSE_MILLIS = 59_000;

  private static final long JUMP_MILLIS = 1000;

  private static final String PLACE = "a free place";

  private final EntityNode node;
  private final HeapAccount share;
  private final long startNanos;
  private final SortedMap<String, CallLane> lanes = new TreeMap<>();
  private final NavigableSet<OpenCall> calls =
      new TreeSet<>(Comparator.comparingLong(call -> call.number));

  /** The activities with a name, by their tags, and the reverse. Each takes twice the room. */
  private final Map<Long, OpenCall> named = new HashMap<>();

  private final Map<OpenCall, Long> tags = new HashMap<>();

  /** The wall clock is so far ahead of {@link #nowMillis}. */
  private long wallOffsetMillis;

  CallQueue(EntityNode node, HeapAccount share) {
    this.node = node;
    this.share = share;
    this.startNanos = node.clock().nanos();
    this.wallOffsetMillis = node.clock().wallMillis();
  }

  /** Returns a monotonic time that is never negative. */
  long nowMillis() {
    return (node.clock().nanos() - startNanos) / 1_000_000;
  }

  boolean isEmpty() {
    return calls.isEmpty();
  }

  /** Tells whether it costs little to read all calls again. */
  boolean isShort() {
    return calls.size() <= ALWAYS_KEPT && lanes.values().stream().noneMatch(CallLane::isBehind);
  }

  Optional<OpenCall> find(long number) {
    return Optional.ofNullable(calls.ceiling(new OpenCall(number, 0, 0)))
        .filter(call -> call.number == number);
  }

  /** Returns a number that is not negative, by which a wake names an activity. */
  static long tagOf(StoredEntity.Answers activity) {
    return activity.onFailure() >>> 1;
  }

  /** Lets the activity with this tag be read at once, if it waits, and returns it. */
  Optional<OpenCall> onNameFreed(long tag) {
    OpenCall call = named.get(tag);
    if (call == null) return Optional.empty();
    call.mayBeCancelled = true;
    if (call.stage == OpenCall.Stage.WAITING && call.line.calls.remove(call)) again(call, 0);
    return Optional.of(call);
  }

  String laneOf(Call call) {
    return (node.targets().has(call.participant()) ? call.participant() : "")
        + "/"
        + Long.numberOfLeadingZeros(call.limitMillis())
        + (node.targets().needsNewerCode(call) ? " of newer code" : "");
  }

  /**
   * Takes a call that was read, and tells whether it is new and has found room.
   *
   * @param isOfGap true if it was read again, so that it need not yield to earlier ones
   */
  boolean add(Due due, Call call, int storedBytes, boolean isOfGap) {
    long number = StreamKeys.numberOf(due.key());
    if (find(number).isPresent()) return false;
    CallLane lane =
        lanes.computeIfAbsent(
            laneOf(call),
            name -> new CallLane(name, node.targets().maxInFlight(call.participant())));
    boolean hasRoom = lane.size < ALWAYS_KEPT || share.free() > share.limit() / 4;
    if (!hasRoom || (lane.isBehind() && !isOfGap)) {
      lane.skip(number, number);
      return false;
    }
    OpenCall open = new OpenCall(number, storedBytes, call.deadlineMillis(due.atMillis()));
    calls.add(open);
    lane.size++;
    share.add(OpenCall.HEAP_BYTES);
    call.retry()
        .ifPresentOrElse(retry -> resume(open, lane, retry), () -> lane.add(open, lane.first, 0));
    if (call.name().isPresent()) {
      tags.put(open, tagOf(StoredEntity.Answers.of(call)));
      named.put(tags.get(open), open);
      if (lane.size <= ALWAYS_KEPT)
        open.recordKey = Optional.of(EntityKeys.record(due.message().to()));
      share.add(OpenCall.HEAP_BYTES);
    }
    return true;
  }

  private void resume(OpenCall call, CallLane lane, Call.Retry retry) {
    call.failures = retry.failures();
    call.lastError = kept(retry.lastError(), lane);
    call.failingSinceMillis = retry.sinceMillis();
    call.storedNextMillis = retry.nextMillis();
    awaitStoredTime(call, lane);
  }

  private void awaitStoredTime(OpenCall call, CallLane lane) {
    lane.add(call, lane.retries, Math.max(0, call.storedNextMillis - wallOffsetMillis));
  }

  /** A stored time is one of the wall clock, which may jump. */
  private void followWallClock(long offsetMillis) {
    if (Math.abs(offsetMillis - wallOffsetMillis) < JUMP_MILLIS) return;
    wallOffsetMillis = offsetMillis;
    for (CallLane lane : lanes.values()) {
      List<OpenCall> stored =
          lane.retries.calls.stream().filter(call -> call.storedNextMillis != 0).toList();
      lane.retries.calls.removeIf(call -> call.storedNextMillis != 0);
      stored.forEach(call -> awaitStoredTime(call, lane));
    }
  }

  /** Returns what must be stored of a call whose attempt has just failed, if its pause is long. */
  Optional<Call.Retry> longPause(OpenCall call, long storedMillis) {
    long pauseMillis = call.dueMillis - nowMillis();
    return call.line != call.line.lane.retries || pauseMillis < STORED_PAUSE_MILLIS
        ? Optional.empty()
        : Optional.of(
            new Call.Retry(
                storedMillis,
                call.failingSinceMillis,
                call.failures,
                call.lastError,
                node.clock().wallMillis() + pauseMillis));
  }

  /** Returns the gaps of the lanes that have room again. Each must be followed by {@link #read}. */
  List<CallLane.Gap> takeGaps() {
    List<CallLane.Gap> gaps = new ArrayList<>();
    for (CallLane lane : lanes.values()) {
      if (lane.isReading || lane.skipped.isEmpty()) continue;
      if (lane.size > ALWAYS_KEPT / 2 && share.free() < share.limit() / 3) continue;
      gaps.add(lane.skipped.get());
      lane.skipped = Optional.empty();
      lane.isReading = true;
    }
    return gaps;
  }

  /** A gap has been read up to this number. */
  void read(CallLane.Gap gap, long through) {
    CallLane lane = lanes.get(gap.lane());
    lane.isReading = false;
    if (through < gap.last()) lane.skip(through + 1, gap.last());
  }

  /** Begins the attempts that are due and have a place, and returns when the next one is due. */
  long beginDue(Consumer<OpenCall> attempt) {
    long now = nowMillis();
    long wallMillis = node.clock().wallMillis();
    followWallClock(wallMillis - now);
    long next = CallLine.NEVER;
    lanes.values().removeIf(lane -> lane.size == 0 && !lane.isBehind());
    for (CallLane lane : lanes.values()) {
      next = Math.min(next, lane.sweep(now, wallMillis));
      if (lane.answered >= MAX_ANSWERED) continue;
      for (CallLine line : lane.lines()) {
        if (line != lane.overdue && node.targets().isDraining(lane.target)) continue;
        while (line.nextMillis(share) <= now) {
          node.targets().countOpen(lane.target, 1);
          attempt.accept(line.begin(share));
        }
        next = Math.min(next, line.nextMillis(share));
      }
    }
    return next;
  }

  void onEnded(OpenCall call, CallAttempt.Result result) {
    CallLine line = call.line;
    CallLane lane = line.lane;
    line.end(call, share);
    if (!(result instanceof CallAttempt.Result.Answered)) node.targets().countOpen(lane.target, -1);
    switch (result) {
      case CallAttempt.Result.NotSent notSent -> {
        line.rest(nowMillis() + notSent.pause().toMillis(), notSent.waitsFor());
        notSent.alert().ifPresent(why -> noteUnsent(lane, why));
        lane.add(call, line, call.dueMillis);
      }
      case CallAttempt.Result.Failed failed -> {
        line.resume();
        failed.alert().ifPresentOrElse(why -> noteUnsent(lane, why), () -> noteSent(lane));
        call.failures++;
        call.failingSinceMillis = Math.min(call.failingSinceMillis, node.clock().wallMillis());
        call.storedNextMillis = 0;
        call.lastError = kept(failed.error(), lane);
        Duration backOff =
            node.targets()
                .worker(lane.target)
                .map(worker -> new Backoff(worker.firstPause(), worker.longestPause()))
                .orElse(Backoff.ACTION)
                .after(call.failures, node.random().nextDouble());
        again(call, Math.max(backOff.toMillis(), failed.retryAfter().toMillis()));
      }
      case CallAttempt.Result.Answered answered -> {
        line.resume();
        if (answered.isFromTarget()) noteSent(lane);
        call.stage = OpenCall.Stage.ANSWERED;
        lane.answered++;
      }
      case CallAttempt.Result.Gone _ -> remove(call);
    }
  }

  private void noteUnsent(CallLane lane, String why) {
    lane.unsentSinceMillis = Math.min(lane.unsentSinceMillis, nowMillis());
    lane.whyUnsent = why;
  }

  private static void noteSent(CallLane lane) {
    lane.unsentSinceMillis = CallLine.NEVER;
  }

  /** The part before a colon is a status, or the class of an exception. */
  private String kept(String error, CallLane lane) {
    if (error.equals(lane.lastError)) return lane.lastError;
    lane.lastError = error;
    return calls.size() <= MAX_WHOLE_ERRORS ? error : error.split(":", 2)[0].intern();
  }

  /** A call that is overdue pauses, too, or it might never rest. */
  private void again(OpenCall call, long pauseMillis) {
    CallLane lane = call.line.lane;
    if (call.mayBeCancelled) lane.add(call, lane.overdue, 0);
    else
      lane.add(
          call, call.line == lane.overdue ? lane.overdue : lane.retries, nowMillis() + pauseMillis);
  }

  /** The host has finished with an answer. One that it could not take is asked for again. */
  void onDone(OpenCall call, boolean isHeld) {
    call.line.lane.answered--;
    node.targets().countOpen(call.line.lane.target, -1);
    if (!isHeld) {
      remove(call);
      return;
    }
    call.lastError = "its entity could not take the answer";
    again(call, EntityNode.POLL.toMillis());
  }

  /** Lets a call that waits come before all others, and pass the circuit breaker. */
  void hurry(OpenCall call) {
    if (call.stage != OpenCall.Stage.WAITING) return;
    CallLane lane = call.line.lane;
    call.line.calls.remove(call);
    lane.first.resume();
    lane.add(call, lane.first, -1);
  }

  /** Forgets a call if it waits. */
  void drop(OpenCall call) {
    if (call.stage == OpenCall.Stage.WAITING && call.line.calls.remove(call)) remove(call);
  }

  /** Forgets all calls that wait, since another node has them now. */
  void dropAll() {
    for (CallLane lane : lanes.values()) {
      lane.skipped = Optional.empty();
      for (CallLine line : lane.lines()) {
        line.calls.forEach(this::remove);
        line.calls.clear();
      }
    }
  }

  private void remove(OpenCall call) {
    calls.remove(call);
    call.line.lane.size--;
    Long tag = tags.remove(call);
    if (tag != null) {
      named.remove(tag, call);
      share.add(-OpenCall.HEAP_BYTES);
    }
    share.add(-OpenCall.HEAP_BYTES);
  }

  /** Gives back the room of all calls. Nothing may be called afterwards. */
  void close() {
    share.add((long) -OpenCall.HEAP_BYTES * tags.size());
    for (OpenCall call : calls) {
      if (call.stage == OpenCall.Stage.SENDING) call.line.end(call, share);
      if (call.stage != OpenCall.Stage.WAITING) node.targets().countOpen(call.line.lane.target, -1);
      share.add(-OpenCall.HEAP_BYTES);
    }
  }

  Repairs.Status status(long number) {
    Optional<OpenCall> found = find(number);
    if (found.isEmpty())
      return new Repairs.Status(
          0,
          "",
          lanes.values().stream().anyMatch(CallLane::isBehind)
              ? "room in the heap of its host"
              : "its host",
          false);
    OpenCall call = found.get();
    boolean isWaiting = call.stage == OpenCall.Stage.WAITING;
    return new Repairs.Status(
        call.failures + (isWaiting ? 0 : 1), call.lastError, waitsFor(call), isWaiting);
  }

  private String waitsFor(OpenCall call) {
    if (call.stage == OpenCall.Stage.SENDING) return "the end of its attempt";
    if (call.stage == OpenCall.Stage.ANSWERED) return "the turn of its entity";
    if (call.dueMillis > nowMillis()) return "its next attempt";
    return call.line.obstacle().isEmpty() ? PLACE : call.line.obstacle();
  }

  /** Names an activity whose attempts have been failing for long, if there is one. */
  Optional<String> failingActivity() {
    long longAgo = node.clock().wallMillis() - FAILING_MILLIS;
    return calls.stream()
        .filter(call ->
            call.failingSinceMillis <= longAgo && call.line.lane.target.startsWith(Call.ACTIVITY))
        .map(call -> call.line.lane.target.substring(Call.ACTIVITY.length()))
        .findFirst();
  }

  /** Says why calls have not been sent for long, if there are such. */
  Optional<String> whyUnsent() {
    long now = nowMillis();
    return lanes.values().stream()
        .filter(lane -> lane.size > 0 && now - lane.unsentSinceMillis > LONG_MILLIS)
        .map(lane -> lane.whyUnsent)
        .findFirst();
  }
}
