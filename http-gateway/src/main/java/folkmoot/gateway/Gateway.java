package folkmoot.gateway;

import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Forward;
import folkmoot.protocol.client.IdempotencyKey;
import folkmoot.protocol.client.Mark;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.once.Turn;
import folkmoot.protocol.token.SessionToken;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Sends each client operation to a replica that can answer it, and answers at its deadline at the
 * latest.
 *
 * <p>Each attempt has a number of its own, so a late or repeated answer is not taken for the answer
 * to a later attempt. Writes have a sequence number in the session of this gateway ({@link
 * GatewaySession}), so that a write with an unknown outcome can be repeated and is applied once.
 * Writes that arrive before the session is open wait for it.
 */
public final class Gateway {
  /** What a gateway is told. */
  public sealed interface Command {}

  /**
   * One operation of a client.
   *
   * <p>For {@link ReadLevel#READ_YOUR_WRITES}, of a client whose token says nothing of this group,
   * the gateway puts in the highest version there that it has passed on as written and committed.
   *
   * @param group id of the group that has the data
   * @param defaultConcern the client named no write concern
   * @param mayForward another node may be asked
   * @param key by which a client's repetition of a write is known
   * @param seen what the client has seen, as its token says
   * @param trace the id of the client's request, for log lines; empty for a request of the node
   *     itself
   * @param first which node is asked first, of a read; this one if it is empty, or if no other may
   *     be asked
   * @param answer is told exactly once, at the latest one tick after {@code timeout}, on the
   *     gateway's thread
   */
  public record Submit(
      String group,
      Operation operation,
      boolean defaultConcern,
      boolean mayForward,
      Duration timeout,
      Optional<IdempotencyKey> key,
      SessionToken seen,
      String trace,
      Optional<String> first,
      Consumer<Answer> answer)
      implements Command {}

  /**
   * One read of what this very node has: nobody else is asked, however long it is silent.
   *
   * @param answer as of {@link Submit}
   */
  public record SubmitAt(
      String group, String nodeId, Operation read, Duration timeout, Consumer<Answer> answer)
      implements Command {}

  /** This node leads a group now, or has heard from who does. */
  public record LeaderIs(String group, String nodeId) implements Command {}

  /** The replica of a group at this node knows no leader any more. */
  public record LeaderUnknown(String group) implements Command {}

  /** The process of another node has ended. */
  public record PeerDown(String nodeId) implements Command {}

  /** This group is no more. */
  public record GroupIsGone(String group) implements Command {}

  /**
   * Asks for the statistics since the last time. The gateway keeps none until it is first asked.
   */
  public record TakeSample(ActorRef<GatewaySample> replyTo) implements Command {}

  /** Clients of another node were told of these indices, by group id. */
  public record AcknowledgedElsewhere(SortedMap<String, Long> indices) implements Command {}

  /** Runs a short task, when the replies that were sent before it have been passed on. */
  public record Run(Runnable task) implements Command {}

  private record Replied(ClientReply reply) implements Command {}

  private enum Tick implements Command {
    TICK
  }

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final GatewaySettings settings;
  private final RetryPolicy policy;
  private final Consumer<ClientRequest> engine;
  private final ActorRef<Forward> forwarder;
  private final LongSupplier nanoClock;
  private final LongSupplier numbers;
  private final GatewayMeters meters;
  private final ActorRef<ClientReply> replies;
  private final Map<Long, PendingRequest> flights = new LinkedHashMap<>();
  private final SortedMap<String, GroupState> groups = new TreeMap<>();

  /** Writes that wait for a session or for room for their results, over all groups. */
  private int waiting;

  /** Commands of entities that are under way. */
  private int asks;

  private Optional<OperationStats> stats = Optional.empty();

  private Gateway(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      GatewaySettings settings,
      Dependencies dependencies,
      LongSupplier nanoClock,
      LongSupplier numbers,
      Meters meters) {
    this.context = context;
    this.timers = timers;
    this.settings = settings;
    this.policy = new RetryPolicy(settings.self().nodeId(), settings.waits());
    this.engine = dependencies.engine();
    this.forwarder = dependencies.forwarder();
    this.nanoClock = nanoClock;
    this.numbers = numbers;
    this.meters = new GatewayMeters(meters);
    this.replies = context.messageAdapter(ClientReply.class, Replied::new);
  }

  /**
   * Whom a gateway asks.
   *
   * @param engine of this node: hands the request to whoever answers it, and does no more
   * @param forwarder of this node: carries a request to another node's engine
   */
  public record Dependencies(Consumer<ClientRequest> engine, ActorRef<Forward> forwarder) {}

  /**
   * A gateway.
   *
   * @param nanoClock monotonic nanoseconds, such as {@link System#nanoTime}
   * @param numbers gives a number per attempt, never one twice in the life of the process
   */
  public static Behavior<Command> create(
      GatewaySettings settings,
      Dependencies dependencies,
      LongSupplier nanoClock,
      LongSupplier numbers,
      Meters meters) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers ->
                    new Gateway(context, timers, settings, dependencies, nanoClock, numbers, meters)
                        .serving()));
  }

  private Behavior<Command> serving() {
    return Behaviors.receive(Command.class)
        .onMessage(Submit.class, this::onSubmit)
        .onMessage(SubmitAt.class, this::onSubmitAt)
        .onMessage(Replied.class, this::onReplied)
        .onMessage(Run.class, Gateway::onRun)
        .onMessage(LeaderIs.class, this::onLeader)
        .onMessage(LeaderUnknown.class, this::onLeaderUnknown)
        .onMessage(PeerDown.class, this::onPeerDown)
        .onMessage(GroupIsGone.class, this::onGone)
        .onMessage(Tick.class, this::onTick)
        .onMessage(TakeSample.class, this::onTakeSample)
        .onMessage(AcknowledgedElsewhere.class, this::onAcknowledgedElsewhere)
        .onSignal(PostStop.class, this::onStop)
        .build();
  }

  private static Behavior<Command> onRun(Run run) {
    run.task().run();
    return Behaviors.same();
  }

  private Behavior<Command> onSubmit(Submit submit) {
    long now = nanoClock.getAsLong();
    GroupState group = group(submit.group());
    Consumer<Answer> answer =
        stats.isPresent() ? stats.get().observe(submit, group.order(), now) : submit.answer();
    boolean isAsk = submit.operation() instanceof Operation.Ask;
    if (flights.size() + waiting >= settings.limits().maxInFlight()
        || (isAsk && asks >= settings.limits().maxAsks())) {
      finish(answer, tooMany());
      return Behaviors.same();
    }
    if (isAsk) {
      asks++;
      answer = answer.andThen(ended -> asks--);
    }
    RequestState state =
        RequestState.begin(
            group.grounded(submit.operation(), submit.seen()),
            submit.defaultConcern(),
            submit.mayForward(),
            now + submit.timeout().toNanos());
    PendingRequest.Client client =
        new PendingRequest.Client(group, submit.key(), submit.seen(), submit.trace(), answer);
    if (ReadingTransactions.resultBytes(submit.operation()) > 0) {
      waiting++;
      group.readers().add(new PendingRequest(state, client, Optional.empty()));
      startReaders(group, now);
    } else if (state.isWrite() || submit.first().isEmpty()) enter(state, client, now);
    else take(policy.beginAt(state, submit.first().get(), now), client, now);
    return Behaviors.same();
  }

  private void startReaders(GroupState group, long now) {
    for (var next = group.readers().next(); next.isPresent(); next = group.readers().next()) {
      waiting--;
      enter(next.get().journey(), next.get().client(), now);
    }
  }

  private void refuseReaders(GroupState group, Predicate<PendingRequest> which, Answer answer) {
    for (PendingRequest refused : group.readers().remove(which)) {
      waiting--;
      finish(refused.client().answer(), answer);
    }
  }

  private Answer tooMany() {
    return new Answer.TooMany(settings.limits().maxInFlight());
  }

  private Behavior<Command> onSubmitAt(SubmitAt submit) {
    if (flights.size() + waiting >= settings.limits().maxInFlight()) {
      finish(submit.answer(), tooMany());
      return Behaviors.same();
    }
    long now = nanoClock.getAsLong();
    long deadline = now + submit.timeout().toNanos();
    // Sent once, and looked at again only at its deadline.
    RequestState state = RequestState.begin(submit.read(), false, false, deadline).sent(deadline);
    PendingRequest.Client client =
        new PendingRequest.Client(group(submit.group()), submit.answer());
    boolean here = submit.nodeId().equals(settings.self().nodeId());
    ask(state, client, here ? Optional.empty() : Optional.of(submit.nodeId()), now);
    return Behaviors.same();
  }

  private Behavior<Command> onTakeSample(TakeSample take) {
    if (stats.isEmpty()) stats = Optional.of(new OperationStats(nanoClock));
    take.replyTo().tell(stats.get().take());
    return Behaviors.same();
  }

  private Behavior<Command> onAcknowledgedElsewhere(AcknowledgedElsewhere told) {
    told.indices().forEach((id, index) -> group(id).order().raise(index));
    return Behaviors.same();
  }

  private GroupState group(String id) {
    GroupState known = groups.get(id);
    if (known == null) {
      known = new GroupState(id, new GatewaySession(settings.limits().maxInFlight()));
      groups.put(id, known);
    }
    return known;
  }

  // ---- sessions

  /** Sets out, with a place in the session if it may be asked again, elsewhere. */
  private void enter(RequestState state, PendingRequest.Client client, long now) {
    GroupState group = client.group();
    if (!isLogged(state) || !state.mayForward() || isProvisional(state, client)) {
      take(policy.begin(state, group.leader(), now), client, now);
    } else if (group.session().isOpen()) {
      RequestState placed = state.at(Optional.of(group.session().next()));
      take(policy.begin(placed, group.leader(), now), client, now);
    } else {
      waiting++;
      group.await(new PendingRequest(state, client, Optional.empty()));
      wakeLater();
      openSession(group, now);
    }
  }

  /** What merges goes through no log, so nobody there knows of sessions. */
  private static boolean isLogged(RequestState state) {
    return state.operation() instanceof Operation.Write;
  }

  /**
   * True if it may be answered before the log has decided it. It has no place in the session, so
   * there is no second attempt: what the first one came to is not remembered in time.
   */
  private static boolean isProvisional(RequestState state, PendingRequest.Client client) {
    Operation operation = state.operation();
    boolean sets =
        operation instanceof Operation.Put
            || operation instanceof Operation.PutFor
            || operation instanceof Operation.PutAll;
    return sets
        && client.key().isEmpty()
        && ((Operation.Write) operation).concern().mayBeProvisional();
  }

  private void openSession(GroupState group, long now) {
    if (!group.begins()) return;
    RequestState state =
        RequestState.begin(
            new Operation.OpenSession(new WriteConcern.Majority()),
            false,
            true,
            now + settings.waits().maxTimeout().toNanos());
    Consumer<Answer> opened = answer -> onSession(group, answer);
    PendingRequest.Client nobody = new PendingRequest.Client(group, opened);
    take(policy.begin(state, group.leader(), now), nobody, now);
  }

  /** What keeps a session from being opened keeps the writes from being done, mostly. */
  private void onSession(GroupState group, Answer answer) {
    List<PendingRequest> due = group.ends();
    waiting -= due.size();
    long now = nanoClock.getAsLong();
    ClientReply reply = answer instanceof Answer.Replied replied ? replied.reply() : null;
    boolean nobodyCan =
        reply instanceof ClientReply.Overloaded
            || answer instanceof Answer.NoLeader
            || answer instanceof Answer.CannotServe;
    if (reply instanceof ClientReply.Written opened) group.session().opened(opened.version());
    for (PendingRequest pending : due) {
      if (group.session().isOpen()) enter(pending.journey(), pending.client(), now);
      else if (nobodyCan) finish(pending.client().answer(), answer);
      else take(policy.begin(pending.journey(), group.leader(), now), pending.client(), now);
    }
  }

  // ---- on the way

  private Behavior<Command> onReplied(Replied replied) {
    ClientReply reply = replied.reply();
    PendingRequest pending = flights.get(reply.requestId());
    if (pending == null || !pending.journey().asked()) {
      context.getLog().debug("an answer to nothing that is awaited: {}", reply);
      return Behaviors.same();
    }
    flights.remove(reply.requestId());
    pending.client().group().told(reply);
    if (pending.journey().isWrite())
      pending.askedNode().ifPresent(node -> pending.client().group().answered(node, reply));
    long now = nanoClock.getAsLong();
    if (reply instanceof ClientReply.Ran ran)
      pending
          .journey()
          .place()
          .ifPresent(place -> pending.client().group().session().remembers(place, ran.results()));
    take(policy.onReply(pending.journey(), reply, now), pending.journey(), pending.client(), now);
    startReaders(pending.client().group(), now);
    return Behaviors.same();
  }

  private Behavior<Command> onLeaderUnknown(LeaderUnknown unknown) {
    group(unknown.group()).leaderIs(Optional.empty());
    return Behaviors.same();
  }

  /** What was sent to the node is asked for again at once, if that does no harm. */
  private Behavior<Command> onPeerDown(PeerDown down) {
    long now = nanoClock.getAsLong();
    groups.values().forEach(group -> group.doesNotLead(down.nodeId()));
    for (long number : List.copyOf(flights.keySet())) {
      PendingRequest pending = flights.get(number);
      boolean waits = pending.askedNode().filter(down.nodeId()::equals).isPresent();
      if (waits && pending.journey().mayForward() && pending.journey().isRepeatable())
        again(number, now);
    }
    return Behaviors.same();
  }

  private void again(long number, long now) {
    PendingRequest pending = flights.remove(number);
    pending.askedNode().ifPresent(pending.client().group()::doesNotLead);
    NextAction action =
        policy.leave(pending.journey(), pending.askedNode(), state -> policy.onDue(state, now));
    take(action, pending.journey(), pending.client(), now);
  }

  private Behavior<Command> onLeader(LeaderIs leader) {
    long now = nanoClock.getAsLong();
    group(leader.group()).leaderIs(Optional.of(leader.nodeId()));
    for (long number : List.copyOf(flights.keySet())) {
      PendingRequest pending = flights.get(number);
      if (!pending.client().group().id().equals(leader.group()) || !isMoved(pending, leader))
        continue;
      flights.remove(number);
      NextAction action =
          policy.leave(
              pending.journey(),
              pending.askedNode(),
              state -> policy.onLeader(state, leader.nodeId(), now));
      take(action, pending.journey(), pending.client(), now);
    }
    return Behaviors.same();
  }

  /** What pauses need not any longer; what was sent to another may have been sent to the dead. */
  private static boolean isMoved(PendingRequest pending, LeaderIs leader) {
    RequestState state = pending.journey();
    if (!state.mayForward()) return false;
    if (!state.asked()) return true;
    boolean elsewhere =
        pending.askedNode().filter(node -> !node.equals(leader.nodeId())).isPresent();
    return elsewhere && state.isRepeatable();
  }

  /** What waits sets out without a session, and is told by the engine what has become of it. */
  private Behavior<Command> onGone(GroupIsGone gone) {
    GroupState group = groups.remove(gone.group());
    if (group == null) return Behaviors.same();
    refuseReaders(group, any -> true, tooMany());
    long now = nanoClock.getAsLong();
    List<PendingRequest> due = group.ends();
    waiting -= due.size();
    for (PendingRequest pending : due)
      take(policy.begin(pending.journey(), Optional.empty(), now), pending.client(), now);
    return Behaviors.same();
  }

  private Behavior<Command> onTick(Tick tick) {
    long now = nanoClock.getAsLong();
    List<Long> due = new ArrayList<>();
    flights.forEach(
        (number, pending) -> {
          if (now - pending.journey().due() >= 0 && !isQueuedHere(pending, now)) due.add(number);
        });
    for (long number : due) again(number, now);
    if (waiting > 0) endOverdueWaits(now);
    meters.inFlight(flights.size() + waiting);
    wakeLater();
    return Behaviors.same();
  }

  /** A read at a leader on this node is late, but not lost. A second one would queue behind it. */
  private boolean isQueuedHere(PendingRequest pending, long now) {
    RequestState state = pending.journey();
    return state.asked()
        && !state.isWrite()
        && pending.askedNode().isEmpty()
        && now - state.deadline() < 0
        && pending.client().group().leader().filter(settings.self().nodeId()::equals).isPresent();
  }

  private void endOverdueWaits(long now) {
    for (GroupState group : List.copyOf(groups.values())) {
      refuseReaders(group, reader -> now - reader.journey().deadline() >= 0, tooMany());
      startReaders(group, now);
      List<PendingRequest> late = group.overdue(now);
      waiting -= late.size();
      for (PendingRequest pending : late)
        take(policy.onDue(pending.journey(), now), pending.client(), now);
    }
  }

  /** Takes {@code step} after {@code before}, whose place is left if that is the end. */
  private void take(
      NextAction action, RequestState before, PendingRequest.Client client, long now) {
    GatewaySession session = client.group().session();
    boolean ends = action instanceof NextAction.Finish || action instanceof NextAction.NewSession;
    if (ends) before.place().ifPresent(session::left);
    if (action instanceof NextAction.NewSession) before.place().ifPresent(session::lost);
    take(action, client, now);
  }

  /** Takes {@code step}; whatever stays under way gets a number that was never used. */
  private void take(NextAction action, PendingRequest.Client client, long now) {
    if (action instanceof NextAction.Finish finish) {
      finish(client.answer(), finish.answer());
    } else if (action instanceof NextAction.SendLocal ask) {
      ask(ask.journey(), client, Optional.empty(), now);
    } else if (action instanceof NextAction.SendRemote ask) {
      ask(ask.journey(), client, Optional.of(ask.nodeId()), now);
    } else if (action instanceof NextAction.Backoff backoff) {
      meters.paused();
      keep(backoff.journey(), client, Optional.empty());
    } else if (action instanceof NextAction.NewSession newSession) {
      RequestState.Request again = newSession.journey().request();
      enter(
          RequestState.begin(
              again.operation(), again.defaultConcern(), again.mayForward(), again.deadline()),
          client,
          now);
    }
  }

  private void ask(
      RequestState state, PendingRequest.Client client, Optional<String> node, long now) {
    Optional<Turn> turn = state.place().flatMap(client.group().session()::turn);
    if (state.place().isPresent() && turn.isEmpty()) {
      NextAction end =
          state.uncertain()
              ? new NextAction.Finish(new Answer.Timeout())
              : new NextAction.NewSession(state);
      take(end, state, client, now);
      return;
    }
    long number = keep(state, client, node);
    ClientRequest request =
        new ClientRequest(
            settings.self().nodeId(),
            number,
            client.trace(),
            new Mark(turn, client.key(), client.seen()),
            client.group().id(),
            state.operation(),
            Duration.ofNanos(Math.max(0, state.deadline() - now)),
            replies);
    if (node.isEmpty()) engine.accept(request);
    else forwarder.tell(new Forward(node.get(), request));
  }

  private void finish(Consumer<Answer> waits, Answer answer) {
    meters.ended(answer);
    waits.accept(answer);
  }

  private long keep(RequestState state, PendingRequest.Client client, Optional<String> askedNode) {
    long number = numbers.getAsLong();
    flights.put(number, new PendingRequest(state, client, askedNode));
    wakeLater();
    return number;
  }

  /** One timer looks after all that is under way, however much it is; none while nothing is. */
  private void wakeLater() {
    boolean idle = flights.isEmpty() && waiting == 0;
    if (!idle && !timers.isTimerActive(Tick.TICK))
      timers.startSingleTimer(Tick.TICK, Tick.TICK, settings.waits().tick());
  }

  /** Nobody will hear the answers any more: a write that is out may yet be applied. */
  private Behavior<Command> onStop(PostStop stop) {
    groups.values().forEach(group -> refuseReaders(group, any -> true, new Answer.Stopped()));
    List<PendingRequest> all = new ArrayList<>();
    groups.values().forEach(group -> all.addAll(group.ends()));
    all.addAll(flights.values());
    flights.clear();
    waiting = 0;
    for (PendingRequest pending : all) {
      boolean out = pending.journey().mayBeApplied();
      finish(pending.client().answer(), out ? new Answer.Timeout() : new Answer.Stopped());
    }
    return Behaviors.same();
  }
}
