package folkmoot.node.monitor;

import folkmoot.gateway.Gateway;
import folkmoot.gateway.GatewaySample;
import folkmoot.gateway.KeyspaceCache;
import folkmoot.gateway.MonitorRequest;
import folkmoot.node.faults.FaultInjector;
import folkmoot.node.health.Incidents;
import folkmoot.node.health.NodeHealth;
import folkmoot.node.heartbeat.PeerLiveness;
import folkmoot.node.membership.PeerEntry;
import folkmoot.node.settings.NodeSettings;
import folkmoot.node.time.Clock;
import folkmoot.node.transport.SendBudget;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.backup.ArchiveStatus;
import folkmoot.protocol.client.FaultReply;
import folkmoot.protocol.client.FaultRequest;
import folkmoot.protocol.membership.InitialMembers;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.monitor.Alerts;
import folkmoot.protocol.monitor.Assessment;
import folkmoot.protocol.monitor.Availability;
import folkmoot.protocol.monitor.AvailabilityRule;
import folkmoot.protocol.monitor.EngineReport;
import folkmoot.protocol.monitor.Latencies;
import folkmoot.protocol.monitor.NodeReport;
import folkmoot.protocol.monitor.Observation;
import folkmoot.protocol.monitor.RepairReport;
import folkmoot.protocol.monitor.Thresholds;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Watches the cluster from one node. It reports every second while somebody looks at any node, a
 * group moves or an alert is active, and every five seconds otherwise. It needs no leader and no
 * other node.
 */
public final class Monitor {
  private static final Duration TICK = Duration.ofSeconds(1);
  private static final int IDLE_TICKS = 5;

  /**
   * A viewer counts for so many ticks after its last request, so that one that polls counts, too.
   */
  private static final int WATCHED_TICKS = 7;

  /** A replica that has not answered by then is left out of the report. */
  private static final Duration COLLECTION_TIMEOUT = Duration.ofMillis(800);

  /** The monitor takes these messages. */
  public sealed interface Command {}

  /** A route asks something. */
  public record Asked(MonitorRequest request) implements Command {}

  /** This node has founded or joined a cluster. */
  public record Joined(InitialMembers founding) implements Command {}

  /** These are the other nodes now. */
  public record Peers(List<PeerEntry> all) implements Command {}

  /** A replica at this node has a new term or leader. */
  public record LeaderChanged(String group, long term, Optional<String> leader)
      implements Command {}

  private record FromPeer(Transport.Received received) implements Command {}

  private record FromEngine(EngineReport report) implements Command {}

  private record FromGateway(GatewaySample sample) implements Command {}

  private record FromFaults(FaultReply reply) implements Command {}

  private enum Timer implements Command {
    TICK,
    COLLECTION_TIMEOUT
  }

  /**
   * Holds the parts of the node that the monitor asks.
   *
   * @param engines asks all engines to send their reports to an actor
   * @param syncTimes returns the syncs of the log since its last call
   * @param receivedBytes returns how much the copy of a group has got from other nodes to fill it
   */
  public record Dependencies(
      Voter self,
      long incarnation,
      NodeSettings settings,
      Thresholds thresholds,
      KeyspaceCache keyspaces,
      Consumer<ActorRef<EngineReport>> engines,
      ActorRef<Gateway.Command> gateway,
      Optional<ActorRef<FaultInjector.Command>> faults,
      ActorRef<Transport.Command> transport,
      SendBudget sendBudget,
      PeerLiveness heartbeats,
      Supplier<Latencies> syncTimes,
      NodeHealth health,
      Incidents incidents,
      ToLongFunction<String> receivedBytes,
      IntSupplier stuckSagas,
      Supplier<NodeReport.Entities> entities,
      Supplier<Optional<String>> damage,
      Supplier<List<RepairReport>> repairs,
      Predicate<String> isSpare,
      Supplier<Optional<ArchiveStatus>> archive,
      NodeReport.Protection protection,
      Clock clock,
      Meters meters) {}

  private final TimerScheduler<Command> timers;
  private final Dependencies node;
  private final ActorRef<EngineReport> engineReplies;
  private final ActorRef<GatewaySample> gatewayReplies;
  private final ActorRef<FaultReply> faultReplies;
  private final NodeTable nodes;
  private final ReportBuilder builder;
  private final ReportPace pace = new ReportPace();
  private final EventLog events;
  private final MonitorMeters meters;
  private final List<Consumer<Assessment>> waiting = new ArrayList<>();
  private String clusterId = "";
  private Alerts alerts = Alerts.NONE;
  private long evaluatedNanos;
  private boolean isCollecting;
  private int ticksSinceReport;
  private int ticksToReport;
  private int watchedTicks;

  private Monitor(
      ActorContext<Command> context, TimerScheduler<Command> timers, Dependencies node) {
    this.timers = timers;
    this.node = node;
    this.engineReplies = context.messageAdapter(EngineReport.class, FromEngine::new);
    this.gatewayReplies = context.messageAdapter(GatewaySample.class, FromGateway::new);
    this.faultReplies = context.messageAdapter(FaultReply.class, FromFaults::new);
    this.nodes = new NodeTable(node);
    this.builder = new ReportBuilder(node, nodes);
    this.events = new EventLog(node.clock(), node.incarnation());
    this.meters = new MonitorMeters(node.meters());
    node.transport()
        .tell(
            new Transport.Register(
                NodeReport.CHANNEL,
                context.messageAdapter(Transport.Received.class, FromPeer::new)));
  }

  public static Behavior<Command> create(Dependencies dependencies) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(timers -> new Monitor(context, timers, dependencies).start()));
  }

  private Behavior<Command> start() {
    timers.startTimerWithFixedDelay(Timer.TICK, TICK);
    collect();
    return Behaviors.receiveMessage(command ->
        switch (command) {
          case Timer.TICK -> same(this::onTick);
          case FromPeer from -> same(() -> onReport(from.received()));
          case Peers peers -> same(() -> nodes.setPeers(peers.all()));
          case FromEngine from -> collected(() -> builder.add(from.report()));
          case FromGateway from -> collected(() -> builder.add(from.sample()));
          case FromFaults from -> collected(() -> builder.add((FaultReply.Shown) from.reply()));
          case Timer.COLLECTION_TIMEOUT -> collected(builder::giveUpOnReplicas);
          case Asked asked -> same(() -> onAsked(asked.request()));
          case LeaderChanged changed -> same(() -> onLeaderChanged(changed));
          case Joined joined -> same(() -> onJoined(joined.founding()));
        });
  }

  private static Behavior<Command> same(Runnable step) {
    step.run();
    return Behaviors.same();
  }

  private void onJoined(InitialMembers founding) {
    clusterId = founding.clusterId();
    nodes.setFounders(founding.voters());
  }

  private void onTick() {
    watchedTicks = Math.max(0, watchedTicks - 1);
    if (++ticksSinceReport >= ticksToReport
        || isInDemand()
        || nodes.haveLinksChanged()
        || builder.hasHealthChanged()) collect();
  }

  private boolean isInDemand() {
    return watchedTicks > 0
        || nodes.isAnyPeerWatched()
        || alerts.anyActive()
        || nodes.isChanging()
        || !node.repairs().get().isEmpty();
  }

  private void onLeaderChanged(LeaderChanged changed) {
    events.leaderIs(changed.group(), changed.term(), changed.leader());
    ticksToReport = 0;
  }

  private void onAsked(MonitorRequest request) {
    switch (request) {
      case MonitorRequest.Current current -> {
        if (current.watching()) watchedTicks = WATCHED_TICKS;
        boolean isRecent = !isCollecting && ticksSinceReport == 0 && ticksToReport > 0;
        if (isRecent) {
          current.answer().accept(assess());
          return;
        }
        waiting.add(current.answer());
        collect();
      }
      case MonitorRequest.Next next -> {
        watchedTicks = WATCHED_TICKS;
        waiting.add(next.answer());
      }
    }
  }

  private void onReport(Transport.Received received) {
    NodeReport report = (NodeReport) received.message();
    if (!nodes.reported(received.fromNode(), report)) return;
    SortedMap<String, Long> acknowledged = new TreeMap<>(report.acknowledged());
    acknowledged.keySet().removeIf(group -> node.keyspaces().strategy(group).isEmpty());
    if (!acknowledged.isEmpty())
      node.gateway().tell(new Gateway.AcknowledgedElsewhere(acknowledged));
    if (report.watched() && ticksToReport == IDLE_TICKS) collect();
  }

  private void collect() {
    if (isCollecting) return;
    isCollecting = true;
    builder.begin();
    node.engines().accept(engineReplies);
    node.gateway().tell(new Gateway.TakeSample(gatewayReplies));
    node.faults()
        .ifPresent(faults ->
            faults.tell(
                new FaultInjector.Execute(new FaultRequest.Show(Optional.empty(), faultReplies))));
    timers.startSingleTimer(Timer.COLLECTION_TIMEOUT, COLLECTION_TIMEOUT);
  }

  private Behavior<Command> collected(Runnable addition) {
    addition.run();
    if (isCollecting && builder.isComplete()) publish();
    return Behaviors.same();
  }

  private void publish() {
    isCollecting = false;
    timers.cancel(Timer.COLLECTION_TIMEOUT);
    ticksSinceReport = 0;
    ticksToReport = isInDemand() ? 1 : IDLE_TICKS;
    NodeReport report = builder.build(ticksToReport * TICK.toMillis(), watchedTicks > 0);
    nodes.reported(node.self().nodeId(), report);
    meters.count(report);
    SortedSet<String> peers = nodes.greetedPeers();
    pace.outgoing(report, peers.size(), ticksToReport < IDLE_TICKS)
        .ifPresent(outgoing ->
            peers.forEach(peer -> node.transport().tell(new Transport.Send(peer, outgoing))));
    Assessment assessment = assess();
    waiting.forEach(answer -> answer.accept(assessment));
    waiting.clear();
  }

  private Assessment assess() {
    Observation seen = nodes.observe();
    List<Availability> keyspaces = AvailabilityRule.now(seen);
    long elapsedMillis = (node.clock().nanos() - evaluatedNanos) / 1_000_000;
    evaluatedNanos += elapsedMillis * 1_000_000;
    alerts = alerts.next(seen, keyspaces, node.thresholds(), elapsedMillis);
    meters.show(alerts);
    meters.show(seen);
    events.compare(seen, alerts);
    return new Assessment(
        clusterId, node.clock().wallMillis(), seen, keyspaces, alerts, events.all());
  }
}
