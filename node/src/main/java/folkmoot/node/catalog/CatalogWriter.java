package folkmoot.node.catalog;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.client.StoreClient;
import folkmoot.node.catalog.CatalogPlanner.Plan;
import folkmoot.node.catalog.CatalogPlanner.Writing;
import folkmoot.node.catalog.CatalogReader.Stored;
import folkmoot.node.time.Clock;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.CatalogWriteRule;
import folkmoot.protocol.catalog.CatalogWriteRule.Kind;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.data.Precondition;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Reads, plans and writes the changes of the catalog for all requests of a node, one at a time, as
 * the {@link CatalogWriteRule} says. A change is planned again at its turn, so equal ones write
 * nothing.
 *
 * <p>Each write is a compare-and-set, since other nodes write, too. The writer is idle, or has
 * exactly one operation at the gateway: a read, a change, or the empty write that follows an
 * unknown outcome. The gateway answers each once, at the latest at its deadline.
 */
final class CatalogWriter {
  sealed interface Command {}

  /**
   * A request needs a write. It gets exactly one {@link Outcome}.
   *
   * @param plan was made for {@code read}, and is used if the change need not wait
   */
  record Submit(Change change, Stored read, Writing plan) implements Command {}

  /** The deadline of a change has passed. It is given up, unless its write is under way. */
  record Expire(Change change) implements Command {}

  private record PlannerIs(CatalogPlanner planner) implements Command {}

  private record Read(CatalogPlanner planner, Answer answer) implements Command {}

  private record Wrote(Change change, boolean isPreparation, Answer answer) implements Command {}

  private record SendEmptyWrite(long untilNanos) implements Command {}

  private record EmptyWriteEnded(long untilNanos, Answer answer) implements Command {}

  /**
   * Describes the change that a request wants to have written.
   *
   * @param keyCounts the idempotency keys of the groups that were asked for a split
   */
  record Change(
      CatalogRequest request,
      Map<String, Integer> keyCounts,
      long deadlineNanos,
      ActorRef<Outcome> replyTo) {
    Kind kind() {
      return kindOf(request);
    }
  }

  /** Says how a change has ended. */
  sealed interface Outcome {}

  /** The catalog of this version was written. After a preparation, the request is planned again. */
  record Written(long version, boolean isPreparation) implements Outcome {}

  /**
   * At its turn, this planner found nothing to write. That does not answer the request, since the
   * writer may have read the catalog before the request came.
   */
  record NothingToWrite(CatalogPlanner planner) implements Outcome {}

  /** The reply says whether the catalog may have been changed. */
  record Failed(CatalogReply reply) implements Outcome {}

  static final CatalogReply EXPIRED =
      new CatalogReply.Unavailable(
          "The catalog was not changed: the timeout passed while other changes were under way");

  static final CatalogReply QUEUE_IS_FULL =
      new CatalogReply.Unavailable(
          "The catalog was not changed: too many changes wait at this node, so try again later");

  /** Nobody writes this key. Every release knows a delete, and a full disk takes it. */
  private static final Operation EMPTY_WRITE =
      new Operation.Delete("nothing", new WriteConcern.Majority());

  /** Before an empty write that has failed is sent again. */
  private static final Duration PAUSE = Duration.ofMillis(100);

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final StoreClient store;
  private final CatalogWriteRule rule;
  private final Clock clock;
  private final ActorRef<Keyspaces.Command> keyspaces;
  private final WaitingChanges waiting;
  private boolean isBusy;
  private boolean hasLostRace;
  private Kind lastKind = Kind.OPERATOR;
  private long lastWrittenVersion;

  private CatalogWriter(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      Keyspaces.Dependencies dependencies,
      ActorRef<Keyspaces.Command> keyspaces) {
    this.context = context;
    context.setLoggerName(CatalogWriter.class);
    this.timers = timers;
    this.store = dependencies.store();
    this.rule = dependencies.writes();
    this.clock = dependencies.clock();
    this.keyspaces = keyspaces;
    this.waiting = new WaitingChanges(rule);
  }

  static Behavior<Command> create(
      Keyspaces.Dependencies dependencies, ActorRef<Keyspaces.Command> keyspaces) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(
            timers -> new CatalogWriter(context, timers, dependencies, keyspaces).serving()));
  }

  static Kind kindOf(CatalogRequest request) {
    if (request instanceof CatalogRequest.RecordRecovery) return Kind.RECOVERY;
    if (request instanceof CatalogRequest.CreateServices) return Kind.SERVICES;
    boolean isStep =
        request instanceof CatalogRequest.Advance
            || request instanceof CatalogRequest.AdvanceSplit
            || request instanceof CatalogRequest.Repair
            || request instanceof CatalogRequest.RaiseLevel
            || request instanceof CatalogRequest.RecordKeys;
    return isStep ? Kind.STEP : Kind.OPERATOR;
  }

  private Behavior<Command> serving() {
    return Behaviors.receiveMessage(command ->
        switch (command) {
          case Submit submit -> onSubmit(submit);
          case Expire expire -> onExpire(expire);
          case PlannerIs plannerIs -> onPlanner(plannerIs);
          case Read read -> onRead(read);
          case Wrote wrote -> onWrote(wrote);
          case SendEmptyWrite due -> sendEmptyWrite(due.untilNanos());
          case EmptyWriteEnded ended -> onEmptyWriteEnded(ended);
        });
  }

  // ---- waiting

  private Behavior<Command> onSubmit(Submit submit) {
    Change change = submit.change();
    if (!isBusy && submit.read().version() >= lastWrittenVersion)
      return write(change, submit.read(), submit.plan());
    if (!waiting.offer(change)) fail(change, QUEUE_IS_FULL);
    return isBusy ? Behaviors.same() : nextTurn();
  }

  private Behavior<Command> onExpire(Expire expire) {
    if (waiting.remove(expire.change())) fail(expire.change(), EXPIRED);
    return Behaviors.same();
  }

  private Behavior<Command> nextTurn() {
    isBusy = !waiting.isEmpty();
    if (isBusy)
      keyspaces.tell(
          new Keyspaces.PlannerNow(context.messageAdapter(CatalogPlanner.class, PlannerIs::new)));
    return Behaviors.same();
  }

  // ---- reading and planning

  private Behavior<Command> onPlanner(PlannerIs told) {
    Optional<Duration> timeout =
        waiting.all().stream().map(this::timeLeft).max(Comparator.naturalOrder());
    if (timeout.isEmpty()) return nextTurn();
    ActorRef<Command> self = context.getSelf();
    new CatalogReader(store)
        .readAnywhere(
            told.planner().membership().nodes(),
            rule.ownReadPatience(hasLostRace),
            timeout.get(),
            answer -> self.tell(new Read(told.planner(), answer)));
    return Behaviors.same();
  }

  private Behavior<Command> onRead(Read read) {
    Optional<Stored> stored = Stored.of(read.answer());
    if (stored.isPresent()) return writeNext(read.planner(), stored.get());
    // After a timeout, only changes that came during the read are left, and they get a new one.
    if (!(read.answer() instanceof Answer.Timeout)) {
      waiting.all().forEach(each -> fail(each, CatalogReader.unavailable("read", read.answer())));
      waiting.clear();
    }
    return nextTurn();
  }

  /** Those that write nothing share one read, and use up no turn. */
  private Behavior<Command> writeNext(CatalogPlanner planner, Stored read) {
    while (!waiting.isEmpty()) {
      Change change = waiting.takeAfter(lastKind);
      if (!hasTimeToWrite(change)) {
        fail(change, EXPIRED);
        continue;
      }
      Plan plan = planner.plan(change.request(), read.catalog(), change.keyCounts());
      if (plan instanceof Writing writing) return write(change, read, writing);
      change.replyTo().tell(new NothingToWrite(planner));
    }
    return nextTurn();
  }

  // ---- writing

  /** The write ends with its request. Otherwise a drop could happen long after its answer. */
  private Behavior<Command> write(Change change, Stored read, Writing plan) {
    Duration timeLeft = timeLeft(change);
    if (timeLeft.isZero()) {
      fail(change, EXPIRED);
      return nextTurn();
    }
    isBusy = true;
    hasLostRace = false;
    lastKind = change.kind();
    Operation replacement =
        new Operation.Conditional(
            read.version() == 0 ? Precondition.absent() : Precondition.at(read.version()),
            new Operation.Put(
                Catalog.KEY, read.replacedBy(plan.next()), new WriteConcern.Majority()));
    ActorRef<Command> self = context.getSelf();
    store.submit(
        Keyspace.SYSTEM,
        replacement,
        RequestOptions.of(timeLeft),
        answer -> self.tell(new Wrote(change, plan instanceof CatalogPlanner.Prepare, answer)));
    return Behaviors.same();
  }

  private Behavior<Command> onWrote(Wrote wrote) {
    Change change = wrote.change();
    ClientReply reply = wrote.answer().clientReply().orElse(null);
    if (reply instanceof ClientReply.Written done) {
      lastWrittenVersion = done.version();
      change.replyTo().tell(new Written(done.version(), wrote.isPreparation()));
    } else if (reply instanceof ClientReply.Undone) {
      hasLostRace = true;
      if (hasTimeToWrite(change)) waiting.putBack(change);
      else fail(change, EXPIRED);
    } else if (isRefusal(wrote.answer())) {
      fail(change, CatalogReader.unavailable("changed", wrote.answer()));
    } else {
      fail(change, new CatalogReply.Unknown("It is not known whether the catalog was changed"));
      return sendEmptyWrite(clock.nanos() + rule.waitAfterUnknownOutcome().toNanos());
    }
    return nextTurn();
  }

  private static boolean isRefusal(Answer answer) {
    return answer instanceof Answer.NoLeader
        || answer instanceof Answer.CannotServe
        || answer instanceof Answer.TooMany
        || answer.clientReply().filter(ClientReply::nothingApplied).isPresent();
  }

  /** When it has been applied, so has all that was in the log before it. */
  private Behavior<Command> sendEmptyWrite(long untilNanos) {
    Duration timeLeft = timeUntil(untilNanos);
    if (timeLeft.isZero()) return nextTurn();
    ActorRef<Command> self = context.getSelf();
    store.submit(
        Keyspace.SYSTEM,
        EMPTY_WRITE,
        RequestOptions.of(timeLeft),
        answer -> self.tell(new EmptyWriteEnded(untilNanos, answer)));
    return Behaviors.same();
  }

  private Behavior<Command> onEmptyWriteEnded(EmptyWriteEnded ended) {
    ClientReply reply = ended.answer().clientReply().orElse(null);
    if (reply instanceof ClientReply.Absent || reply instanceof ClientReply.Written)
      return nextTurn();
    timers.startSingleTimer(new SendEmptyWrite(ended.untilNanos()), PAUSE);
    return Behaviors.same();
  }

  private static void fail(Change change, CatalogReply reply) {
    change.replyTo().tell(new Failed(reply));
  }

  private boolean hasTimeToWrite(Change change) {
    return rule.hasTimeToWrite(timeLeft(change), change.request().timeLeft());
  }

  private Duration timeLeft(Change change) {
    return timeUntil(change.deadlineNanos());
  }

  private Duration timeUntil(long nanos) {
    return Duration.ofNanos(Math.max(0, nanos - clock.nanos()));
  }
}
