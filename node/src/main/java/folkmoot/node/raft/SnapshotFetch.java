package folkmoot.node.raft;

import folkmoot.node.statemachine.StateMachine;
import folkmoot.node.store.ChunkWindow;
import folkmoot.node.store.DiskBudget;
import folkmoot.node.store.GroupAccount;
import folkmoot.node.transport.Transport;
import folkmoot.protocol.raft.LogPosition;
import folkmoot.protocol.raft.SnapshotMessage;
import folkmoot.protocol.raft.SnapshotMessage.SnapshotChunk;
import folkmoot.protocol.raft.Voter;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.zip.CRC32C;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Fetches one snapshot from one source and has the state machine stage it. It asks for as many
 * chunks as the link and the state machine keep up with, asks again for what does not come, and
 * ends with one report to the replica, in whatever role that is then.
 */
final class SnapshotFetch {
  sealed interface Command {}

  private record Heard(SnapshotMessage message) implements Command {}

  private record Taken(StateMachine.Staged staged) implements Command {}

  private record Completed(StateMachine.Completed completed) implements Command {}

  /** Go on at the rate of this throttle; without one, at full speed. */
  record Throttle(Optional<SnapshotThrottle> throttle) implements Command {}

  /** The throttle allows more chunks. */
  private record AskNext() implements Command {}

  /** What was asked for has not come. */
  private record AskAgain() implements Command {}

  /**
   * What is fetched.
   *
   * @param number of the transfer, ascending over all lives of this replica
   * @param leastIndex the snapshot must be as far as this
   * @param room that it may take on the disk
   * @param throttle applies until a {@link Throttle} says otherwise
   */
  record Order(
      long number,
      Voter source,
      long leastIndex,
      DiskBudget.Room room,
      Optional<SnapshotThrottle> throttle) {}

  private static final int BEATS_TO_ASK_AGAIN = 4;

  /** A source whose link is full is asked only so often. */
  private static final int ASKS_IN_A_TIMEOUT = 8;

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final RaftSettings settings;
  private final Order order;
  private final ActorRef<StateMachine.Command> stateMachine;
  private final ActorRef<Transport.Command> transport;
  private final ActorRef<RaftReplica.Command> replica;
  private final GroupAccount unstaged;
  private final LongSupplier nanos;
  private final ChunkWindow window;
  private final SnapshotMeters meters;
  private final ActorRef<StateMachine.Staged> taken;
  private final ActorRef<StateMachine.Completed> completed;
  private final CRC32C whole = new CRC32C();
  private Optional<LogPosition> end = Optional.empty();
  private Optional<SnapshotThrottle> throttle;
  private boolean allCame;
  private int came;
  private int staged;
  private int askedInVain;

  private SnapshotFetch(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      RaftSettings settings,
      Order order,
      ActorRef<StateMachine.Command> stateMachine,
      ActorRef<Transport.Command> transport,
      ActorRef<RaftReplica.Command> replica,
      GroupAccount unstaged,
      LongSupplier nanos,
      SnapshotMeters meters) {
    this.context = context;
    context.setLoggerName(SnapshotFetch.class);
    this.timers = timers;
    this.settings = settings;
    this.order = order;
    this.throttle = order.throttle();
    this.stateMachine = stateMachine;
    this.transport = transport;
    this.replica = replica;
    this.unstaged = unstaged;
    this.nanos = nanos;
    this.window = new ChunkWindow(settings.snapshots().window());
    this.meters = meters;
    this.taken = context.messageAdapter(StateMachine.Staged.class, Taken::new);
    this.completed = context.messageAdapter(StateMachine.Completed.class, Completed::new);
  }

  static Behavior<Command> create(
      RaftSettings settings,
      Order order,
      ActorRef<StateMachine.Command> stateMachine,
      ActorRef<Transport.Command> transport,
      ActorRef<RaftReplica.Command> replica,
      GroupAccount unstaged,
      LongSupplier nanos,
      SnapshotMeters meters) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(timers ->
            new SnapshotFetch(
                    context,
                    timers,
                    settings,
                    order,
                    stateMachine,
                    transport,
                    replica,
                    unstaged,
                    nanos,
                    meters)
                .begin()));
  }

  private Behavior<Command> begin() {
    ActorRef<Transport.Received> heard =
        context.messageAdapter(
            Transport.Received.class, received -> new Heard((SnapshotMessage) received.message()));
    String channel = SnapshotMessage.channelOfReceiver(settings.group());
    transport.tell(new Transport.Register(channel, heard));
    ask(false);
    return Behaviors.receive(Command.class)
        .onAnyMessage(command ->
            switch (command) {
              case Heard report -> onHeard(report.message());
              case Taken report -> onTaken(report.staged());
              case Completed report -> onCompleted(report.completed());
              case AskAgain _ -> onAskAgain();
              case AskNext _ -> onAskNext();
              case Throttle throttle -> onThrottle(throttle);
            })
        .onSignal(PostStop.class, stopped -> onPostStop())
        .build();
  }

  private Behavior<Command> onPostStop() {
    unstaged.set(0);
    return Behaviors.same();
  }

  private void countUnstaged() {
    unstaged.set((long) (came - staged) * settings.snapshots().chunkBytes());
  }

  private Behavior<Command> onThrottle(Throttle told) {
    throttle = told.throttle();
    return Behaviors.same();
  }

  private Behavior<Command> onAskNext() {
    ask(false);
    return Behaviors.same();
  }

  private void askWhenAllowed() {
    RaftSettings.Snapshots limits = settings.snapshots();
    Duration wait =
        throttle
            .map(rate -> rate.take(limits.chunkBytes(), limits.timeout().dividedBy(4)))
            .orElse(Duration.ZERO);
    // One timer serves both messages: nothing is missed while nothing is asked for.
    if (wait.isZero() || allCame) ask(false);
    else timers.startSingleTimer(new AskAgain(), new AskNext(), wait);
  }

  /**
   * Wants what follows what is staged, and hears of it again if it does not come. If a repetition
   * has brought nothing, it asks for one chunk only, since more would pile up before a slow link.
   */
  private void ask(boolean again) {
    Duration patience = settings.timing().heartbeat().multipliedBy(BEATS_TO_ASK_AGAIN);
    timers.startSingleTimer(new AskAgain(), patience);
    transport.tell(
        new Transport.Send(
            order.source().nodeId(),
            new SnapshotMessage.FetchSnapshot(
                settings.group(),
                settings.self(),
                order.number(),
                order.leastIndex(),
                staged,
                askedInVain > 1 ? 1 : chunksToAskFor(),
                again)));
  }

  /** A move leaves room on the link for others. A copy that is needed takes all that it can get. */
  private int chunksToAskFor() {
    return throttle.isPresent() ? window.chunks() : settings.snapshots().window();
  }

  private Behavior<Command> onAskAgain() {
    Duration patience = settings.timing().heartbeat().multipliedBy(BEATS_TO_ASK_AGAIN);
    askedInVain++;
    if (patience.multipliedBy(askedInVain).compareTo(settings.snapshots().timeout()) > 0) {
      return end("nothing came for " + settings.snapshots().timeout());
    }
    // Chunks that wait for the own disk are not lost, but the source must hear that this one lives.
    ask(came == staged);
    return Behaviors.same();
  }

  private Behavior<Command> onHeard(SnapshotMessage message) {
    if (message.transfer() != order.number()) return Behaviors.same();
    return switch (message) {
      case SnapshotMessage.SnapshotRefused refused -> end(refused.reason());
      case SnapshotMessage.SnapshotDelayed delayed -> onDelayed(delayed);
      case SnapshotChunk chunk -> {
        if (chunk.number() != came || !chunk.isIntact()) yield Behaviors.same();
        // The disk of this node is behind. The chunk is asked for again, as if it were lost.
        if (!unstaged.hasRoom(chunk.bytes().length)) yield Behaviors.same();
        if (end.isEmpty()) {
          end = Optional.of(chunk.position());
          replica.tell(new RaftReplica.FetchBegun(order.number(), chunk.lastIndex()));
        }
        came++;
        window.onChunk(nanos.getAsLong());
        countUnstaged();
        askedInVain = 0;
        meters.fetchedBytes.add(chunk.bytes().length);
        whole.update(chunk.bytes(), 0, chunk.bytes().length);
        if ((int) whole.getValue() != chunk.wholeChecksum()) yield end("its checksum is wrong");
        allCame = chunk.last();
        long storedBytes = chunk.storedBytes().orElse(0L);
        stateMachine.tell(
            new StateMachine.Stage(order.number(), chunk.bytes(), taken, storedBytes));
        yield Behaviors.same();
      }
      case SnapshotMessage.FetchSnapshot _ ->
          throw new IllegalArgumentException("a message for the sender of a snapshot: " + message);
    };
  }

  /**
   * The source lives, and has no room for the chunk yet. It forgets a receiver that stops asking.
   */
  private Behavior<Command> onDelayed(SnapshotMessage.SnapshotDelayed delayed) {
    if (allCame) return Behaviors.same();
    if (end.isEmpty())
      replica.tell(new RaftReplica.FetchBegun(order.number(), delayed.lastIndex()));
    askedInVain = 0;
    timers.startSingleTimer(
        new AskAgain(), settings.snapshots().timeout().dividedBy(ASKS_IN_A_TIMEOUT));
    return Behaviors.same();
  }

  private Behavior<Command> onTaken(StateMachine.Staged report) {
    if (report.transfer() != order.number()) return Behaviors.same();
    if (!report.good()) return end("its bytes make no sense");
    staged++;
    countUnstaged();
    askedInVain = 0;
    askWhenAllowed();
    if (allCame && staged == came) {
      timers.cancelAll();
      stateMachine.tell(new StateMachine.Complete(order.number(), completed));
    }
    return Behaviors.same();
  }

  private Behavior<Command> onCompleted(StateMachine.Completed report) {
    if (report.transfer() != order.number()) return Behaviors.same();
    if (!report.end().equals(end)) return end("it is not what it was said to be");
    replica.tell(new RaftReplica.FetchEnded(order.number(), report.end()));
    return Behaviors.stopped();
  }

  private Behavior<Command> end(String fault) {
    String reason = order.room().isWaiting() ? "the disk here has no room for it" : fault;
    order.room().release();
    context.getLog().info("{}: no snapshot from {}: {}", settings.group(), order.source(), reason);
    meters.failed.add(1);
    replica.tell(new RaftReplica.FetchEnded(order.number(), Optional.empty()));
    return Behaviors.stopped();
  }
}
