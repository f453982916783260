package folkmoot.node.entity;

import folkmoot.protocol.Format;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.entity.CallRule;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.Receipt;
import folkmoot.protocol.entity.Repairs;
import folkmoot.protocol.entity.Stored;
import folkmoot.protocol.saga.Attempts;
import folkmoot.protocol.stream.StreamKeys;
import folkmoot.protocol.token.Point;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/**
 * Starts the attempts that a {@link CallQueue} chooses, and answers operators. It is a part of the
 * scheduler of the calls, and only that may use it.
 */
final class CallSender {
  record Ended(OpenCall call, CallAttempt.Result result) implements EntityScheduler.Command {}

  /** A call is stored again, under a new number. */
  record Postponed(OpenCall replaced) implements EntityScheduler.Command {}

  private final ActorContext<EntityScheduler.Command> context;
  private final EntityNode node;
  private final EntityScheduler.Subject subject;
  private final CallQueue queue;
  private final Deliveries deliveries;
  private final Map<OpenCall, ActorRef<CallAttempt.Command>> attempts = new HashMap<>();
  private boolean isCutOff;

  CallSender(
      ActorContext<EntityScheduler.Command> context,
      EntityNode node,
      EntityScheduler.Subject subject,
      CallQueue queue,
      Deliveries deliveries) {
    this.context = context;
    this.node = node;
    this.subject = subject;
    this.queue = queue;
    this.deliveries = deliveries;
  }

  /** Returns when it should be called again, by the clock of the queue. */
  long beginDue() {
    return deliveries.fitsHeap() ? queue.beginDue(this::begin) : CallLine.NEVER;
  }

  private void begin(OpenCall call) {
    ActorRef<EntityScheduler.Command> scheduler = context.getSelf();
    CallAttempt.Task task =
        new CallAttempt.Task(
            subject,
            StreamKeys.event(EntityKeys.calls(subject.type()), call.number),
            call.recordKey,
            new Attempts(call.failures, call.lastError, false),
            call.line == call.line.lane.retries);
    attempts.put(
        call,
        context.spawnAnonymous(
            CallAttempt.create(node, task, result -> scheduler.tell(new Ended(call, result)))));
  }

  void onEnded(Ended ended) {
    attempts.remove(ended.call());
    isCutOff =
        ended.result() instanceof CallAttempt.Result.NotSent notSent
            && notSent.waitsFor().equals(CallAttempt.PARTITION);
    queue.onEnded(ended.call(), ended.result());
    if (ended.result() instanceof CallAttempt.Result.Failed failed
        && node.has(Format.STORED_RETRIES))
      queue
          .longPause(ended.call(), failed.call().firstStoredMillis(failed.stored().atMillis()))
          .ifPresent(retry ->
              postpone(
                  ended.call(), CallRule.postpone(failed.stored(), failed.call().retried(retry))));
    if (ended.result() instanceof CallAttempt.Result.Answered answered
        && deliveries.begin(answered.answer(), answered.answer().message().encode().length))
      deliveries.add(answered.answer());
  }

  /** If the write fails, the call goes on from the memory of this host. */
  private void postpone(OpenCall call, Transaction replacement) {
    ActorRef<EntityScheduler.Command> scheduler = context.getSelf();
    node.store()
        .write(
            subject.group(),
            node.setup().observer().proposed(subject.group(), List.of(), replacement),
            reply ->
                reply
                    .value()
                    .filter(ClientReply.Ran::succeeded)
                    .ifPresent(_ -> scheduler.tell(new Postponed(call))));
  }

  void onDone(EntityScheduler.Done done) {
    // The next attempt finds out whether the call is gone.
    if (done.isHeld()) node.store().write(subject.group(), CallRule.keep(done.due()), reply -> {});
    queue.onDone(queue.find(StreamKeys.numberOf(done.due().key())).orElseThrow(), done.isHeld());
  }

  void onNameFreed(long tag) {
    queue
        .onNameFreed(tag)
        .map(attempts::get)
        .ifPresent(attempt -> attempt.tell(new CallAttempt.Check()));
  }

  /** Tells whether this node has calls, and can attempt them. */
  boolean isAtWork() {
    return !queue.isEmpty() && !isCutOff;
  }

  /** Tells the monitor and the log why calls cannot be sent. */
  void report() {
    EntityNode.TypeInGroup key = new EntityNode.TypeInGroup(subject.group(), subject.type());
    node.failing()
        .compute(
            key,
            (_, _) ->
                queue.failingActivity().map(name -> name + " of " + subject.type()).orElse(null));
    Optional<String> why = queue.whyUnsent();
    if (why.isEmpty()) node.unsent().remove(key);
    else if (node.unsent().put(key, subject.type() + " (" + why.get() + ")") == null)
      context
          .getLog()
          .warn("calls of {} in {} wait for {}", subject.type(), subject.group(), why.get());
  }

  /** Serves a request that {@link Repairs#aboutCalls} has made. */
  void serve(ClientRequest request) {
    Operation.Ask ask = (Operation.Ask) request.operation();
    List<Repairs.Status> before = new ArrayList<>();
    for (long number : Stored.read(() -> Repairs.numbers(ask)).orElse(List.of())) {
      before.add(queue.status(number));
      if (ask.command().equals(Repairs.RETRY_CALLS)) queue.find(number).ifPresent(queue::hurry);
      if (ask.command().equals(Repairs.STOP_CALLS)) queue.find(number).ifPresent(this::stop);
    }
    request
        .replyTo()
        .tell(
            new ClientReply.EntityAnswer(
                request.requestId(),
                Receipt.REPLIED,
                Repairs.Status.encode(before),
                false,
                Point.NONE,
                node.served(subject.group())));
  }

  private void stop(OpenCall call) {
    if (attempts.containsKey(call)) attempts.get(call).tell(new CallAttempt.Stop());
    else queue.drop(call);
  }

  void close() {
    queue.close();
    EntityNode.TypeInGroup key = new EntityNode.TypeInGroup(subject.group(), subject.type());
    node.unsent().remove(key);
    node.failing().remove(key);
  }
}
