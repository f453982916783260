package folkmoot.node.saga;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.client.StoreClient;
import folkmoot.protocol.call.CallRequest;
import folkmoot.protocol.call.CallResult;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.NodeStatus;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.entity.Trace;
import folkmoot.protocol.saga.Attempts;
import folkmoot.protocol.saga.Saga;
import folkmoot.protocol.saga.SagaRule;
import folkmoot.protocol.saga.SagaStep;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Makes one attempt at the action or the compensation that a saga names.
 *
 * @param catalog is fixed, so that no split or drop comes between the checks of one attempt
 */
record StepAttempt(
    Saga saga,
    List<SagaStep> steps,
    Attempts before,
    Catalog catalog,
    SagaCoordinator.Dependencies dependencies) {
  private static final Transaction NOTHING = new Transaction(List.of(), List.of(), List.of(), 0);

  private static final CallResult NO_EFFECT = new CallResult.Rejected("it has had no effect");

  /** An attempt of this length is never cut short. A transaction is sent again after it. */
  private static final long SHORT_MILLIS = 30_000;

  /** A transaction across partitions that runs out of time is aborted, and has to begin again. */
  private static final long LEAST_MILLIS_ACROSS_PARTITIONS = 5000;

  /** The results of all steps are stored in one value. */
  private static final int MAX_RESULT_BYTES = 256 << 10;

  private SagaStep step() {
    return steps.get(saga.step());
  }

  private Optional<SagaStep.Task> task() {
    return saga.state() == Saga.State.RUNNING
        ? Optional.of(step().action())
        : step().compensation();
  }

  /** Tells whether it finds out how a decisive step has ended, instead of compensating that. */
  boolean seeksOutcome() {
    return saga.state() != Saga.State.RUNNING
        && dependencies.rules().states().isDecisive(saga, step());
  }

  boolean isCall() {
    return step().action() instanceof SagaStep.Call && (task().isPresent() || seeksOutcome());
  }

  /**
   * Says what the step leaves undone, once the saga has passed it on its way back.
   *
   * @param wasRejected true if its action is known to have had no effect
   */
  Optional<String> warning(boolean wasRejected) {
    return step().compensation().isPresent() || wasRejected || wasNeverSent()
        ? Optional.empty()
        : Optional.of(step().name() + " may have run, and has no compensation");
  }

  private boolean wasNeverSent() {
    return step().action() instanceof SagaStep.Call action
        && StepInputs.of(steps).wasNeverSent(action);
  }

  /** Tells the result exactly once, on any thread. */
  void run(Consumer<CallResult> result) {
    Optional<SagaStep.Task> task = task();
    if (seeksOutcome()) {
      seekOutcome(result);
    } else if (task.isPresent() && task.get() instanceof SagaStep.Call call) {
      call(call, result);
    } else if (task.isPresent()) {
      transact((SagaStep.Txn) task.get(), result);
    } else if (step().action() instanceof SagaStep.Txn action && obstacle(action).isEmpty()) {
      // There is nothing to undo, but the action must not arrive after the saga has ended.
      transact(new SagaStep.Txn(action.group(), NOTHING), result);
    } else {
      result.accept(new CallResult.Succeeded());
    }
  }

  /**
   * The marker knows the outcome of a transaction. A call is sent again only if an operator says
   * so, since that may be the first time that it arrives. After a recovery it is never sent, since
   * the steps before it may not have run.
   */
  private void seekOutcome(Consumer<CallResult> outcome) {
    boolean isRecovered = saga.cause().equals(SagaRule.RECOVERED);
    if (step().action() instanceof SagaStep.Txn action) {
      if (catalog.isDropped(groupNow(action)) && !isRecovered) outcome.accept(NO_EFFECT);
      else transact(new SagaStep.Txn(action.group(), NOTHING), outcome);
    } else if (wasNeverSent()) {
      outcome.accept(NO_EFFECT);
    } else if (isRecovered) {
      outcome.accept(unknown(SagaRule.RECOVERED));
    } else if (saga.isRetriedByOperator()) {
      new StepAttempt(saga.asRunning(), steps, before, catalog, dependencies)
          .run(told ->
              outcome.accept(
                  told instanceof CallResult.Rejected rejected && !Attempts.holdsForAll(rejected)
                      ? unknown(rejected.detail())
                      : told));
    } else {
      outcome.accept(before.action().orElse(NO_EFFECT));
    }
  }

  private static CallResult unknown(String why) {
    return new CallResult.Failed(CallResult.Cause.ERROR, why, Duration.ZERO);
  }

  /** A transaction that cannot run says nothing about the outcome of an earlier one. */
  private CallResult refusal(String why) {
    return seeksOutcome() ? unknown(why) : new CallResult.Rejected(why);
  }

  private void call(SagaStep.Call stored, Consumer<CallResult> result) {
    boolean isCompensation = saga.state() != Saga.State.RUNNING;
    boolean keepsAnswer = step().keepsResult() && !isCompensation;
    StepInputs inputs = StepInputs.of(steps);
    if (isCompensation && wasNeverSent()) {
      result.accept(new CallResult.Succeeded());
      return;
    }
    try {
      SagaStep.Call call = inputs.fill(stored, isCompensation);
      dependencies
          .participants()
          .call(
              new CallRequest(
                  call.participant(),
                  call.method(),
                  call.path(),
                  call.body(),
                  dependencies.rules().states().idempotencyKey(saga),
                  saga.stepKey(),
                  timeoutOfCall(),
                  dependencies.rules().states().isRepetition(before),
                  keepsAnswer,
                  Optional.empty(),
                  saga.header().trace().map(Trace::new)),
              told -> result.accept(keepsAnswer ? requireResult(told) : told));
    } catch (StepInputs.Unusable unusable) {
      result.accept(new CallResult.Rejected(unusable.getMessage()));
    }
  }

  /** An action with a long timeout ends soon after the deadline of its saga. */
  private Duration timeoutOfCall() {
    if (saga.state() != Saga.State.RUNNING) return step().timeout();
    long left = saga.header().deadlineMillis() - dependencies.clock().wallMillis();
    return timeoutWithin(Math.max(left, SHORT_MILLIS));
  }

  private Duration timeoutWithin(long millis) {
    return Duration.ofMillis(Math.min(millis, step().timeout().toMillis()));
  }

  /** The body may have been cut off, so the call is repeated. */
  private CallResult requireResult(CallResult told) {
    if (!(told instanceof CallResult.Succeeded success)) return told;
    Optional<String> result = StepInputs.resultOf(success);
    int bytes =
        Stream.concat(result.stream(), steps.stream().flatMap(each -> each.result().stream()))
            .mapToInt(json -> json.getBytes(StandardCharsets.UTF_8).length)
            .sum();
    if (result.isPresent() && bytes <= MAX_RESULT_BYTES) return told;
    String why = success.whyNotKept().isEmpty() ? "it is no JSON" : success.whyNotKept();
    if (result.isPresent())
      why = "all results would have " + bytes + " bytes, and the limit is " + MAX_RESULT_BYTES;
    return new CallResult.Failed(
        CallResult.Cause.ERROR, "the answer cannot be kept: " + why, Duration.ZERO);
  }

  /** Returns the keyspace of a step, unless it was dropped or this node does not know it yet. */
  private Optional<Keyspace> keyspaceOf(SagaStep.Txn txn) {
    return catalog.group(groupNow(txn)).flatMap(group -> catalog.find(Keyspace.nameOf(group.id())));
  }

  private String groupNow(SagaStep.Txn txn) {
    return catalog.heirOf(txn.plainGroup()).orElse(txn.plainGroup());
  }

  private Optional<String> obstacle(SagaStep.Txn txn) {
    if (catalog.isDropped(groupNow(txn)))
      return Optional.of("the keyspace " + Keyspace.nameOf(txn.group()) + " was dropped");
    return dependencies.rules().markers().areKept(saga, dependencies.clock().wallMillis())
        ? Optional.empty()
        : Optional.of("the saga is so old that its keyspace may have forgotten this step");
  }

  private void transact(SagaStep.Txn txn, Consumer<CallResult> result) {
    Optional<String> obstacle = obstacle(txn);
    if (obstacle.isPresent()) {
      result.accept(refusal(obstacle.get()));
      return;
    }
    Optional<Keyspace> keyspace = keyspaceOf(txn);
    Consumer<Answer> then =
        answer -> result.accept(resultOf(txn, answer.clientReply().orElse(null)));
    if (keyspace.isPresent()) send(txn.transaction(), keyspace.get(), then);
    else result.accept(resultOf(txn, null));
  }

  private void send(Transaction transaction, Keyspace keyspace, Consumer<Answer> then) {
    StoreClient store = dependencies.client().store();
    Operation.Transact write =
        new Operation.Transact(
            dependencies.rules().markers().marked(saga, transaction), new WriteConcern.Majority());
    SortedSet<String> ofAction = ((SagaStep.Txn) step().action()).transaction().keys();
    int ofMarker =
        keyspace.partitionOf(
            store.coordinator().splits().ancestors().keyOfMarker(ofAction, transaction.keys()));
    Duration timeout = timeoutWithin(SHORT_MILLIS);
    if (transaction.keys().stream().allMatch(key -> keyspace.partitionOf(key) == ofMarker)) {
      store.submit(keyspace.groups().get(ofMarker).id(), write, RequestOptions.of(timeout), then);
      return;
    }
    Duration usual =
        Duration.ofMillis(Math.max(timeout.toMillis(), LEAST_MILLIS_ACROSS_PARTITIONS));
    // The home is asked, then the others, and then the home again.
    timeout = store.coordinator().roundTrips().forAttempts(usual, 3);
    store
        .coordinator()
        .transact(
            store, keyspace, write, OptionalInt.of(ofMarker), RequestOptions.of(timeout), then);
  }

  private CallResult resultOf(SagaStep.Txn txn, ClientReply reply) {
    return switch (reply) {
      case null -> unanswered(txn);
      case ClientReply.Ran ran when seeksOutcome() ->
          dependencies.rules().markers().hasRun(ran.succeeded(), ran.results())
              ? new CallResult.Succeeded()
              : NO_EFFECT;
      case ClientReply.Ran ran ->
          dependencies.rules().markers().result(saga, ran.succeeded(), ran.results());
      case ClientReply.Undone undone -> refusal(undone.why().name().toLowerCase(Locale.ROOT));
      case ClientReply.Refused refused -> refusal(refused.reason());
      case ClientReply.Found _,
          ClientReply.Page _,
          ClientReply.Absent _,
          ClientReply.Written _,
          ClientReply.Counted _,
          ClientReply.Merged _,
          ClientReply.MergedPage _,
          ClientReply.Inspected _,
          ClientReply.EngineAnswer _,
          ClientReply.EntityAnswer _,
          ClientReply.NotLeader _,
          ClientReply.Unavailable _,
          ClientReply.DiskFull _,
          ClientReply.Unknown _,
          ClientReply.Overloaded _,
          ClientReply.Conflict _,
          ClientReply.SessionLost _,
          ClientReply.SeenLost _,
          NodeStatus _ ->
          unanswered(txn);
    };
  }

  private static CallResult unanswered(SagaStep.Txn txn) {
    return new CallResult.Waits(
        Keyspace.nameOf(txn.group()), "the keyspace does not answer", Duration.ZERO);
  }
}
