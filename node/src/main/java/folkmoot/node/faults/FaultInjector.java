package folkmoot.node.faults;

import folkmoot.node.time.Clock;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.client.FaultReply;
import folkmoot.protocol.client.FaultRequest;
import folkmoot.protocol.faults.ByzantineMode;
import folkmoot.protocol.faults.Fault;
import folkmoot.protocol.faults.FaultMessage;
import folkmoot.protocol.faults.Impairment;
import folkmoot.protocol.faults.ImpairmentRule;
import folkmoot.protocol.faults.OrderRule;
import folkmoot.protocol.metrics.Meters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Injects faults into the connections of all nodes, on request of a client. The node that gets the
 * request contacts the others in two rounds: first each node prepares the fault, then each begins
 * it a moment after its acknowledgement, so that a partition does not stop the acknowledgements.
 *
 * <p>Each node ends a fault by its own timer, even if it reaches no other node.
 */
public final class FaultInjector {
  /** Faults in force at one node; further ones are refused. */
  static final int MOST_FAULTS = 64;

  /** How long is waited for the nodes to take note; one that is away costs as much. */
  static final Duration STAGING = Duration.ofSeconds(1);

  /** A node that has prepared a fault is alive, so it gets more time to confirm the beginning. */
  static final Duration APPLYING = Duration.ofSeconds(2);

  /** From the answer to the beginning: what answers take, so that they still get through. */
  static final Duration LEAD = Duration.ofMillis(150);

  /** From the beginning here to the answer: the others may have been told a little later. */
  static final Duration GRACE = Duration.ofMillis(100);

  static final Duration HEALING = Duration.ofMillis(500);

  /** A fault that was noted and never begun is forgotten. */
  static final Duration FORGET = Duration.ofSeconds(10);

  /** What the lab of a node is told. */
  public sealed interface Command {}

  /** Somebody asks something of this node. */
  public record Execute(FaultRequest request) implements Command {}

  /** These are the other nodes now, as in {@link FaultInjectorSettings#peers}. */
  public record Peers(SortedMap<String, String> idsByAddress) implements Command {
    public Peers {
      idsByAddress = Collections.unmodifiableSortedMap(new TreeMap<>(idsByAddress));
    }
  }

  private record Received(Transport.Received received) implements Command {}

  private record RoundEnded(AckCollector.Ended ended) implements Command {}

  private record Begin(String id) implements Command {}

  private record Announce(Runnable answer) implements Command {}

  private record Expired(String id) implements Command {}

  private record Forgotten(String id) implements Command {}

  /** A fault in force, and when it ends by the node's clock. */
  private record Running(Fault fault, long endNanos) {}

  /** What to do when a round is over. */
  private interface Continuation {
    void with(SortedSet<String> answered);
  }

  private record Open(ActorRef<AckCollector.Command> actor, Continuation then) {}

  /**
   * What the lab stands on.
   *
   * @param deafness to whom Pekko Cluster and Distributed Data, which need no links, are deaf
   * @param byzantine how the members of PBFT groups on this node are faulty; nothing for correct
   *     ones
   * @param random for the ids of faults, the numbers of rounds and the seeds of links
   * @param meters where it reports what is in force
   */
  public record Dependencies(
      ActorRef<Transport.Command> transport,
      Consumer<SortedSet<String>> deafness,
      Consumer<SortedSet<ByzantineMode>> byzantine,
      Clock clock,
      RandomGenerator random,
      Meters meters) {}

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final String self;
  private final Dependencies dependencies;
  private final FaultMeters meters;
  private SortedMap<String, String> nodes;
  private final TreeMap<String, Fault> staged = new TreeMap<>();
  private final TreeMap<String, Running> running = new TreeMap<>();
  private final TreeMap<Long, Open> rounds = new TreeMap<>();

  private FaultInjector(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      FaultInjectorSettings settings,
      Dependencies dependencies) {
    this.context = context;
    this.timers = timers;
    this.self = settings.nodeId();
    this.dependencies = dependencies;
    this.meters = new FaultMeters(dependencies.meters());

    this.nodes = new TreeMap<>(settings.peers());
  }

  public static Behavior<Command> create(
      FaultInjectorSettings settings, Dependencies dependencies) {
    return Behaviors.setup(context -> {
      context.setLoggerName(FaultInjector.class);
      return Behaviors.withTimers(
          timers -> new FaultInjector(context, timers, settings, dependencies).open());
    });
  }

  private Behavior<Command> open() {
    dependencies
        .transport()
        .tell(
            new Transport.Register(
                FaultMessage.CHANNEL,
                context.messageAdapter(Transport.Received.class, Received::new)));
    return Behaviors.receiveMessage(command -> {
      switch (command) {
        case Execute execute -> onAsked(execute.request());
        case Peers peers -> onPeers(peers.idsByAddress());
        case Received received -> onReceived(received.received());
        case RoundEnded over -> onRoundEnded(over.ended());
        case Begin begin -> begin(begin.id());
        case Announce due -> due.answer().run();
        case Expired over -> end(over.id(), "its time is over");
        case Forgotten forgotten -> staged.remove(forgotten.id());
      }
      return Behaviors.same();
    });
  }

  // ---- asked at this node

  private void onAsked(FaultRequest request) {
    switch (request) {
      case FaultRequest.Inject inject -> inject(inject);
      case FaultRequest.Show show -> show(show);
      case FaultRequest.Heal heal -> heal(heal);
    }
  }

  private void inject(FaultRequest.Inject inject) {
    if (running.size() + staged.size() >= MOST_FAULTS) {
      inject.replyTo().tell(new FaultReply.TooMany(MOST_FAULTS));
      return;
    }
    String id = String.format(Locale.ROOT, "%08x", dependencies.random().nextInt());
    List<Fault> present = new ArrayList<>(staged.values());
    present.addAll(inForce());
    OrderRule.Verdict verdict = OrderRule.check(inject.order(), id, known(), present);
    switch (verdict) {
      case OrderRule.Refused refused ->
          inject.replyTo().tell(new FaultReply.Refused(refused.field(), refused.reason()));
      case OrderRule.Accepted accepted -> {
        Fault fault = accepted.fault();
        stage(fault);
        round(
            number -> new FaultMessage.Stage(number, fault),
            new TreeSet<>(nodes.keySet()),
            STAGING,
            ready -> apply(fault, ready, inject.replyTo()));
      }
    }
  }

  /** This node begins last, since a partition here would stop the confirmations that are late. */
  private void apply(Fault fault, SortedSet<String> ready, ActorRef<FaultReply> replyTo) {
    round(
        number -> new FaultMessage.Apply(number, fault.id()),
        // If it was healed meanwhile, another node may have heard that first.
        staged.containsKey(fault.id()) ? ready : new TreeSet<>(),
        APPLYING,
        told -> {
          beginSoon(fault.id());
          Announce announce =
              new Announce(() -> {
                begin(fault.id());
                replyTo.tell(new FaultReply.Injected(fault, withSelf(told), missing(told)));
              });
          timers.startSingleTimer(announce, LEAD.plus(GRACE));
        });
  }

  private void show(FaultRequest.Show show) {
    if (show.id().isPresent() && !running.containsKey(show.id().get())) {
      show.replyTo().tell(new FaultReply.NoFault(show.id().get()));
      return;
    }
    long now = dependencies.clock().nanos();
    List<FaultReply.Active> active = new ArrayList<>();
    for (Running each : running.values()) {
      long left = Math.max(0, Duration.ofNanos(each.endNanos() - now).toMillis());
      if (show.id().orElse(each.fault().id()).equals(each.fault().id())) {
        active.add(new FaultReply.Active(each.fault(), left));
      }
    }
    show.replyTo().tell(new FaultReply.Shown(active));
  }

  private void heal(FaultRequest.Heal heal) {
    if (heal.id().isPresent() && !running.containsKey(heal.id().get())) {
      heal.replyTo().tell(new FaultReply.NoFault(heal.id().get()));
      return;
    }
    SortedSet<String> healed = heal(heal.id());
    round(
        number -> new FaultMessage.Heal(number, heal.id()),
        new TreeSet<>(nodes.keySet()),
        HEALING,
        told -> heal.replyTo().tell(new FaultReply.Healed(healed, withSelf(told), missing(told))));
  }

  // ---- told by other labs

  private void onReceived(Transport.Received received) {
    if (!(received.message() instanceof FaultMessage message)) return;
    if (message instanceof FaultMessage.Done) {
      Open round = rounds.get(message.round());
      if (round != null) round.actor().tell(new AckCollector.Answered(received.fromAddress()));
    } else if (carryOut(message)) {
      dependencies
          .transport()
          .tell(
              new Transport.SendTo(received.fromAddress(), new FaultMessage.Done(message.round())));
    }
  }

  /** Harmless if it was carried out before; false if it cannot be. */
  private boolean carryOut(FaultMessage message) {
    switch (message) {
      case FaultMessage.Stage told -> {
        if (running.containsKey(told.fault().id())) return true;
        if (running.size() + staged.size() >= MOST_FAULTS) return false;
        stage(told.fault());
      }
      case FaultMessage.Apply told -> {
        if (running.containsKey(told.id())) return true;
        if (!staged.containsKey(told.id())) return false;
        beginSoon(told.id());
      }
      case FaultMessage.Heal told -> heal(told.id());
      case FaultMessage.Done _ -> {}
    }
    return true;
  }

  // ---- what it comes to here

  private void stage(Fault fault) {
    staged.put(fault.id(), fault);
    timers.startSingleTimer(new Forgotten(fault.id()), new Forgotten(fault.id()), FORGET);
  }

  private void beginSoon(String id) {
    Begin begin = new Begin(id);
    if (!timers.isTimerActive(begin)) timers.startSingleTimer(begin, begin, LEAD);
  }

  /** Nothing happens if it was healed before it began. */
  private void begin(String id) {
    Fault fault = staged.remove(id);
    timers.cancel(new Begin(id));
    timers.cancel(new Forgotten(id));
    if (fault == null) return;
    Duration time = Duration.ofMillis(fault.durationMillis());
    timers.startSingleTimer(new Expired(id), new Expired(id), time);
    running.put(id, new Running(fault, dependencies.clock().nanos() + time.toNanos()));
    context.getLog().info("fault {} begins: {}", id, fault.inWords());
    impair();
  }

  /** Ends one fault or all; the ids of those that were in force. */
  private SortedSet<String> heal(Optional<String> which) {
    SortedSet<String> healed = new TreeSet<>(running.keySet());
    which.ifPresent(id -> healed.retainAll(new TreeSet<>(List.of(id))));
    new TreeSet<>(staged.keySet())
        .stream().filter(id -> which.orElse(id).equals(id)).forEach(this::unstage);
    healed.forEach(id -> end(id, "healed"));
    return healed;
  }

  private void unstage(String id) {
    staged.remove(id);
    timers.cancel(new Begin(id));
    timers.cancel(new Forgotten(id));
  }

  private void end(String id, String why) {
    if (running.remove(id) == null) return;
    timers.cancel(new Expired(id));
    context.getLog().info("fault {} ends: {}", id, why);
    impair();
  }

  private void onPeers(SortedMap<String, String> next) {
    if (next.equals(nodes)) return;
    nodes = next;
    if (!running.isEmpty()) impair();
  }

  private List<Fault> inForce() {
    return running.values().stream().map(Running::fault).toList();
  }

  private void impair() {
    List<Fault> faults = inForce();
    meters.inForce(faults);
    SortedMap<String, Impairment> impaired = ImpairmentRule.of(faults, self, nodes);
    dependencies.transport().tell(new Transport.Impair(impaired, dependencies.random().nextLong()));
    TreeSet<String> unheard = new TreeSet<>(impaired.keySet());
    unheard.removeIf(address -> !impaired.get(address).cutIn());
    dependencies.deafness().accept(unheard);
    TreeSet<ByzantineMode> modes = new TreeSet<>();
    for (Fault fault : faults) fault.modeOf(self).ifPresent(modes::add);
    dependencies.byzantine().accept(modes);
  }

  // ---- rounds

  private interface Numbered {
    FaultMessage message(long round);
  }

  private void round(Numbered what, SortedSet<String> peers, Duration deadline, Continuation then) {
    long number = dependencies.random().nextLong();
    AckCollector.Task task = new AckCollector.Task(what.message(number), peers, deadline);
    ActorRef<AckCollector.Ended> reportTo =
        context.messageAdapter(AckCollector.Ended.class, RoundEnded::new);
    ActorRef<AckCollector.Command> actor =
        context.spawnAnonymous(AckCollector.create(task, dependencies.transport(), reportTo));
    rounds.put(number, new Open(actor, then));
  }

  private void onRoundEnded(AckCollector.Ended ended) {
    Open round = rounds.remove(ended.round());
    if (round != null) round.then().with(ended.answered());
  }

  // ---- names

  private SortedSet<String> known() {
    TreeSet<String> known = new TreeSet<>(nodes.values());
    known.remove("");
    known.add(self);
    return known;
  }

  private SortedSet<String> withSelf(SortedSet<String> addresses) {
    SortedSet<String> names = names(addresses);
    names.add(self);
    return names;
  }

  private SortedSet<String> missing(SortedSet<String> told) {
    TreeSet<String> others = new TreeSet<>(nodes.keySet());
    others.removeAll(told);
    return names(others);
  }

  /** Node ids, or the address of a node that has not said its id. */
  private SortedSet<String> names(SortedSet<String> addresses) {
    TreeSet<String> names = new TreeSet<>();
    for (String address : addresses) {
      String name = nodes.getOrDefault(address, "");
      names.add(name.isEmpty() ? address : name);
    }
    return names;
  }
}
