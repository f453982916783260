package folkmoot.node.transport;

import folkmoot.node.logging.Routine;
import folkmoot.node.time.PreciseTimer;
import folkmoot.protocol.Invariants;
import folkmoot.protocol.faults.Impairment;
import folkmoot.protocol.membership.DiskAssignments;
import folkmoot.protocol.metrics.Counter;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.metrics.Metric;
import folkmoot.protocol.wire.WireMessage;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Sends messages to other nodes and receives theirs; parent of one {@code link-{peer}} for each
 * peer. A message is delivered at most once: it is never repeated.
 *
 * <p>The guardian must start it under the name {@link RemotingFrameSender#LINKS_NAME}, because
 * other nodes know its path. If a connection fails, the transport fails: no message from outside
 * can cause that, so it is a bug.
 */
public final class Transport {

  /** What the actors of this node, and the links of the others, say to it. */
  public sealed interface Command
      permits Send,
          SendTo,
          Bind,
          Close,
          Cut,
          Admit,
          Join,
          Register,
          Unregister,
          Impair,
          CountErrors,
          Frame,
          Unreadable,
          Failed {}

  /** Sends a message to a node, at most once. A node that is not bound to an address: dropped. */
  public record Send(String toNode, WireMessage message, Delivery delivery) implements Command {
    public Send(String toNode, WireMessage message) {
      this(toNode, message, Delivery.PLAIN);
    }
  }

  /** Sends to an address, for nodes whose id is not known yet ({@code host:remotePort}). */
  public record SendTo(String toAddress, WireMessage message, Delivery delivery)
      implements Command {
    public SendTo(String toAddress, WireMessage message) {
      this(toAddress, message, Delivery.PLAIN);
    }
  }

  /** From now on this node id is found at this address ({@code host:remotePort}). */
  public record Bind(String nodeId, String address) implements Command {}

  /** No node is at this address any more. A later message opens a new link. */
  public record Close(String address) implements Command {}

  /** The network loses the packets to this address. */
  record Cut(String address) implements Command {}

  /** From now on other disks of these nodes may send only {@code hello} and {@code speaks}. */
  public record Admit(DiskAssignments disks) implements Command {}

  /**
   * From now on this node belongs to this cluster: of all other clusters, and of nodes without one,
   * only the channels {@code hello} and {@code speaks} are let through.
   */
  public record Join(String clusterId) implements Command {}

  /**
   * Messages on this channel go to this actor; the last registration counts.
   *
   * @param admits drops a message by returning false, so that the mailbox of a slow actor has a
   *     limit. The links call it on their threads
   */
  public record Register(
      String channel, ActorRef<Received> recipient, Predicate<WireMessage> admits)
      implements Command {
    public Register(String channel, ActorRef<Received> recipient) {
      this(channel, recipient, message -> true);
    }

    void deliver(Received received) {
      if (admits.test(received.message())) recipient.tell(received);
    }
  }

  /** From now on nobody gets the messages on these channels. */
  public record Unregister(SortedSet<String> channels) implements Command {
    public Unregister {
      channels = Collections.unmodifiableSortedSet(new TreeSet<>(channels));
    }
  }

  /**
   * From now on this is wrong with the links to these addresses, and nothing with any other. What a
   * fault swallows counts as no error.
   *
   * @param seed of all chance in it
   */
  public record Impair(SortedMap<String, Impairment> impaired, long seed) implements Command {
    public Impair {
      impaired = Collections.unmodifiableSortedMap(new TreeMap<>(impaired));
    }

    private PeerConnection.Impaired of(String address) {
      return new PeerConnection.Impaired(
          impaired.getOrDefault(address, Impairment.NONE), seed ^ address.hashCode());
    }
  }

  /** Asks for the {@link ErrorCount}. */
  public record CountErrors(ActorRef<ErrorCount> replyTo) implements Command {}

  /**
   * How many messages, sent or received, came to nothing at this node since it started: frames and
   * messages that were not readable, could not be encoded, had a chunk missing, were too large or
   * had no address. Not counted is what the network swallowed unseen, what came from another
   * cluster or a former life of a peer, and what nobody was registered for.
   */
  public record ErrorCount(long networkErrors) {}

  /**
   * A message from another node.
   *
   * @param fromNode its node id, as it names itself
   * @param fromAddress where its links listen, {@code host:remotePort}
   */
  public record Received(String fromNode, String fromAddress, WireMessage message) {}

  /** Bytes arrived that are no frame. */
  record Unreadable(String reason) implements Command {}

  /** A link says that so many messages came to nothing. */
  record Failed(int count) implements Command {}

  /**
   * The node gives its links this budget, clock, timer and rule.
   *
   * @param alarm for frames that fault injection delays; empty for the timers of the actor system
   */
  public record Resources(
      SendBudget budget, LongSupplier nanos, Optional<PreciseTimer> alarm, FlowRule rule) {
    public Resources(SendBudget budget, LongSupplier nanos, Optional<PreciseTimer> alarm) {
      this(budget, nanos, alarm, FlowRule.STANDARD);
    }
  }

  private static final Metric ERRORS =
      Metric.counter(
          "folkmoot_link_errors_total",
          "Messages and frames that could not be sent or read; networkErrors of /status.");

  private final ActorContext<Command> context;
  private final PeerConnection.Shared shared;
  private final SortedMap<String, String> addresses = new TreeMap<>();
  private final SortedMap<String, ActorRef<PeerConnection.Command>> links = new TreeMap<>();
  private final SortedMap<String, Register> recipients = new TreeMap<>();
  private Impair impair = new Impair(new TreeMap<>(), 0);
  private String clusterId = "";
  private DiskAssignments disks = DiskAssignments.NONE;
  private int closedLinks;
  private final Counter errors;

  private Transport(ActorContext<Command> context, PeerConnection.Shared shared) {
    this.context = context;
    this.shared = shared;
    this.errors = shared.meters().counter(ERRORS);
  }

  /** Speaks as the node that {@code settings} names. */
  public static Behavior<Command> create(
      TransportSettings settings,
      FrameSender sender,
      WireCodec codec,
      Meters meters,
      Resources resources) {
    return Behaviors.setup(context -> {
      var shared =
          new PeerConnection.Shared(settings, sender, codec, meters, context.getSelf(), resources);
      if (sender.express().isPresent())
        context.spawn(passingTo(context.getSelf()), RemotingFrameSender.EXPRESS_NAME);
      return new Transport(context, shared).open();
    });
  }

  private static Behavior<Command> passingTo(ActorRef<Command> transport) {
    return Behaviors.receiveMessage(frame -> {
      transport.tell(frame);
      return Behaviors.same();
    });
  }

  private Behavior<Command> open() {
    return Behaviors.receiveMessage(command ->
        switch (command) {
          case Send send -> onSend(send);
          case Frame frame -> onFrame(frame);
          case SendTo sendTo -> onSendTo(sendTo);
          case Bind bind -> onBind(bind);
          case Close close -> onClose(close);
          case Cut cut -> onCut(cut);
          case Admit admit -> onAdmit(admit);
          case Join join -> onJoin(join);
          case Register register -> onRegister(register);
          case Unregister unregister -> onUnregister(unregister);
          case Impair impair -> onImpair(impair);
          case CountErrors errors -> onCountErrors(errors);
          case Unreadable unreadable -> onUnreadable(unreadable);
          case Failed failed -> onFailed(failed);
        });
  }

  private Behavior<Command> onSend(Send send) {
    String address = addresses.get(send.toNode());
    if (address != null)
      return tell(address, new PeerConnection.Send(send.message(), send.delivery()));
    return fail("no address of node {}", send.toNode());
  }

  private Behavior<Command> onSendTo(SendTo send) {
    return tell(send.toAddress(), new PeerConnection.Send(send.message(), send.delivery()));
  }

  private Behavior<Command> onFrame(Frame frame) {
    String bound = addresses.getOrDefault(frame.from().nodeId(), frame.fromAddress());
    boolean isAdmitted =
        bound.equals(frame.fromAddress()) && disks.objectionTo(frame.from()).isEmpty();
    return tell(frame.fromAddress(), new PeerConnection.Receive(frame, isAdmitted));
  }

  private Behavior<Command> onCut(Cut cut) {
    ActorRef<PeerConnection.Command> link = links.get(cut.address());
    if (link != null) link.tell(new PeerConnection.Cut());
    return Behaviors.same();
  }

  private Behavior<Command> onAdmit(Admit admit) {
    disks = admit.disks();
    return Behaviors.same();
  }

  private Behavior<Command> onClose(Close close) {
    addresses.values().remove(close.address());
    ActorRef<PeerConnection.Command> link = links.remove(close.address());
    if (link != null) {
      context.unwatch(link);
      context.stop(link);
      shared.meters().forget("peer", close.address());
      closedLinks++;
    }
    return Behaviors.same();
  }

  /** A closed link keeps its name until it has stopped. */
  private String nameOfLink(String address) {
    String name = PeerAddress.actorName(address);
    return context.getChild(name).isEmpty() ? name : name + "-" + closedLinks;
  }

  private Behavior<Command> onBind(Bind bind) {
    String former = addresses.put(bind.nodeId(), bind.address());
    if (!bind.address().equals(former)) {
      // Messages for a node that was at this address before must not reach this one.
      addresses
          .entrySet()
          .removeIf(other ->
              other.getValue().equals(bind.address()) && !other.getKey().equals(bind.nodeId()));
      Routine.STEP.log(context, "node {} is at {}", bind.nodeId(), bind.address());
    }
    return Behaviors.same();
  }

  private Behavior<Command> onJoin(Join join) {
    Invariants.check(
        clusterId.isEmpty() || clusterId.equals(join.clusterId()),
        "a node never leaves cluster %s for %s",
        clusterId,
        join.clusterId());
    clusterId = join.clusterId();
    return rewire();
  }

  private Behavior<Command> onRegister(Register register) {
    recipients.put(register.channel(), register);
    return tellLinks(new PeerConnection.Subscribe(register));
  }

  private Behavior<Command> onUnregister(Unregister unregister) {
    recipients.keySet().removeAll(unregister.channels());
    return tellLinks(new PeerConnection.Unsubscribe(unregister.channels()));
  }

  private Behavior<Command> onImpair(Impair next) {
    impair = next;
    links.forEach((address, connection) -> connection.tell(next.of(address)));
    return Behaviors.same();
  }

  private Behavior<Command> onCountErrors(CountErrors query) {
    query.replyTo().tell(new ErrorCount(errors.total()));
    return Behaviors.same();
  }

  private Behavior<Command> onUnreadable(Unreadable unreadable) {
    return fail("dropped what is no frame: {}", unreadable.reason());
  }

  private Behavior<Command> onFailed(Failed failed) {
    errors.add(failed.count());
    return Behaviors.same();
  }

  private Behavior<Command> tell(String address, PeerConnection.Command command) {
    ActorRef<PeerConnection.Command> connection = links.get(address);
    if (connection == null) {
      if (!PeerAddress.isValid(address)) return fail("no address of a peer: {}", address);
      if (links.size() == shared.settings().peers()) return fail("too many peers: {}", address);
      connection =
          context.spawn(PeerConnection.create(address, shared, wiring()), nameOfLink(address));
      context.watch(connection);
      links.put(address, connection);
      if (impair.impaired().containsKey(address)) connection.tell(impair.of(address));
    }
    connection.tell(command);
    return Behaviors.same();
  }

  private Behavior<Command> rewire() {
    return tellLinks(wiring());
  }

  private Behavior<Command> tellLinks(PeerConnection.Command command) {
    links.values().forEach(connection -> connection.tell(command));
    return Behaviors.same();
  }

  private PeerConnection.Subscriptions wiring() {
    return new PeerConnection.Subscriptions(clusterId, recipients);
  }

  private Behavior<Command> fail(String what, String about) {
    errors.add(1);
    context.getLog().debug(what, about);
    return Behaviors.same();
  }
}
