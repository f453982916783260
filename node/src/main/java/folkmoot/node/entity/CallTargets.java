package folkmoot.node.entity;

import folkmoot.entity.ActivityWorker;
import folkmoot.entity.EntityType;
import folkmoot.gateway.outgoing.ParticipantClient;
import folkmoot.protocol.call.CallRequest;
import folkmoot.protocol.call.CallResult;
import folkmoot.protocol.call.Participants;
import folkmoot.protocol.entity.Call;
import folkmoot.protocol.metrics.Gauge;
import folkmoot.protocol.metrics.MeterFamily;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Passes each attempt on to a participant, or to the worker of an activity. Any thread may use it.
 */
final class CallTargets {
  /** A worker has {@code open} attempts that run, or whose answers are not committed yet. */
  private record Running(
      ActivityWorker<?, ?> worker,
      Participants caller,
      ActivityThreads threads,
      Gauge stuck,
      boolean isLate,
      AtomicInteger open) {}

  private final Entities.Setup setup;
  private final Entities.Dependencies parts;
  private final LateCode late;
  private final Participants participants;
  private final Set<String> names = new ConcurrentSkipListSet<>();
  private final Map<String, EntityType<?, ?, ?>> types = new ConcurrentSkipListMap<>();

  /** By the names that calls have for them. */
  private final SortedMap<String, Running> activities = new ConcurrentSkipListMap<>();

  /** An attempt that is given up while it waits for a thread must not begin. */
  private final Map<CallRequest, Runnable> awaited = new ConcurrentHashMap<>();

  /** When the drain time of each worker ends that begins no attempts. */
  private final Map<String, Long> drainEndNanos = new ConcurrentSkipListMap<>();

  CallTargets(Entities.Setup setup, Entities.Dependencies parts, LateCode late) {
    this.setup = setup;
    this.parts = parts;
    this.late = late;
    participants = parts.participants();
    names.addAll(setup.participants());
    setup.types().forEach(this::add);
    setup.activities().forEach(worker -> add(worker, parts.spawner()));
  }

  void add(EntityCode<?, ?, ?> code) {
    types.put(code.name(), code.type());
  }

  /** Starts a worker, and returns false if its activity has one already. */
  boolean add(ActivityWorker<?, ?> worker, ParticipantClient.Spawner spawner) {
    String target = Call.ACTIVITY + worker.activity().name();
    if (has(target)) return false;
    activities.put(target, start(worker, spawner));
    return names.add(target);
  }

  private Running start(ActivityWorker<?, ?> worker, ParticipantClient.Spawner spawner) {
    String name = worker.activity().name();
    ActivityCode<?, ?> code = new ActivityCode<>(worker, parts.clock(), setup.tracing());
    ActivityThreads threads = setup.threads().apply(worker);
    boolean isLate = !setup.activities().contains(worker);
    Participants onThreads =
        (request, result) ->
            threads.run(
                request,
                () -> isLate ? runUnlessWithdrawn(code, request) : run(code, request),
                result);
    return new Running(
        worker,
        ParticipantClient.ofActivity(
            name, worker.concurrency(), onThreads, parts.clock()::nanos, spawner, parts.meters()),
        threads,
        MeterFamily.of(parts.meters(), "folkmoot_activity_", "activity", name)
            .gauge("stuck_threads", "Threads that were interrupted 10 s ago, and still run."),
        isLate,
        new AtomicInteger());
  }

  private CallResult run(ActivityCode<?, ?> code, CallRequest request) {
    Runnable onBegun = awaited.get(request);
    if (onBegun == null || isDraining(request.participant())) return notBegun(request);
    onBegun.run();
    return code.run(types.get(request.origin().orElseThrow().type()), request);
  }

  private CallResult runUnlessWithdrawn(ActivityCode<?, ?> code, CallRequest request) {
    if (!late.enterActivity()) return notBegun(request);
    try {
      return run(code, request);
    } finally {
      late.leaveActivity();
    }
  }

  private static CallResult notBegun(CallRequest request) {
    String name = request.participant().substring(Call.ACTIVITY.length());
    return new CallResult.Waits(name, CallResult.Waits.BUSY, Duration.ZERO);
  }

  /** Returns the names of all that handlers may call, as a {@link Call} has them. */
  Set<String> names() {
    return Collections.unmodifiableSet(names);
  }

  boolean has(String target) {
    return names.contains(target);
  }

  int maxInFlight(String target) {
    return activities.containsKey(target)
        ? activities.get(target).worker().concurrency()
        : participants.limits(target).map(Participants.Limits::maxInFlight).orElse(1);
  }

  Optional<ActivityWorker<?, ?>> worker(String target) {
    return Optional.ofNullable(activities.get(target)).map(Running::worker);
  }

  /** Tells whether a call is an activity whose input the code of this node could misread. */
  boolean needsNewerCode(Call call) {
    return call.activity().isPresent()
        && !setup
            .rules()
            .rollout()
            .mayAttempt(call, types.get(call.onFailure().to().type()).version());
  }

  /** Counts attempts that have begun or, if the number is negative, are over. */
  void countOpen(String target, int more) {
    Running activity = activities.get(target);
    if (activity != null) activity.open().addAndGet(more);
  }

  /** Stops the workers that have a drain time, and returns the longest one. */
  Duration beginDrain(boolean ofAll) {
    long now = parts.clock().nanos();
    activities.forEach((target, activity) -> {
      Duration time = activity.worker().drain();
      if (!time.isZero() && (ofAll || activity.isLate()))
        drainEndNanos.putIfAbsent(target, now + time.toNanos());
    });
    return Duration.ofNanos(
        drainEndNanos.values().stream().mapToLong(end -> end - now).reduce(0, Math::max));
  }

  boolean isDraining(String target) {
    return drainEndNanos.containsKey(target);
  }

  boolean isDrained() {
    long now = parts.clock().nanos();
    return drainEndNanos.entrySet().stream()
        .allMatch(
            end -> end.getValue() - now <= 0 || activities.get(end.getKey()).open().get() == 0);
  }

  void endDrain() {
    drainEndNanos.clear();
  }

  Optional<Duration> timeout(String target) {
    return participants.limits(target).flatMap(Participants.Limits::timeout);
  }

  /**
   * Tells the result once. An activity tells when its code begins, and its result only when that
   * has returned.
   */
  void call(CallRequest request, Runnable onBegun, Consumer<CallResult> result) {
    String target = request.participant();
    if (activities.containsKey(target)) {
      awaited.put(request, onBegun);
      activities.get(target).caller().call(request, result.andThen(any -> awaited.remove(request)));
    } else if (has(target)) participants.call(request, result);
    else
      result.accept(
          new CallResult.Waits(
              target,
              target.startsWith(Call.ACTIVITY)
                  ? "the host has no worker for it"
                  : "it is missing in folkmoot.participants of the host",
              EntityNode.POLL));
  }

  /** Nobody waits for this attempt any longer. */
  void interrupt(CallRequest request) {
    if (awaited.remove(request) != null)
      activities.get(request.participant()).threads().interrupt(request);
  }

  /** Interrupts the attempts of the workers that were offered after the start. */
  void interruptLate() {
    for (CallRequest request : awaited.keySet())
      if (activities.get(request.participant()).isLate()) interrupt(request);
  }

  /** Updates the gauges, and returns the names of the activities whose threads do not end. */
  List<String> checkThreads() {
    List<String> stuck = new ArrayList<>();
    activities.forEach((target, activity) -> {
      int threads = activity.threads().stuck();
      activity.stuck().set(threads);
      if (threads > 0) stuck.add(target.substring(Call.ACTIVITY.length()));
    });
    return stuck;
  }

  void close() {
    activities.values().forEach(activity -> activity.threads().close());
  }
}
