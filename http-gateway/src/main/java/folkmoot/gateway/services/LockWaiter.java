package folkmoot.gateway.services;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.WatchReply;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.data.Transaction;
import folkmoot.protocol.lock.GrantRule;
import folkmoot.protocol.lock.LockRule;
import folkmoot.protocol.lock.QueueRule;
import folkmoot.protocol.watch.Position;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Waits in the queue of a lock for one request, and takes the lock in its turn, as {@link
 * QueueRule} has it. It watches only the waiter before it; the first one watches the lock.
 */
public final class LockWaiter {
  public sealed interface Command {}

  /**
   * Describes the request.
   *
   * @param id names its place in the queue
   * @param once keeps other attempts of the call out of a transaction that takes the lock
   * @param isOwn tells whether the value of the lock comes from an earlier attempt of this request
   * @param patience zero takes the lock only if nobody waits
   * @param mayReturn true if the place is kept for a moment after the patience is over
   * @param isAbandoned tells whether nobody waits for the answer any more
   */
  @SuppressWarnings("ArrayRecordComponent") // Requests are never compared.
  public record Request(
      String name,
      String id,
      byte[] holder,
      long ttlMillis,
      UnaryOperator<Transaction> once,
      Predicate<byte[]> isOwn,
      Duration patience,
      boolean mayReturn,
      BooleanSupplier isAbandoned,
      RequestOptions options) {}

  private record Replied(Answer answer, Consumer<Answer> then) implements Command {}

  private record Woken(ChangeSignal.Changes changes) implements Command {}

  private enum Timer implements Command {
    LOOK,
    RENEW,
    DEADLINE
  }

  private static final Duration LOOK = Duration.ofMillis(200);
  private static final Duration RENEW = Duration.ofMillis(QueueRule.LEASE_MILLIS / 3);
  private static final int MAX_WAITERS = 10_000;

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final ServiceClient client;
  private final QueueRule rule;
  private final Request request;
  private final Consumer<Optional<Answer>> caller;
  private final Optional<String> waiter;
  private long place = Long.MAX_VALUE;
  private long index;

  /** The key whose end it waits for; empty while it reads or writes. */
  private Optional<String> awaited = Optional.empty();

  private Optional<ActorRef<WatchReply>> signal = Optional.empty();

  private boolean isFirst;
  private boolean isBusy;
  private boolean isRenewalDue;
  private boolean isLate;
  private boolean isDone;

  private LockWaiter(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      ServiceClient client,
      QueueRule rule,
      Request request,
      Consumer<Optional<Answer>> caller) {
    this.context = context;
    this.timers = timers;
    this.client = client;
    this.rule = rule;
    this.request = request;
    this.caller = caller;
    this.waiter =
        request.patience().isZero()
            ? Optional.empty()
            : Optional.of(QueueRule.waiters(request.name()) + request.id());
  }

  /**
   * Creates an actor that waits for a lock and takes it.
   *
   * @param index of the log; the waiters up to there are seen
   * @param caller gets the answer to the last attempt, or to a write that has failed; none if the
   *     wait is over
   */
  public static Behavior<Command> create(
      ServiceClient client,
      QueueRule rule,
      Request request,
      long index,
      Consumer<Optional<Answer>> caller) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(
            timers -> new LockWaiter(context, timers, client, rule, request, caller).start(index)));
  }

  private Behavior<Command> start(long seen) {
    index = seen;
    if (waiter.isPresent()) {
      timers.startSingleTimer(Timer.DEADLINE, request.patience());
      timers.startTimerWithFixedDelay(Timer.LOOK, LOOK);
      timers.startTimerWithFixedDelay(Timer.RENEW, RENEW);
      join();
    } else {
      readQueue();
    }
    return Behaviors.receiveMessage(this::onMessage);
  }

  private Behavior<Command> onMessage(Command command) {
    isLate |= command == Timer.DEADLINE;
    isRenewalDue |= command == Timer.RENEW;
    switch (command) {
      case Replied replied -> {
        isBusy = false;
        replied.then().accept(replied.answer());
      }
      case Woken woken when !isBusy && awaited.isPresent() -> onChanges(woken.changes());
      case Woken _, Timer _ -> {}
    }
    if (!isBusy && !isDone && (isLate || request.isAbandoned().getAsBoolean())) leave();
    else if (!isBusy && !isDone && isRenewalDue) join();
    return isDone ? Behaviors.stopped() : Behaviors.same();
  }

  /** Each renewal reads the queue again, so a lost signal costs at most a second. */
  private void join() {
    isRenewalDue = false;
    write(
        rule.join(request.name(), waiter.orElseThrow()),
        answer -> {
          if (answer.clientReply().orElse(null) instanceof ClientReply.Ran ran) {
            boolean keepsPlace = place == ran.results().get(0).version();
            place = ran.results().get(0).version();
            index = ran.seen().index();
            if (keepsPlace && isFirst) readLock();
            else readQueue();
          }
        });
  }

  private void readQueue() {
    isFirst = false;
    ScanRange waiters =
        new ScanRange(QueueRule.waiters(request.name()), Optional.empty(), MAX_WAITERS, 4 << 20);
    read(
        waiters,
        page -> {
          Optional<String> before = rule.predecessor(page.items(), place);
          isFirst = before.isEmpty();
          // The waiter before it has usually taken the lock, and a read costs less than a write.
          if (isFirst && waiter.isPresent()) readLock();
          else if (isFirst) acquire();
          else if (waiter.isEmpty()) end(Optional.empty());
          else await(before.get(), Position.behind(page.index()));
        });
  }

  private void readLock() {
    String lock = LockRule.key(request.name());
    read(
        new ScanRange(lock, Optional.empty(), 1, LockRule.MAX_HOLDER_BYTES),
        page -> {
          if (page.items().stream()
              .anyMatch(item -> item.key().equals(lock) && !request.isOwn().test(item.value())))
            await(lock, Position.behind(page.index()));
          else acquire();
        });
  }

  private void acquire() {
    if (request.isAbandoned().getAsBoolean() && waiter.isPresent()) return;
    write(
        request
            .once()
            .apply(
                rule.acquireInTurn(request.name(), request.holder(), request.ttlMillis(), waiter)),
        answer -> {
          if (!(answer.clientReply().orElse(null) instanceof ClientReply.Ran ran)
              || ran.succeeded()
              || waiter.isEmpty()) {
            end(Optional.of(answer));
          } else if (ran.results().get(0).found()
              && request.isOwn().test(ran.results().get(0).value())) {
            write(
                rule.leave(request.name(), waiter.get(), false), left -> end(Optional.of(answer)));
          } else if (GrantRule.hasEnded(ran.results())) {
            end(Optional.of(answer)); // The next call with the key may wait in this place.
          } else if (!ran.results().get(0).found()) {
            isRenewalDue = true; // The lease has ended.
          } else {
            await(LockRule.key(request.name()), Position.behind(ran.version()));
          }
        });
  }

  private void await(String key, Position after) {
    awaited = Optional.of(key);
    signal =
        Optional.of(
            context.spawnAnonymous(
                ChangeSignal.create(
                    client,
                    key,
                    Optional.of(after),
                    context.messageAdapter(ChangeSignal.Changes.class, Woken::new))));
  }

  private void onChanges(ChangeSignal.Changes changes) {
    String key = awaited.orElseThrow();
    if (changes.through().isEmpty() && isFirst) readLock();
    else if (changes.through().isEmpty()) readQueue();
    else if (changes.events().stream().noneMatch(event -> event.key().equals(key)))
      await(key, changes.through().get());
    else if (isFirst) acquire();
    else readQueue();
  }

  /** The lease ends the place if this write fails. */
  private void leave() {
    if (waiter.isPresent())
      write(
          rule.leave(request.name(), waiter.get(), isLate && request.mayReturn()),
          answer -> end(Optional.empty()));
  }

  private void end(Optional<Answer> answer) {
    isDone = true;
    caller.accept(answer);
  }

  /** After a failure, a waiter reads again with its next renewal. */
  private void read(ScanRange range, Consumer<ClientReply.Page> then) {
    submit(
        new Operation.Scan(range, ReadLevel.EVENTUAL).notBefore(index),
        answer -> {
          if (answer.clientReply().orElse(null) instanceof ClientReply.Page page) then.accept(page);
          else if (waiter.isEmpty()) end(Optional.of(answer));
        });
  }

  private void write(Transaction transaction, Consumer<Answer> then) {
    submit(ServiceClient.write(transaction), then);
  }

  private void submit(Operation operation, Consumer<Answer> then) {
    isBusy = true;
    awaited = Optional.empty();
    signal.ifPresent(context::stop);
    signal = Optional.empty();
    ActorRef<Command> self = context.getSelf();
    client
        .store()
        .submit(
            client.group().id(),
            operation,
            request.options(),
            answer -> self.tell(new Replied(answer, then)));
  }
}
