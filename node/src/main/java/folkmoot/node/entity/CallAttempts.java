package folkmoot.node.entity;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.protocol.call.Backoff;
import folkmoot.protocol.call.CallRequest;
import folkmoot.protocol.call.CallResult;
import folkmoot.protocol.entity.Attachment.Outcome;
import folkmoot.protocol.entity.Call;
import folkmoot.protocol.entity.Due;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.Message;
import folkmoot.protocol.saga.Attempts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Calls a participant for an entity until that has an outcome, as a step of a saga does. */
final class CallAttempts {
  sealed interface Command {}

  private record Answered(CallResult result) implements Command {}

  private record Again() implements Command {}

  private record Checked(Optional<List<EntityStore.Value>> paused) implements Command {}

  private static final int RETRIES = 10;
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final ActorContext<Command> context;
  private final EntityNode node;
  private final String group;
  private final Call call;
  private final long deadlineMillis;
  private final Consumer<Message> onEnd;
  private Attempts attempts = Attempts.NONE;
  private int pauses;

  private CallAttempts(
      ActorContext<Command> context,
      EntityNode node,
      String group,
      Call call,
      long storedMillis,
      Consumer<Message> onEnd) {
    this.deadlineMillis = call.hasDeadline() ? storedMillis + call.limitMillis() : Long.MAX_VALUE;
    this.group = group;
    this.context = context;
    this.node = node;
    this.call = call;
    this.onEnd = onEnd;
  }

  static Behavior<Command> create(
      EntityNode node,
      String group,
      Due due,
      Call call,
      ActorRef<EntityScheduler.Command> scheduler) {
    return Behaviors.setup(
        context -> {
          CallAttempts attempts =
              new CallAttempts(
                  context,
                  node,
                  group,
                  call,
                  due.atMillis(),
                  command -> scheduler.tell(new EntityScheduler.Called(due.with(command))));
          context.getSelf().tell(new Again());
          return Behaviors.receive(Command.class)
              .onMessage(Again.class, again -> attempts.check())
              .onMessage(Checked.class, attempts::onChecked)
              .onMessage(Answered.class, answered -> attempts.onResult(answered.result()))
              .build();
        });
  }

  /** Returns a time, or what is left until the deadline if that is less. */
  private Duration atMost(Duration time) {
    long left = deadlineMillis - node.clock().wallMillis();
    return Duration.ofMillis(Math.max(0, Math.min(time.toMillis(), left)));
  }

  private Behavior<Command> check() {
    if (atMost(TIMEOUT).isZero()) return giveUp("the deadline has passed");
    ActorRef<Command> self = context.getSelf();
    node.store()
        .read(group, List.of(EntityKeys.PAUSED), reply -> self.tell(new Checked(reply.value())));
    return Behaviors.same();
  }

  /** Nothing is sent during a restore, nor by a node that is cut off. */
  private Behavior<Command> onChecked(Checked checked) {
    if (checked.paused().filter(values -> !EntityKeys.isPaused(values.get(0).bytes())).isPresent())
      return send();
    context.scheduleOnce(atMost(EntityNode.POLL), context.getSelf(), new Again());
    return Behaviors.same();
  }

  private Behavior<Command> send() {
    Duration timeout = atMost(TIMEOUT);
    if (timeout.isZero()) return check();
    ActorRef<Command> self = context.getSelf();
    node.participants()
        .call(
            new CallRequest(
                call.participant(),
                "POST",
                call.path(),
                call.body(),
                call.idempotencyKey(),
                call.idempotencyKey(),
                timeout,
                attempts.failures() > 1,
                true),
            result -> self.tell(new Answered(result)));
    return Behaviors.same();
  }

  private Behavior<Command> onResult(CallResult result) {
    if (result instanceof CallResult.Succeeded succeeded)
      return end(
          call.onSuccess(),
          new Outcome(
              Outcome.Kind.SUCCEEDED, succeeded.status(), "", "", bytes(succeeded.answer())));
    Duration least = Duration.ZERO;
    if (result instanceof CallResult.Rejected rejected) {
      // A conflict may mean that an earlier attempt, perhaps of another host, still runs.
      if (!rejected.isConflict())
        return end(
            call.onFailure(),
            new Outcome(
                Outcome.Kind.REJECTED,
                rejected.status(),
                rejected.detail(),
                "",
                bytes(rejected.answer())));
      attempts =
          attempts.after(new CallResult.Failed(CallResult.Cause.ERROR, rejected.detail(), least));
    } else {
      least =
          result instanceof CallResult.Failed failed
              ? failed.retryAfter()
              : ((CallResult.Waits) result).retryAfter();
      attempts = attempts.after(result);
    }
    if (attempts.failures() > RETRIES) return giveUp("the repetitions are used up");
    Duration pause = Backoff.ACTION.after(++pauses, node.random().nextDouble());
    context.scheduleOnce(
        atMost(pause.compareTo(least) < 0 ? least : pause), context.getSelf(), new Again());
    return Behaviors.same();
  }

  private static byte[] bytes(Optional<String> body) {
    return body.orElse("").getBytes(UTF_8);
  }

  private Behavior<Command> giveUp(String why) {
    return end(
        call.onFailure(), Outcome.withoutBody(Outcome.Kind.UNKNOWN, 0, attempts.explain(why)));
  }

  private Behavior<Command> end(Message command, Outcome outcome) {
    onEnd.accept(command.with(outcome));
    return Behaviors.stopped();
  }
}
