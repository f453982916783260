package folkmoot.gateway.outgoing;

import folkmoot.gateway.ParticipantSettings;
import folkmoot.protocol.call.CallRequest;
import folkmoot.protocol.call.CallResult;
import folkmoot.protocol.call.CircuitBreaker;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** Admits the calls to one participant. It owns their queue and the circuit breaker. */
final class ParticipantCaller {
  sealed interface Command {}

  record Call(CallRequest request, Consumer<CallResult> replyTo) implements Command {}

  private record Ended(Call call, CircuitBreaker atBegin, long begunNanos, CallResult result)
      implements Command {}

  private record Expire() implements Command {}

  private record Queued(Call call, long untilMillis) {}

  static final int MAX_QUEUED = 256;
  private static final long QUEUE_MILLIS = 500;
  private static final String OPEN = "its circuit breaker is open";
  private static final String BUSY = "it has max-in-flight open calls";

  /**
   * @param send never throws, and its result completes normally
   */
  record Dependencies(
      Function<CallRequest, CompletionStage<CallResult>> send,
      LongSupplier nanos,
      ParticipantMeters meters) {}

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final ParticipantSettings participant;
  private final Dependencies dependencies;
  private final Deque<Queued> queue = new ArrayDeque<>();
  private CircuitBreaker breaker = CircuitBreaker.CLOSED;
  private int inFlight;

  private ParticipantCaller(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      ParticipantSettings participant,
      Dependencies dependencies) {
    this.context = context;
    this.timers = timers;
    this.participant = participant;
    this.dependencies = dependencies;
  }

  static Behavior<Command> create(ParticipantSettings participant, Dependencies dependencies) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers ->
                    new ParticipantCaller(context, timers, participant, dependencies).behavior()));
  }

  private Behavior<Command> behavior() {
    return Behaviors.receive(Command.class)
        .onMessage(Call.class, this::onCall)
        .onMessage(Ended.class, this::onEnded)
        .onMessage(Expire.class, expire -> serveQueue())
        .build();
  }

  private Behavior<Command> onCall(Call call) {
    if (queue.size() < MAX_QUEUED) queue.add(new Queued(call, millis() + QUEUE_MILLIS));
    else postpone(call, BUSY);
    return serveQueue();
  }

  private Behavior<Command> serveQueue() {
    long now = millis();
    while (!queue.isEmpty()) {
      if (!breaker.allows(now)) postpone(queue.remove().call(), OPEN);
      else if (inFlight < participant.maxInFlight()) send(queue.remove().call());
      else if (queue.element().untilMillis() <= now) postpone(queue.remove().call(), BUSY);
      else {
        if (!timers.isTimerActive(new Expire()))
          timers.startSingleTimer(
              new Expire(), Duration.ofMillis(queue.element().untilMillis() - now));
        break;
      }
    }
    return Behaviors.same();
  }

  private void postpone(Call call, String why) {
    dependencies.meters().waits.add(1);
    call.replyTo().accept(new CallResult.Waits(participant.name(), why, breaker.pause(millis())));
  }

  private void send(Call call) {
    CircuitBreaker atBegin = breaker;
    long begun = dependencies.nanos().getAsLong();
    breaker = breaker.begin();
    dependencies.meters().inFlight.set(++inFlight);
    context.pipeToSelf(
        dependencies.send().apply(call.request()),
        (result, never) -> new Ended(call, atBegin, begun, result));
  }

  private Behavior<Command> onEnded(Ended ended) {
    boolean wasClosed = breaker.isClosed();
    CallResult result = ended.result();
    breaker = breaker.end(ended.atBegin().epoch(), result, millis());
    if (wasClosed && !breaker.isClosed())
      context.getLog().warn("the circuit breaker of {} has opened: its sagas wait", participant);
    if (!wasClosed && breaker.isClosed())
      context.getLog().info("the circuit breaker of {} has closed", participant);
    ParticipantMeters meters = dependencies.meters();
    meters.inFlight.set(--inFlight);
    meters.breakerOpen.set(breaker.isClosed() ? 0 : 1);
    meters.ended(result, dependencies.nanos().getAsLong() - ended.begunNanos());
    // A saga does not lose a retry because its call was chosen as the probe.
    if (!ended.atBegin().isClosed() && result instanceof CallResult.Failed failed)
      result =
          new CallResult.Waits(
              participant.name(),
              OPEN,
              Collections.max(List.of(failed.retryAfter(), breaker.pause(millis()))));
    ended.call().replyTo().accept(result);
    return serveQueue();
  }

  private long millis() {
    return Math.floorDiv(dependencies.nanos().getAsLong(), 1_000_000);
  }
}
