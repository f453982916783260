package folkmoot.node.saga;

import folkmoot.gateway.services.ChangeSignal;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.WatchReply;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.saga.Attempts;
import folkmoot.protocol.saga.Saga;
import folkmoot.protocol.saga.SagaCodec;
import folkmoot.protocol.saga.SagaStore;
import folkmoot.protocol.watch.ChangeEvent;
import folkmoot.protocol.watch.Position;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Finds the unfinished sagas, and starts a {@link SagaExecution} for each when it is due. It scans
 * them once and then follows their changes. A saga that waits has no actor, only a timer.
 */
final class SagaScheduler {
  sealed interface Command {}

  record Stop() implements Command {}

  /**
   * An execution has ended.
   *
   * @param version of the record as it has seen it last
   * @param delay until the next attempt; empty if the saga is not active
   */
  record Paused(String id, long version, Saga saga, Attempts attempts, Optional<Duration> delay)
      implements Command {}

  /** An execution begins or ceases to wait for a participant, whose own limits hold meanwhile. */
  record Calling(String id, boolean isCalling) implements Command {}

  private record Scan() implements Command {}

  private record Scanned(Optional<ClientReply> reply) implements Command {}

  private record Changed(ChangeSignal.Changes changes) implements Command {}

  private record Due(String id) implements Command {}

  /** Not counting those that wait for a participant. Sagas that had to wait get half of them. */
  private static final int MAX_EXECUTIONS = 128;

  private static final Duration PAUSE = Duration.ofMillis(200);

  /** What is known of an active saga. */
  private static final class Active {
    long version;

    /** How many executions in a row have not changed its record. */
    int idleRuns;

    Saga saga;
    Attempts attempts;

    Active(Saga saga, Attempts attempts) {
      this.saga = saga;
      this.attempts = attempts;
    }
  }

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final SagaCoordinator.Dependencies dependencies;
  private final SortedMap<String, Active> active = new TreeMap<>();
  private final SortedSet<String> stuck = new TreeSet<>();
  private final Set<String> due = new LinkedHashSet<>();
  private final Set<String> dueAgain = new LinkedHashSet<>();
  private final Set<String> runningAgain = new TreeSet<>();
  private final Set<String> calling = new TreeSet<>();
  private final SortedMap<String, ActorRef<SagaExecution.Command>> running = new TreeMap<>();

  /** The index of the first page of the scan. The watch shows all changes after it. */
  private long scanIndex;

  private Optional<ActorRef<WatchReply>> signal = Optional.empty();

  private SagaScheduler(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      SagaCoordinator.Dependencies dependencies) {
    this.context = context;
    this.timers = timers;
    this.dependencies = dependencies;
  }

  static Behavior<Command> create(SagaCoordinator.Dependencies dependencies) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(timers -> {
          context.getSelf().tell(new Scan());
          return Behaviors.receive(Command.class)
              .onAnyMessage(new SagaScheduler(context, timers, dependencies)::onMessage)
              .onSignal(
                  ChildFailed.class,
                  failed -> {
                    throw new IllegalStateException("a saga failed", failed.cause());
                  })
              .onSignal(Terminated.class, ended -> Behaviors.same())
              .build();
        }));
  }

  private Behavior<Command> onMessage(Command command) {
    switch (command) {
      case Stop _ -> {
        return stop();
      }
      case Scan _ -> scanAll();
      case Scanned scanned -> onScanned(scanned.reply());
      case Changed changed -> onChanged(changed.changes());
      case Paused paused -> onPaused(paused);
      case Calling call -> onCalling(call);
      case Due saga -> dueAgain.add(saga.id());
    }
    while (!dueAgain.isEmpty() && hasRoom() && runningAgain.size() < MAX_EXECUTIONS / 2)
      runningAgain.add(startFirst(dueAgain));
    while (!due.isEmpty() && hasRoom()) startFirst(due);
    dependencies.meters().set(active.size(), stuck.size());
    return Behaviors.same();
  }

  /** Stops the children one by one: Pekko would do so in an order that no seed repeats. */
  private Behavior<Command> stop() {
    context.getChildren().forEach(context::unwatch);
    running.values().forEach(context::stop);
    signal.ifPresent(context::stop);
    dependencies.meters().set(0, 0);
    return Behaviors.stopped();
  }

  private void scanAll() {
    scanIndex = 0;
    if (dependencies.client().keyspaces().find(Keyspace.SERVICES).isPresent())
      scan(Optional.empty());
    else timers.startSingleTimer(new Scan(), PAUSE);
  }

  private void scan(Optional<String> afterKey) {
    ActorRef<Command> self = context.getSelf();
    dependencies
        .client()
        .submit(
            new Operation.Scan(dependencies.rules().store().unfinished(afterKey), ReadLevel.STRONG),
            reply -> self.tell(new Scanned(reply)));
  }

  private void onScanned(Optional<ClientReply> reply) {
    if (!(reply.orElse(null) instanceof ClientReply.Page page)) {
      timers.startSingleTimer(new Scan(), PAUSE);
      return;
    }
    if (scanIndex == 0) {
      scanIndex = page.index();
      stuck.clear();
    }
    for (ScanRange.Item item : page.items()) {
      Saga saga = SagaCodec.saga(item.value());
      learn(saga, item.version(), Attempts.inherited(saga));
    }
    if (page.more()) scan(Optional.of(page.items().getLast().key()));
    else watch(Position.behind(scanIndex));
  }

  private void watch(Position after) {
    signal =
        Optional.of(
            context.spawnAnonymous(
                ChangeSignal.create(
                    dependencies.client(),
                    SagaStore.UNFINISHED,
                    Optional.of(after),
                    context.messageAdapter(ChangeSignal.Changes.class, Changed::new))));
  }

  private void onChanged(ChangeSignal.Changes changes) {
    for (ChangeEvent event : changes.events()) {
      if (event.kind() == ChangeEvent.Kind.PUT)
        learn(SagaCodec.saga(event.value()), event.position().index(), Attempts.NONE);
      else stuck.remove(event.key().substring(SagaStore.UNFINISHED.length()));
    }
    changes.through().ifPresentOrElse(this::watch, this::scanAll);
  }

  /** A change that no execution here has made, such as a cancellation, ends the wait of a saga. */
  private void learn(Saga saga, long version, Attempts attempts) {
    String id = saga.id();
    if (saga.state() == Saga.State.STUCK) {
      stuck.add(id);
      return;
    }
    stuck.remove(id);
    Active known = active.computeIfAbsent(id, first -> new Active(saga, attempts));
    if (version <= known.version) return;
    known.version = version;
    known.idleRuns = 0;
    if (!running.containsKey(id)) due.add(id);
  }

  private boolean hasRoom() {
    return running.size() - calling.size() < MAX_EXECUTIONS;
  }

  private String startFirst(Set<String> queue) {
    String id = queue.iterator().next();
    due.remove(id);
    dueAgain.remove(id);
    timers.cancel(new Due(id));
    Active known = active.get(id);
    SagaExecution.Past past = new SagaExecution.Past(known.idleRuns++, known.saga, known.attempts);
    ActorRef<SagaExecution.Command> execution =
        context.spawnAnonymous(SagaExecution.create(id, past, dependencies, context.getSelf()));
    context.watch(execution);
    running.put(id, execution);
    return id;
  }

  private void onCalling(Calling call) {
    if (call.isCalling()) {
      calling.add(call.id());
      runningAgain.remove(call.id());
    } else calling.remove(call.id());
  }

  private void onPaused(Paused paused) {
    String id = paused.id();
    running.remove(id);
    runningAgain.remove(id);
    Active known = active.get(id);
    known.saga = paused.saga();
    known.attempts = paused.attempts();
    if (paused.version() > 0 && paused.version() < known.version) due.add(id);
    else if (paused.delay().isPresent()) timers.startSingleTimer(new Due(id), paused.delay().get());
    else active.remove(id);
    if (paused.version() > known.version) {
      known.version = paused.version();
      known.idleRuns = 0;
    }
  }
}
