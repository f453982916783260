package folkmoot.node.membership;

import folkmoot.node.logging.Routine;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.membership.DowningRule;
import folkmoot.protocol.membership.DowningRule.Reach;
import folkmoot.protocol.membership.FormationRule;
import folkmoot.protocol.membership.Hello;
import folkmoot.protocol.membership.JoinBlocked;
import folkmoot.protocol.membership.NodeRoster;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.store.StoreCommand.ClusterMember;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.cluster.ClusterEvent.MemberDowned;
import org.apache.pekko.cluster.ClusterEvent.MemberEvent;
import org.apache.pekko.cluster.ClusterEvent.MemberJoined;
import org.apache.pekko.cluster.ClusterEvent.MemberRemoved;
import org.apache.pekko.cluster.ClusterEvent.MemberUp;
import org.apache.pekko.cluster.ClusterEvent.MemberWeaklyUp;
import org.apache.pekko.cluster.ClusterEvent.ReachabilityEvent;
import org.apache.pekko.cluster.ClusterEvent.ReachableMember;
import org.apache.pekko.cluster.typed.Down;
import org.apache.pekko.cluster.typed.Join;
import org.apache.pekko.cluster.typed.Subscribe;
import org.apache.pekko.remote.artery.ThisActorSystemQuarantinedEvent;

/**
 * Takes this node into the Pekko Cluster, and removes members that the log of the group {@code
 * system} says are downed. It collects facts, asks {@link FormationRule} and {@link DowningRule}
 * after each change, and carries out their decisions.
 *
 * <p>It starts once the node belongs to a Folkmoot cluster. It does not run in the simulation,
 * because Pekko Cluster cannot be simulated.
 */
public final class Membership extends AbstractBehavior<Membership.Command> {
  /** What it is told. */
  public sealed interface Command {}

  /** This formation was applied from the log, in log order, again after each start. */
  public record Applied(StoreCommand.FormCluster formation) implements Command {}

  /**
   * Who leads the group in whose log formations are.
   *
   * @param self true once this node leads it and has applied all of the terms before its own
   */
  public record LeaderIs(boolean self) implements Command {}

  /** Another node of this cluster said Hello; to be told of every one, news or not. */
  public record PeerSeen(Hello hello) implements Command {}

  /** This node is forgotten. */
  public record PeerGone(String nodeId) implements Command {}

  /** These are the members of the Folkmoot cluster now. */
  public record MembersChanged(NodeRoster roster) implements Command {}

  private record Silent(String nodeId) implements Command {}

  private record ListenedLong() implements Command {}

  private record ProposeAgain() implements Command {}

  private record LookWhetherKnown() implements Command {}

  private record Heard(JoinBlocked blocked) implements Command {}

  private record MemberChanged(MemberEvent event) implements Command {}

  private record ReachChanged(ReachabilityEvent event) implements Command {}

  private record Gone(ClusterMember member) implements Command {}

  private record Quarantined(Address by) implements Command {}

  /** What it decides by. */
  public record Rules(FormationRule formation, DowningRule downing) {}

  /** What it asks of its parent. */
  public sealed interface Request {}

  /** Have this command committed if this node still leads; asked again while it is not applied. */
  public record Propose(StoreCommand command) implements Request {}

  /** This actor system cannot be in the right Pekko Cluster any more; a new one can. */
  public record RestartSystem(String reason) implements Request {}

  /**
   * Whether this node is Up in the Pekko Cluster has changed, or why it is not.
   *
   * @param reason one sentence while it is not, else empty
   */
  public record Joined(String reason) implements Request {}

  /** Looks in a row, one each presence timeout; what is new is known everywhere in a second. */
  private static final int LONG_UNKNOWN = 3;

  /** Why a node that has not joined yet is not ready. */
  public static final String NOT_JOINED = "the node has not joined the Pekko Cluster yet";

  private final MembershipSettings settings;
  private final Rules rules;
  private final PekkoCluster cluster;
  private final ActorRef<Bootstrap.Command> bootstrap;
  private final ActorRef<Transport.Command> transport;
  private final ActorRef<? super Request> parent;
  private final TimerScheduler<Command> timers;
  private final TreeMap<String, Hello> heard = new TreeMap<>();
  private final ClusterMembers members = new ClusterMembers();
  private final RestartWait restart;
  private Optional<StoreCommand.FormCluster> applied = Optional.empty();
  private FormationRule.Decision latest = new FormationRule.Nothing();
  private DowningRule.Decision latestDowning = new DowningRule.Nothing();
  private NodeRoster roster;
  private long joining;
  private long inEpoch;
  private boolean isUp;
  private int unknownFor;
  private Optional<JoinBlocked> blocked = Optional.empty();
  private String toldReason = NOT_JOINED;
  private boolean listenedLong;
  private boolean leads;

  private Membership(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      MembershipSettings settings,
      Rules rules,
      PekkoCluster cluster,
      ActorRef<Bootstrap.Command> bootstrap,
      ActorRef<Transport.Command> transport,
      ActorRef<? super Request> parent) {
    super(context);
    context.setLoggerName(Membership.class);
    this.timers = timers;
    this.settings = settings;
    this.rules = rules;
    this.roster = NodeRoster.ofFounders(settings.founders());
    this.cluster = cluster;
    this.bootstrap = bootstrap;
    this.transport = transport;
    this.parent = parent;
    this.restart = new RestartWait(settings.self().nodeId());
  }

  /**
   * @param bootstrap is told which formation this node is in, to say so in its Hello
   * @param links carry what members tell nodes that wait to join
   */
  public static Behavior<Command> create(
      MembershipSettings settings,
      Rules rules,
      PekkoCluster cluster,
      ActorRef<Bootstrap.Command> bootstrap,
      ActorRef<Transport.Command> transport,
      ActorRef<? super Request> parent) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(timers ->
            new Membership(context, timers, settings, rules, cluster, bootstrap, transport, parent)
                .start()));
  }

  private Behavior<Command> start() {
    timers.startSingleTimer(new ListenedLong(), settings.presenceTimeout());
    timers.startTimerWithFixedDelay(new LookWhetherKnown(), settings.presenceTimeout());
    transport.tell(
        new Transport.Register(
            JoinBlocked.CHANNEL,
            getContext()
                .messageAdapter(
                    Transport.Received.class,
                    received -> new Heard((JoinBlocked) received.message()))));
    ActorRef<MemberEvent> events =
        getContext().messageAdapter(MemberEvent.class, MemberChanged::new);
    cluster.subscriptions().tell(Subscribe.create(events, MemberEvent.class));
    ActorRef<ReachabilityEvent> reach =
        getContext().messageAdapter(ReachabilityEvent.class, ReachChanged::new);
    cluster.subscriptions().tell(Subscribe.create(reach, ReachabilityEvent.class));
    ActorRef<ThisActorSystemQuarantinedEvent> quarantines =
        getContext()
            .messageAdapter(
                ThisActorSystemQuarantinedEvent.class,
                event -> new Quarantined(event.remoteAddress().address()));
    // The typed event stream subscribes later, and would miss what is published meanwhile.
    getContext()
        .getSystem()
        .classicSystem()
        .eventStream()
        .subscribe(Adapter.toClassic(quarantines), ThisActorSystemQuarantinedEvent.class);
    return this;
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onAnyMessage(command ->
            switch (command) {
              case Applied applied -> apply(applied);
              case LeaderIs leaderIs -> follow(leaderIs);
              case PeerSeen seen -> see(seen);
              case Silent silent -> forget(silent.nodeId());
              case PeerGone gone -> forget(gone.nodeId());
              case MembersChanged changed -> onMembers(changed);
              case ListenedLong listenedLong -> listened(listenedLong);
              case ProposeAgain again -> proposeAgain(again);
              case LookWhetherKnown known -> lookWhetherKnown(known);
              case Heard heard -> hear(heard);
              case MemberChanged changed -> change(changed);
              case ReachChanged changed -> reach(changed);
              case Gone gone -> gone(gone);
              case Quarantined quarantined -> quarantined(quarantined);
            })
        .build();
  }

  private Behavior<Command> apply(Applied message) {
    if (rules.formation().accepts(applied, message.formation())) {
      applied = Optional.of(message.formation());
      Routine.STEP.log(getContext(), "the log says: {}", message.formation());
    }
    return decide();
  }

  private Behavior<Command> follow(LeaderIs leader) {
    leads = leader.self();
    return decide();
  }

  private Behavior<Command> see(PeerSeen seen) {
    String nodeId = seen.hello().self().nodeId();
    Hello before = heard.put(nodeId, seen.hello());
    members.heard(seen.hello());
    timers.startSingleTimer(new Silent(nodeId), new Silent(nodeId), settings.presenceTimeout());
    // Each round repeats the Hellos of all peers, and a decision looks at all of them.
    return seen.hello().equals(before) ? this : decide();
  }

  private Behavior<Command> onMembers(MembersChanged changed) {
    roster = changed.roster();
    return decide();
  }

  private Behavior<Command> forget(String nodeId) {
    heard.remove(nodeId);
    if (!hearsHalf()) restart.cutOff();
    return decide();
  }

  private Behavior<Command> listened(ListenedLong message) {
    listenedLong = true;
    return decide();
  }

  /** What was proposed may be lost with the leadership; what else was decided is under way. */
  private Behavior<Command> proposeAgain(ProposeAgain message) {
    if (latest instanceof FormationRule.ProposeFormation) latest = new FormationRule.Nothing();
    if (latestDowning instanceof DowningRule.ProposeDowning
        || latestDowning instanceof DowningRule.Report) {
      latestDowning = new DowningRule.Nothing();
    }
    return decide();
  }

  private Behavior<Command> lookWhetherKnown(LookWhetherKnown message) {
    unknownFor = seemsUnknown() ? unknownFor + 1 : 0;
    restart.tick(hearsHalf());
    restartIfDue();
    return decide();
  }

  /**
   * A node that is Up was known to all, and stays known. For a node that hears no member, a restart
   * would change nothing.
   */
  private boolean seemsUnknown() {
    return inEpoch != 0
        && !isUp
        && !cluster.isKnown().getAsBoolean()
        && heard.values().stream().anyMatch(hello -> hello.formationEpoch() == inEpoch);
  }

  /**
   * Asks for a new actor system when it is this node's turn.
   *
   * @param isAlike whether another node may have to restart for the same cause
   */
  private void restartInTurn(String reason, Predicate<Hello> isAlike) {
    if (restart.isPending()) return;
    List<String> alike =
        heard.values().stream().filter(isAlike).map(hello -> hello.self().nodeId()).toList();
    SortedSet<String> before = restart.begin(reason, alike);
    if (!before.isEmpty())
      getContext().getLog().warn("{}; this node restarts after {}", reason, before);
    restartIfDue();
  }

  private void restartIfDue() {
    restart.due(heard.keySet()).ifPresent(reason -> parent.tell(new RestartSystem(reason)));
  }

  /**
   * True if this node and those that it hears are at least half of the cluster. Otherwise the
   * silence of the others says more about this node, which may be slow or cut off, than about them.
   */
  private boolean hearsHalf() {
    long others = heard.keySet().stream().filter(roster::has).count();
    return 2 * (others + 1) >= roster.nodeIds().size();
  }

  private Behavior<Command> hear(Heard heard) {
    blocked = Optional.of(heard.blocked());
    return decide();
  }

  private Behavior<Command> change(MemberChanged changed) {
    MemberEvent event = changed.event();
    if (event instanceof MemberDowned || event instanceof MemberRemoved) {
      members.ended(event.member());
      timers.cancel(new Gone(ClusterMembers.of(event.member())));
    } else {
      members.joined(event.member());
    }
    decideDowning();
    if (!event.member().uniqueAddress().equals(cluster.self())) return this;
    if (event instanceof MemberJoined || event instanceof MemberWeaklyUp) return enter();
    if (event instanceof MemberUp) return becomeUp();
    if (event instanceof MemberDowned) {
      parent.tell(new RestartSystem("this node was downed in the Pekko Cluster"));
    }
    // What is left is leaving and being removed after that: this node is being stopped.
    return this;
  }

  private Behavior<Command> reach(ReachChanged changed) {
    ClusterMember member = ClusterMembers.of(changed.event().member());
    boolean isReachable = changed.event() instanceof ReachableMember;
    members.reach(member, isReachable ? Reach.REACHABLE : Reach.UNREACHABLE);
    if (isReachable) timers.cancel(new Gone(member));
    else timers.startSingleTimer(new Gone(member), new Gone(member), settings.downAfter());
    decideDowning();
    return this;
  }

  private Behavior<Command> gone(Gone gone) {
    members.reach(gone.member(), Reach.GONE);
    decideDowning();
    return this;
  }

  /**
   * It was downed while it was cut off. Of this actor system the other hears nothing for ever, and
   * tells it nothing, not even the log that says so: only by this it can learn of it.
   */
  private Behavior<Command> quarantined(Quarantined quarantined) {
    String by = ClusterMembers.addressOf(quarantined.by());
    restartInTurn(
        quarantined.by().hostPort()
            + " removed this node from the Pekko Cluster, and hears it no more",
        hello -> !hello.address().equals(by));
    return this;
  }

  private Behavior<Command> enter() {
    inEpoch = joining;
    return decide();
  }

  /**
   * Only now others may join through this node: the members that are Up have agreed that it is one.
   * Before that it may know a part of the cluster only, or be known to a part of it.
   */
  private Behavior<Command> becomeUp() {
    inEpoch = joining;
    if (!isUp) Routine.STEP.log(getContext(), "in the Pekko Cluster of epoch {}", inEpoch);
    isUp = true;
    unknownFor = 0;
    bootstrap.tell(new Bootstrap.InFormation(inEpoch));
    return decide();
  }

  private Behavior<Command> decide() {
    decideDowning();
    tellReason();
    FormationRule.Decision decision = rules.formation().decide(facts());
    if (decision.equals(latest)) return this;
    latest = decision;
    switch (decision) {
      case FormationRule.JoinSelf self -> join(self.epoch(), cluster.self().address());
      case FormationRule.JoinVia via -> join(via.epoch(), cluster.at(via.address()));
      case FormationRule.ProposeFormation proposal -> propose(proposal.formation());
      case FormationRule.RestartActorSystem outdated ->
          restartInTurn(outdated.reason(), hello -> hello.formationEpoch() == inEpoch);
      case FormationRule.Nothing _ -> {}
    }
    return this;
  }

  private void decideDowning() {
    if (applied.isEmpty()) return;
    DowningRule.Decision decision =
        rules
            .downing()
            .decide(
                new DowningRule.Facts(
                    ClusterMembers.of(cluster.self()),
                    applied.get(),
                    isUp ? inEpoch : 0,
                    members(),
                    unknownFor >= LONG_UNKNOWN,
                    waiting(),
                    leads));
    if (decision.equals(latestDowning)) return;
    latestDowning = decision;
    switch (decision) {
      case DowningRule.ProposeDowning proposal -> propose(proposal.formation());
      case DowningRule.Report report -> {
        report
            .addresses()
            .forEach(to -> transport.tell(new Transport.SendTo(to, report.blocked())));
        timers.startSingleTimer(new ProposeAgain(), settings.presenceTimeout());
      }
      case DowningRule.Down down -> {
        getContext().getLog().warn("downs {}, as the log says", down.members());
        down.members()
            .forEach(member -> cluster.manager().tell(new Down(cluster.at(member.address()))));
      }
      case DowningRule.RestartActorSystem outside ->
          parent.tell(new RestartSystem(outside.reason()));
      case DowningRule.Nothing _ -> {}
    }
  }

  /** Until this node is Up, those of which it was told. */
  private SortedMap<ClusterMember, Reach> members() {
    Set<String> addresses = heard.values().stream().map(Hello::address).collect(Collectors.toSet());
    boolean hearsHalf = hearsHalf();
    Predicate<String> isSilent = address -> hearsHalf && !addresses.contains(address);
    if (isUp) return members.all(roster, isSilent.and(address -> listenedLong));
    TreeMap<ClusterMember, Reach> told = new TreeMap<>();
    blockers()
        .forEach(member ->
            told.put(member, isSilent.test(member.address()) ? Reach.SILENT : Reach.UNREACHABLE));
    return told;
  }

  private SortedSet<ClusterMember> blockers() {
    return blocked
        .filter(told -> applied.filter(now -> now.epoch() == told.epoch()).isPresent())
        .map(JoinBlocked::unreachable)
        .orElseGet(TreeSet::new);
  }

  private SortedSet<String> waiting() {
    TreeSet<String> waiting = new TreeSet<>();
    if (!isUp) waiting.add(ClusterMembers.of(cluster.self()).address());
    for (Hello hello : heard.values()) {
      if (hello.formationEpoch() == 0 && roster.has(hello.self().nodeId()))
        waiting.add(hello.address());
    }
    return waiting;
  }

  private void tellReason() {
    String reason = isUp ? "" : reason();
    if (reason.equals(toldReason)) return;
    toldReason = reason;
    parent.tell(new Joined(reason));
  }

  private String reason() {
    TreeSet<String> away = new TreeSet<>();
    blockers().forEach(member -> away.add(member.address()));
    return away.isEmpty()
        ? NOT_JOINED
        : NOT_JOINED
            + ": first it must be committed that these are gone: "
            + String.join(", ", away);
  }

  private void propose(StoreCommand.FormCluster formation) {
    Routine.STEP.log(getContext(), "proposes {}", formation);
    parent.tell(new Propose(formation));
    timers.startSingleTimer(new ProposeAgain(), settings.presenceTimeout());
  }

  private void join(long epoch, Address via) {
    Routine.STEP.log(getContext(), "joins the Pekko Cluster of epoch {} via {}", epoch, via);
    joining = epoch;
    cluster.manager().tell(Join.create(via));
  }

  private FormationRule.Facts facts() {
    return new FormationRule.Facts(
        settings.self(),
        settings.incarnation(),
        applied,
        inEpoch,
        heard,
        settings.founders(),
        roster.nodeIds(),
        listenedLong && hearsHalf(),
        leads);
  }
}
