package folkmoot.node.catalog;

import folkmoot.gateway.Gateway;
import folkmoot.gateway.KeyspaceCache;
import folkmoot.gateway.SessionTokenSigner;
import folkmoot.gateway.client.StoreClient;
import folkmoot.node.engine.Engine;
import folkmoot.node.engine.EngineRouter;
import folkmoot.node.engine.GroupStorage;
import folkmoot.node.engine.HeirRequest;
import folkmoot.node.logging.Routine;
import folkmoot.node.store.StateStore.Versioned;
import folkmoot.node.time.Clock;
import folkmoot.node.watch.Watches;
import folkmoot.protocol.DiskUse;
import folkmoot.protocol.FormatHolds;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.CatalogRule;
import folkmoot.protocol.catalog.CatalogWriteRule;
import folkmoot.protocol.catalog.CopyLimit;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.NodeLocation;
import folkmoot.protocol.catalog.PlacementSettings;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.data.VersionRule;
import folkmoot.protocol.membership.DiskAssignments;
import folkmoot.protocol.membership.RepairOffer;
import folkmoot.protocol.placement.PlacementRule;
import folkmoot.protocol.placement.RemovalRule;
import folkmoot.protocol.raft.LogStatus;
import folkmoot.protocol.raft.SurvivorRule;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Applies the catalog of keyspaces at one node: tells the engines which groups to serve, and the
 * gateway which keyspaces there are. The catalog is a value in the Raft group {@code system}. Each
 * request to show or change it gets a {@link CatalogRequestHandler}, and one {@link CatalogWriter}
 * writes all changes.
 */
public final class Keyspaces {

  /** The key of the catalog in the group {@code system}. */
  public static final String KEY = "catalog";

  /** What it is told. */
  public sealed interface Command {}

  /** The catalog was applied from the log, in log order, and first as it was at the start. */
  public record Announced(Versioned value) implements Command {}

  /**
   * Who leads the group {@code system}.
   *
   * @param self true once this node leads it and has applied all of the terms before its own
   */
  public record LeaderIs(boolean self) implements Command {}

  /** What is announced from now on, and was last, is not behind what this disk has seen. */
  public record CaughtUp() implements Command {}

  /** The last announced catalog has what the cluster had committed when this node started. */
  public record UpToDate() implements Command {}

  /** The catalog as it was at this index survives a crash. */
  public record Flushed(long index) implements Command {}

  /** The copy of this group no longer needs that of the partition that it was split from. */
  public record ParentReleased(String group) implements Command {}

  /** A replica without a state needs the copies of its ancestors. */
  public record FromHeir(HeirRequest request) implements Command {}

  /** An engine of this node has closed or moved a group. */
  public record FromEngine(Engine.Notice notice) implements Command {}

  /** A node has said where it is; its address is {@code host:remotePort}. */
  public record Seen(NodeLocation site, String address) implements Command {}

  /**
   * A node has said on which disk it is, this one's own word included; what it says may be refused.
   *
   * @param isNew if the disk has not belonged to the cluster yet
   * @param publicKey of the node on this disk, in hexadecimal, once it has said it
   * @param plugins the strategies that plug-ins add to the node
   * @param assignments the decisions about disks that the node knows
   */
  public record Heard(
      Voter node,
      boolean isNew,
      Optional<String> publicKey,
      List<String> plugins,
      RepairOffer offer,
      DiskUse disk,
      DiskAssignments assignments)
      implements Command {

    Heard with(DiskUse now) {
      return new Heard(node, isNew, publicKey, plugins, offer, now, assignments);
    }
  }

  /** A request of this node's gateway. */
  public record Asked(CatalogRequest request) implements Command {}

  /** Answered by {@link Known} once this node has applied the catalog of that version. */
  record WhenKnown(long version, ActorRef<Known> replyTo) implements Command {}

  /** This node has the catalog of the version that was awaited, or of a later one. */
  record Known(Catalog catalog) {}

  /** Answered by a planner that knows what this node has heard of the others until now. */
  record PlannerNow(ActorRef<CatalogPlanner> replyTo) implements Command {}

  /** A node has not answered for some time, or its process has ended. */
  public record Silent(String nodeId) implements Command {}

  private record Look() implements Command {}

  /** A {@link MajorityCheck} has ended, and names the first group that has not answered. */
  record Checked(Optional<String> silentGroup) implements Command {}

  /** A question of {@link SilentMoves} has ended, perhaps without an answer. */
  record CopyInspected(String group, String nodeId, Optional<LogStatus> status)
      implements Command {}

  /** The catalog has answered one of the {@link BackgroundRequests}. */
  record Replied(BackgroundRequests.Task task, CatalogReply reply) implements Command {}

  /** Tells which formats the nodes allow; asked from any thread. */
  @FunctionalInterface
  public interface Levels {
    /** Returns the newest format that a node has said to allow, or else the oldest one. */
    int allowedBy(String nodeId);

    /** Returns the nodes that hold the format, members or not. */
    default FormatHolds holds() {
      return FormatHolds.NONE;
    }
  }

  private static final Duration LOOK = Duration.ofMillis(500);

  /**
   * What it stands among.
   *
   * @param self this node's name and disk
   * @param founders who votes in the group {@code system}; each may keep data
   * @param storage removes what dropped groups have left
   * @param directory where the routes of this node look names up
   * @param levels which nodes can read what is written
   * @param rule by which the catalog changes, and what is forgotten
   * @param writes orders the changes that this node makes
   * @param presence who has said nothing for so long may be on another disk by now
   * @param secrets a source of chance that nobody can guess
   * @param listener gets each catalog that this node applies, on the thread of this actor
   * @param onEnded is told which storages belong to dropped groups that are closed. They are
   *     deleted later
   */
  public record Dependencies(
      Voter self,
      SortedSet<Voter> founders,
      StoreClient store,
      EngineRouter engines,
      ActorRef<GroupStorage.Command> storage,
      Consumer<Predicate<String>> onEnded,
      ActorRef<Watches.Command> watches,
      KeyspaceCache keyspaces,
      Levels levels,
      CatalogRule rule,
      CatalogWriteRule writes,
      RemovalRule removal,
      RepairStatus repair,
      PlacementSettings placement,
      CopyLimit copies,
      Duration presence,
      RandomGenerator secrets,
      Clock clock,
      Consumer<Catalog> listener) {}

  private record Waiting(long version, ActorRef<Known> replyTo) {}

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final Dependencies dependencies;
  private final SortedMap<Voter, Seen> seen = new TreeMap<>();
  private final SortedMap<String, Heard> heard = new TreeMap<>();
  private final LocalGroups groups;
  private final BackgroundRequests background;
  private final DiskWatch disks;
  private final Repairs repairs;
  private final Splitters splitters;
  private final SilentMoves silentMoves;
  private final CatalogRequestHandler.Parts handlerParts;
  private final List<Waiting> waiting = new ArrayList<>();
  private Catalog catalog = Catalog.EMPTY;
  private long version;

  private Keyspaces(
      ActorContext<Command> context, TimerScheduler<Command> timers, Dependencies dependencies) {
    this.context = context;
    context.setLoggerName(Keyspaces.class);
    this.timers = timers;
    this.dependencies = dependencies;
    this.groups = new LocalGroups(dependencies);
    ActorRef<CatalogWriter.Command> writer =
        context.spawn(CatalogWriter.create(dependencies, context.getSelf()), "writer");
    // If it failed unnoticed, no change would ever end. So the node fails with it.
    context.watch(writer);
    this.handlerParts = new CatalogRequestHandler.Parts(dependencies, context.getSelf(), writer);
    this.background = new BackgroundRequests(context, this::inquire);
    this.disks =
        new DiskWatch(dependencies.repair().rule(), dependencies.self(), dependencies.presence());
    this.repairs = new Repairs(context, dependencies, disks, background);
    this.silentMoves =
        new SilentMoves(context.getSelf(), dependencies.store(), dependencies.keyspaces().types());
    this.splitters = new Splitters(context, dependencies.store());
  }

  public static Behavior<Command> create(Dependencies dependencies) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(timers -> new Keyspaces(context, timers, dependencies).start()));
  }

  private Behavior<Command> start() {
    timers.startTimerWithFixedDelay(new Look(), LOOK);
    updateRepairStatus();
    groups.setGroups();
    return Behaviors.receiveMessage(command ->
        switch (command) {
          case Announced announced -> onAnnounced(announced);
          case CaughtUp _ -> onCaughtUp();
          case UpToDate _ -> onUpToDate();
          case Flushed flushed -> onFlushed(flushed.index());
          case ParentReleased released -> onParentReleased(released);
          case FromHeir heir -> onHeir(heir.request());
          case FromEngine told -> onNotice(told.notice());
          case LeaderIs leaderIs -> onLeader(leaderIs);
          case Seen seen -> onSeen(seen);
          case Heard heard -> onHeard(heard);
          case Silent silent -> onSilent(silent);
          case Asked asked -> onAsked(asked);
          case WhenKnown known -> onWhenKnown(known);
          case PlannerNow plannerNow -> onPlannerNow(plannerNow);
          case Look _ -> onLook();
          case Checked checked -> onChecked(checked);
          case CopyInspected inspected -> onCopyInspected(inspected);
          case Replied replied -> onReplied(replied);
        });
  }

  // ---- what the log says

  private Behavior<Command> onAnnounced(Announced announced) {
    Catalog before = catalog;
    catalog = CatalogCodec.decode(announced.value().value());
    version = announced.value().version();
    Routine.STEP.log(
        context,
        "keyspaces as of {}: {}",
        version,
        String.join(", ", catalog.keyspaces().keySet()));
    groups.apply(catalog, version);
    dependencies.keyspaces().become(catalog);
    updateRepairStatus();
    repairs.onCatalog(catalog);
    splitters.follow(catalog);
    dependencies.listener().accept(catalog);
    tellWhatChanged(before);
    warnOfMissingEngines(before);
    warnOfLateHold(before);
    for (Waiting each : List.copyOf(waiting)) {
      if (each.version() <= version) each.replyTo().tell(new Known(catalog));
    }
    waiting.removeIf(each -> each.version() <= version);
    return catalog.topology().isPresent() || FormatUpgrade.isDue(catalog)
        ? askForNext()
        : Behaviors.same();
  }

  private void updateRepairStatus() {
    Runnable awaitCopies =
        () -> dependencies.engines().awaitNewCopies(dependencies.self().nodeId());
    dependencies
        .repair()
        .onCatalog(catalog, nodes(), dependencies.keyspaces().types(), awaitCopies);
  }

  private Behavior<Command> onCaughtUp() {
    groups.onCaughtUp();
    return Behaviors.same();
  }

  private Behavior<Command> onUpToDate() {
    dependencies.engines().awaitCopies(dependencies.self().nodeId());
    return Behaviors.same();
  }

  private Behavior<Command> onFlushed(long index) {
    groups.onFlushed(index);
    return Behaviors.same();
  }

  private Behavior<Command> onParentReleased(ParentReleased released) {
    groups.onParentReleased(released.group());
    return Behaviors.same();
  }

  private Behavior<Command> onHeir(HeirRequest request) {
    groups.onHeir(request);
    return Behaviors.same();
  }

  private Behavior<Command> onNotice(Engine.Notice notice) {
    return switch (notice) {
      case Engine.GroupClosed closed -> {
        groups.onClosed(closed.group());
        yield Behaviors.same();
      }
      case Engine.StepDone stepDone -> {
        background.onStep(stepDone);
        yield askForNext();
      }
    };
  }

  private void warnOfMissingEngines(Catalog before) {
    for (Keyspace keyspace : catalog.keyspaces().values())
      if (dependencies.keyspaces().types().of(keyspace).isEmpty()
          && before.find(keyspace.name()).isEmpty())
        context
            .getLog()
            .warn(
                "this node does not serve the keyspace {}: it lacks the plug-in or the release with the strategy {}",
                keyspace.name(),
                keyspace.settings().strategy());
  }

  private void warnOfLateHold(Catalog before) {
    Integer own = dependencies.levels().holds().byNode().get(dependencies.self().nodeId());
    if (own != null && before.level() <= own && own < catalog.level())
      context
          .getLog()
          .warn(
              "MAX_FORMAT is {}, but the cluster already uses format {}: it stays there, and only a backup leads back to an older format",
              own,
              catalog.level());
  }

  private void tellWhatChanged(Catalog before) {
    for (Keyspace keyspace : before.keyspaces().values()) {
      for (Keyspace.Group group : keyspace.groups()) {
        Optional<Keyspace.Group> now = catalog.group(group.id());
        if (now.isPresent() && now.get().revision() != group.revision())
          dependencies.watches().tell(new Watches.GroupMoved(group.id(), now.get().nodes()));
        if (now.isEmpty() && catalog.heirOf(group.id()).isPresent())
          dependencies.store().gateway().tell(new Gateway.GroupWasSplit(group.id()));
        // After a recovery, the log may lack the session and the writes that the gateway knows of.
        else if (now.isEmpty() || now.get().revision() - group.revision() >= SurvivorRule.LEAP)
          dependencies.store().gateway().tell(new Gateway.GroupIsGone(group.id()));
        if (now.isEmpty()) dependencies.watches().tell(new Watches.GroupIsGone(group.id()));
      }
    }
  }

  private Behavior<Command> onWhenKnown(WhenKnown when) {
    if (when.version() <= version) when.replyTo().tell(new Known(catalog));
    else waiting.add(new Waiting(when.version(), when.replyTo()));
    return Behaviors.same();
  }

  private Behavior<Command> onSeen(Seen now) {
    seen.put(now.site().voter(), now);
    disks.onHello(now.site().voter());
    return Behaviors.same();
  }

  private Behavior<Command> onHeard(Heard now) {
    String nodeId = now.node().nodeId();
    heard.put(nodeId, now);
    disks.onHeard(now);
    if (!nodeId.equals(dependencies.self().nodeId()))
      timers.startSingleTimer(nodeId, new Silent(nodeId), dependencies.presence());
    return FormatUpgrade.isDue(catalog) ? askForNext() : Behaviors.same();
  }

  private Behavior<Command> onSilent(Silent silent) {
    heard.remove(silent.nodeId());
    disks.onSilent(silent.nodeId());

    return Behaviors.same();
  }

  // ---- what is asked

  private Behavior<Command> onAsked(Asked asked) {
    if (asked.request() instanceof CatalogRequest.Recover request) recover(request);
    else inquire(asked.request());
    return Behaviors.same();
  }

  private void recover(CatalogRequest.Recover request) {
    CatalogPlanner planner = planner();
    if (planner.hasListened())
      context.spawnAnonymous(
          RecoveryHandler.create(
              request,
              new RecoveryPlanner(planner.membership(), request.lost(), catalog),
              dependencies.store(),
              context.getSelf()));
    else request.replyTo().tell(NodePlanner.JUST_STARTED);
  }

  private void inquire(CatalogRequest request) {
    context.spawnAnonymous(CatalogRequestHandler.create(request, planner(), handlerParts));
  }

  private Behavior<Command> onPlannerNow(PlannerNow ask) {
    ask.replyTo().tell(planner());
    return Behaviors.same();
  }

  private KnownNodes nodes() {
    // A node says no Hello to itself.
    heard.computeIfPresent(
        dependencies.self().nodeId(),
        (self, own) ->
            own.node().equals(dependencies.self())
                ? own.with(dependencies.keyspaces().diskOf(self))
                : own);
    return new KnownNodes(
        dependencies.founders(), new TreeMap<>(seen), new TreeMap<>(heard), silentMoves.groups());
  }

  private CatalogPlanner planner() {
    PlacementRule placement =
        new PlacementRule(
            dependencies.keyspaces().types(),
            dependencies.rule(),
            dependencies.placement().moves(),
            dependencies.placement().movesPerNode());
    return new CatalogPlanner(
        new NodePlanner(nodes(), dependencies.levels(), placement, dependencies.removal()),
        disks.now().compareTo(dependencies.presence()) >= 0,
        this::drawSeal,
        dependencies.copies(),
        VersionRule.baseAt(dependencies.clock().wallMillis()));
  }

  /** The key of session tokens, should the cluster have none yet. */
  private String drawSeal() {
    byte[] key = new byte[SessionTokenSigner.KEY_BYTES];
    dependencies.secrets().nextBytes(key);
    return HexFormat.of().formatHex(key);
  }

  // ---- what the leader asks for

  private Behavior<Command> onLeader(LeaderIs leader) {
    background.setLeader(leader.self());
    disks.setLeader(leader.self());
    silentMoves.setLeader(leader.self());
    splitters.setLeader(leader.self(), catalog);
    return askForNext();
  }

  private Behavior<Command> onLook() {
    disks.tick(LOOK, nodes().topology(catalog));
    seen.keySet()
        .removeIf(disk ->
            !disks.remembers(disk)
                && !heard.containsKey(disk.nodeId())
                && !dependencies.founders().contains(disk));
    repairs.look(catalog, planner());
    silentMoves.look(catalog, disks.now());
    return askForNext();
  }

  private Behavior<Command> onChecked(Checked checked) {
    repairs.onChecked(checked.silentGroup(), catalog, nodes());
    return Behaviors.same();
  }

  private Behavior<Command> onCopyInspected(CopyInspected copy) {
    silentMoves.onInspected(copy);
    return Behaviors.same();
  }

  private Behavior<Command> askForNext() {
    background.askForNext(catalog, planner(), !repairs.holdsMovesBack());
    return Behaviors.same();
  }

  private Behavior<Command> onReplied(Replied replied) {
    background.onReply(replied.task(), replied.reply());
    return replied.reply() instanceof CatalogReply.Advanced ? askForNext() : Behaviors.same();
  }
}
