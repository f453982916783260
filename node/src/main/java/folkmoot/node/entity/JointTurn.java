package folkmoot.node.entity;

import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.data.TimeWindow;
import folkmoot.protocol.entity.AskedBundle;
import folkmoot.protocol.entity.EntityId;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.EntityLimits;
import folkmoot.protocol.entity.EntityRules;
import folkmoot.protocol.entity.IndexKeys;
import folkmoot.protocol.entity.IndexList;
import folkmoot.protocol.entity.JointTurnBuilder;
import folkmoot.protocol.entity.Receipt;
import folkmoot.protocol.entity.Stored;
import folkmoot.protocol.entity.Turn;
import folkmoot.protocol.entity.TurnRule;
import folkmoot.protocol.token.Point;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Decides some bundles of one partition by one read, one job of a worker and one transaction. It
 * answers their requests. A command that it cannot take quickly is left out, and the client then
 * sends it alone.
 *
 * <p>After two conflicts it commits only the receipts. Joint turns alternate with those of an
 * entity's own mailbox.
 */
final class JointTurn {
  sealed interface Command {}

  /**
   * The bundles of one turn.
   *
   * @param entities those that may take part. No other turn of this host has them meanwhile
   */
  record Take(String group, List<PendingBundle> bundles, Set<EntityId> entities) {}

  /** The turn has ended, and has answered all bundles but those for which it had no room. */
  record Ended(Take take, List<PendingBundle> unanswered) {}

  private record Loaded(EntityStore.Reply<List<EntityStore.Value>> reply) implements Command {}

  private record Ran(JointTurnBuilder.Built built) implements Command {}

  private record Committed(JointTurnBuilder.Built built, EntityStore.Reply<ClientReply.Ran> reply)
      implements Command {}

  private record RoomGranted() implements Command {}

  private enum Tick implements Command {
    FIRST,
    LAST
  }

  /** A job is cut after two of these. They are counted, so a pause of the process cuts none. */
  static final Duration TICK = Duration.ofMillis(10);

  /** After so many conflicts only the receipts are committed, since those rarely conflict. */
  private static final int MAX_RUNS = 2;

  private static final int MAX_CONFLICTS = 4;

  /** The keys that are read before the receipts. */
  private static final int PAUSED = 0;

  private static final int INDEX_LIST = 1;
  private static final int RECEIPTS = 2;

  private final HostParts host;
  private final EntityNode node;
  private final Take take;
  private final Consumer<JointRun.Overrun> overruns;
  private final Consumer<Ended> onEnded;
  private final ActorRef<Command> self;
  private final TimerScheduler<Command> timers;
  private final Room.Claim room;
  private final TurnSpans spans;
  private List<PendingBundle> open;
  private Optional<JointRun> job = Optional.empty();
  private boolean isFresh;
  private boolean wasCut;
  private int conflicts;
  private long readBytes;

  private JointTurn(
      HostParts host,
      Take take,
      Consumer<JointRun.Overrun> overruns,
      Consumer<Ended> onEnded,
      ActorRef<Command> self,
      TimerScheduler<Command> timers) {
    this.host = host;
    this.node = host.node();
    this.take = take;
    this.overruns = overruns;
    this.onEnded = onEnded;
    this.self = self;
    this.spans = new TurnSpans(host);
    this.timers = timers;
    this.room = host.turns().claim(() -> self.tell(new RoomGranted()));
    this.open = take.bundles();
  }

  static Behavior<Command> create(
      HostParts host, Take take, Consumer<JointRun.Overrun> overruns, Consumer<Ended> onEnded) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(timers -> {
          JointTurn turn = new JointTurn(host, take, overruns, onEnded, context.getSelf(), timers);
          turn.load(!host.node().leads(take.group()));
          return Behaviors.receive(Command.class)
              .onAnyMessage(turn::onMessage)
              .onSignal(PostStop.class, stopped -> turn.onStopped())
              .build();
        }));
  }

  private Behavior<Command> onStopped() {
    room.release();
    return Behaviors.same();
  }

  private Behavior<Command> onMessage(Command command) {
    return switch (command) {
      case Loaded loaded -> onLoaded(loaded.reply());
      case Ran ran -> onRan(ran.built());
      case Committed done -> onCommitted(done.built(), done.reply());
      case RoomGranted _ -> load(isFresh);
      case Tick _ -> {
        if (command == Tick.LAST) {
          wasCut = job.orElseThrow().cut();
        } else {
          // A handler may be waiting, and the commands behind it need not.
          job.orElseThrow().addWorker();
          timers.startSingleTimer(Tick.class, Tick.LAST, TICK);
        }
        yield Behaviors.same();
      }
    };
  }

  private boolean isTooOld(PendingBundle bundle) {
    return node.clock().wallMillis() > bundle.asked().whole().lastRunMillis();
  }

  /** An old state does no harm, since the transaction compares all that the turn has seen. */
  private Behavior<Command> load(boolean mustBeFresh) {
    spans.endDiscarded();
    isFresh = mustBeFresh;
    job = Optional.empty();
    List<String> keys =
        new ArrayList<>(List.of(EntityKeys.PAUSED, IndexKeys.list(host.code().name())));
    for (PendingBundle bundle : open) keys.add(bundle.asked().whole().key());
    for (EntityId entity : take.entities()) keys.add(EntityKeys.record(entity));
    node.store()
        .readMany(
            take.group(),
            keys,
            2 * EntityLimits.TURN_BYTES,
            isFresh,
            reply -> self.tell(new Loaded(reply)));
    return Behaviors.same();
  }

  private Behavior<Command> onLoaded(EntityStore.Reply<List<EntityStore.Value>> reply) {
    Optional<Keyspace> keyspace = node.keyspace(take.group());
    if (keyspace.isEmpty()) return refuse(ActiveEntity.DROPPED);
    if (!isFresh && (reply.value().isEmpty() || open.stream().anyMatch(this::isTooOld)))
      return load(true);
    List<EntityStore.Value> values = reply.value().orElse(List.of());
    if (values.size() <= RECEIPTS) return refuse(reply.trouble());
    if (EntityKeys.isPaused(values.get(PAUSED).bytes())) return refuse(ActiveEntity.PAUSED);
    int firstRecord = RECEIPTS + open.size();
    List<PendingBundle> undecided = new ArrayList<>();
    for (int index = RECEIPTS; index < firstRecord; index++) {
      PendingBundle bundle = open.get(index - RECEIPTS);
      if (index >= values.size() || !isAnswered(bundle, values.get(index))) undecided.add(bundle);
    }
    open = undecided;
    // Large receipts have left no room for the rest.
    if (open.isEmpty() || values.size() < firstRecord) return end();
    readBytes = 0;
    for (EntityStore.Value value : values) readBytes += value.bytes().length;
    if (!room.holdOrWait(TurnSize.beforeRun(readBytes))) return Behaviors.same();
    run(keyspace.get(), values.get(INDEX_LIST), values.subList(firstRecord, values.size()));
    return Behaviors.same();
  }

  /** Answers a bundle that an earlier turn has decided, or may have decided. */
  private boolean isAnswered(PendingBundle bundle, EntityStore.Value stored) {
    if (stored.version() == 0 && !(isFresh && isTooOld(bundle))) return false;
    Optional<Receipt> receipt = Stored.read(() -> Receipt.decode(stored.bytes()));
    if (receipt.isEmpty()) bundle.answer(id -> Mailboxes.forgotten(id, served()));
    else if (!receipt.get().request().equals(bundle.asked().whole().request()))
      bundle.answer(id -> Mailboxes.reused(id, served()));
    else answer(bundle, receipt.get().json(), true, stored.at());
    return true;
  }

  private void run(Keyspace keyspace, EntityStore.Value listed, List<EntityStore.Value> records) {
    EntityRules rules = node.setup().rules();
    IndexList list = Stored.read(() -> IndexList.decode(listed.bytes())).orElse(IndexList.NONE);
    Map<EntityId, EntityStore.Value> usable = new HashMap<>();
    if (!wasCut
        && conflicts < MAX_RUNS
        && node.hosts().excludingPin(take.group(), host.code().name()).isEmpty()
        && rules.index().mayRun(list, host.code().offered())) {
      Iterator<EntityId> entities = take.entities().iterator();
      for (EntityStore.Value record : records) usable.put(entities.next(), record);
    }
    List<AskedBundle> bundles = open.stream().map(PendingBundle::asked).toList();
    JointTurnBuilder builder =
        new JointTurnBuilder(
            rules,
            bundles,
            entity ->
                Optional.ofNullable(usable.get(entity))
                    .flatMap(value ->
                        host.readable(value)
                            .map(record ->
                                new Turn.Basis(entity, record, value.version(), listed.version()))),
            target -> EntityKeys.streamTo(target, keyspace, take.group()));
    JointRun run =
        new JointRun(
            host,
            take.group(),
            builder,
            bundles,
            list.names(),
            spans,
            overruns,
            built -> self.tell(new Ran(built)));
    if (usable.isEmpty()) {
      run.skip();
      return;
    }
    job = Optional.of(run);
    timers.startSingleTimer(Tick.class, Tick.FIRST, TICK);
    run.addWorker();
  }

  private Behavior<Command> onRan(JointTurnBuilder.Built built) {
    timers.cancel(Tick.class);
    if (open.stream().anyMatch(this::isTooOld)) return load(true);
    if (!room.holdOrWait(TurnSize.afterRun(readBytes, built.transaction()))) {
      job = Optional.empty();
      return Behaviors.same();
    }
    node.store()
        .write(
            take.group(),
            node.setup().observer().proposed(take.group(), built.turns(), built.transaction()),
            reply -> self.tell(new Committed(built, reply)));
    return Behaviors.same();
  }

  private Behavior<Command> onCommitted(
      JointTurnBuilder.Built built, EntityStore.Reply<ClientReply.Ran> reply) {
    Optional<ClientReply.Ran> ran = reply.value();
    if (reply.refusedAt().isPresent())
      return refuseStamps(built.transaction().window(), reply.refusedAt().get());
    if (ran.isEmpty() && !reply.isUncertain()) return refuse(reply.trouble());
    if (ran.isPresent() && !ran.get().succeeded()) {
      host.meters().conflicts.add(1);
      return ++conflicts < MAX_CONFLICTS
          ? load(true)
          : refuse("The turn has met too many conflicts");
    }
    if (ran.isPresent()) host.meters().committed(built.turns());
    // Only migrations have remarks here, and they hold whether or not the turn was committed.
    for (Turn turn : built.turns()) host.node().callLog().remark(take.group(), turn.taken());
    if (ran.isPresent()) spans.endCommitted(built.turns());
    else spans.endUnknown(built.turns());
    host.announce(
        take.group(),
        built.turns(),
        built.transaction(),
        ran.map(ClientReply.Ran::results).orElse(List.of()));
    int decided = built.answers().size();
    for (int index = 0; index < decided; index++) {
      if (ran.isPresent())
        answer(open.get(index), built.answers().get(index), false, ran.get().at());
      else open.get(index).answer(id -> Mailboxes.unknown(id, served()));
    }
    open = open.subList(decided, open.size());
    return end();
  }

  /** Refuses the bundles whose stamps do not fit the log time, and runs the others again. */
  private Behavior<Command> refuseStamps(Optional<TimeWindow> ofTurn, long logTime) {
    TurnRule rule = node.setup().rules().turn();
    List<PendingBundle> fitting = new ArrayList<>();
    for (PendingBundle bundle : open)
      Verdict.OutsideWindow.of(rule.window(bundle.asked().whole()), ofTurn, logTime)
          .ifPresentOrElse(
              outside -> bundle.answer(id -> outside.refusal(id, served())),
              () -> fitting.add(bundle));
    open = fitting;
    return open.isEmpty() ? end() : load(isFresh);
  }

  private void answer(PendingBundle bundle, byte[] answers, boolean isRepeated, Point at) {
    bundle.answer(
        id -> new ClientReply.EntityAnswer(id, Receipt.REPLIED, answers, isRepeated, at, served()));
  }

  private ClientReply.Served served() {
    return node.served(take.group());
  }

  private Behavior<Command> refuse(String reason) {
    for (PendingBundle bundle : open)
      bundle.answer(id -> new ClientReply.Unavailable(id, reason, served()));
    open = List.of();
    return end();
  }

  private Behavior<Command> end() {
    spans.endDiscarded();
    onEnded.accept(new Ended(take, open));
    return Behaviors.stopped();
  }
}
