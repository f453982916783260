package folkmoot.node;

import folkmoot.gateway.routes.common.Backends;
import folkmoot.node.catalog.Keyspaces;
import folkmoot.node.engine.Engine;
import folkmoot.node.engine.UnavailableEngine;
import folkmoot.node.entity.Entities;
import folkmoot.node.faults.FaultInjector;
import folkmoot.node.journal.SyncRefusedException;
import folkmoot.node.membership.Admission;
import folkmoot.node.membership.Bootstrap;
import folkmoot.node.membership.Membership;
import folkmoot.node.monitor.Monitor;
import folkmoot.node.raft.RaftGroups;
import folkmoot.node.raft.RaftReplica;
import folkmoot.node.transport.ProcessMonitor;
import folkmoot.node.transport.Transport;
import folkmoot.node.watch.Watches;
import folkmoot.protocol.Format;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.client.FaultRequest;
import folkmoot.protocol.client.WatchRequest;
import folkmoot.protocol.membership.Hello;
import folkmoot.protocol.membership.InitialMembers;
import folkmoot.protocol.membership.NodeRoster;
import folkmoot.protocol.membership.Speaks;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Supervises one node, as the guardian of its actors. It starts them, passes each message to the
 * actor that it is for, and stops the node when one of them fails.
 *
 * <p>No actor is restarted from memory: it would not know what its predecessor had told other
 * nodes.
 */
final class Node {
  sealed interface Command {}

  /** Hands over to other nodes what only this one does, and answers when that is done. */
  record PrepareStop(ActorRef<Engine.ReadyToStop> replyTo) implements Command {}

  /** Lets the archive take a point, and answers with the problem if there is none in time. */
  record LastRound(Duration timeout, Consumer<Optional<String>> then) implements Command {}

  /** Closes what is on the disk and stops. */
  record Stop() implements Command {}

  private record AskedFaultInjector(FaultRequest request) implements Command {}

  private record AskedOfCatalog(CatalogRequest request) implements Command {}

  private record AskedToWatch(WatchRequest request) implements Command {}

  record Bootstrapped(Bootstrap.Outcome outcome) implements Command {}

  record RaftNotice(RaftReplica.Notice notice) implements Command {}

  record Requested(Membership.Request request) implements Command {}

  record Disconnected(ProcessMonitor.PeerDown down) implements Command {}

  private record Counted(Transport.ErrorCount count) implements Command {}

  record FromEngine(Engine.Notice notice) implements Command {}

  /** One engine is ready to stop. */
  record EngineReady(ActorRef<Engine.ReadyToStop> replyTo) implements Command {}

  /** The node has damage, and starts again to repair it. */
  record Repair(String damage, ExitReason how) implements Command {}

  private record Look() implements Command {}

  private final ActorContext<Command> context;
  private final ServerEnvironment environment;
  private final ServerActors actors;
  private final PeerListener peers;
  private final NodeShutdown shutdown;

  /** Answers clients while the node knows of no keyspaces; engines read it from their threads. */
  private volatile UnavailableEngine starting;

  private Node(
      ActorContext<Command> context, ServerEnvironment environment, StartupHandles handles) {
    this.context = context;
    this.environment = environment;
    this.starting = new UnavailableEngine(environment.self(), "the node is starting");
    this.actors = new ServerActors(context, environment, () -> starting);
    this.peers =
        new PeerListener(context, environment.node().where(), actors, environment.tokens());
    this.shutdown = new NodeShutdown(context, actors.node.engines, handles.ending());
    handles.entities().complete(actors.entities());
    handles.gateway().complete(backends());
  }

  /**
   * The caller that starts a node waits for these.
   *
   * @param gateway the actors behind the HTTP server
   * @param entities completed before the gateway
   * @param ending completed when the node has ended
   */
  record StartupHandles(
      CompletableFuture<Backends> gateway,
      CompletableFuture<Entities> entities,
      CompletableFuture<ExitReason> ending) {
    static StartupHandles closed() {
      return new StartupHandles(
          new CompletableFuture<>(), new CompletableFuture<>(), new CompletableFuture<>());
    }
  }

  static Behavior<Command> create(ServerEnvironment environment, StartupHandles handles) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(timers -> {
          // Otherwise Pekko names the logger after a class of its own, and INFO is dropped.
          context.setLoggerName(Node.class);
          timers.startTimerWithFixedDelay(new Look(), PeerDirectory.LOOK);
          return start(context, environment, handles);
        }));
  }

  private static Behavior<Command> start(
      ActorContext<Command> context, ServerEnvironment environment, StartupHandles handles) {
    try {
      return new Node(context, environment, handles).running();
    } catch (RuntimeException failed) {
      // The end of the actor system does not tell why its guardian has failed.
      SyncRefusedException.within(failed)
          .map(refused -> new ExitReason.Failed("the start", Optional.of(refused)))
          .ifPresent(handles.ending()::complete);
      throw failed;
    }
  }

  private Backends backends() {
    return new Backends(
        actors.node.client,
        context.messageAdapter(CatalogRequest.class, AskedOfCatalog::new),
        context.messageAdapter(WatchRequest.class, AskedToWatch::new),
        actors.faults.map(
            faults -> context.messageAdapter(FaultRequest.class, AskedFaultInjector::new)),
        actors.monitor.map(monitor -> request -> monitor.tell(new Monitor.Asked(request))),
        peers::urls,
        peers::notMember,
        actors.entities().table()::all,
        actors.node::formatHolds,
        actors::archiveStatus,
        actors.node.clock::wallMillis,
        actors.node.clock::doubtMillis,
        environment.heap(),
        environment.meters(),
        environment.plugins().tracing());
  }

  private Behavior<Command> running() {
    return Behaviors.receive(Command.class)
        .onAnyMessage(command ->
            switch (command) {
              case AskedFaultInjector asked -> onAskedOfLab(asked);
              case AskedToWatch asked -> onAskedToWatch(asked);
              case AskedOfCatalog asked -> onAskedOfCatalog(asked);
              case Bootstrapped told -> onBootstrapped(told.outcome());
              case RaftNotice notice -> actors.onRaftNotice(notice);
              case Requested requested -> onRequest(requested.request());
              case Look _ -> onLook();
              case Repair repair -> shutdown.plan(repair);
              case Disconnected disconnected -> peers.onDisconnected(disconnected);
              case Counted counted -> onCounted(counted.count());
              case FromEngine told -> onFromEngine(told);
              case LastRound round -> onLastRound(round);
              case PrepareStop stop -> shutdown.prepare(stop);
              case EngineReady ready -> shutdown.onEngineReady(ready);
              case Stop _ -> close(new ExitReason.Stopped());
            })
        .onSignal(ChildFailed.class, shutdown::onChildFailed)
        .onSignal(Terminated.class, shutdown::onChildStopped)
        .build();
  }

  private Behavior<Command> onLastRound(LastRound asked) {
    actors.node.archive().orElseThrow().lastRound(asked.timeout(), asked.then());
    return Behaviors.same();
  }

  private Behavior<Command> onAskedOfLab(AskedFaultInjector asked) {
    actors.faults.ifPresent(here -> here.tell(new FaultInjector.Execute(asked.request())));
    return Behaviors.same();
  }

  private Behavior<Command> onAskedOfCatalog(AskedOfCatalog asked) {
    if (!actors.node.tellCatalog(new Keyspaces.Asked(asked.request())))
      asked.request().replyTo().tell(new CatalogReply.Unavailable(starting.reason()));
    return Behaviors.same();
  }

  private Behavior<Command> onAskedToWatch(AskedToWatch asked) {
    actors.node.watches.tell(new Watches.Asked(asked.request()));
    return Behaviors.same();
  }

  private Behavior<Command> onBootstrapped(Bootstrap.Outcome outcome) {
    switch (outcome) {
      case Bootstrap.Waiting waiting ->
          starting = new UnavailableEngine(environment.self(), waiting.reason());
      case Bootstrap.Founded founded -> belongTo(founded.founding());
      case Bootstrap.Joined joined -> belongTo(joined.founding());
      case Bootstrap.PeerSeen(Hello hello, Speaks speaks, _) -> {
        boolean isInCluster = hello.founding().isPresent();
        if (environment.tokens().refusesAfter(hello.self().nodeId(), speaks, isInCluster))
          return shutdown.end(new ExitReason.WrongDisk(TokenCheck.REFUSAL));
        peers.onPeerSeen(hello, speaks);
      }
      case Bootstrap.PeerRefused refused -> peers.onPeerRefused(refused.hello(), refused.speaks());
      case Bootstrap.MemberTooOld old -> {
        if (!actors.node.keyspaces.has(Format.OLDEST))
          return shutdown.end(new ExitReason.WrongDisk(old.reason()));
      }
      case Bootstrap.PeerGone gone -> peers.onPeerGone(gone.nodeId());
      case Bootstrap.MembersChanged changed -> peers.onMembers(changed.roster());
      case Bootstrap.BelongsElsewhere elsewhere -> {
        return shutdown.end(new ExitReason.RestartJoining(elsewhere.addresses()));
      }
      case Bootstrap.NotTheDisk not -> {
        return shutdown.end(new ExitReason.WrongDisk(not.reason()));
      }
    }
    return Behaviors.same();
  }

  private void belongTo(InitialMembers founding) {
    boolean isFounder = founding.voters().contains(environment.self());
    starting =
        isFounder
            ? new UnavailableEngine(environment.self(), "the catalog is not known yet")
            : withoutCatalog();
    actors.join(founding);
    peers.onMembers(NodeRoster.ofFounders(founding.voters()));
    peers.tellPeers();
  }

  /** The members ignore a new disk at a new address until it is made the replacement. */
  private UnavailableEngine withoutCatalog() {
    UnavailableEngine learner = UnavailableEngine.ofObserver(environment.self());
    String advice =
        environment.repairOffer().offersSpare()
            ? "a spare needs a majority of the members, and an id that no other node has"
            : Admission.howToReplace(learner.self().nodeId());
    return new UnavailableEngine(learner.self(), learner.role(), learner.reason() + "; " + advice);
  }

  private Behavior<Command> onRequest(Membership.Request request) {
    return switch (request) {
      case Membership.Propose propose -> {
        actors
            .node
            .engines
            .all()
            .get(0)
            .actor()
            .tell(new RaftGroups.Propose(Keyspace.SYSTEM, propose.command()));
        yield Behaviors.same();
      }
      case Membership.Joined joined -> {
        actors.node.peers.joined(joined.reason());
        yield Behaviors.same();
      }
      case Membership.RestartSystem restart -> {
        context.getLog().warn("the actor system starts again: {}", restart.reason());
        yield close(new ExitReason.Restart(restart.reason()));
      }
    };
  }

  private Behavior<Command> onLook() {
    actors.node.transport.tell(
        new Transport.CountErrors(
            context.messageAdapter(Transport.ErrorCount.class, Counted::new)));
    return Behaviors.same();
  }

  private Behavior<Command> onCounted(Transport.ErrorCount count) {
    actors.node.peers.networkErrors(count.networkErrors());
    return Behaviors.same();
  }

  private Behavior<Command> onFromEngine(FromEngine told) {
    actors.node.onEngineNotice(told.notice());
    return Behaviors.same();
  }

  private Behavior<Command> close(ExitReason reason) {
    starting = new UnavailableEngine(environment.self(), "the node is shutting down");
    return shutdown.close(reason);
  }
}
