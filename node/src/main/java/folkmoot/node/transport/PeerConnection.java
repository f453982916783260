package folkmoot.node.transport;

import folkmoot.node.logging.Routine;
import folkmoot.protocol.client.Forwarded;
import folkmoot.protocol.faults.FaultMessage;
import folkmoot.protocol.faults.Impairment;
import folkmoot.protocol.membership.Hello;
import folkmoot.protocol.membership.Speaks;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.raft.SnapshotMessage;
import folkmoot.protocol.wire.LinkMessage;
import folkmoot.protocol.wire.WireMessage;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Sends and receives all messages between this node and one peer. Messages that wait in the mailbox
 * together share a frame: the first of them sends a {@link Flush}, which arrives after the others.
 * Messages of the {@link ExpressLane} have frames of their own, which can pass the other frames.
 * Those other frames are under {@link FlowControl}.
 */
final class PeerConnection {
  /** Most channels that get a warning of their own; further ones are logged at debug. */
  private static final int WARNINGS = 64;

  sealed interface Command {}

  /** A message for the peer. */
  record Send(WireMessage message, Delivery delivery) implements Command {}

  /** A frame of the peer. It is not admitted if its node belongs on another disk or address. */
  record Receive(Frame frame, boolean isAdmitted) implements Command {}

  /** The network loses the packets to the peer. */
  record Cut() implements Command {}

  /** One more channel has a recipient. Each group adds some, so the others are not told again. */
  record Subscribe(Transport.Register recipient) implements Command {}

  /** These channels have no recipient any more. */
  record Unsubscribe(SortedSet<String> channels) implements Command {}

  /** The cluster of this node, empty for none, and who gets the messages of which channel. */
  record Subscriptions(String clusterId, SortedMap<String, Transport.Register> recipients)
      implements Command {
    Subscriptions {
      recipients = Collections.unmodifiableSortedMap(new TreeMap<>(recipients));
    }
  }

  /**
   * What is wrong with this link from now on.
   *
   * @param seed of all chance in it
   */
  record Impaired(Impairment impairment, long seed) implements Command {}

  /** The time of a frame that was held has come. */
  record Due(long number) implements Command {}

  /** It is time to repeat the position. */
  enum Repeat implements Command {
    INSTANCE
  }

  /** Came to the front: all messages that waited when it was sent are packed. */
  private enum Flush implements Command {
    INSTANCE
  }

  /** All links of a node share these parts. */
  record Shared(
      TransportSettings settings,
      FrameSender transport,
      WireCodec codec,
      Meters meters,
      ActorRef<Transport.Command> links,
      Transport.Resources resources) {}

  private final ActorContext<Command> context;
  private final String peer;
  private final Shared shared;
  private final FrameBatcher batcher;
  private final Optional<FrameSender> express;
  private final FrameBatcher expressBatcher;
  private final ExpressLane expressLane = new ExpressLane();
  private final Backlog backlog = new Backlog();
  private final FlowControl flow;
  private final TimerScheduler<Command> timers;
  private final Reassembly reassembly;
  private final IncarnationFilter lives = new IncarnationFilter();
  private final TreeSet<String> warned = new TreeSet<>();
  private final ConnectionFaults faults;
  private final TransportMeters meters;
  private final SortedMap<String, Transport.Register> recipients = new TreeMap<>();
  private String clusterId;
  private boolean hasReportedOtherCluster;

  /** Messages that were packed since the last frame left. */
  private int packed;

  private int packedExpress;
  private boolean isFlushDue;
  private boolean isRepeatDue;

  private PeerConnection(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      String peer,
      Shared shared,
      Subscriptions subscriptions) {
    this.context = context;
    context.setLoggerName(PeerConnection.class);
    this.timers = timers;
    this.peer = peer;
    this.shared = shared;
    this.clusterId = subscriptions.clusterId();
    recipients.putAll(subscriptions.recipients());
    meters = new TransportMeters(shared.meters(), peer);
    BiConsumer<Due, Duration> timer =
        shared.resources().alarm().isPresent()
            ? (due, delay) -> shared.resources().alarm().get().tell(context.getSelf(), due, delay)
            : (due, delay) -> timers.startSingleTimer(due, due, delay);
    faults =
        new ConnectionFaults(
            timer,
            frame -> shared.transport().send(peer, frame),
            meters,
            shared.resources().nanos());
    batcher = new FrameBatcher(shared.settings().frameBytes());
    express = shared.transport().express();
    expressBatcher = new FrameBatcher(shared.settings().frameBytes());
    flow = new FlowControl(peer, shared.resources(), this::pack, this::sendPosition, meters);
    reassembly = new Reassembly(shared.settings().messageBytes());
  }

  /**
   * @param peer where the links of the peer listen, {@code host:remotePort}
   */
  static Behavior<Command> create(String peer, Shared shared, Subscriptions subscriptions) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(
            timers -> new PeerConnection(context, timers, peer, shared, subscriptions).open()));
  }

  private Behavior<Command> open() {
    return Behaviors.receive(Command.class)
        .onAnyMessage(command ->
            switch (command) {
              case Send send -> onSend(send);
              case Receive receive -> onArrived(receive);
              case Flush flush -> onFlush(flush);
              case Subscriptions subscriptions -> onWiring(subscriptions);
              case Subscribe subscribe -> onSubscribe(subscribe);
              case Unsubscribe unsubscribe -> onUnsubscribe(unsubscribe);
              case Cut _ -> onCut();
              case Impaired impaired -> onImpaired(impaired);
              case Due due -> onDue(due);
              case Repeat _ -> onRepeat();
            })
        .onSignal(PostStop.class, stopped -> onStopped())
        .build();
  }

  private Behavior<Command> onSend(Send send) {
    WireMessage message = send.message();
    String channel = message.channel();
    Optional<Object> subject = send.delivery().subject();
    if (subject.isPresent() && flow.isOnItsWay(channel, subject.get())) {
      send.delivery().onRefusal().accept(Delivery.Refusal.ON_ITS_WAY);
      return Behaviors.same();
    }
    boolean isUrgent =
        expressLane.admits(message) && !(ExpressLane.isHeartbeat(message) && flow.isBusy(channel));
    boolean isLimited =
        shared.resources().rule().hasWindow() && !isUrgent && !passesTheWindow(message);
    byte[] bytes;
    try {
      bytes = shared.codec().encode(withHeardStart(message));
    } catch (IllegalArgumentException refused) {
      return fail(channel, "could not be encoded", refused);
    }
    if (bytes.length > shared.settings().messageBytes())
      return fail(channel, "is too large", new IllegalArgumentException(bytes.length + " bytes"));
    if (isLimited && !flow.hasRoom(channel, bytes.length)) return refuse(send);
    if (!backlog.admits(message, bytes.length)) meters.withheld();
    else if (isUrgent) packExpress(bytes);
    else if (!isLimited) pack(bytes);
    else
      flow.add(
          new SendQueue.Message(
              channel,
              bytes,
              subject,
              ExpressLane.isHeartbeatOfLeader(message),
              deadlineOf(message)));
    return Behaviors.same();
  }

  /**
   * Heartbeats pass the window, so the receiver cannot tell how long a request has waited here. The
   * age of a repeated write covers such a delay only up to its timeout.
   */
  private OptionalLong deadlineOf(WireMessage message) {
    if (!(message instanceof Forwarded.Request request)) return OptionalLong.empty();
    long leftNanos = TimeUnit.MILLISECONDS.toNanos(request.timeLeftMillis());
    return OptionalLong.of(shared.resources().nanos().getAsLong() + leftNanos);
  }

  /** Tells whether a message is needed most when the link is full. All of these are small. */
  static boolean passesTheWindow(WireMessage message) {
    return message instanceof Hello
        || message instanceof Speaks
        || message instanceof FaultMessage
        || message instanceof SnapshotMessage.SnapshotDelayed;
  }

  private Behavior<Command> refuse(Send send) {
    meters.refused();
    send.delivery().onRefusal().accept(Delivery.Refusal.NO_ROOM);
    return Behaviors.same();
  }

  private void sendPosition(long position) {
    pack(shared.codec().encode(new LinkMessage.Position(position)));
  }

  private void pack(byte[] message) {
    packed++;
    batcher.add(message).forEach(this::send);
    flushSoon();
  }

  private void packExpress(byte[] message) {
    if (!fitsExpress(message)) {
      pack(message);
      return;
    }
    packedExpress++;
    expressBatcher.add(message).forEach(this::sendExpress);
    flushSoon();
  }

  private void flushSoon() {
    if (!isFlushDue) context.getSelf().tell(Flush.INSTANCE);
    isFlushDue = true;
  }

  /** The peer puts chunks together in one order only, and injected faults keep one order, too. */
  private boolean fitsExpress(byte[] message) {
    return express.isPresent()
        && !faults.isImpaired()
        && Payload.WHOLE_HEADER_BYTES + message.length <= shared.settings().frameBytes();
  }

  /** Lets the peer find out that it runs on an old copy of its data folder. */
  private WireMessage withHeardStart(WireMessage message) {
    return message instanceof Speaks speaks ? speaks.withHeard(lives.start()) : message;
  }

  private Behavior<Command> onFlush(Flush flush) {
    isFlushDue = false;
    flush();
    if (!isRepeatDue && flow.awaitsConfirmation()) {
      isRepeatDue = true;
      timers.startSingleTimer(Repeat.INSTANCE, FlowControl.REPEAT);
    }
    return Behaviors.same();
  }

  private Behavior<Command> onRepeat() {
    isRepeatDue = false;
    flow.repeat();
    return Behaviors.same();
  }

  private Behavior<Command> onStopped() {
    flow.reset();
    return Behaviors.same();
  }

  private void flush() {
    if (!expressBatcher.isEmpty()) sendExpress(expressBatcher.take());
    if (!batcher.isEmpty()) send(batcher.take());
  }

  private Behavior<Command> onWiring(Subscriptions next) {
    clusterId = next.clusterId();
    recipients.clear();
    recipients.putAll(next.recipients());
    return Behaviors.same();
  }

  private Behavior<Command> onCut() {
    backlog.cut();
    return Behaviors.same();
  }

  private Behavior<Command> onSubscribe(Subscribe added) {
    recipients.put(added.recipient().channel(), added.recipient());
    return Behaviors.same();
  }

  private Behavior<Command> onUnsubscribe(Unsubscribe removed) {
    removed.channels().forEach(recipients::remove);
    return Behaviors.same();
  }

  private Behavior<Command> onImpaired(Impaired impaired) {
    // What was said before suffers what was wrong before.
    flush();
    faults.become(impaired.impairment(), impaired.seed());
    return Behaviors.same();
  }

  private Behavior<Command> onDue(Due due) {
    faults.onDue(due.number());
    return Behaviors.same();
  }

  private Behavior<Command> onArrived(Receive receive) {
    backlog.heard();
    if (!faults.letsIn()) {
      meters.dropped();
      return Behaviors.same();
    }
    flow.heard();
    Frame frame = receive.frame();
    switch (lives.hear(frame.from(), frame.incarnation())) {
      case STALE -> {
        context.getLog().debug("dropped a frame of a former life: {}", frame);
        return Behaviors.same();
      }
      case NEW -> {
        Routine.STEP.log(
            context, "{} speaks at {}, incarnation {}", frame.from(), peer, frame.incarnation());
        reassembly.reset();
        flow.reset();
      }
      case SAME -> {}
    }
    try {
      List<Payload.Item> items = Payload.read(frame.payload());
      meters.received(items.size(), frame.payload().length);
      items.forEach(item -> take(item, receive));
    } catch (IllegalArgumentException refused) {
      return fail("(a frame)", "could not be read", refused);
    } finally {
      reportGivenUp();
    }
    return Behaviors.same();
  }

  private void take(Payload.Item item, Receive receive) {
    switch (item) {
      case Payload.Whole whole -> deliver(whole.message(), receive);
      case Payload.Chunk chunk ->
          reassembly.add(chunk).ifPresent(message -> deliver(message, receive));
    }
  }

  private void deliver(byte[] bytes, Receive receive) {
    Frame frame = receive.frame();
    WireMessage message;
    try {
      message = shared.codec().decode(bytes);
    } catch (IllegalArgumentException refused) {
      fail("(unknown)", "could not be read", refused);
      return;
    }
    if (message instanceof LinkMessage own) {
      onLinkMessage(own);
      return;
    }
    if (message instanceof Speaks speaks) lives.hear(speaks.start());
    String channel = message.channel();
    Transport.Register recipient = recipients.get(channel);
    boolean isGreeting = channel.equals(Hello.CHANNEL) || channel.equals(Speaks.CHANNEL);
    if (!isGreeting && !(receive.isAdmitted() && !lives.isOldCopy() && isOfOurCluster(frame))) {
      context.getLog().debug("not of our cluster: {} in {}", channel, frame);
      reportOtherCluster(frame, message);
    } else if (recipient == null) {
      context.getLog().debug("nobody is registered for channel {}", channel);
    } else {
      expressLane.heard(message);
      recipient.deliver(new Transport.Received(frame.from().nodeId(), peer, message));
    }
  }

  private void onLinkMessage(LinkMessage message) {
    switch (message) {
      case LinkMessage.Confirmation confirmation -> flow.onConfirmation(confirmation.bytes());
      case LinkMessage.Position position -> confirm(position);
    }
  }

  private void confirm(LinkMessage.Position position) {
    byte[] confirmation = shared.codec().encode(new LinkMessage.Confirmation(position.bytes()));
    if (shared.resources().rule().confirmsAtOnce()) packExpress(confirmation);
    else flow.add(new SendQueue.Message(position.channel(), confirmation, Optional.empty(), false));
  }

  /** Passes the first message of another cluster to the recipient of Hellos, who then asks. */
  private void reportOtherCluster(Frame frame, WireMessage message) {
    Transport.Register greeter = recipients.get(Hello.CHANNEL);
    boolean isOther =
        !clusterId.isEmpty() && !frame.clusterId().isEmpty() && !isOfOurCluster(frame);
    if (!isOther || greeter == null || hasReportedOtherCluster) return;
    hasReportedOtherCluster = true;
    greeter.deliver(new Transport.Received(frame.from().nodeId(), peer, message));
  }

  private boolean isOfOurCluster(Frame frame) {
    return !clusterId.isEmpty() && clusterId.equals(frame.clusterId());
  }

  private void send(byte[] payload) {
    meters.sent(packed, payload.length);
    packed = 0;
    faults.send(frameOf(payload));
  }

  private void sendExpress(byte[] payload) {
    meters.sent(packedExpress, payload.length);
    packedExpress = 0;
    express.orElseThrow().send(peer, frameOf(payload));
  }

  private Frame frameOf(byte[] payload) {
    TransportSettings settings = shared.settings();
    return new Frame(
        settings.self(), settings.address(), settings.incarnation(), clusterId, payload);
  }

  private void reportGivenUp() {
    int givenUp = reassembly.takeGivenUp();
    if (givenUp == 0) return;
    context.getLog().debug("gave up {} messages of {}: a chunk is missing", givenUp, peer);
    shared.links().tell(new Transport.Failed(givenUp));
  }

  private Behavior<Command> fail(String channel, String what, IllegalArgumentException cause) {
    shared.links().tell(new Transport.Failed(1));
    boolean first = warned.size() < WARNINGS && warned.add(channel + ' ' + what);
    if (first) {
      context.getLog().warn("a message {} with {} {}: {}", channel, peer, what, cause.toString());
    } else {
      context.getLog().debug("a message {} with {} {}: {}", channel, peer, what, cause.toString());
    }
    return Behaviors.same();
  }
}
