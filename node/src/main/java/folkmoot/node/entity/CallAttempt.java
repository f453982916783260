package folkmoot.node.entity;

import folkmoot.entity.ActivityWorker;
import folkmoot.protocol.call.CallRequest;
import folkmoot.protocol.call.CallResult;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.entity.Attachment.Outcome;
import folkmoot.protocol.entity.Call;
import folkmoot.protocol.entity.CallRule;
import folkmoot.protocol.entity.Due;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.EntityLimits;
import folkmoot.protocol.entity.Message;
import folkmoot.protocol.entity.Stored;
import folkmoot.protocol.entity.StoredEntity;
import folkmoot.protocol.saga.Attempts;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Makes one attempt at a call or an activity. It reads the call first, so nothing is sent for one
 * that has ended, during a restore or a pause, or by a node that is cut off.
 */
final class CallAttempt {
  sealed interface Command {}

  /** Gives the attempt up, since its call was cancelled. */
  record Stop() implements Command {}

  private record Read(Optional<List<EntityStore.Value>> values) implements Command {}

  private record Told(CallResult result) implements Command {}

  /** Looks whether the call has ended, or its deadline has passed. */
  record Check() implements Command {}

  private record Begun() implements Command {}

  private record TimedOut(Duration after) implements Command {}

  private record Checked(Optional<List<EntityStore.Value>> values) implements Command {}

  /** Says how an attempt has ended. An {@code alert} says why the target takes no calls. */
  sealed interface Result {
    /** The call is over, and this is the command for its entity. */
    record Answered(Due answer, boolean isFromTarget) implements Result {}

    record Failed(Due stored, Call call, String error, Duration retryAfter, Optional<String> alert)
        implements Result {}

    record NotSent(String waitsFor, Duration pause, Optional<String> alert) implements Result {}

    /** The call is no longer stored. */
    record Gone() implements Result {}
  }

  /**
   * Says what is attempted.
   *
   * @param key of the stored call
   * @param recordKey of the entity that has given the call a name, if that is known already
   * @param earlier attempts of this node
   * @param isRetry true if it must yield to first attempts
   */
  record Task(
      EntityScheduler.Subject subject,
      String key,
      Optional<String> recordKey,
      Attempts earlier,
      boolean isRetry) {}

  static final String PARTITION = "its partition";

  private final EntityNode node;
  private final Task task;
  private final Consumer<Result> then;
  private final ActorRef<Command> self;
  private final TimerScheduler<Command> timers;
  private final CallRule rule;

  /** Both are null until the call is read. */
  private Due due;

  private Call call;

  private Optional<CallRequest> open = Optional.empty();

  private CallAttempt(
      EntityNode node,
      Task task,
      Consumer<Result> then,
      ActorRef<Command> self,
      TimerScheduler<Command> timers) {
    this.node = node;
    this.task = task;
    this.then = then;
    this.self = self;
    this.timers = timers;
    this.rule = node.setup().rules().call();
  }

  static Behavior<Command> create(EntityNode node, Task task, Consumer<Result> then) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(
            timers -> new CallAttempt(node, task, then, context.getSelf(), timers).read()));
  }

  private Behavior<Command> read() {
    List<String> keys =
        new ArrayList<>(List.of(EntityKeys.PAUSED, task.key(), EntityKeys.SUSPENDED));
    task.recordKey().ifPresent(keys::add);
    read(keys, values -> self.tell(new Read(values)));
    return Behaviors.receive(Command.class)
        .onMessage(Read.class, this::onRead)
        .onMessage(Told.class, told -> onResult(told.result()))
        .onMessage(Check.class, check -> open.isEmpty(), early -> Behaviors.same())
        .onMessage(Check.class, check -> left().isZero() ? onDeadline() : checkCall())
        .onMessage(Checked.class, this::onChecked)
        .onMessage(Begun.class, begun -> onBegun())
        .onMessage(TimedOut.class, this::onTimedOut)
        .onMessage(Stop.class, stop -> end(new Result.Gone()))
        .onSignal(PostStop.class, stopped -> onStopped())
        .build();
  }

  /** PBFT cannot read many keys at once. */
  private void read(List<String> keys, Consumer<Optional<List<EntityStore.Value>>> onValues) {
    String group = task.subject().group();
    Consumer<EntityStore.Reply<List<EntityStore.Value>>> onReply =
        reply -> onValues.accept(reply.value().filter(values -> values.size() == keys.size()));
    if (node.hosts().mayLie(group)) node.store().read(group, keys, onReply);
    else node.store().readMany(group, keys, EntityLimits.TURN_BYTES, true, onReply);
  }

  private Behavior<Command> onStopped() {
    open.ifPresent(node.targets()::interrupt);
    return Behaviors.same();
  }

  private Behavior<Command> onRead(Read read) {
    if (read.values().isEmpty())
      return end(new Result.NotSent(PARTITION, EntityNode.PAUSE, Optional.empty()));
    if (EntityKeys.isPaused(read.values().get().get(0).bytes()))
      return end(new Result.NotSent("the end of a restore", EntityNode.POLL, Optional.empty()));
    EntityStore.Value value = read.values().get().get(1);
    ScanRange.Item item = new ScanRange.Item(task.key(), value.version(), value.bytes());
    due = DueQueue.CALLS.decode(task.subject().type(), item).orElse(null);
    if (due == null) return end(new Result.Gone());
    call = Call.of(item);
    if (read.values().get().get(2).version() != 0 && rule.waitsDuringPause())
      return end(new Result.NotSent("the end of a pause", EntityNode.POLL, Optional.empty()));
    if (node.hosts().excludingPin(task.subject().group(), task.subject().type()).isPresent())
      return end(
          new Result.NotSent("a host of the pinned version", EntityNode.POLL, Optional.empty()));
    if (node.targets().needsNewerCode(call)) {
      String code = "version " + call.onFailure().version() + " of its type";
      return end(
          new Result.NotSent(code, EntityNode.POLL, Optional.of(call.target() + " needs " + code)));
    }
    if (left().isZero()) return onDeadline();
    if (call.name().isEmpty()) return send();
    return task.recordKey().isPresent()
        ? onChecked(new Checked(Optional.of(List.of(value, read.values().get().getLast()))))
        : checkCall();
  }

  private Behavior<Command> onChecked(Checked checked) {
    List<EntityStore.Value> values = checked.values().orElse(List.of());
    if (values.isEmpty())
      return open.isPresent()
          ? Behaviors.same()
          : end(new Result.NotSent(PARTITION, EntityNode.PAUSE, Optional.empty()));
    if (values.get(0).version() == 0) return end(new Result.Gone());
    if (call.name().isPresent()
        && rule.isCancelled(
            call,
            Stored.read(() -> StoredEntity.decode(values.get(1).bytes()))
                .orElse(StoredEntity.NONE)))
      return answerUnknown(task.earlier().explain("the entity has cancelled it"));
    if (open.isPresent()) return Behaviors.same();
    return left().isZero() ? onDeadline() : send();
  }

  /** The wait for a thread does not count towards the timeout. */
  private Behavior<Command> onBegun() {
    node.targets()
        .worker(call.participant())
        .flatMap(ActivityWorker::attemptTimeout)
        .ifPresent(timeout -> timers.startSingleTimer(new TimedOut(timeout), timeout));
    return Behaviors.same();
  }

  private Behavior<Command> onTimedOut(TimedOut timeout) {
    String error = "the attempt has taken more than " + timeout.after().toMillis() + " ms";
    return onFailure(
        new CallResult.Failed(CallResult.Cause.ERROR, error, Duration.ZERO), Duration.ZERO);
  }

  private Duration left() {
    return Duration.ofMillis(
        Math.max(0, call.deadlineMillis(due.atMillis()) - node.clock().wallMillis()));
  }

  private Behavior<Command> send() {
    int number = task.earlier().failures() + 1;
    String key = rule.idempotencyKey(call, number);
    EntityId entity = due.message().to();
    CallRequest request =
        new CallRequest(
            call.participant(),
            "POST",
            call.path(),
            call.body(),
            key,
            key,
            CallRule.timeout(call, left(), node.targets().timeout(call.participant())),
            task.isRetry(),
            true,
            Optional.of(
                new CallRequest.Origin(
                    entity.type(),
                    entity.id(),
                    number,
                    call.deadlineMillis(due.atMillis()),
                    call.onFailure().version())),
            call.trace());
    open = Optional.of(request);
    node.targets()
        .call(request, () -> self.tell(new Begun()), result -> self.tell(new Told(result)));
    return call.hasDeadline() ? checkLater() : Behaviors.same();
  }

  /**
   * Another host, or an operator who has told only that host, may have ended the call. Its entity
   * may have cancelled it.
   */
  private Behavior<Command> checkCall() {
    read(
        call.name().isPresent()
            ? List.of(task.key(), EntityKeys.record(due.message().to()))
            : List.of(task.key()),
        values -> self.tell(new Checked(values)));
    return checkLater();
  }

  /** The deadline is a time of the wall clock, which may jump. */
  private Behavior<Command> checkLater() {
    timers.startSingleTimer(new Check(), Collections.min(List.of(left(), EntityNode.POLL)));
    return Behaviors.same();
  }

  private Behavior<Command> onDeadline() {
    return giveUp(task.earlier(), "the deadline has passed");
  }

  private Behavior<Command> onResult(CallResult result) {
    open = Optional.empty();
    return switch (result) {
      case CallResult.Succeeded success ->
          answer(
              Outcome.Kind.SUCCEEDED, success.status(), "", success.answer(), success.whyNotKept());
      case CallResult.Failed failed -> onFailure(failed, failed.retryAfter());
      case CallResult.Waits waits ->
          waits
              .attempt()
              .map(failed -> onFailure(failed, waits.retryAfter()))
              .orElseGet(() -> onPostponed(waits));
      case CallResult.Rejected refusal -> {
        // A conflict may mean that an earlier attempt, perhaps of another host, still runs.
        if (refusal.isConflict())
          yield onFailure(
              new CallResult.Failed(CallResult.Cause.ERROR, refusal.detail(), Duration.ZERO),
              Duration.ZERO);
        if (!call.hasResultCommands()) log("was rejected, and is parked", refusal.detail());
        yield answer(
            Outcome.Kind.REJECTED,
            refusal.status(),
            refusal.detail(),
            refusal.answer(),
            refusal.whyNotKept());
      }
    };
  }

  private Behavior<Command> onPostponed(CallResult.Waits waits) {
    Duration pause = Collections.max(List.of(waits.retryAfter(), EntityNode.PAUSE));
    if (waits.detail().equals(CallResult.Waits.BUSY))
      return end(new Result.NotSent("", pause, Optional.empty()));
    String obstacle = call.activity().isPresent() ? "its activity: " : "its participant: ";
    return end(
        new Result.NotSent(
            obstacle + waits.detail(), pause, Optional.of(call.target() + ": " + waits.detail())));
  }

  private Behavior<Command> onFailure(CallResult.Failed failed, Duration retryAfter) {
    Attempts attempts = task.earlier().after(failed);
    if (left().isZero()) return giveUp(attempts, "the deadline has passed");
    if (!rule.isRetried(call, attempts.failures()))
      return giveUp(attempts, "the repetitions are used up");
    if (attempts.failures() == 1) log("has failed, and will be tried again", failed.detail());
    return end(
        new Result.Failed(
            due,
            call,
            failed.detail(),
            retryAfter,
            failed.cause() == CallResult.Cause.UNAVAILABLE
                ? Optional.of(call.target() + ": " + failed.detail().split(":", 2)[0])
                : Optional.empty()));
  }

  private Behavior<Command> giveUp(Attempts attempts, String why) {
    String reason = attempts.explain(why);
    log("is given up", reason);
    return answerUnknown(reason);
  }

  private Behavior<Command> answerUnknown(String reason) {
    Message command = rule.answer(call, Outcome.withoutBody(Outcome.Kind.UNKNOWN, 0, reason));
    return end(new Result.Answered(due.with(command), false));
  }

  private Behavior<Command> answer(
      Outcome.Kind kind, int status, String reason, Optional<String> body, String whyNotKept) {
    boolean isResult = kind == Outcome.Kind.SUCCEEDED && call.activity().isPresent();
    Outcome outcome =
        new Outcome(
            kind,
            status,
            reason,
            isResult ? Outcome.AS_STORED : whyNotKept,
            body.orElse("").getBytes(StandardCharsets.UTF_8));
    return end(new Result.Answered(due.with(rule.answer(call, outcome)), true));
  }

  private void log(String event, String cause) {
    node.callLog().write(call, event, cause);
  }

  private Behavior<Command> end(Result result) {
    then.accept(result);
    return Behaviors.stopped();
  }
}
