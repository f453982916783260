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
import java.util.function.Consumer;

/**
 * Passes each attempt on to a participant, or to the worker of an activity. Any thread may use it.
 */
final class CallTargets {
  private record Running(
      int concurrency, Participants caller, ActivityThreads threads, Gauge stuck, boolean isLate) {}

  private final Entities.Setup setup;
  private final Entities.Dependencies parts;
  private final LateCode late;
  private final Participants participants;
  private final Set<String> names = new ConcurrentSkipListSet<>();
  private final Map<String, EntityType<?, ?, ?>> types = new ConcurrentSkipListMap<>();

  /** By the names that calls have for them. */
  private final SortedMap<String, Running> activities = new ConcurrentSkipListMap<>();

  /** An attempt that is given up while it waits for a thread must not begin. */
  private final Set<CallRequest> awaited = ConcurrentHashMap.newKeySet();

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
        worker.concurrency(),
        ParticipantClient.ofActivity(
            name, worker.concurrency(), onThreads, parts.clock()::nanos, spawner, parts.meters()),
        threads,
        MeterFamily.of(parts.meters(), "folkmoot_activity_", "activity", name)
            .gauge("stuck_threads", "Threads that were interrupted 10 s ago, and still run."),
        isLate);
  }

  private CallResult run(ActivityCode<?, ?> code, CallRequest request) {
    return awaited.contains(request)
        ? code.run(types.get(request.origin().orElseThrow().type()), request)
        : notBegun(request);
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
        ? activities.get(target).concurrency()
        : participants.limits(target).map(Participants.Limits::maxInFlight).orElse(1);
  }

  Optional<Duration> timeout(String target) {
    return participants.limits(target).flatMap(Participants.Limits::timeout);
  }

  /** Tells the result once. An activity tells it only when its code has returned. */
  void call(CallRequest request, Consumer<CallResult> result) {
    String target = request.participant();
    if (activities.containsKey(target)) {
      awaited.add(request);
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
    if (awaited.remove(request)) activities.get(request.participant()).threads().interrupt(request);
  }

  /** Interrupts the attempts of the workers that were offered after the start. */
  void interruptLate() {
    for (CallRequest request : awaited)
      if (activities.get(request.participant()).isLate()) interrupt(request);
  }

  /** Updates the gauges, and returns the names of the activities whose threads do not end. */
  List<String> checkThreads() {
    List<String> stuck = new ArrayList<>();
    activities.forEach(
        (target, activity) -> {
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
