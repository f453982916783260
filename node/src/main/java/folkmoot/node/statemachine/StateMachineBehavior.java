package folkmoot.node.statemachine;

import folkmoot.node.statemachine.StateMachine.Apply;
import folkmoot.node.statemachine.StateMachine.Close;
import folkmoot.node.statemachine.StateMachine.Closed;
import folkmoot.node.statemachine.StateMachine.Command;
import folkmoot.node.statemachine.StateMachine.Complete;
import folkmoot.node.statemachine.StateMachine.Event;
import folkmoot.node.statemachine.StateMachine.FlushDue;
import folkmoot.node.statemachine.StateMachine.FlushNow;
import folkmoot.node.statemachine.StateMachine.Install;
import folkmoot.node.statemachine.StateMachine.OpenSnapshot;
import folkmoot.node.statemachine.StateMachine.ReadChanges;
import folkmoot.node.statemachine.StateMachine.ReadKey;
import folkmoot.node.statemachine.StateMachine.ReadKeys;
import folkmoot.node.statemachine.StateMachine.Rebuilt;
import folkmoot.node.statemachine.StateMachine.ScanKeys;
import folkmoot.node.statemachine.StateMachine.Stage;
import folkmoot.node.statemachine.StateMachine.Summarize;
import folkmoot.node.statemachine.StateMachine.TryAgain;
import folkmoot.node.statemachine.StateMachine.Unstage;
import folkmoot.node.store.MissingLoadException;
import folkmoot.node.store.ReadBudget;
import folkmoot.node.store.StateStore;
import folkmoot.node.store.StateStore.Change;
import folkmoot.node.store.StateStores;
import folkmoot.node.store.StoreFailedException;
import folkmoot.protocol.once.Outcome;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.store.StoreCommandCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.eventstream.EventStream;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.StashBuffer;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.japi.function.Function;

/**
 * Takes the messages of {@link StateMachine} in their order, and makes every change of the store:
 * committed entries, an installed snapshot, the end. While the disk is full, nothing changes and
 * the messages wait.
 */
final class StateMachineBehavior {
  enum Timer {
    FLUSH,
    COUNT,
    TRY_AGAIN
  }

  private static final Duration TRY_AGAIN = Duration.ofMillis(500);

  /** More than replica and clients may send while the disk is full. */
  private static final int STASH = 1_000_000;

  private final StateStore store;
  private final TimerScheduler<Command> timers;
  private final StashBuffer<Command> stash;
  private final ActorRef<Event> replica;
  private final OpenExports exports;
  private final StateReader reader;

  /**
   * Only Raft has one. The members of a PBFT group compare their answers, so their reads keep their
   * places.
   */
  private final Optional<ReadQueue> reads;

  private final StateReporter reporter;
  private final StateFlusher flusher;
  private final KeyCounter counter;
  private final SnapshotReceiver snapshots;

  /** The state ends before entries that the replica has sent, until a snapshot replaces it. */
  private boolean lacksLoad;

  private StateMachineBehavior(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      StashBuffer<Command> stash,
      StateStore store,
      StateMachineSettings settings,
      Optional<ReadBudget> budget,
      ActorRef<Event> replica) {
    store.startVersionsAt(settings.versionBase());
    this.store = store;
    this.timers = timers;
    this.stash = stash;
    this.replica = replica;
    this.exports =
        new OpenExports(
            store,
            timers,
            differs -> context.getSystem().eventStream().tell(new EventStream.Publish<>(differs)));
    this.reader = new StateReader(store, exports);
    ActorRef<Command> self = context.getSelf();
    this.reads =
        budget.map(shared ->
            new ReadQueue(
                shared,
                () -> replica.tell(new StateMachine.AnswersSent()),
                () -> self.tell(new StateMachine.RoomForReads())));
    this.reporter = new StateReporter(store, settings.announced(), replica);
    this.flusher = new StateFlusher(store, settings, timers, replica);
    this.counter = new KeyCounter(store, timers, self);
    this.snapshots = new SnapshotReceiver(store, context.getLog());
  }

  /** See {@link StateMachine#create}. */
  static Behavior<Command> create(
      Supplier<StateStore> opening,
      StateMachineSettings settings,
      Optional<ReadBudget> budget,
      ActorRef<Event> replica) {
    return Behaviors.setup(context -> {
      context.setLoggerName(StateMachine.class);
      return Behaviors.withTimers(timers ->
          Behaviors.withStash(
              STASH,
              stash ->
                  new StateMachineBehavior(
                          context, timers, stash, opening.get(), settings, budget, replica)
                      .open()));
    });
  }

  /** Keeps all messages until the state exists. */
  static Behavior<Command> whenReady(StateStores stores, String storage, Behavior<Command> next) {
    return Behaviors.setup(context -> {
      ActorRef<Command> self = context.getSelf();
      if (stores.isReady(storage, () -> self.tell(new TryAgain()))) return next;
      return Behaviors.withStash(
          STASH,
          stash ->
              Behaviors.receive(Command.class)
                  .onMessage(TryAgain.class, ready -> stash.unstashAll(next))
                  .onAnyMessage(then(stash::stash))
                  .build());
    });
  }

  private Behavior<Command> open() {
    reporter.announce();
    reporter.holds();
    reporter.split();
    reporter.opened(flusher.reportedIndex(), snapshots.staged());
    counter.plan();
    return serving();
  }

  /** The phase in which there is room on the disk. */
  private Behavior<Command> serving() {
    return Behaviors.receive(Command.class)
        .onAnyMessage(command -> {
          switch (command) {
            case Apply apply -> {
              return apply(apply);
            }
            case ReadKey asked -> {
              return read(asked.token(), () -> reader.read(asked));
            }
            case ReadKeys asked -> {
              return read(asked.token(), () -> reader.read(asked));
            }
            case ScanKeys asked -> {
              return read(asked.token(), () -> reader.scan(asked));
            }
            case StateMachine.AnswersPassedOn _ -> reads.ifPresent(ReadQueue::onPassedOn);
            case StateMachine.RoomForReads _ -> reads.ifPresent(ReadQueue::onRoom);
            case ReadChanges changes -> onReadChanges(changes);
            case Summarize summarize -> reader.summarize(summarize);
            case FlushDue _ -> flusher.flush();
            case StateMachine.CountDue _ -> counter.onDue();
            case FlushNow _ -> flusher.flush();
            case StateMachine.ReportFlushed _ -> flusher.reportProgress();
            case OpenSnapshot snapshot -> reader.openSnapshot(snapshot);
            case StateMachine.ExportIdle idle -> exports.close(idle.id());
            case Stage stage -> snapshots.stage(stage);
            case Complete complete -> snapshots.complete(complete);
            case StateMachine.Load load -> load(load);
            case StateMachine.FillChildren children -> fillChildren(children);
            case StateMachine.CountIdempotencyKeys count ->
                count.replyTo().accept(store.idempotencyKeys());
            case Install install -> {
              return install(install);
            }
            case Unstage _ -> snapshots.unstage();
            case Rebuilt rebuilt -> {
              return rebuilt(rebuilt);
            }
            case Close _ -> {
              return close();
            }
            case TryAgain _ -> {} // It is sent only in the other phase, and leaves it.
          }
          return Behaviors.same();
        })
        .onSignal(PostStop.class, stopped -> letGo())
        .build();
  }

  /**
   * The phase that begins when a command finds no room. Nothing of that command is done, and all
   * that comes after it waits: a read that was sent behind it must see it.
   */
  private Behavior<Command> withoutRoom(Command refused) {
    stash.stash(refused);
    reads.ifPresent(ReadQueue::giveBackAll);
    timers.startSingleTimer(Timer.TRY_AGAIN, new TryAgain(), TRY_AGAIN);
    return Behaviors.receive(Command.class)
        .onMessage(TryAgain.class, again -> stash.unstashAll(serving()))
        .onMessage(Summarize.class, then(reader::summarize))
        .onMessage(StateMachine.CountDue.class, then(due -> counter.onDue()))
        .onMessage(Close.class, close -> close())
        .onMessage(StateMachine.ExportIdle.class, then(idle -> exports.close(idle.id())))
        .onAnyMessage(then(stash::stash))
        .onSignal(PostStop.class, stopped -> letGo())
        .build();
  }

  /** Makes a handler that stays in its phase. */
  private static <M> Function<M, Behavior<Command>> then(Consumer<M> handler) {
    return message -> {
      handler.accept(message);
      return Behaviors.same();
    };
  }

  private Behavior<Command> read(long token, LongSupplier read) {
    if (reads.isPresent()) reads.get().add(() -> serve(token, read));
    else read.getAsLong();
    return Behaviors.same();
  }

  private long serve(long token, LongSupplier read) {
    if (!store.servesReads()) return refuse(new StateMachine.ReadSealed(token));
    Supplier<Long> damaged = () -> refuse(new StateMachine.ReadDamaged(token));
    return lacksLoad ? damaged.get() : StoreFailedException.unlessDamaged(read::getAsLong, damaged);
  }

  private long refuse(Event refusal) {
    replica.tell(refusal);
    return 0;
  }

  private void fillChildren(StateMachine.FillChildren fill) {
    store.fillChildren(fill.isAboveReserve());
    reporter.split();
    replica.tell(new StateMachine.ChildrenFilled());
  }

  private void load(StateMachine.Load load) {
    replica.tell(new StateMachine.LoadAnswered(store.load(load.call(), load.isAboveReserve())));
  }

  private Behavior<Command> apply(Apply apply) {
    if (lacksLoad) return Behaviors.same();
    List<LogEntry> entries = apply.entries();
    Optional<StoreCommand.FormCluster> formedBefore = store.formation();
    List<Change> changes = new ArrayList<>(entries.size());
    for (LogEntry entry : entries) changes.add(Change.of(entry));
    List<Outcome> outcomes;
    try {
      outcomes = store.apply(changes);
    } catch (MissingLoadException missing) {
      lacksLoad = true;
      replica.tell(new StateMachine.LoadMissing(entries.get(0).index()));
      return Behaviors.same();
    } catch (StoreFailedException failed) {
      // This copy stops here. A backup finds in the files all that it has applied.
      if (StoreFailedException.damagedStorage(failed).isPresent()) flusher.flushBeforeStop();
      if (!failed.isForWantOfRoom()) throw failed;
      reporter.split();
      return withoutRoom(apply);
    }
    boolean announced = reporter.announce();
    reporter.applied(entries, outcomes);
    reader.answerWaiting();
    reporter.changed(formedBefore);
    store.afterApply();
    snapshots.onApplied();
    if (!entries.isEmpty() && outcomes.getLast().kind() != Outcome.Kind.ABORTED)
      StoreCommandCodec.checkpoint(entries.getLast().command()).ifPresent(exports::open);
    flusher.applied(entries, announced);
    counter.plan();
    return Behaviors.same();
  }

  private Behavior<Command> install(Install install) {
    try {
      snapshots.install();
    } catch (StoreFailedException failed) {
      if (!failed.isForWantOfRoom()) throw failed;
      return withoutRoom(install);
    }
    lacksLoad = false;
    reporter.announce();
    reporter.installed();
    reader.answerWaiting();
    flusher.installed();
    return Behaviors.same();
  }

  /** Flushes first: what is answered from now on must not be lacking after a crash. */
  private Behavior<Command> rebuilt(Rebuilt rebuilt) {
    try {
      store.flush();
    } catch (StoreFailedException failed) {
      if (!failed.isForWantOfRoom()) throw failed;
      return withoutRoom(rebuilt);
    }
    store.rebuilt();
    flusher.report();
    return Behaviors.same();
  }

  private Behavior<Command> close() {
    reads.ifPresent(ReadQueue::giveBackAll);
    flusher.flushBeforeStop();
    long flushed = store.flushedIndex();
    store.close();
    replica.tell(new Closed(flushed));
    return Behaviors.stopped();
  }

  /** Stopped without {@link Close}: the disk keeps what is flushed, as after a crash. */
  private Behavior<Command> letGo() {
    reads.ifPresent(ReadQueue::giveBackAll);
    store.close();
    return Behaviors.same();
  }

  private void onReadChanges(ReadChanges read) {
    // Only Raft has a queue of reads. The engine of a plug-in may not know this event.
    if (read.waits() && reads.isPresent()) replica.tell(new StateMachine.Watched());
    reader.readChanges(read);
  }
}
