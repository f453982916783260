package folkmoot.gateway;

import folkmoot.gateway.Gateway.AcknowledgedElsewhere;
import folkmoot.gateway.Gateway.Command;
import folkmoot.gateway.Gateway.GroupIsGone;
import folkmoot.gateway.Gateway.LeaderIs;
import folkmoot.gateway.Gateway.LeaderUnknown;
import folkmoot.gateway.Gateway.PeerDown;
import folkmoot.gateway.Gateway.Replied;
import folkmoot.gateway.Gateway.Run;
import folkmoot.gateway.Gateway.Submit;
import folkmoot.gateway.Gateway.SubmitAt;
import folkmoot.gateway.Gateway.TakeSample;
import folkmoot.gateway.Gateway.Tick;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.hold.HoldRule;
import folkmoot.protocol.metrics.Meters;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Takes the messages of a {@link Gateway}: it admits operations, keeps what is known of each group,
 * and runs the one timer.
 */
final class GatewayActor implements Flights.Owner {
  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final GatewaySettings settings;
  private final AttemptAges ages;
  private final HoldRule holds;
  private final LongSupplier nanoClock;
  private final GatewayMeters meters;
  private final ActorRef<ClientReply> replies;
  private final Flights flights;
  private final WaitingWrites waiting;
  private final SortedMap<String, GroupState> groups = new TreeMap<>();

  /** Commands of entities that are under way. */
  private int asks;

  private Optional<OperationStats> stats = Optional.empty();

  GatewayActor(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      GatewaySettings settings,
      Gateway.Dependencies dependencies,
      LongSupplier nanoClock,
      LongSupplier numbers,
      Meters meters) {
    this.context = context;
    context.setLoggerName(GatewayActor.class);
    this.timers = timers;
    this.settings = settings;
    this.ages = dependencies.ages();
    this.holds = dependencies.holds().hold();
    this.nanoClock = nanoClock;
    this.meters = new GatewayMeters(meters);
    this.replies = context.messageAdapter(ClientReply.class, Replied::new);
    this.flights = new Flights(settings, dependencies, numbers, this.meters, this);
    this.waiting =
        new WaitingWrites(
            settings, new ResultRoom(dependencies.heap()), flights, nanoClock, this::wakeLater);
  }

  Behavior<Command> serving() {
    return Behaviors.receive(Command.class)
        .onAnyMessage(command ->
            switch (command) {
              case Submit submit -> onSubmit(submit);
              case SubmitAt submitAt -> onSubmitAt(submitAt);
              case Replied replied -> onReplied(replied);
              case Run run -> onRun(run);
              case Gateway.RunLater later -> onRunLater(later);
              case LeaderIs leaderIs -> onLeader(leaderIs);
              case LeaderUnknown unknown -> onLeaderUnknown(unknown);
              case PeerDown down -> onPeerDown(down);
              case GroupIsGone gone -> onGone(gone);
              case Gateway.GroupWasSplit split -> onSplit(split);
              case Tick _ -> onTick();
              case TakeSample sample -> onTakeSample(sample);
              case AcknowledgedElsewhere elsewhere -> onAcknowledgedElsewhere(elsewhere);
            })
        .onSignal(PostStop.class, this::onStop)
        .build();
  }

  private static Behavior<Command> onRun(Run run) {
    run.task().run();
    return Behaviors.same();
  }

  private Behavior<Command> onRunLater(Gateway.RunLater later) {
    timers.startSingleTimer(later, new Run(later.task()), later.delay());
    return Behaviors.same();
  }

  private Behavior<Command> onSubmit(Submit submit) {
    long now = nanoClock.getAsLong();
    GroupState group = group(submit.group());
    Consumer<Answer> answer =
        stats.isPresent() ? stats.get().observe(submit, group.order(), now) : submit.answer();
    boolean isAsk = submit.operation() instanceof Operation.Ask;
    long places = holds.places(settings.limits().maxInFlight(), submit.operation().releasesKeys());
    if (underWay() >= places || (isAsk && asks >= settings.limits().maxAsks())) {
      flights.finish(answer, tooMany());
      return Behaviors.same();
    }
    long arrived = submit.key().isPresent() ? ages.arrivedNanos(now) : now;
    if (isAsk) {
      asks++;
      answer = answer.andThen(ended -> asks--);
    }
    RequestState state =
        RequestState.begin(
            group.grounded(ages.backdated(submit.operation()), submit.seen()),
            submit.defaultConcern(),
            submit.mayForward(),
            now + submit.timeout().toNanos());
    PendingRequest.Client client =
        new PendingRequest.Client(
            group, submit.key(), arrived, submit.seen(), submit.trace(), answer);
    if (ReadingTransactions.resultBytes(submit.operation()) > 0)
      waiting.enterAsReader(state, client, now);
    else if (state.isWrite() || submit.first().isEmpty()) waiting.enter(state, client, now);
    else flights.beginAt(state, client, submit.first().get(), now);
    return Behaviors.same();
  }

  private Behavior<Command> onSubmitAt(SubmitAt submit) {
    if (underWay() >= settings.limits().maxInFlight()) {
      flights.finish(submit.answer(), tooMany());
      return Behaviors.same();
    }
    long now = nanoClock.getAsLong();
    long deadline = now + submit.timeout().toNanos();
    RequestState state = RequestState.begin(submit.read(), false, false, deadline);
    PendingRequest.Client client =
        new PendingRequest.Client(group(submit.group()), submit.answer());
    flights.beginOnlyAt(state, client, submit.nodeId(), now);
    return Behaviors.same();
  }

  private int underWay() {
    return flights.size() + waiting.size();
  }

  private Answer tooMany() {
    return new Answer.TooMany(settings.limits().maxInFlight());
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

  private Behavior<Command> onReplied(Replied replied) {
    long now = nanoClock.getAsLong();
    if (flights.onReply(replied.reply(), now)) waiting.startReaders(now);
    else context.getLog().debug("an answer to nothing that is awaited: {}", replied.reply());
    return Behaviors.same();
  }

  private Behavior<Command> onLeader(LeaderIs leader) {
    group(leader.group()).leaderIs(Optional.of(leader.nodeId()));
    flights.onLeader(leader, nanoClock.getAsLong());
    return Behaviors.same();
  }

  private Behavior<Command> onLeaderUnknown(LeaderUnknown unknown) {
    group(unknown.group()).leaderIs(Optional.empty());
    return Behaviors.same();
  }

  private Behavior<Command> onPeerDown(PeerDown down) {
    groups.values().forEach(group -> group.doesNotLead(down.nodeId()));
    flights.onPeerDown(down.nodeId(), nanoClock.getAsLong());
    return Behaviors.same();
  }

  /** Sends the waiting writes without a session, so that the engine refuses them. */
  private Behavior<Command> onGone(GroupIsGone gone) {
    GroupState group = groups.remove(gone.group());
    if (group == null) return Behaviors.same();
    waiting.refuseReaders(group, any -> true, tooMany());
    long now = nanoClock.getAsLong();
    for (PendingRequest pending : waiting.takeOut(group))
      flights.begin(pending.journey(), pending.client(), Optional.empty(), now);
    return Behaviors.same();
  }

  private Behavior<Command> onSplit(Gateway.GroupWasSplit split) {
    group(split.group()).markSplit();
    flights.onSplit(nanoClock.getAsLong());
    return Behaviors.same();
  }

  private Behavior<Command> onTick() {
    long now = nanoClock.getAsLong();
    flights.onTick(now);
    if (waiting.size() > 0) waiting.endOverdue(List.copyOf(groups.values()), now);
    meters.inFlight(underWay());
    wakeLater();
    return Behaviors.same();
  }

  /** Nobody will hear the answers any more: a write that is out may yet be applied. */
  private Behavior<Command> onStop(PostStop stop) {
    groups
        .values()
        .forEach(group -> waiting.refuseReaders(group, any -> true, new Answer.Stopped()));
    List<PendingRequest> all = new ArrayList<>();
    groups.values().forEach(group -> all.addAll(waiting.takeOut(group)));
    all.addAll(flights.drain());
    for (PendingRequest pending : all) {
      boolean out = pending.journey().mayBeApplied();
      flights.finish(pending.client().answer(), out ? new Answer.Timeout() : new Answer.Stopped());
    }
    return Behaviors.same();
  }

  /** One timer looks after all that is under way, however much it is; none while nothing is. */
  @Override
  public void wakeLater() {
    if (underWay() > 0 && !timers.isTimerActive(Tick.TICK))
      timers.startSingleTimer(Tick.TICK, Tick.TICK, settings.waits().tick());
  }

  @Override
  public ActorRef<ClientReply> replies() {
    return replies;
  }

  @Override
  public void enterAgain(RequestState state, PendingRequest.Client client, long now) {
    waiting.enter(state, client, now);
  }
}
