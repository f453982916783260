package folkmoot.node.forwarding;

import folkmoot.node.transport.Delivery;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Forward;
import folkmoot.protocol.client.Forwarded;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.heap.Heap;
import folkmoot.protocol.heap.HeapAccount;
import folkmoot.protocol.heap.Share;
import folkmoot.protocol.hold.HoldRule;
import folkmoot.protocol.metrics.Meters;
import java.time.Duration;
import java.util.Iterator;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Sends client operations from the gateway of this node to the engines of other nodes, and those of
 * other gateways to the engines of this node.
 *
 * <p>It repeats nothing. If a request or its answer is lost or late, the caller gets no answer, and
 * must use a timeout of its own.
 *
 * <p>A request between nodes has a number and names the incarnation of the receiver. A repeated
 * one, or one for an earlier incarnation, is not executed. So the network can duplicate a forwarded
 * write without applying it twice.
 */
public final class Forwarder {
  /** When to try again after {@code Overloaded}: about as long as a write may take. */
  private static final long RETRY_AFTER_MILLIS = 100;

  /**
   * One timer forgets all operations, a little after their time. On a slow node the ticks come
   * late, so operations are kept longer, and never forgotten early.
   */
  private static final Duration TICK = Duration.ofMillis(100);

  private sealed interface Command {}

  /**
   * What it takes to deal with other nodes.
   *
   * @param engine who answers the operations of their gateways
   * @param incarnations the latest known start of a node by its id, 0 for none; asked from the
   *     actor's thread
   */
  public record Dependencies(
      Consumer<ClientRequest> engine,
      ToLongFunction<String> incarnations,
      HoldRule holds,
      Heap heap) {}

  private record Carry(Forward forward) implements Command {}

  private record Received(Transport.Received received) implements Command {}

  private record Answered(ClientReply reply) implements Command {}

  /** The link has not sent a request. */
  private record Unsent(long forwardId, Delivery.Refusal refusal) implements Command {}

  private enum Tick implements Command {
    TICK
  }

  /** An operation of this node's gateway that awaits the answer of {@code node}. */
  private record Asked(String node, ClientRequest request, long lastTick) {}

  /** An operation of another gateway that awaits the answer of this node's engine. */
  private record Served(String address, Forwarded.Request request, long lastTick, long bytes) {}

  /** Names an answer that is not sent again while one of its kind is on its way. */
  private record Result(long requestId, Class<?> kind) {}

  private final TimerScheduler<Command> timers;
  private final ForwarderSettings settings;
  private final ActorRef<Transport.Command> transport;
  private final Dependencies dependencies;
  private final ForwarderMeters meters;
  private final ForwarderLog log;
  private final ActorRef<ClientReply> answers;
  private final ActorContext<Command> context;
  private final TreeMap<Long, Asked> asked = new TreeMap<>();
  private final TreeMap<Long, Served> served = new TreeMap<>();
  private final HeapAccount servedBytes;
  private final ReplayWindow requests = new ReplayWindow();
  private long lastNumber;
  private long ticks;

  private Forwarder(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      ForwarderSettings settings,
      ActorRef<Transport.Command> transport,
      Dependencies dependencies,
      Meters meters) {
    this.context = context;
    context.setLoggerName(Forwarder.class);
    this.timers = timers;
    this.settings = settings;
    this.transport = transport;
    this.dependencies = dependencies;
    this.meters = new ForwarderMeters(meters);
    this.servedBytes = dependencies.heap().account(Share.FORWARDED_REQUESTS);
    this.log = new ForwarderLog(context.getLog());
    answers = context.messageAdapter(ClientReply.class, Answered::new);
    lastNumber = settings.numberBeforeFirst();
  }

  /**
   * Takes {@link Forward} from the gateway and listens on the links' channel {@code forward}.
   *
   * @param others what it takes to deal with other nodes
   */
  public static Behavior<Forward> create(
      ForwarderSettings settings,
      ActorRef<Transport.Command> transport,
      Dependencies dependencies,
      Meters meters) {
    Behavior<Command> behavior =
        Behaviors.setup(context ->
            Behaviors.withTimers(timers ->
                new Forwarder(context, timers, settings, transport, dependencies, meters).open()));
    return Behaviors.transformMessages(
        Forward.class, behavior, matching -> matching.match(Forward.class, Carry::new));
  }

  private Behavior<Command> open() {
    ActorRef<Transport.Received> received =
        context.messageAdapter(Transport.Received.class, Received::new);
    transport.tell(new Transport.Register(Forwarded.CHANNEL, received));
    return Behaviors.receiveMessage(command ->
        switch (command) {
          case Carry carry -> onCarry(carry);
          case Received message -> onReceived(message);
          case Answered answered -> onAnswered(answered);
          case Unsent unsent -> onUnsent(unsent);
          case Tick.TICK -> onTick();
        });
  }

  private Behavior<Command> onCarry(Carry carry) {
    ClientRequest request = carry.forward().request();
    Duration timeLeft = bounded(request.timeLeft());
    if (timeLeft.isZero()) return Behaviors.same();
    if (asked.size() >= places(request.operation())) {
      request.replyTo().tell(overloaded(request.requestId()));
      return Behaviors.same();
    }
    long forwardId = ++lastNumber;
    asked.put(forwardId, new Asked(carry.forward().toNode(), request, lastTick(timeLeft)));
    meters.out.begins(asked.size());
    ActorRef<Command> self = context.getSelf();
    // The repetitions of a request have one id, and only delay it on a slow link.
    boolean isLarge = RequestSize.heapBytes(request.operation()) > 0;
    Delivery delivery = isLarge ? Delivery.once(request.requestId()) : Delivery.PLAIN;

    transport.tell(
        new Transport.Send(
            carry.forward().toNode(),
            new Forwarded.Request(
                settings.nodeId(),
                dependencies.incarnations().applyAsLong(carry.forward().toNode()),
                forwardId,
                request.requestId(),
                request.trace(),
                request.mark(),
                request.group(),
                request.operation(),
                timeLeft.toMillis()),
            delivery.whenRefused(refusal -> self.tell(new Unsent(forwardId, refusal)))));
    return Behaviors.same();
  }

  private Behavior<Command> onUnsent(Unsent unsent) {
    Asked waiting = asked.remove(unsent.forwardId());
    if (waiting == null) return Behaviors.same();
    meters.out.ends(asked.size());
    if (unsent.refusal() == Delivery.Refusal.NO_ROOM)
      waiting.request().replyTo().tell(linkIsFull(waiting.request().requestId()));
    return Behaviors.same();
  }

  private Behavior<Command> onReceived(Received arrived) {
    Transport.Received received = arrived.received();
    if (received.message() instanceof Forwarded.Request request) {
      onRequest(request, received);
    } else if (received.message() instanceof Forwarded.Reply reply) {
      onReply(reply, received.fromNode());
    }
    return Behaviors.same();
  }

  private void onRequest(Forwarded.Request request, Transport.Received received) {
    Duration timeLeft = bounded(Duration.ofMillis(request.timeLeftMillis()));
    if (timeLeft.isZero()) return;
    if (request.toIncarnation() != settings.incarnation()) {
      // An earlier start of this node may have executed it, so nothing can be said of it.
      context.getLog().debug("passed over a request of {} to another start", request.fromNode());
      return;
    }
    if (!requests.isFirst(request.fromNode(), request.forwardId())) {
      context.getLog().debug("passed over a repeated request of {}", request.fromNode());
      return;
    }
    if (served.size() >= places(request.operation())) {
      answer(
          new Served(received.fromAddress(), request, ticks, 0), overloaded(request.requestId()));
      return;
    }
    long bytes = RequestSize.heapBytes(request.operation());
    if (bytes > 0 && !servedBytes.hasRoom()) {
      answer(
          new Served(received.fromAddress(), request, ticks, 0),
          ClientReply.Overloaded.of(request.requestId(), Share.FORWARDED_REQUESTS));
      return;
    }
    servedBytes.add(bytes);
    log.taken(request);
    // Replies name nothing but a number, and the numbers of two gateways may be equal.
    long number = ++lastNumber;
    served.put(number, new Served(received.fromAddress(), request, lastTick(timeLeft), bytes));
    meters.in.begins(served.size());

    dependencies
        .engine()
        .accept(
            new ClientRequest(
                request.fromNode(),
                number,
                request.trace(),
                request.mark(),
                request.group(),
                request.operation(),
                timeLeft,
                answers));
  }

  private void onReply(Forwarded.Reply reply, String fromNode) {
    Asked waiting = asked.get(reply.forwardId());
    if (waiting == null || !waiting.node().equals(fromNode)) {
      context.getLog().debug("nobody awaits reply {} of {}", reply.forwardId(), fromNode);
      return;
    }
    asked.remove(reply.forwardId());
    meters.out.ends(asked.size());

    ClientRequest request = waiting.request();
    request.replyTo().tell(ReplyNumbering.reply(reply.reply(), request.requestId()));
  }

  private Behavior<Command> onAnswered(Answered answered) {
    long number = answered.reply().requestId();
    Served waiting = served.remove(number);
    if (waiting == null) return Behaviors.same();
    servedBytes.add(-waiting.bytes());
    meters.in.ends(served.size());

    log.answered(waiting.request(), answered.reply());
    answer(waiting, answered.reply());
    return Behaviors.same();
  }

  /** Starts the timer if it rests, and returns the tick by which this time has surely passed. */
  private long lastTick(Duration timeLeft) {
    if (!timers.isTimerActive(Tick.TICK)) timers.startTimerWithFixedDelay(Tick.TICK, TICK);
    return ticks + 1 + (timeLeft.toNanos() + TICK.toNanos() - 1) / TICK.toNanos();
  }

  private Behavior<Command> onTick() {
    ticks++;
    for (Iterator<Asked> all = asked.values().iterator(); all.hasNext(); ) {
      if (all.next().lastTick() > ticks) continue;
      all.remove();
      meters.out.expires(asked.size());
    }
    for (Iterator<Served> all = served.values().iterator(); all.hasNext(); ) {
      Served waiting = all.next();
      if (waiting.lastTick() > ticks) continue;
      all.remove();
      servedBytes.add(-waiting.bytes());
      meters.in.expires(served.size());
      log.unanswered(waiting.request());
    }
    if (asked.isEmpty() && served.isEmpty()) timers.cancel(Tick.TICK);
    return Behaviors.same();
  }

  private void answer(Served waiting, ClientReply reply) {
    Forwarded.Request request = waiting.request();
    ClientReply theirs = ReplyNumbering.reply(reply, request.requestId());
    boolean isRead = request.operation() instanceof Operation.Query;
    Delivery delivery =
        isRead || reply instanceof ClientReply.Ran
            ? Delivery.once(new Result(request.requestId(), reply.getClass()))
            : Delivery.PLAIN;
    if (isRead) delivery = delivery.whenRefused(refusal -> refuseRead(waiting, refusal));
    transport.tell(
        new Transport.SendTo(
            waiting.address(), new Forwarded.Reply(request.forwardId(), theirs), delivery));
  }

  /** A refusal may fit where the result did not. This runs on the thread of the link. */
  private void refuseRead(Served read, Delivery.Refusal refusal) {
    if (refusal == Delivery.Refusal.ON_ITS_WAY) return;
    Forwarded.Request request = read.request();
    transport.tell(
        new Transport.SendTo(
            read.address(),
            new Forwarded.Reply(request.forwardId(), linkIsFull(request.requestId()))));
  }

  private static ClientReply linkIsFull(long requestId) {
    return new ClientReply.Overloaded(requestId, "link_bytes", RETRY_AFTER_MILLIS);
  }

  private long places(Operation operation) {
    return dependencies.holds().places(settings.inFlight(), operation.releasesKeys());
  }

  private Duration bounded(Duration timeLeft) {
    if (timeLeft.isNegative()) return Duration.ZERO;
    return timeLeft.compareTo(settings.longest()) > 0 ? settings.longest() : timeLeft;
  }

  private static ClientReply overloaded(long requestId) {
    return new ClientReply.Overloaded(requestId, "forwarded_operations", RETRY_AFTER_MILLIS);
  }
}
