package folkmoot.gateway;

import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Forward;
import folkmoot.protocol.client.IdempotencyKey;
import folkmoot.protocol.client.Mark;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.hold.HoldCommand;
import folkmoot.protocol.hold.HoldReplies;
import folkmoot.protocol.once.Turn;
import folkmoot.protocol.split.SplitRule;
import folkmoot.protocol.split.SplitStage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Holds the operations that have set out, and takes the steps that {@link RetryPolicy} decides.
 * Each attempt has a number of its own, so a late or repeated answer is not taken for the answer to
 * a later attempt. Only the attempts at a node that has not answered in time share a number: it may
 * only be slow, so its answer to any of them counts.
 */
final class Flights {
  /** The gateway gives these services to its open requests. */
  interface Owner {
    /** Returns where the answers to attempts are to go. */
    ActorRef<ClientReply> replies();

    /** Makes sure that a tick comes. */
    void wakeLater();

    /** Takes a write again whose session is lost, and of which nothing was applied. */
    void enterAgain(RequestState state, PendingRequest.Client client, long now);
  }

  /** The answer of a parent may still be on its way when this node learns of the split. */
  private static final long LAST_ANSWER_NANOS = Duration.ofMillis(250).toNanos();

  private final String self;
  private final SplitRule splits;
  private final RetryPolicy policy;
  private final Consumer<ClientRequest> engine;
  private final ActorRef<Forward> forwarder;
  private final AttemptAges ages;
  private final LongSupplier numbers;
  private final GatewayMeters meters;
  private final Owner owner;
  private final Map<Long, PendingRequest> flights = new LinkedHashMap<>();

  /** An attempt at another node that was given up without an answer. */
  private record Unanswered(long number, String node) {}

  private final IdentityHashMap<PendingRequest.Client, Unanswered> unanswered =
      new IdentityHashMap<>();

  Flights(
      GatewaySettings settings,
      Gateway.Dependencies dependencies,
      LongSupplier numbers,
      GatewayMeters meters,
      Owner owner) {
    this.self = settings.self().nodeId();
    this.policy = new RetryPolicy(self, settings.waits(), dependencies.roundTrips());
    this.engine = dependencies.engine();
    this.forwarder = dependencies.forwarder();
    this.splits = dependencies.splits().stages();
    this.ages = dependencies.ages();
    this.numbers = numbers;
    this.meters = meters;
    this.owner = owner;
  }

  int size() {
    return flights.size();
  }

  /** Sets out; a write goes to the leader first. */
  void begin(RequestState state, PendingRequest.Client client, Optional<String> leader, long now) {
    take(policy.begin(state, leader, now), client, now);
  }

  void beginAt(RequestState state, PendingRequest.Client client, String first, long now) {
    take(policy.beginAt(state, first, now), client, now);
  }

  /** Begins an operation that only the replica of one node may serve. */
  void beginOnlyAt(RequestState state, PendingRequest.Client client, String node, long now) {
    Optional<String> other = Optional.of(node).filter(id -> !id.equals(self));
    ask(policy.sentOnlyTo(state, node, now), client, other, now);
  }

  /** Goes on with an operation that became due before it could set out. */
  void onOverdue(PendingRequest pending, long now) {
    take(policy.onDue(pending.journey(), now), pending.client(), now);
  }

  /** Returns false if nobody awaits this reply. */
  boolean onReply(ClientReply reply, long now) {
    PendingRequest pending = flights.get(reply.requestId());
    if (pending == null || !pending.journey().asked()) return false;
    flights.remove(reply.requestId());
    GroupState group = pending.client().group();
    group.told(reply);
    if (pending.journey().isWrite())
      pending.askedNode().ifPresent(node -> group.answered(node, reply));
    if (reply instanceof ClientReply.SessionLost)
      pending.journey().place().ifPresent(group.session()::lost);
    if (reply instanceof ClientReply.Ran ran)
      pending.journey().place().ifPresent(place -> group.session().remembers(place, ran.results()));
    NextAction action =
        reply instanceof ClientReply.Unavailable refusal
                && (keepsOutReaders(pending, refusal) || delaysSplit(pending, refusal))
            ? new NextAction.Finish(new Answer.CannotServe(refusal.reason(), refusal.served()))
            : policy.onReply(pending.journey(), ages.forAllTries(reply, pending.journey()), now);
    take(action, pending.journey(), pending.client(), now);
    return true;
  }

  /** Tells whether a transaction waits for a held key in the room that others need for results. */
  private static boolean keepsOutReaders(PendingRequest pending, ClientReply.Unavailable refusal) {
    return refusal.reason().equals(HoldReplies.KEY_HELD_REASON)
        && !pending.journey().uncertain()
        && pending.client().group().readers().hasWaiting()
        && ReadingTransactions.resultBytes(pending.journey().operation()) > 0;
  }

  /** Tells whether a transaction waits for a split, while that waits for the hold at its home. */
  private static boolean delaysSplit(PendingRequest pending, ClientReply.Unavailable refusal) {
    return refusal.reason().equals(SplitStage.REFUSAL)
        && pending.journey().operation() instanceof Operation.Holding holding
        && holding.command() instanceof HoldCommand.Hold hold
        && hold.home().isPresent();
  }

  /** Ends the requests to groups that were split, at once or after their last answer. */
  void onSplit(long now) {
    for (long number : List.copyOf(flights.keySet())) {
      PendingRequest pending = flights.get(number);
      if (!pending.client().group().wasSplit()) continue;
      RequestState state = pending.journey();
      if (state.asked())
        flights.put(
            number,
            new PendingRequest(
                state.endingBy(now + LAST_ANSWER_NANOS), pending.client(), pending.askedNode()));
      else again(number, now);
    }
  }

  private void endAfterSplit(RequestState state, PendingRequest.Client client) {
    forgetUnanswered(client);
    finish(
        client.answer(),
        splits.reportsNotApplied(state.uncertain())
            ? Answer.CannotServe.splitting(self)
            : new Answer.Timeout());
  }

  /** Repeats the requests that were sent to this node, if they are safe to repeat. */
  void onPeerDown(String nodeId, long now) {
    for (long number : List.copyOf(flights.keySet())) {
      PendingRequest pending = flights.get(number);
      boolean waits = pending.askedNode().filter(nodeId::equals).isPresent();
      if (waits && pending.journey().mayForward() && pending.journey().isRepeatable())
        again(number, now);
    }
  }

  private void again(long number, long now) {
    PendingRequest pending = flights.remove(number);
    pending.askedNode().ifPresent(pending.client().group()::doesNotLead);
    pending
        .askedNode()
        .ifPresent(node -> unanswered.put(pending.client(), new Unanswered(number, node)));
    NextAction action =
        policy.leave(pending.journey(), pending.askedNode(), state -> policy.onDue(state, now));
    take(action, pending.journey(), pending.client(), now);
  }

  void onLeader(Gateway.LeaderIs leader, long now) {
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
  }

  /** A paused request goes to the new leader, and so does a repeatable one sent elsewhere. */
  private static boolean isMoved(PendingRequest pending, Gateway.LeaderIs leader) {
    RequestState state = pending.journey();
    if (!state.mayForward()) return false;
    if (!state.asked()) return true;
    boolean elsewhere =
        pending.askedNode().filter(node -> !node.equals(leader.nodeId())).isPresent();
    return elsewhere && state.isRepeatable();
  }

  void onTick(long now) {
    List<Long> due = new ArrayList<>();
    flights.forEach((number, pending) -> {
      if (now - pending.journey().due() >= 0 && !isQueuedHere(pending, now)) due.add(number);
    });
    for (long number : due) {
      if (awaitsOneCopy(flights.get(number), now)) repeat(number, now);
      else if (awaitsStrongReadHere(flights.get(number), now)) repeatHere(number, now);
      else again(number, now);
    }
  }

  private static boolean awaitsStrongReadHere(PendingRequest pending, long now) {
    RequestState state = pending.journey();
    return state.asked()
        && pending.askedNode().isEmpty()
        && state.operation() instanceof Operation.Query query
        && query.level() == ReadLevel.STRONG
        && now - state.deadline() < 0;
  }

  /** The read keeps its number, since it may only wait in the queue of a PBFT client. */
  private void repeatHere(long number, long now) {
    PendingRequest pending = flights.get(number);
    NextAction.SendLocal next = (NextAction.SendLocal) policy.onDue(pending.journey(), now);
    PendingRequest repeated =
        new PendingRequest(next.journey(), pending.client(), Optional.empty());
    flights.put(number, repeated);
    send(number, repeated, Optional.empty(), now);
  }

  /** No other request that must not be forwarded goes to another node. */
  private static boolean awaitsOneCopy(PendingRequest pending, long now) {
    RequestState state = pending.journey();
    return pending.askedNode().isPresent() && !state.mayForward() && now - state.deadline() < 0;
  }

  /** Asks the same node again. It may only be slow, so the answer to any attempt counts. */
  private void repeat(long number, long now) {
    PendingRequest pending = flights.get(number);
    RequestState state =
        policy.sentOnlyTo(pending.journey().repeated(), pending.askedNode().orElseThrow(), now);
    PendingRequest repeated = new PendingRequest(state, pending.client(), pending.askedNode());
    flights.put(number, repeated);
    send(number, repeated, Optional.empty(), now);
  }

  /** A read at a leader on this node is late, but not lost. A second one would queue behind it. */
  private boolean isQueuedHere(PendingRequest pending, long now) {
    RequestState state = pending.journey();
    return state.asked()
        && !state.isWrite()
        && pending.askedNode().isEmpty()
        && now - state.deadline() < 0
        && pending.client().group().leader().filter(self::equals).isPresent();
  }

  /** Takes an action after {@code before}, whose place is left if that is the end. */
  private void take(
      NextAction action, RequestState before, PendingRequest.Client client, long now) {
    GatewaySession session = client.group().session();
    boolean ends = action instanceof NextAction.Finish || action instanceof NextAction.NewSession;
    if (ends) before.place().ifPresent(session::left);
    take(action, client, now);
  }

  private void take(NextAction action, PendingRequest.Client client, long now) {
    switch (action) {
      case NextAction.Finish finish -> {
        forgetUnanswered(client);
        finish(client.answer(), finish.answer());
      }
      case NextAction.SendLocal ask -> ask(ask.journey(), client, Optional.empty(), now);
      case NextAction.SendRemote ask -> ask(ask.journey(), client, Optional.of(ask.nodeId()), now);
      case NextAction.Backoff backoff -> {
        meters.paused();
        if (client.group().wasSplit()) endAfterSplit(backoff.journey(), client);
        else keep(backoff.journey(), client, Optional.empty());
      }
      case NextAction.NewSession newSession -> {
        forgetUnanswered(client);
        RequestState.Request again = newSession.journey().request();
        owner.enterAgain(
            RequestState.begin(
                again.operation(), again.defaultConcern(), again.mayForward(), again.deadline()),
            client,
            now);
      }
    }
  }

  private void ask(
      RequestState state, PendingRequest.Client client, Optional<String> node, long now) {
    if (client.group().wasSplit()) {
      endAfterSplit(state, client);
      return;
    }
    Optional<Turn> turn = state.place().flatMap(client.group().session()::turn);
    if (state.place().isPresent() && turn.isEmpty()) {
      // Only this write has lost its place, so the session goes on.
      take(
          state.uncertain()
              ? new NextAction.Finish(new Answer.Timeout())
              : new NextAction.NewSession(state),
          client,
          now);
      return;
    }
    long number = keep(state, client, node);
    send(number, flights.get(number), turn, now);
  }

  private void send(long number, PendingRequest pending, Optional<Turn> turn, long now) {
    RequestState state = pending.journey();
    PendingRequest.Client client = pending.client();
    Optional<IdempotencyKey> key =
        client.key().map(sent -> ages.aged(sent, state.operation(), now - client.arrivedNanos()));
    ClientRequest request =
        new ClientRequest(
            self,
            number,
            client.trace(),
            new Mark(turn, key, client.seen()),
            client.group().id(),
            state.operation(),
            Duration.ofNanos(Math.max(0, state.deadline() - now)),
            owner.replies());
    if (pending.askedNode().isEmpty()) engine.accept(request);
    else forwarder.tell(new Forward(pending.askedNode().get(), request));
  }

  void finish(Consumer<Answer> waits, Answer answer) {
    meters.ended(answer);
    waits.accept(answer);
  }

  private long keep(RequestState state, PendingRequest.Client client, Optional<String> askedNode) {
    Unanswered late = unanswered.isEmpty() ? null : unanswered.get(client);
    boolean isAskedAgain = late != null && askedNode.filter(late.node()::equals).isPresent();
    if (isAskedAgain) unanswered.remove(client);
    long number = isAskedAgain ? late.number() : numbers.getAsLong();
    flights.put(number, new PendingRequest(state, client, askedNode));
    owner.wakeLater();
    return number;
  }

  private void forgetUnanswered(PendingRequest.Client client) {
    if (!unanswered.isEmpty()) unanswered.remove(client);
  }

  /** Takes out all that is under way. */
  List<PendingRequest> drain() {
    List<PendingRequest> all = List.copyOf(flights.values());
    flights.clear();
    unanswered.clear();
    return all;
  }
}
