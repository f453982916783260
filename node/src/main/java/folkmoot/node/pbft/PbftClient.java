package folkmoot.node.pbft;

import folkmoot.gateway.KeyspaceCache;
import folkmoot.node.statemachine.WriteReplies;
import folkmoot.node.time.Clock;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientReply.Given;
import folkmoot.protocol.client.ClientReply.Served;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.QuorumSize;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.heap.Heap;
import folkmoot.protocol.heap.HeapAccount;
import folkmoot.protocol.heap.Share;
import folkmoot.protocol.once.Outcome;
import folkmoot.protocol.pbft.ClientOperation;
import folkmoot.protocol.pbft.EndOfHistory;
import folkmoot.protocol.pbft.Epoch;
import folkmoot.protocol.pbft.MessageCodec;
import folkmoot.protocol.pbft.OperationResult;
import folkmoot.protocol.pbft.PartialReads;
import folkmoot.protocol.pbft.PbftMessage;
import folkmoot.protocol.pbft.PbftMessage.Reply;
import folkmoot.protocol.pbft.PbftMessage.Request;
import folkmoot.protocol.pbft.PbftRules;
import folkmoot.protocol.pbft.Signed;
import folkmoot.protocol.pbft.SignedMessage;
import folkmoot.protocol.token.Point;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Asks a PBFT group for the users of this node (Castro and Liskov 1999, §4.1). It joins their
 * operations in requests, signs these, and sends them again until f + 1 members have sent the same
 * result: one of these members is correct.
 *
 * <ul>
 *   <li><b>Overload:</b> Large writes, scans and transactions that read get 429 {@code
 *       requests_in_flight} when they have waited three quarters of their time, unless they are in
 *       the node's next request. New ones get it at once while an operation behind that request has
 *       waited a quarter of its time.
 *   <li><b>Results:</b> A node has one request at a time in each group. Members answer its first
 *       read, and 128 KiB of further ones; the client asks for the rest again ({@code
 *       PartialReads}). The scans and transactions of a request may read an 80th of the heap, or
 *       there is only one of them. While it waits for further replies, it keeps only the hash of a
 *       large one.
 *   <li><b>Repetitions:</b> A request with large values is repeated after 1.2 s instead of 300 ms.
 *       A reply above 32 KiB is not kept, and its request is executed again after a second at the
 *       earliest.
 * </ul>
 */
final class PbftClient {
  /** After so long without an answer a request is sent to all members. */
  private static final Duration PATIENCE = Duration.ofMillis(300);

  private static final Duration MOST_PATIENCE = Duration.ofSeconds(2);
  private static final Duration TICK = Duration.ofMillis(100);

  /**
   * Most requests at a time. Other operations wait and are joined in the next one: the work of a
   * group grows with its requests and batches, much less with the operations in them.
   */
  private static final int REQUESTS = 1;

  /** Most operations at a time: a group that is overloaded must not look like a faulty one. */
  private static final int OPERATIONS = 512;

  /** A reply has several copies on its way, so it may only have this part of the room for reads. */
  private static final int SHARE_OF_READS = 8;

  sealed interface Command {}

  /** A user wants this operation to be executed. */
  record Ask(ClientRequest request) implements Command {}

  /** A member has answered. */
  record Received(SignedMessage message) implements Command {}

  /** The replica of this node has answered. */
  record Replied(Epoch epoch, Signed<Reply> reply) implements Command {}

  private record Tick() implements Command {}

  /**
   * The parts of the node that a client uses.
   *
   * @param group as it is when the client starts
   * @param heard the other nodes that were heard lately
   */
  record Dependencies(
      Keyspace.Group group,
      String self,
      long incarnation,
      KeyspaceCache directory,
      PbftRules rules,
      ActorRef<Transport.Command> transport,
      PublicKeys keys,
      Function<Epoch, MessageSigner> signers,
      Clock clock,
      Supplier<SortedSet<String>> heard,
      LargeAnswers answers,
      Heap heap) {}

  /** A request that is not answered. */
  private static final class Outstanding {
    private Signed<Request> signed;
    private final List<PendingOperation> operations;
    private final ReplyTally replies = new ReplyTally();
    private long sentNanos;
    private int repeats;

    Outstanding(Signed<Request> signed, List<PendingOperation> operations, long nowNanos) {
      this.signed = signed;
      this.operations = operations;
      this.sentNanos = nowNanos;
    }

    boolean endsHistory() {
      return EndOfHistory.is(signed.message());
    }

    boolean isWanted(long nowNanos) {
      return operations.isEmpty()
          || operations.stream().anyMatch(each -> each.deadlineNanos() - nowNanos > 0);
    }

    Duration patience() {
      // Each member hashes and forwards a repetition, so a large one makes a busy group busier.
      boolean isLarge = operations.stream().anyMatch(PendingOperation::isLarge);
      Duration doubled = PATIENCE.multipliedBy(1L << Math.min(repeats + (isLarge ? 2 : 0), 3));
      return doubled.compareTo(MOST_PATIENCE) < 0 ? doubled : MOST_PATIENCE;
    }
  }

  private final Dependencies dependencies;
  private final TimerScheduler<Command> timers;
  private final ClientSession session;
  private final WaitingOperations waiting;
  private final SortedMap<Long, Outstanding> outstanding = new TreeMap<>();
  private long revision;
  private Epoch epoch;
  private MessageSigner signer;
  private long numbers;
  private long view;
  private boolean hasAskedToEndHistory;

  /** Sessions that the gateway believes to have: the client numbers writes itself. */
  private long gatewaySessions;

  private PbftClient(
      ActorContext<Command> context, TimerScheduler<Command> timers, Dependencies dependencies) {
    this.dependencies = dependencies;
    this.timers = timers;
    HeapAccount reads = dependencies.heap().account(Share.READS);
    this.waiting = new WaitingOperations(() -> reads.limit() / SHARE_OF_READS);
    this.revision = dependencies.group().revision();
    this.epoch = Epoch.of(dependencies.group());
    this.signer = dependencies.signers().apply(epoch);
    this.session =
        new ClientSession(
            epoch.group(), dependencies.self(), epoch.members().quorum(), dependencies.clock());
    dependencies
        .transport()
        .tell(
            new Transport.Register(
                SignedMessage.channelOfClient(epoch.group()),
                context.messageAdapter(
                    Transport.Received.class,
                    received -> new Received((SignedMessage) received.message()))));
  }

  static Behavior<Command> create(Dependencies dependencies) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(timers -> {
          PbftClient client = new PbftClient(context, timers, dependencies);
          return Behaviors.receiveMessage(command ->
              switch (command) {
                case Ask ask -> client.onAsk(ask.request());
                case Received came -> client.onReceived(came.message());
                case Replied replied -> client.onReplied(replied);
                case Tick _ -> client.onTick();
              });
        }));
  }

  // ---- operations of users

  private Behavior<Command> onAsk(ClientRequest request) {
    if (!request.operation().changes() && isPending(request)) return Behaviors.same();
    followCatalog();
    Optional<ClientReply> refusal = refusal(request);
    if (refusal.isPresent()) {
      request.replyTo().tell(refusal.get());
    } else if (request.operation() instanceof Operation.OpenSession) {
      int quorum = epoch.members().quorum();
      request
          .replyTo()
          .tell(
              new ClientReply.Written(request.requestId(), ++gatewaySessions, quorum, 0, served()));
    } else {
      enqueue(request);
    }
    return Behaviors.same();
  }

  private void enqueue(ClientRequest request) {
    long now = dependencies.clock().nanos();
    PendingOperation operation = new PendingOperation(request, now + request.timeLeft().toNanos());
    int pending =
        waiting.all().size()
            + outstanding.values().stream().mapToInt(each -> each.operations.size()).sum();
    if (pending >= OPERATIONS || (operation.isHeavy() && waiting.isBehind(now))) {
      refuse(request);
      return;
    }
    waiting.add(operation);
    if (request.operation().changes()) endHistory();
    send();
  }

  private static void refuse(ClientRequest request) {
    request
        .replyTo()
        .tell(new ClientReply.Overloaded(request.requestId(), "requests_in_flight", 100));
  }

  /** The gateway repeats a late read with the same number. */
  private boolean isPending(ClientRequest request) {
    Predicate<PendingOperation> isSame =
        each ->
            each.request().requestId() == request.requestId()
                && each.request().replyTo().equals(request.replyTo());
    return waiting.all().stream().anyMatch(isSame)
        || outstanding.values().stream()
            .anyMatch(each -> each.operations.stream().anyMatch(isSame));
  }

  private Optional<ClientReply> refusal(ClientRequest request) {
    long id = request.requestId();
    if (request.operation() instanceof Operation.Query query && query.level() != ReadLevel.STRONG)
      return Optional.of(
          new ClientReply.Refused(
              id,
              "not_offered",
              "A \"pbft\" keyspace does not offer this consistency; offered: strong, eventual"));
    int members = epoch.members().nodeIds().size();
    int quorum = epoch.members().quorum();
    if (request.operation() instanceof Operation.Write write
        && new QuorumSize(write.concern()).among(members) > quorum)
      return Optional.of(
          new ClientReply.Refused(
              id,
              "invalid_w",
              String.format(
                  Locale.ROOT,
                  "w is at most %d: a write of a \"pbft\" keyspace awaits so many of %d members",
                  quorum,
                  members)));
    if (PendingOperation.bytes(request.operation()) > PendingOperation.MOST_BYTES)
      return Optional.of(
          new ClientReply.Refused(
              id,
              ClientReply.Refused.TOO_LARGE,
              "A write of a \"pbft\" keyspace has at most 256 KiB"));
    SortedSet<String> heard = dependencies.heard().get();
    heard.add(dependencies.self());
    heard.retainAll(epoch.members().nodeIds());
    if (heard.size() < quorum)
      return Optional.of(
          new ClientReply.Unavailable(
              id,
              String.format(
                  Locale.ROOT,
                  "This node hears %d of %d members of the group, and %d are needed",
                  heard.size(),
                  members,
                  quorum),
              // With a leader in it, the gateway would ask that one node, trust it, and repeat
              // writes.
              new Served(dependencies.self(), Role.PEER, Optional.empty())));
    if (PendingOperation.bytes(request.operation()) > LargeAnswers.SMALL_BYTES
        && !dependencies.heap().account(Share.PBFT_BATCHES).hasRoom())
      return Optional.of(ClientReply.Overloaded.of(id, Share.PBFT_BATCHES));
    return Optional.empty();
  }

  private String primary() {
    return epoch.members().primary(view);
  }

  private Served served() {
    return new Served(dependencies.self(), Role.PEER, Optional.of(primary()));
  }

  // ---- requests to the group

  /**
   * Turns to the members of a new epoch. Open requests keep their places in the session, so those
   * that the former members have executed are not applied again.
   */
  private void followCatalog() {
    Optional<Keyspace.Group> group = dependencies.directory().group(epoch.group());
    if (group.isEmpty() || group.get().revision() == revision) return;
    revision = group.get().revision();
    Epoch next = Epoch.of(group.get());
    if (next.equals(epoch)) return;
    epoch = next;
    signer = dependencies.signers().apply(next);
    view = 0;
    for (Outstanding each : outstanding.values()) {
      each.signed = signer.sign(each.signed.message());
      each.replies.clear();
      each.repeats = 0;
      each.sentNanos = dependencies.clock().nanos();
      signer.request(epoch.members().nodeIds(), each.signed);
    }
  }

  /** Asks once in each life of the node, since only the state knows whether it was done before. */
  private void endHistory() {
    if (hasAskedToEndHistory) return;
    hasAskedToEndHistory = true;
    order(List.of(), EndOfHistory.operations());
  }

  /** Users do not wait for the end of the history, which members with an old catalog put off. */
  private boolean hasRoomForRequest() {
    return outstanding.values().stream().filter(each -> !each.endsHistory()).count() < REQUESTS;
  }

  private void send() {
    while (!waiting.all().isEmpty() && hasRoomForRequest()) {
      if (session.isNeeded(waiting.all())) {
        if (session.isOpening()) return;
        order(List.of(), session.open());
      } else {
        orderNext();
      }
    }
  }

  private void orderNext() {
    List<PendingOperation> next = waiting.takeNext();
    List<ClientOperation> operations = new ArrayList<>();
    if (next.stream().filter(PendingOperation::isRead).count() > 1)
      operations.add(PartialReads.MARK);
    next.forEach(each -> operations.add(session.place(each, primary())));
    order(next, operations);
  }

  private void order(List<PendingOperation> operations, List<ClientOperation> signedOperations) {
    long now = dependencies.clock().nanos();
    Request request = new Request(dependencies.incarnation(), ++numbers, signedOperations);
    Signed<Request> signed = signer.sign(request);
    outstanding.put(request.number(), new Outstanding(signed, operations, now));
    signer.request(List.of(primary()), signed);
    if (!timers.isTimerActive(Tick.class)) timers.startSingleTimer(Tick.class, new Tick(), TICK);
  }

  /** Sends again what is late, and forgets what nobody waits for. */
  private Behavior<Command> onTick() {
    followCatalog();
    long now = dependencies.clock().nanos();
    outstanding
        .values()
        .removeIf(each -> {
          boolean isOver = !each.isWanted(now);
          if (isOver) each.operations.forEach(session::givenUp);
          return isOver;
        });
    for (PendingOperation late : waiting.takeLate(now)) refuse(late.request());
    for (Outstanding each : outstanding.values()) {
      if (now - each.sentNanos < each.patience().toNanos()) continue;
      each.sentNanos = now;
      each.repeats++;
      signer.request(epoch.members().nodeIds(), each.signed);
    }
    send();
    if (!outstanding.isEmpty() || !waiting.all().isEmpty())
      timers.startSingleTimer(Tick.class, new Tick(), TICK);
    return Behaviors.same();
  }

  // ---- replies

  private Behavior<Command> onReplied(Replied replied) {
    Signed<Reply> reply = replied.reply();
    if (replied.epoch().equals(epoch) && isWanted(reply.message()))
      onReply(reply.signer(), reply.message());
    return Behaviors.same();
  }

  private Behavior<Command> onReceived(SignedMessage wire) {
    boolean isMember = epoch.members().contains(wire.signer());
    if (!isMember || !isWanted(wire)) return Behaviors.same();
    if (dependencies.keys().verify(wire.signer(), wire.message(), wire.signature()))
      onReply(wire.signer(), (Reply) decode(wire).orElseThrow());
    return Behaviors.same();
  }

  /** Looks before it verifies, since most replies come after enough others. */
  private boolean isWanted(SignedMessage wire) {
    return decode(wire)
        .filter(message -> message instanceof Reply reply && isWanted(reply))
        .isPresent();
  }

  private boolean isWanted(Reply reply) {
    return reply.incarnation() == dependencies.incarnation()
        && outstanding.containsKey(reply.number());
  }

  private Optional<PbftMessage> decode(SignedMessage wire) {
    try {
      return Optional.of(MessageCodec.decode(epoch.name(), wire.message()));
    } catch (RuntimeException unreadable) {
      // A faulty member can send any bytes.
      return Optional.empty();
    }
  }

  private void onReply(String member, Reply reply) {
    Outstanding request = outstanding.get(reply.number());
    List<Long> views = request.replies.add(member, reply);
    boolean fits = reply.results().size() == request.signed.message().operations().size();
    if (!fits || !dependencies.rules().reply().isTrue(epoch.members(), views.size())) return;
    outstanding.remove(reply.number());
    view = Collections.min(views);
    if (request.operations.isEmpty() && !request.endsHistory())
      session.opened(reply.results().get(0));
    // A batch keeps its number in all views, so the term of its position is always the same.
    Point at = reply.sequence() > 0 ? new Point(1, reply.sequence()) : Point.NONE;
    // The result of a mark comes before those of the users.
    int first = reply.results().size() - request.operations.size();
    List<PendingOperation> unread = new ArrayList<>();
    for (int i = 0; i < request.operations.size(); i++) {
      OperationResult result = reply.results().get(first + i);
      if (result instanceof OperationResult.Unread) unread.add(request.operations.get(i));
      else answer(request.operations.get(i), result, at);
    }
    waiting.putBack(unread);
    send();
  }

  private void answer(PendingOperation operation, OperationResult result, Point at) {
    ClientRequest request = operation.request();
    long id = request.requestId();
    Given strong = new Given(ReadLevel.STRONG, at, Optional.empty());
    switch (result) {
      case OperationResult.Found found ->
          reply(
              request, new ClientReply.Found(id, found.value(), found.version(), strong, served()));
      case OperationResult.Absent _ ->
          reply(request, new ClientReply.Absent(id, strong, served(), false));
      case OperationResult.Page page ->
          reply(
              request,
              new ClientReply.Page(id, page.items(), page.more(), page.index(), strong, served()));
      case OperationResult.Written written -> {
        Outcome outcome = written.outcome();
        // Of a write without a session nobody knows whether it was applied before: no answer is
        // true.
        if (session.isLost(operation, outcome)) return;
        int quorum = epoch.members().quorum();
        reply(request, new WriteReplies(id, false, quorum, at, served()).reply(outcome));
      }
      case OperationResult.Unread _ ->
          throw new IllegalArgumentException(
              "an operation that was not read has no answer: " + result);
    }
  }

  private void reply(ClientRequest request, ClientReply reply) {
    dependencies.answers().send(request, reply);
  }
}
