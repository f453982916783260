package folkmoot.node.saga;

import folkmoot.gateway.services.ServiceClient;
import folkmoot.protocol.call.Backoff;
import folkmoot.protocol.call.CallResult;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.lock.LockRule;
import folkmoot.protocol.saga.Attempts;
import folkmoot.protocol.saga.Saga;
import folkmoot.protocol.saga.SagaCodec;
import folkmoot.protocol.saga.SagaStep;
import folkmoot.protocol.saga.SagaStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Executes one saga until it ends or has to wait. It reads the record, makes one attempt at the
 * step that the record names, and writes the next record if nobody else has changed it.
 */
final class SagaExecution {
  sealed interface Command {}

  private record Replied(Optional<ClientReply> reply) implements Command {}

  private record Attempted(CallResult result) implements Command {}

  /**
   * What earlier executions have left.
   *
   * @param idleRuns how many of them in a row have got no further
   * @param saga as the last of them has seen it
   * @param attempts at the step of that saga
   */
  record Past(int idleRuns, Saga saga, Attempts attempts) {}

  /** While a participant or a keyspace cannot be asked. */
  private static final Backoff WAITING = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(5));

  private final ActorContext<Command> context;
  private final String id;
  private final Past past;
  private final SagaCoordinator.Dependencies dependencies;
  private final ActorRef<SagaScheduler.Command> scheduler;
  private List<SagaStep> steps;
  private Saga saga;
  private long version;
  private long readIndex;
  private Attempts attempts;

  /** The step whose action this execution has seen rejected; -1 for none. */
  private int rejectedStep = -1;

  private SagaExecution(
      ActorContext<Command> context,
      String id,
      Past past,
      SagaCoordinator.Dependencies dependencies,
      ActorRef<SagaScheduler.Command> scheduler) {
    this.context = context;
    this.id = id;
    this.past = past;
    this.saga = past.saga();
    this.attempts = past.attempts();
    this.dependencies = dependencies;
    this.scheduler = scheduler;
  }

  static Behavior<Command> create(
      String id,
      Past past,
      SagaCoordinator.Dependencies dependencies,
      ActorRef<SagaScheduler.Command> scheduler) {
    return Behaviors.setup(
        context -> new SagaExecution(context, id, past, dependencies, scheduler).readRecord());
  }

  private Behavior<Command> readRecord() {
    return ask(new Operation.Read(SagaStore.SAGAS + id, ReadLevel.STRONG, 0), this::onRecord);
  }

  private Behavior<Command> onRecord(ClientReply reply) {
    if (reply instanceof ClientReply.Absent) return pause(Optional.empty());
    if (!(reply instanceof ClientReply.Found found)) return tryLater();
    // The next coordinator must be able to tell which calls this one may have sent.
    if (!found.served().nodeId().equals(dependencies.client().store().self())
        || found.served().role() != Role.LEADER) return tryLater();
    Saga stored = SagaCodec.saga(found.value());
    attempts =
        stored.step() == saga.step() ? attempts.across(saga, stored) : Attempts.inherited(stored);
    saga = stored;
    version = found.version();
    readIndex = found.given().at().index();
    return ask(
        new Operation.Read(SagaStore.STEPS + id, ReadLevel.EVENTUAL, readIndex), this::onSteps);
  }

  private Behavior<Command> onSteps(ClientReply reply) {
    if (!(reply instanceof ClientReply.Found found)) return tryLater();
    steps = SagaCodec.steps(found.value());
    return ask(
        new Operation.Read(LockRule.GENERATION, ReadLevel.EVENTUAL, readIndex), this::onGeneration);
  }

  private Behavior<Command> onGeneration(ClientReply reply) {
    if (reply instanceof ClientReply.Absent) return attempt();
    if (!(reply instanceof ClientReply.Found recovery)) return tryLater();
    boolean mayBeOutdated = saga.state() == Saga.State.RUNNING && version < recovery.version();
    return mayBeOutdated
        ? write(dependencies.rules().states().afterRecovery(saga), this::attempt)
        : attempt();
  }

  private Behavior<Command> attempt() {
    if (!saga.state().isActive()) return pause(Optional.empty());
    if (millisLeft() <= 0)
      return write(
          dependencies.rules().states().abort(saga, attempts.explain("the deadline has passed")),
          this::attempt);
    return run(nextAttempt());
  }

  private StepAttempt nextAttempt() {
    Catalog catalog = dependencies.client().keyspaces().catalog().orElseThrow();
    return new StepAttempt(saga, steps, attempts, catalog, dependencies);
  }

  private Behavior<Command> run(StepAttempt attempt) {
    ActorRef<Command> self = context.getSelf();
    if (attempt.isCall()) scheduler.tell(new SagaScheduler.Calling(id, true));
    attempt.run(result -> self.tell(new Attempted(result)));
    return Behaviors.receive(Command.class)
        .onMessage(Attempted.class, told -> onResult(told.result()))
        .build();
  }

  /** Compensations have no deadline. */
  private long millisLeft() {
    return saga.state() == Saga.State.RUNNING
        ? saga.header().deadlineMillis() - dependencies.clock().wallMillis()
        : Long.MAX_VALUE;
  }

  private Behavior<Command> onResult(CallResult told) {
    scheduler.tell(new SagaScheduler.Calling(id, false));
    SagaStep step = steps.get(saga.step());
    CallResult result = dependencies.rules().states().interpret(saga, step, attempts, told);
    Saga next = dependencies.rules().states().after(saga, step, attempts, result);
    boolean isAction = saga.state() == Saga.State.RUNNING || nextAttempt().seeksOutcome();
    attempts = attempts.after(told);
    if (result instanceof CallResult.Rejected && saga.state() == Saga.State.RUNNING)
      rejectedStep = saga.step();
    return switch (result) {
      case CallResult.Succeeded _ when !isAction ->
          nextAttempt()
              .warning(rejectedStep == saga.step())
              .map(warning -> warn(next, warning))
              .orElseGet(() -> write(next, this::attempt));
      case CallResult.Succeeded success when step.keepsResult() -> {
        // If this write fails, the steps are read again with the record.
        steps = new ArrayList<>(steps);
        steps.set(saga.step(), step.withResult(StepInputs.resultOf(success).orElseThrow()));
        yield write(dependencies.rules().store().update(next, version, steps), next, this::attempt);
      }
      case CallResult.Succeeded _,
          CallResult.Rejected _,
          CallResult.Failed _,
          CallResult.Waits _ -> {
        if (next.state() != saga.state() || next.step() != saga.step())
          yield write(next, this::attempt);
        yield next.equals(saga) ? waitAfter(result) : write(next, () -> waitAfter(result));
      }
    };
  }

  private Behavior<Command> warn(Saga next, String warning) {
    context
        .getLog()
        .warn(
            "saga {} is not wholly undone: {}",
            id,
            warning.replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]", " "));
    return write(next.withWarning(warning), this::attempt);
  }

  private Behavior<Command> waitAfter(CallResult result) {
    double jitter = dependencies.random().nextDouble();
    Backoff backoff = saga.state() == Saga.State.RUNNING ? Backoff.ACTION : Backoff.COMPENSATION;
    long millis =
        result instanceof CallResult.Failed failed
            ? Math.max(
                failed.retryAfter().toMillis(), backoff.after(saga.failures(), jitter).toMillis())
            : ((CallResult.Waits) result)
                .retryAfter()
                .plus(WAITING.after(past.idleRuns() + 1, jitter))
                .toMillis();
    return pause(Optional.of(Duration.ofMillis(Math.max(1, Math.min(millis, millisLeft())))));
  }

  private Behavior<Command> write(Saga next, Supplier<Behavior<Command>> then) {
    return write(dependencies.rules().store().update(next, version), next, then);
  }

  private Behavior<Command> write(Transaction update, Saga next, Supplier<Behavior<Command>> then) {
    return ask(
        ServiceClient.write(update),
        reply -> {
          if (!(reply instanceof ClientReply.Ran ran)) return tryLater();
          if (!ran.succeeded()) return readRecord();
          attempts = attempts.across(saga, next);
          saga = next;
          version = ran.version();
          dependencies.meters().entered(next.state());
          if (next.state() == Saga.State.STUCK)
            context.getLog().warn("saga {} is stuck at its step {}", id, next.step());
          return then.get();
        });
  }

  private Behavior<Command> ask(
      Operation operation, Function<ClientReply, Behavior<Command>> then) {
    ActorRef<Command> self = context.getSelf();
    dependencies.client().submit(operation, reply -> self.tell(new Replied(reply)));
    return Behaviors.receive(Command.class)
        .onMessage(Replied.class, told -> told.reply().map(then).orElseGet(this::tryLater))
        .build();
  }

  private Behavior<Command> tryLater() {
    return pause(
        Optional.of(WAITING.after(past.idleRuns() + 1, dependencies.random().nextDouble())));
  }

  private Behavior<Command> pause(Optional<Duration> delay) {
    scheduler.tell(new SagaScheduler.Paused(id, version, saga, attempts, delay));
    return Behaviors.stopped();
  }
}
