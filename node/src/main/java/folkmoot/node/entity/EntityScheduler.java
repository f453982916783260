package folkmoot.node.entity;

import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.entity.Call;
import folkmoot.protocol.entity.Due;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.heap.HeapAccount;
import folkmoot.protocol.heap.Share;
import folkmoot.protocol.stream.StreamKeys;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Finds the commands of one queue that are due, in one partition and for one type, and gives them
 * to the host.
 *
 * <p>Each node with the code has one. That of the partition's host is active: it reads on from its
 * last key when it is woken, and from the first key after each poll. The others only look at the
 * first command, and step in if that stays. Two that are active do no harm.
 */
final class EntityScheduler {
  sealed interface Command
      permits Wake,
          Done,
          Operate,
          NameFreed,
          Signal,
          Scanned,
          GapScanned,
          GapFailed,
          Probed,
          CallSender.Ended,
          CallSender.Postponed {}

  /** There is a new command, which is due at this time; 0 for at once. */
  record Wake(long dueMillis) implements Command {}

  /**
   * The host has finished with a command.
   *
   * @param isHeld true if it is still stored
   * @param needsNewerCode true if that is no reason for the commands of other entities to wait
   */
  record Done(Due due, boolean isHeld, boolean needsNewerCode) implements Command {}

  /** An operator asks about calls. */
  record Operate(ClientRequest request) implements Command {}

  /** An activity with this {@linkplain CallQueue#tagOf tag} may have been cancelled. */
  record NameFreed(long tag) implements Command {}

  enum Signal implements Command {
    HOST_CHANGED,
    POLL,
    /** A timer is due, or a scan is to be repeated. */
    ALARM,
    /** An attempt at a call is due. */
    CALL_DUE,
    /** The host is another node, and makes attempts at the calls. */
    HOST_AT_WORK
  }

  private record Scanned(Optional<ClientReply.Page> page) implements Command {}

  private record GapScanned(CallLane.Gap gap, Optional<ClientReply.Page> page) implements Command {}

  private record GapFailed(CallLane.Gap gap) implements Command {}

  private record Probed(Optional<ClientReply.Page> page) implements Command {}

  /** Says whose commands a scheduler finds. */
  record Subject(String group, String type, DueQueue queue) {}

  /** A scan sees the timers that are due within this time. Later ones need no wake. */
  static final Duration HORIZON = EntityNode.POLL.multipliedBy(2);

  /** Timers that are due within this time are read together. */
  private static final long GRAIN_MILLIS = 20;

  /** After so many commands in a row that cannot run, it waits for the next poll. */
  private static final int MOST_HELD = 128;

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final EntityNode node;
  private final Subject subject;
  private final Deliveries deliveries;

  /** They stay empty unless the queue is that of the calls. */
  private final CallQueue calls;

  private final CallSender sender;
  private final Runnable announceWork;

  private final Set<String> inherited = new TreeSet<>();

  private Optional<String> cursor = Optional.empty();
  private boolean isActive;
  private boolean isScanning;
  private boolean hasMore;
  private boolean isWoken;
  private boolean wantsRestart;
  private long earliestWakeMillis = Long.MAX_VALUE;
  private long alarmMillis = Long.MAX_VALUE;
  private long callDueMillis = CallLine.NEVER;
  private int idlePolls;
  private int leftToInherit;
  private int heldInARow;

  /**
   * The commands that wait for newer code. Each page of them puts the next pass off by one poll.
   */
  private int heldForCode;

  /** The first command at the last poll, and for how many polls it has been there. */
  private String first = "";

  private int firstPolls;

  private EntityScheduler(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      EntityNode node,
      Subject subject,
      ActorRef<EntityHost.Command> host,
      Runnable announceWork) {
    this.announceWork = announceWork;
    this.context = context;
    context.setLoggerName(EntityScheduler.class);
    this.timers = timers;
    this.node = node;
    this.subject = subject;
    HeapAccount share =
        node.heap().account(isOfCalls() ? Share.ENTITY_CALLS : Share.ENTITY_MESSAGES);
    this.calls = new CallQueue(node, share);
    this.deliveries =
        new Deliveries(
            share,
            subject.queue() == DueQueue.INBOX,
            commands -> {
              Set<String> some = new TreeSet<>();
              for (Due due : commands) if (inherited.remove(due.key())) some.add(due.key());
              host.tell(new EntityHost.Deliver(subject.group(), commands, some, context.getSelf()));
            });
    this.sender = new CallSender(context, node, subject, calls, deliveries);
  }

  /**
   * Creates a scheduler.
   *
   * @param announceWork tells the other nodes that this one makes attempts at the calls
   */
  static Behavior<Command> create(
      EntityNode node, Subject subject, ActorRef<EntityHost.Command> host, Runnable announceWork) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(timers -> {
          context.getSelf().tell(Signal.HOST_CHANGED);
          EntityScheduler scheduler =
              new EntityScheduler(context, timers, node, subject, host, announceWork);
          return Behaviors.receive(Command.class)
              .onAnyMessage(scheduler::onMessage)
              .onSignal(PostStop.class, stopped -> scheduler.onStopped())
              .build();
        }));
  }

  private Behavior<Command> onStopped() {
    deliveries.close();
    if (isOfCalls()) sender.close();
    return Behaviors.same();
  }

  private Behavior<Command> onMessage(Command command) {
    switch (command) {
      case Wake wake -> onWake(wake.dueMillis());
      case Done done -> onDone(done);
      case CallSender.Ended ended -> sender.onEnded(ended);
      case CallSender.Postponed postponed -> {
        calls.drop(postponed.replaced());
        isWoken = true;
      }
      case Operate operate -> sender.serve(operate.request());
      case NameFreed freed -> sender.onNameFreed(freed.tag());
      case Scanned scanned -> onScanned(scanned.page());
      case GapScanned scanned -> onGap(scanned.gap(), scanned.page());
      case GapFailed failed -> calls.read(failed.gap(), failed.gap().first() - 1);
      case Probed probed -> probed.page().ifPresent(this::onProbed);
      case Signal.POLL -> onPoll();
      case Signal.HOST_CHANGED -> setActive(isHost());
      case Signal.CALL_DUE -> callDueMillis = CallLine.NEVER;
      case Signal.HOST_AT_WORK -> firstPolls = 0;
      case Signal.ALARM -> {
        alarmMillis = Long.MAX_VALUE;
        isWoken = true;
      }
    }
    deliveries.flush();
    if (isActive
        && !isScanning
        && (hasMore || isWoken || wantsRestart)
        && room() > 0
        && heldInARow < MOST_HELD) scan();
    if (isActive && isOfCalls()) sendCalls();
    return Behaviors.same();
  }

  private void sendCalls() {
    calls.takeGaps().forEach(this::scan);
    long dueMillis = sender.beginDue();
    long waitMillis = dueMillis - calls.nowMillis();
    if (dueMillis >= callDueMillis || waitMillis > HORIZON.toMillis()) return;
    callDueMillis = dueMillis;
    timers.startSingleTimer(Signal.CALL_DUE, Duration.ofMillis(Math.max(GRAIN_MILLIS, waitMillis)));
  }

  private boolean isOfCalls() {
    return subject.queue() == DueQueue.CALLS;
  }

  /** Calls are read to the end of their stream, since little is kept of each. */
  private int room() {
    return isOfCalls() ? Deliveries.MAX_COMMANDS : deliveries.room();
  }

  private boolean isHost() {
    return node.hosts()
        .host(subject.group(), subject.type())
        .filter(node.self()::equals)
        .isPresent();
  }

  private void setActive(boolean now) {
    if (now && !isActive) {
      isWoken = true;
      wantsRestart = true;
      // Any command that was under way may have ended the last host.
      leftToInherit = Deliveries.MAX_COMMANDS;
      inherited.clear();
    }
    isActive = now;
  }

  /** The sender takes this node for the host, so it is active until the next poll. */
  private void onWake(long dueMillis) {
    setActive(node.hosts().mayRun(subject.group(), subject.type()));
    earliestWakeMillis = Math.min(earliestWakeMillis, dueMillis);
    setAlarm(dueMillis);
  }

  private void setAlarm(long dueMillis) {
    long now = node.clock().wallMillis();
    if (dueMillis <= now) {
      isWoken = true;
    } else if (dueMillis < alarmMillis && dueMillis - now <= HORIZON.toMillis()) {
      alarmMillis = dueMillis;
      timers.startSingleTimer(
          Signal.ALARM, Duration.ofMillis(Math.max(GRAIN_MILLIS, dueMillis - now)));
    }
  }

  private void onDone(Done done) {
    deliveries.done(done.due(), done.isHeld());
    deliveries.noteNeedOfNewerCode(done.due().message().to(), done.needsNewerCode());
    if (isOfCalls()) sender.onDone(done);
    else if (done.needsNewerCode()) heldForCode++;
    else heldInARow = done.isHeld() ? heldInARow + 1 : 0;
  }

  private void onPoll() {
    heldInARow = 0;
    heldForCode = Math.max(0, heldForCode - Deliveries.MAX_COMMANDS);
    if (heldForCode == 0) wantsRestart = true;
    else isWoken = true;
    idlePolls = isActive ? 0 : idlePolls + 1;
    setActive(isHost());
    if (isOfCalls()) reviewCalls();
    boolean isCandidate =
        node.store().isMember(subject.group())
            || node.hosts().candidates(subject.group(), subject.type()).contains(node.self());
    if (isActive || !isCandidate || !node.hosts().mayRun(subject.group(), subject.type())) return;
    ActorRef<Command> self = context.getSelf();
    node.store()
        .scan(
            subject.group(),
            subject.queue().range(subject.type(), Optional.empty(), 1, node.clock().wallMillis()),
            false,
            page -> self.tell(new Probed(page)));
  }

  /** A node that was the host lately keeps its counts, since an election may give it back. */
  private void reviewCalls() {
    if (!isActive && idlePolls > 1) {
      calls.dropAll();
      cursor = Optional.empty();
    }
    if (isActive && sender.isAtWork() && node.setup().rules().call().defersToHost())
      announceWork.run();
    sender.report();
  }

  private void onProbed(ClientReply.Page page) {
    String now =
        page.items().isEmpty() ? "" : page.items().get(0).version() + page.items().get(0).key();
    firstPolls = !now.isEmpty() && now.equals(first) ? firstPolls + 1 : 0;
    first = now;
    if (firstPolls >= subject.queue().patience && heldForCode == 0) setActive(true);
    // It has stepped in for this command before. To count attempts at each poll would fill the log.
    if (firstPolls > subject.queue().patience) leftToInherit = 0;
  }

  /** A pass ends before the next one begins, so commands that cannot run starve no later ones. */
  private void scan() {
    // A leader has applied the write that woke it, unless it has only just taken over.
    boolean isFresh = (isWoken || hasMore) && (wantsRestart || !node.leads(subject.group()));
    if (wantsRestart && !hasMore) {
      wantsRestart = false;
      if (calls.isShort()) cursor = Optional.empty();
      deliveries.restart();
    }
    // A new message must not wait until a long backlog has been tried again in vain.
    if (hasMore && heldForCode > 0 && earliestWakeMillis != Long.MAX_VALUE)
      deliveries.skipThoseThatNeedNewerCode();
    if (subject.queue() == DueQueue.TIMERS && earliestWakeMillis != Long.MAX_VALUE)
      cursor =
          cursor.filter(
              key -> key.compareTo(EntityKeys.timersFrom(subject.type(), earliestWakeMillis)) < 0);
    ActorRef<Command> self = context.getSelf();
    node.store()
        .scan(
            subject.group(),
            subject
                .queue()
                .range(
                    subject.type(), cursor, room(), node.clock().wallMillis() + HORIZON.toMillis()),
            isFresh,
            page -> self.tell(new Scanned(page)));
    isScanning = true;
    isWoken = false;
    hasMore = false;
    earliestWakeMillis = Long.MAX_VALUE;
  }

  private void onScanned(Optional<ClientReply.Page> page) {
    isScanning = false;
    long now = node.clock().wallMillis();
    if (page.isEmpty()) {
      setAlarm(now + EntityNode.PAUSE.toMillis());
      return;
    }
    hasMore = page.get().more();
    for (ScanRange.Item item : page.get().items()) {
      Optional<Due> due = subject.queue().decode(subject.type(), item);
      if (due.isPresent() && subject.queue() == DueQueue.TIMERS && due.get().atMillis() > now) {
        setAlarm(due.get().atMillis());
        hasMore = false;
        break;
      }
      if (!isOfCalls() && !deliveries.fitsHeap()) {
        hasMore = true;
        break;
      }
      cursor = Optional.of(item.key());
      if (due.isEmpty())
        context.getLog().error("passes over a command in {} that cannot be read", subject.group());
      else if (isOfCalls()) beginCall(due.get(), item, Optional.empty());
      else if (begin(due.get(), item)) deliveries.add(due.get());
    }
    if (!hasMore) leftToInherit = 0;
  }

  private void scan(CallLane.Gap gap) {
    ActorRef<Command> self = context.getSelf();
    String before = StreamKeys.event(EntityKeys.calls(subject.type()), gap.first() - 1);
    node.store()
        .scan(
            subject.group(),
            subject.queue().range(subject.type(), Optional.of(before), room(), 0),
            true,
            page -> self.tell(new GapScanned(gap, page)));
  }

  private void onGap(CallLane.Gap gap, Optional<ClientReply.Page> page) {
    if (page.isEmpty()) {
      context.scheduleOnce(EntityNode.PAUSE, context.getSelf(), new GapFailed(gap));
      return;
    }
    long through = gap.last();
    for (ScanRange.Item item : page.get().items()) {
      Optional<Due> due = subject.queue().decode(subject.type(), item);
      due.ifPresent(call -> beginCall(call, item, Optional.of(gap)));
      if (page.get().more() && due.isPresent()) through = StreamKeys.numberOf(item.key());
    }
    calls.read(gap, through);
  }

  private boolean begin(Due due, ScanRange.Item item) {
    if (!deliveries.begin(due, item.value().length)) return false;
    mayInherit(due);
    return true;
  }

  private void mayInherit(Due due) {
    if (leftToInherit == 0) return;
    leftToInherit--;
    inherited.add(due.key());
  }

  /** A call that is read for a gap begins only if it belongs to that. */
  private void beginCall(Due due, ScanRange.Item item, Optional<CallLane.Gap> gap) {
    Call call = Call.of(item);
    if (gap.filter(
            read ->
                !read.lane().equals(calls.laneOf(call))
                    || StreamKeys.numberOf(due.key()) > read.last())
        .isPresent()) return;
    if (calls.add(due, call, item.value().length, gap.isPresent())) mayInherit(due);
  }
}
