package folkmoot.gateway.outgoing;

import folkmoot.protocol.call.CallRequest;
import folkmoot.protocol.call.CallResult;
import folkmoot.protocol.call.CircuitBreaker;
import folkmoot.protocol.call.Participants;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Admits the calls to one participant, or the attempts at one activity. Repetitions of failed calls
 * wait for the circuit breaker and get half of the connections, so that they cannot keep first
 * attempts out.
 */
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

  record Target(String name, int maxInFlight, boolean hasBreaker) {
    @Override
    public String toString() {
      return "participant " + name;
    }
  }

  record Dependencies(Participants network, LongSupplier nanos, ParticipantMeters meters) {}

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final Target participant;
  private final Dependencies dependencies;
  private final Deque<Queued> firstAttempts = new ArrayDeque<>();
  private final Deque<Queued> repetitions = new ArrayDeque<>();
  private CircuitBreaker breaker = CircuitBreaker.CLOSED;
  private int inFlight;
  private int repetitionsInFlight;

  private ParticipantCaller(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      Target participant,
      Dependencies dependencies) {
    this.context = context;
    context.setLoggerName(ParticipantCaller.class);
    this.timers = timers;
    this.participant = participant;
    this.dependencies = dependencies;
  }

  static Behavior<Command> create(Target participant, Dependencies dependencies) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(timers ->
            new ParticipantCaller(context, timers, participant, dependencies).behavior()));
  }

  private Behavior<Command> behavior() {
    return Behaviors.receiveMessage(command ->
        switch (command) {
          case Call call -> onCall(call);
          case Ended ended -> onEnded(ended);
          case Expire _ -> serveQueues();
        });
  }

  private Behavior<Command> onCall(Call call) {
    Deque<Queued> queue = call.request().isRepetition() ? repetitions : firstAttempts;
    if (queue.size() < MAX_QUEUED) queue.add(new Queued(call, millis() + QUEUE_MILLIS));
    else postpone(call, CallResult.Waits.BUSY);
    return serveQueues();
  }

  private Behavior<Command> serveQueues() {
    long now = millis();
    int limit = participant.maxInFlight();
    while (!repetitions.isEmpty()) {
      if (!breaker.allows(now)) postpone(repetitions.remove().call(), OPEN);
      else if (inFlight < limit && repetitionsInFlight < Math.max(1, limit / 2))
        send(repetitions.remove().call());
      else break;
    }
    while (!firstAttempts.isEmpty() && inFlight < limit) send(firstAttempts.remove().call());
    long nextExpiry = Math.min(expire(repetitions, now), expire(firstAttempts, now));
    if (nextExpiry < Long.MAX_VALUE && !timers.isTimerActive(new Expire()))
      timers.startSingleTimer(new Expire(), Duration.ofMillis(nextExpiry - now));
    return Behaviors.same();
  }

  /** Postpones the calls that have queued long enough, and returns when the next one has. */
  private long expire(Deque<Queued> queue, long now) {
    while (!queue.isEmpty() && queue.element().untilMillis() <= now)
      postpone(queue.remove().call(), CallResult.Waits.BUSY);
    return queue.isEmpty() ? Long.MAX_VALUE : queue.element().untilMillis();
  }

  private void postpone(Call call, String why) {
    dependencies.meters().waits.add(1);
    call.replyTo().accept(new CallResult.Waits(participant.name(), why, pauseAfter(call)));
  }

  /** The call after a first attempt may pass the breaker too, so it need not wait for a probe. */
  private Duration pauseAfter(Call call) {
    return call.request().isRepetition() ? breaker.pause(millis()) : Duration.ZERO;
  }

  private void send(Call call) {
    CircuitBreaker atBegin = breaker;
    long begun = dependencies.nanos().getAsLong();
    if (call.request().isRepetition()) {
      breaker = breaker.begin();
      repetitionsInFlight++;
    }
    dependencies.meters().inFlight.set(++inFlight);
    ActorRef<Command> self = context.getSelf();
    dependencies
        .network()
        .call(call.request(), result -> self.tell(new Ended(call, atBegin, begun, result)));
  }

  private Behavior<Command> onEnded(Ended ended) {
    boolean wasClosed = breaker.isClosed();
    CallResult result = ended.result();
    boolean isRepetition = ended.call().request().isRepetition();
    if (isRepetition) repetitionsInFlight--;
    if (participant.hasBreaker())
      breaker =
          isRepetition || ended.atBegin().isClosed()
              ? breaker.end(ended.atBegin().epoch(), result, millis())
              : breaker.endBesideProbes(result, millis());
    if (wasClosed && !breaker.isClosed())
      context.getLog().warn("the circuit breaker of {} has opened: repetitions wait", participant);
    if (!wasClosed && breaker.isClosed())
      context.getLog().info("the circuit breaker of {} has closed", participant);
    ParticipantMeters meters = dependencies.meters();
    meters.inFlight.set(--inFlight);
    meters.breakerOpen.ifPresent(gauge -> gauge.set(breaker.isClosed() ? 0 : 1));
    meters.ended(result, dependencies.nanos().getAsLong() - ended.begunNanos());
    // A saga loses no retry while its participant is known to be down.
    if (!ended.atBegin().isClosed()
        && result instanceof CallResult.Failed failed
        && failed.cause() != CallResult.Cause.ERROR)
      result =
          new CallResult.Waits(
              participant.name(),
              OPEN,
              Collections.max(List.of(failed.retryAfter(), pauseAfter(ended.call()))),
              Optional.of(failed));
    ended.call().replyTo().accept(result);
    return serveQueues();
  }

  private long millis() {
    return Math.floorDiv(dependencies.nanos().getAsLong(), 1_000_000);
  }
}
