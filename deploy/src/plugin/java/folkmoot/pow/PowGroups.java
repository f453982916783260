package folkmoot.pow;

import folkmoot.node.engine.Engine;
import folkmoot.node.engine.EngineContext;
import folkmoot.node.engine.EngineHost;
import folkmoot.node.engine.GroupRedirector;
import folkmoot.node.store.StoreFailedException;
import folkmoot.node.transport.Transport;
import folkmoot.pow.chain.Table;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceSettings;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.metrics.Counter;
import folkmoot.protocol.wire.EngineMessage;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Starts and stops the replicas of a node, and passes each message to the one of its group. */
final class PowGroups {
  private static final String REPLICA = "replica-";

  /** Replicas take no messages while they wait for the disk. Beyond this, new ones are dropped. */
  private static final long MAX_UNREAD_BYTES = 8 << 20;

  private static final long OVERHEAD_BYTES = 200;

  private record Arrived(Transport.Received received) implements Engine.Command {}

  private final ActorContext<Engine.Command> context;
  private final PowEngine engine;
  private final EngineContext node;
  private final GroupRedirector redirector;
  private final ActorRef<Miner.Command> miner;
  private final SortedMap<String, ActorRef<Replica.Command>> replicas = new TreeMap<>();
  private final AtomicLong poolBytes = new AtomicLong();
  private final AtomicLong unreadBytes = new AtomicLong();

  private PowGroups(ActorContext<Engine.Command> context, PowEngine engine, EngineContext node) {
    this.context = context;
    this.engine = engine;
    this.node = node;
    this.redirector = new GroupRedirector(node.self(), node.directory(), engine.host()::heard);
    Counter hashes = PowMeters.hashes(node.meters());
    this.miner =
        context.spawn(
            Miner.create(engine.budget(), node.clock(), hashes, node.random().nextLong()),
            "miner",
            engine.host().cpuThreads());
    context.watch(miner);
  }

  static Behavior<Engine.Command> create(PowEngine engine, EngineContext node) {
    return Behaviors.setup(context -> new PowGroups(context, engine, node).start());
  }

  private Behavior<Engine.Command> start() {
    ActorRef<Transport.Received> inbox =
        context.messageAdapter(Transport.Received.class, Arrived::new);
    node.transport().tell(new Transport.Register(EngineMessage.channelOf(engine.name()), inbox));
    return Behaviors.receive(Engine.Command.class)
        .onMessage(Engine.Execute.class, execute -> onExecute(execute.request()))
        .onMessage(Arrived.class, arrived -> onArrived(arrived.received()))
        .onMessage(Engine.SetGroups.class, this::onSetGroups)
        .onMessage(Engine.DeleteGroups.class, this::onDeleteGroups)
        .onMessage(Engine.Report.class, this::onReport)
        .onMessage(Engine.PrepareStop.class, this::onPrepareStop)
        .onMessage(Engine.Stop.class, stop -> Behaviors.stopped())
        .onAnyMessage(aboutPeers -> Behaviors.same())
        .onSignal(ChildFailed.class, this::onFailed)
        .onSignal(Terminated.class, this::onClosed)
        .build();
  }

  private Behavior<Engine.Command> onExecute(ClientRequest request) {
    ActorRef<Replica.Command> replica = replicas.get(request.group());
    Optional<Keyspace.Group> group = node.directory().group(request.group());
    if (replica != null) replica.tell(new Replica.Execute(request));
    else if (group.isPresent()) redirector.toMember(request, group.get());
    else redirector.answer(request, engine.host().starting());
    return Behaviors.same();
  }

  private Behavior<Engine.Command> onArrived(Transport.Received received) {
    if (received.message() instanceof EngineMessage message
        && replicas.containsKey(message.group())
        && unreadBytes.get() < MAX_UNREAD_BYTES) {
      long bytes = message.body().length + OVERHEAD_BYTES;
      unreadBytes.addAndGet(bytes);
      replicas
          .get(message.group())
          .tell(
              new Replica.Received(
                  received.fromNode(), message.body(), () -> unreadBytes.addAndGet(-bytes)));
    }
    return Behaviors.same();
  }

  /** The copies of this strategy never move, so a group only comes or goes. */
  private Behavior<Engine.Command> onSetGroups(Engine.SetGroups wanted) {
    for (String id : List.copyOf(replicas.keySet()))
      if (!wanted.groups().containsKey(id)) replicas.remove(id).tell(new Replica.Close());
    for (Keyspace.Group group : wanted.groups().values())
      replicas.computeIfAbsent(group.id(), id -> open(group, wanted.settings().get(id)));
    return Behaviors.same();
  }

  private ActorRef<Replica.Command> open(Keyspace.Group group, KeyspaceSettings settings) {
    Member member =
        new Member(engine, node, group, settings, new SplittableRandom(node.random().nextLong()));
    ActorRef<Replica.Command> replica =
        context.spawn(
            Replica.create(member, miner, poolBytes),
            REPLICA + group.id(),
            engine.host().diskThreads());
    context.watch(replica);
    return replica;
  }

  private Behavior<Engine.Command> onClosed(Terminated closed) {
    String group = closed.getRef().path().name().substring(REPLICA.length());
    node.meters().forget("group", group);
    node.node().tell(new Engine.GroupClosed(group));
    return Behaviors.same();
  }

  /** Leaves the deletion to a short-lived child, because this actor must not wait for the disk. */
  private Behavior<Engine.Command> onDeleteGroups(Engine.DeleteGroups delete) {
    EngineHost host = engine.host();
    if (host.hasRows())
      context.spawnAnonymous(deletion(host, delete.isDeleted()), host.diskThreads());
    return Behaviors.same();
  }

  private static Behavior<Void> deletion(EngineHost host, Predicate<String> isDeleted) {
    return Behaviors.setup(child -> {
      try {
        Table.drop(host.rows(), isDeleted);
      } catch (StoreFailedException failed) {
        child.getLog().warn("a dropped chain stays until the next start: {}", failed.getMessage());
      }
      return Behaviors.stopped();
    });
  }

  private Behavior<Engine.Command> onReport(Engine.Report report) {
    replicas.values().forEach(replica -> replica.tell(new Replica.Describe(report.replyTo())));
    return Behaviors.same();
  }

  private Behavior<Engine.Command> onPrepareStop(Engine.PrepareStop stop) {
    stop.replyTo().tell(new Engine.ReadyToStop());
    return Behaviors.same();
  }

  private Behavior<Engine.Command> onFailed(ChildFailed failed) {
    // Pekko would unwatch them in an order that no seed of the simulation repeats.
    context.getChildren().forEach(context::unwatch);
    throw new IllegalStateException(
        failed.getRef().path().name() + " failed: " + failed.cause(), failed.cause());
  }
}
