package folkmoot.node.entity;

import folkmoot.protocol.call.Backoff;
import folkmoot.protocol.call.CallRequest;
import folkmoot.protocol.call.CallResult;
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
  private final Consumer<Message> onEnd;
  private Attempts attempts = Attempts.NONE;
  private int pauses;

  private CallAttempts(
      ActorContext<Command> context,
      EntityNode node,
      String group,
      Call call,
      Consumer<Message> onEnd) {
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
                  command -> scheduler.tell(new EntityScheduler.Called(due.with(command))));
          context.getSelf().tell(new Again());
          return Behaviors.receive(Command.class)
              .onMessage(Again.class, again -> attempts.check())
              .onMessage(Checked.class, attempts::onChecked)
              .onMessage(Answered.class, answered -> attempts.onResult(answered.result()))
              .build();
        });
  }

  private Behavior<Command> check() {
    ActorRef<Command> self = context.getSelf();
    node.store()
        .read(group, List.of(EntityKeys.PAUSED), reply -> self.tell(new Checked(reply.value())));
    return Behaviors.same();
  }

  /** Nothing is sent during a restore, nor by a node that is cut off. */
  private Behavior<Command> onChecked(Checked checked) {
    if (checked.paused().filter(values -> !EntityKeys.isPaused(values.get(0).bytes())).isPresent())
      return send();
    context.scheduleOnce(EntityNode.POLL, context.getSelf(), new Again());
    return Behaviors.same();
  }

  private Behavior<Command> send() {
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
                TIMEOUT,
                attempts.failures() > 1),
            result -> self.tell(new Answered(result)));
    return Behaviors.same();
  }

  private Behavior<Command> onResult(CallResult result) {
    if (result instanceof CallResult.Succeeded) return end(call.onSuccess());
    Duration least = Duration.ZERO;
    if (result instanceof CallResult.Rejected rejected) {
      // A conflict may mean that an earlier attempt, perhaps of another host, still runs.
      if (!rejected.isConflict()) return end(call.onFailure());
      attempts =
          attempts.after(new CallResult.Failed(CallResult.Cause.ERROR, rejected.detail(), least));
    } else {
      least =
          result instanceof CallResult.Failed failed
              ? failed.retryAfter()
              : ((CallResult.Waits) result).retryAfter();
      attempts = attempts.after(result);
    }
    if (attempts.failures() > RETRIES) return end(call.onFailure());
    Duration pause = Backoff.ACTION.after(++pauses, node.random().nextDouble());
    context.scheduleOnce(
        pause.compareTo(least) < 0 ? least : pause, context.getSelf(), new Again());
    return Behaviors.same();
  }

  private Behavior<Command> end(Message command) {
    onEnd.accept(command);
    return Behaviors.stopped();
  }
}
