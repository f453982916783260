package folkmoot.node.entity;

import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.entity.CommandBundle;
import folkmoot.protocol.entity.Due;
import folkmoot.protocol.entity.EntityRefusals;
import folkmoot.protocol.entity.HostRule;
import folkmoot.protocol.heap.Share;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Hosts the entities of one type. It starts an {@link ActiveEntity} for each that has commands, and
 * stops it when its mailbox is empty. So an idle entity takes no memory. Bundles pass the mailboxes
 * by, and get a {@link JointTurn}.
 */
final class EntityHost {
  sealed interface Command {}

  record Ask(ClientRequest request) implements Command {}

  /**
   * Stored commands of one entity, in their order. Each is answered by {@link
   * EntityScheduler.Done}.
   *
   * @param inherited the keys of those that were waiting when this node took over
   */
  record Deliver(
      String group,
      List<Due> commands,
      Set<String> inherited,
      ActorRef<EntityScheduler.Command> replyTo)
      implements Command {}

  /** Runs code of the user that is no command, under the same limits. */
  record Work(Workers.Job job) implements Command {}

  private record TurnEnded(ActiveEntity.Ended ended) implements Command {}

  /** Lets a part of this actor go on, when a worker or a partition has answered it. */
  private record Continue(Runnable task) implements Command {}

  private record Resume(Mailbox.Address address) implements Command {}

  /** Ends a wait for calm, which began at this count of {@linkplain HostTable#changes changes}. */
  private record ResumeIfCalm(Mailbox.Address address, long changes, int waitsLeft)
      implements Command {}

  private record JointTurnEnded(JointTurn.Ended ended) implements Command {}

  private record Overran(String group, JointRun.Overrun news) implements Command {}

  private enum Tick implements Command {
    INSTANCE,
    /** A turn for which a bundle waits may have become a slow one. */
    FOR_BUNDLES
  }

  /** Each active entity holds its state and a transaction. */
  private static final int MAX_ACTIVE = 128;

  /** Timers and messages have places of their own, so a flood of them leaves room for clients. */
  private static final int MAX_IN_BACKGROUND = 64;

  /** So many turns that share commits lend their places to others, since they need no worker. */
  private static final int MAX_LENT = 256;

  /**
   * Hosts that end for another reason, one after the other, would use up the attempts of a harmless
   * command. So a host makes the last attempt, or parks the command, only after the cluster has
   * been calm for this time.
   */
  private static final Duration CALM = Duration.ofSeconds(10);

  /** A node that crashes again and again must not hold up an entity for ever. */
  private static final int MAX_WAITS_FOR_CALM = 30;

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final HostParts host;
  private final Mailboxes mailboxes;
  private final BundleQueue bundles;
  private final ActiveEntity.Shared shared;
  private final Set<Mailbox> ready = new LinkedHashSet<>();
  private final Set<Mailbox> readyInBackground = new LinkedHashSet<>();
  private final Set<Mailbox> suspects = new LinkedHashSet<>();

  /** They have commands, and bundles hold their entities. */
  private final Set<Mailbox> held = new LinkedHashSet<>();

  private Optional<Pending> onTrial = Optional.empty();
  private int active;
  private int inBackground;

  private EntityHost(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      HostParts host,
      int maxCommands) {
    this.context = context;
    context.setLoggerName(EntityHost.class);
    this.timers = timers;
    this.host = host;
    this.mailboxes = new Mailboxes(host.node(), host.code(), maxCommands);
    this.bundles = new BundleQueue(host.node(), mailboxes, this::ownWork);
    ActorRef<Command> self = context.getSelf();
    Executor actor = task -> self.tell(new Continue(task));
    this.shared =
        new ActiveEntity.Shared(
            host,
            actor,
            new RecordReads(host.node(), actor),
            new TurnCommits(host, actor, () -> inBackground),
            ended -> self.tell(new TurnEnded(ended)));
  }

  /**
   * Creates the host of a type.
   *
   * @param maxCommands of clients, in all mailboxes
   */
  static Behavior<Command> create(
      EntityNode node,
      EntityCode<?, ?, ?> code,
      ActorRef<EntityPartitions.Command> partitions,
      int maxCommands) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(timers -> {
          HostParts host =
              new HostParts(
                  node,
                  code,
                  node.hosts().late().guard(code.name(), node.setup().workers().apply(code)),
                  new EntityMeters(node.meters(), code.name()),
                  partitions,
                  new ConcurrentHashMap<>(),
                  new Room(node.heap().account(Share.ENTITY_TURNS)));
          return new EntityHost(context, timers, host, maxCommands).hosting();
        }));
  }

  private Behavior<Command> hosting() {
    return Behaviors.receive(Command.class)
        .onAnyMessage(this::onMessage)
        .onSignal(ChildFailed.class, EntityNode::escalate)
        .onSignal(Terminated.class, stopped -> Behaviors.same())
        .onSignal(
            PostStop.class,
            stopped -> {
              host.workers().close();
              mailboxes.all().forEach(this::stop);
              return Behaviors.same();
            })
        .build();
  }

  private Behavior<Command> onMessage(Command command) {
    switch (command) {
      case Ask ask -> onAsk(ask.request());
      case Continue next -> next.task().run();
      case Deliver deliver -> onDeliver(deliver);
      case Work work -> host.workers().submit(work.job());
      case TurnEnded turn -> onEnded(turn.ended());
      case JointTurnEnded turn -> bundles.onEnded(turn.ended());
      case Overran overran -> onOverrun(overran.group(), overran.news());
      case Resume resume -> resume(mailboxes.of(resume.address()));
      case ResumeIfCalm wait -> resumeIfCalm(wait);
      case Tick.INSTANCE -> onTick();
      case Tick.FOR_BUNDLES -> {}
    }
    if (concernsBundles(command)) startJointTurns();
    startReady();
    if (!timers.isTimerActive(Tick.INSTANCE)
        && (command != Tick.INSTANCE
            || mailboxes.size() > 0
            || !bundles.isIdle()
            || host.workers().isBusy()
            || !isOffered())) timers.startSingleTimer(Tick.INSTANCE, HandlerPool.TICK);
    return Behaviors.same();
  }

  private void onAsk(ClientRequest request) {
    if (CommandBundle.isBundle(request.operation())) bundles.admit(request);
    else proceed(mailboxes.admit(request));
  }

  private void startReady() {
    while (active < MAX_ACTIVE && !ready.isEmpty()) start(ready.iterator().next());
    int places = MAX_IN_BACKGROUND + Math.min(MAX_LENT, shared.commits().turnsInLanes());
    while (inBackground < places && !readyInBackground.isEmpty())
      start(readyInBackground.iterator().next());
  }

  /** Most messages are about single entities, and cannot end the wait of a bundle. */
  private boolean concernsBundles(Command command) {
    return switch (command) {
      case Ask ask -> CommandBundle.isBundle(ask.request().operation());
      case TurnEnded turn -> bundles.holds(turn.ended().address());
      case JointTurnEnded _, Overran _, Tick _ -> true;
      case Deliver _, Work _, Continue _, Resume _, ResumeIfCalm _ -> false;
    };
  }

  /** Entities that a joint turn has held back come first, so the two kinds of turns alternate. */
  private void startJointTurns() {
    releaseHeld();
    startReady();
    ActorRef<Command> self = context.getSelf();
    for (List<JointTurn.Take> takes = bundles.next(); !takes.isEmpty(); takes = bundles.next())
      for (JointTurn.Take take : takes)
        context.watch(
            context.spawnAnonymous(
                JointTurn.create(
                    host,
                    take,
                    news -> self.tell(new Overran(take.group(), news)),
                    ended -> self.tell(new JointTurnEnded(ended)))));
    releaseHeld();
    if (bundles.awaitsOwnTurns() && !timers.isTimerActive(Tick.FOR_BUNDLES))
      timers.startSingleTimer(Tick.FOR_BUNDLES, JointTurn.TICK);
  }

  private void releaseHeld() {
    for (Mailbox mailbox : List.copyOf(held))
      if (!bundles.holds(mailbox.address) && held.remove(mailbox)) proceed(mailbox);
  }

  private BundleQueue.OwnWork ownWork(Mailbox.Address address) {
    Mailbox mailbox = mailboxes.find(address).orElse(null);
    if (mailbox == null) return BundleQueue.OwnWork.NONE;
    if (ready.contains(mailbox) || readyInBackground.contains(mailbox))
      return BundleQueue.OwnWork.SLOW;
    if (!mailbox.isInTurn()) return BundleQueue.OwnWork.NONE;
    long now = host.node().clock().nanos();
    return now - host.jobStarts().getOrDefault(address, now) > 2 * JointTurn.TICK.toNanos()
        ? BundleQueue.OwnWork.SLOW
        : BundleQueue.OwnWork.BRIEF;
  }

  /** The client has sent the slow command alone by now. It need not run a second time. */
  private void onOverrun(String group, JointRun.Overrun news) {
    Mailbox.Address address = new Mailbox.Address(group, news.command().to());
    bundles.setOverrunning(address, news instanceof JointRun.Overrun.Began);
    Optional<Mailbox> mailbox = mailboxes.find(address);
    Optional<Pending> alone = mailbox.flatMap(found -> found.waitingLike(news.command()));
    if (alone.isEmpty()) return;
    switch (news) {
      case JointRun.Overrun.Returned returned ->
          alone.get().earlierRun = Optional.of(returned.run());
      case JointRun.Overrun.GivenUp givenUp ->
          mailboxes.settle(mailbox.get(), alone.get(), new Verdict.Failed(givenUp.error()));
      case JointRun.Overrun.Began _ -> {}
    }
  }

  private void onDeliver(Deliver deliver) {
    Mailbox mailbox =
        mailboxes.of(
            new Mailbox.Address(deliver.group(), deliver.commands().get(0).message().to()));
    for (Due due : deliver.commands())
      mailbox.add(new Pending(due, deliver.inherited().contains(due.key()), deliver.replyTo()));
    proceed(mailbox);
  }

  private void onEnded(ActiveEntity.Ended ended) {
    Mailbox mailbox = mailboxes.of(ended.address());
    List<Pending> turn = mailbox.endTurn();
    for (int index = 0; index < turn.size(); index++) {
      Pending pending = turn.get(index);
      Verdict verdict = ended.verdicts().get(index);
      pending.isUncertain |= ended.isUncertain();
      if (verdict != null) mailboxes.settle(mailbox, pending, verdict);
      else if (ended.trouble().isPresent() && pending.scheduler.isEmpty())
        mailboxes.hold(mailbox, pending, ended.trouble().get());
    }
    if (!(ended.verdicts().get(0) instanceof Verdict.Counted)) endTrial(turn.get(0));
    if (ended.trouble().isPresent() && !mailbox.isEmpty()) pause(mailbox);
    if (ended.verdicts().get(0) instanceof Verdict.Suspect suspect && suspect.attempts() > 1)
      awaitCalm(mailbox, MAX_WAITS_FOR_CALM);
    // Others may wait for its place.
    if (!(mailbox.isInBackground ? readyInBackground : ready).isEmpty()) stop(mailbox);
    proceed(mailbox);
  }

  private void pause(Mailbox mailbox) {
    mailbox.isPaused = true;
    timers.startSingleTimer(mailbox.address, new Resume(mailbox.address), EntityNode.PAUSE);
  }

  private void awaitCalm(Mailbox mailbox, int waits) {
    mailbox.isPaused = true;
    long changes = host.node().hosts().changes();
    timers.startSingleTimer(
        mailbox.address, new ResumeIfCalm(mailbox.address, changes, waits - 1), CALM);
  }

  private void resumeIfCalm(ResumeIfCalm wait) {
    Mailbox mailbox = mailboxes.of(wait.address());
    if (wait.changes() == host.node().hosts().changes() || wait.waitsLeft() == 0) resume(mailbox);
    else awaitCalm(mailbox, wait.waitsLeft());
  }

  private void endTrial(Pending pending) {
    if (!onTrial.equals(Optional.of(pending))) return;
    onTrial = Optional.empty();
    while (onTrial.isEmpty() && !suspects.isEmpty()) resume(suspects.iterator().next());
  }

  private void resume(Mailbox mailbox) {
    suspects.remove(mailbox);
    mailbox.isPaused = false;
    proceed(mailbox);
  }

  /** Begins the next turn of an entity, lets it wait, or forgets it. */
  private void proceed(Mailbox mailbox) {
    if (mailbox.isInTurn()) return;
    while (!mailbox.isEmpty()) {
      Optional<String> hindrance = hindrance(mailbox);
      if (hindrance.isEmpty()) break;
      Pending first = mailbox.first();
      mailboxes.hold(mailbox, first, hindrance.get());
      endTrial(first);
    }
    if (!mailbox.isEmpty() && !mailbox.isPaused && mailbox.first().trust == Pending.Trust.SUSPECT) {
      onTrial = onTrial.or(() -> Optional.of(mailbox.first()));
      mailbox.isPaused = !onTrial.equals(Optional.of(mailbox.first()));
      if (mailbox.isPaused) suspects.add(mailbox);
    }
    if (mailbox.isEmpty() || mailbox.isPaused) rest(mailbox);
    else if (bundles.holds(mailbox.address)) hold(mailbox);
    else if (mailbox.active.isPresent())
      mailbox.active.get().take(mailbox.beginTurn(host.node().clock().wallMillis()));
    else (mailbox.ofClients() > 0 ? ready : readyInBackground).add(mailbox);
  }

  /** Says why the first command cannot run. One that has taken too long needs no worker to fail. */
  private Optional<String> hindrance(Mailbox mailbox) {
    if (isWithdrawn())
      return Optional.of(EntityRefusals.noHost("the node has withdrawn " + host.code().name()));
    if (!host.node().clock().mayDate())
      return Optional.of(EntityRefusals.noHost("the node has yet to compare its clock"));
    return host.workers().stuck() < Workers.MAX_STUCK || mailbox.first().failure.isPresent()
        ? Optional.empty()
        : Optional.of(EntityRefusals.stuck(host.code().name()));
  }

  private boolean isWithdrawn() {
    return host.node().hosts().late().isWithdrawn(host.code().name());
  }

  private void hold(Mailbox mailbox) {
    rest(mailbox);
    held.add(mailbox);
  }

  private void rest(Mailbox mailbox) {
    stop(mailbox);
    ready.remove(mailbox);
    readyInBackground.remove(mailbox);
    if (!mailbox.isEmpty()) return;
    mailboxes.forget(mailbox);
    suspects.remove(mailbox);
    held.remove(mailbox);
  }

  private void start(Mailbox mailbox) {
    readyInBackground.remove(mailbox);
    mailbox.isInBackground = !ready.remove(mailbox);
    if (mailbox.isInBackground) inBackground++;
    else active++;
    mailbox.active = Optional.of(new ActiveEntity(shared, mailbox.address));
    proceed(mailbox);
  }

  private void stop(Mailbox mailbox) {
    if (mailbox.active.isEmpty()) return;
    mailbox.active.get().close();
    mailbox.active = Optional.empty();
    if (mailbox.isInBackground) inBackground--;
    else active--;
  }

  private boolean isOffered() {
    return !host.node().hosts().isStuck(host.code().name());
  }

  private void onTick() {
    host.workers().check();
    int stuck = host.workers().stuck();
    if (isOffered() != (stuck < Workers.MAX_STUCK)) {
      context
          .getLog()
          .warn(
              "{} workers of the entity type {} are stuck, so this node {} it",
              stuck,
              host.code().name(),
              isOffered() ? "no longer offers" : "offers");
      host.node()
          .hosts()
          .offer(host.code().name(), isOffered() ? HostRule.STUCK : host.code().version());
      host.partitions().tell(new EntityPartitions.HostsChanged(Optional.empty()));
    }
    for (Mailbox mailbox : mailboxes.all()) {
      if (mailbox.ofClients() == 0) continue;
      mailboxes.expire(mailbox);
      proceed(mailbox);
    }
    bundles.expire();
    host.meters().stuck.set(stuck);
    host.meters().active.set(mailboxes.size());
    host.meters().waiting.set(mailboxes.commandsOfClients());
  }
}
