package folkmoot.node.catalog;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.client.StoreClient;
import folkmoot.protocol.Format;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.SplitCall;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.data.Precondition;
import folkmoot.protocol.data.VersionRule;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Handles one request to the catalog: reads the catalog, replaces it if it has not changed since,
 * and waits until this node has applied it and a new keyspace serves requests. It answers exactly
 * once, and stops.
 */
final class CatalogRequestHandler {
  sealed interface Command {}

  private record Read(Answer answer) implements Command {}

  private record Written(Answer answer) implements Command {}

  private record Known(Catalog catalog) implements Command {}

  private record Serves(String group, Answer answer) implements Command {}

  private record Counted(Answer answer) implements Command {}

  private record AskAgain(String group) implements Command {}

  private record LookForNews() implements Command {}

  private record News(CatalogPlanner planner) implements Command {}

  private record ReadAgain() implements Command {}

  private record ReadElsewhere() implements Command {}

  private record Deadline() implements Command {}

  /**
   * Names the leader of {@code system} that takes a step on its own behalf, and the other voters.
   */
  record Leading(String self, List<String> followers) {}

  /** So many new groups are asked at a time, since they start a few at a time. */
  private static final int PROBES = 16;

  /** Before a group that does not serve yet is asked once more. */
  private static final Duration PAUSE = Duration.ofMillis(100);

  /** After this time without an answer, the leader also reads at its followers. */
  private static final Duration OWN_READ_PATIENCE = Duration.ofMillis(250);

  /** So often this looks for news. Nodes that run have said their release and their key by then. */
  private static final int MOST_LOOKS = 40;

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final CatalogRequest request;
  private final StoreClient store;
  private final ActorRef<Keyspaces.Command> keyspaces;

  /** Is present for a step of a split or a repair if this node leads {@code system}. */
  private final Optional<Leading> leading;

  /** A write that raises the format is under way at this node. */
  private final AtomicBoolean isRaising;

  /** The catalog as it was read last: what replaces it is written on top of it. */
  private byte[] before = "{}".getBytes(StandardCharsets.UTF_8);

  /** With what this node has heard of the others until now. */
  private CatalogPlanner planner;

  private int looksForNews;
  private boolean isPreparing;

  private CatalogRequestHandler(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      CatalogRequest request,
      CatalogPlanner planner,
      StoreClient store,
      ActorRef<Keyspaces.Command> keyspaces,
      Optional<Leading> leading,
      AtomicBoolean isRaising) {
    this.context = context;
    context.setLoggerName(CatalogRequestHandler.class);
    this.timers = timers;
    this.request = request;
    this.planner = planner;
    this.store = store;
    this.keyspaces = keyspaces;
    this.leading = leading;
    this.isRaising = isRaising;
  }

  static Behavior<Command> create(
      CatalogRequest request,
      CatalogPlanner planner,
      StoreClient store,
      ActorRef<Keyspaces.Command> keyspaces,
      Optional<Leading> leading,
      AtomicBoolean isRaising) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers ->
                    new CatalogRequestHandler(
                            context, timers, request, planner, store, keyspaces, leading, isRaising)
                        .start()));
  }

  private Behavior<Command> start() {
    timers.startSingleTimer(new Deadline(), request.timeLeft());
    return read();
  }

  // ---- as it is

  private Behavior<Command> read() {
    Operation read = new Operation.Read(Catalog.KEY, ReadLevel.STRONG, 0);
    ActorRef<Command> self = context.getSelf();
    // A later answer must not be taken for that of the next read.
    AtomicBoolean isAnswered = new AtomicBoolean();
    Consumer<Answer> takeFirst =
        answer -> {
          if (isAnswered.compareAndSet(false, true)) self.tell(new Read(answer));
        };
    store.submit(Keyspace.SYSTEM, read, RequestOptions.of(request.timeLeft()), takeFirst);
    if (leading.isPresent()) timers.startSingleTimer(new ReadElsewhere(), OWN_READ_PATIENCE);
    return Behaviors.receive(Command.class)
        .onMessage(Read.class, this::onRead)
        .onMessage(ReadElsewhere.class, due -> readElsewhere(read, takeFirst))
        .onMessage(
            Deadline.class,
            over -> end(new CatalogReply.Unavailable("The catalog is not available")))
        .build();
  }

  /**
   * A leader with a slow disk applies entries seconds after its followers. Its own read is then so
   * old that its compare-and-set loses to each change that another node makes.
   */
  private Behavior<Command> readElsewhere(Operation read, Consumer<Answer> takeFirst) {
    for (String nodeId : leading.orElseThrow().followers())
      store.submitAt(
          Keyspace.SYSTEM,
          nodeId,
          read,
          request.timeLeft(),
          answer -> {
            if (reply(answer) instanceof ClientReply.Found) takeFirst.accept(answer);
          });
    return Behaviors.same();
  }

  private Behavior<Command> onRead(Read read) {
    timers.cancel(new ReadElsewhere());
    if (reply(read.answer()) instanceof ClientReply.Found found) {
      before = found.value();
      return decide(CatalogCodec.decode(before), found.version());
    }
    if (reply(read.answer()) instanceof ClientReply.Absent) return decide(Catalog.EMPTY, 0);
    return end(unavailable("read", read.answer()));
  }

  private Behavior<Command> decide(Catalog catalog, long version) {
    if (request instanceof CatalogRequest.Show show) return show(show, version);
    CatalogPlanner.Plan plan = planner.plan(request, catalog);
    isPreparing = plan instanceof CatalogPlanner.Prepare;
    if (plan instanceof CatalogPlanner.Prepare prepare) return write(prepare.next(), version);
    if (plan instanceof CatalogPlanner.Write write) return write(write.next(), version);
    if (plan instanceof CatalogPlanner.CountKeys count)
      return countKeys(count, new TreeMap<>(), version);
    if (plan instanceof CatalogPlanner.Unchanged) return await(version);
    if (plan instanceof CatalogPlanner.AwaitNews news)
      return awaitNews(news.otherwise(), catalog, version);
    return end(((CatalogPlanner.Refuse) plan).reply());
  }

  /** Asks one partition after the other, and then decides about their split. */
  private Behavior<Command> countKeys(
      CatalogPlanner.CountKeys plan, Map<String, Integer> keys, long version) {
    List<Keyspace.Group> parents = plan.keyspace().groups();
    if (keys.size() == parents.size())
      return planner
          .copies()
          .checkSplit(plan.next(), plan.keyspace().name(), keys::get)
          .map(reason -> end(new CatalogReply.Refused("partitions", reason)))
          .orElseGet(() -> write(plan.next(), version));
    String group = parents.get(keys.size()).id();
    CatalogReply silent =
        new CatalogReply.Unavailable(group + " has not said how many idempotency keys it has");
    ask(group, SplitCall.COUNT_KEYS.toCall(), Counted::new);
    return Behaviors.receive(Command.class)
        .onMessage(
            Counted.class,
            counted -> {
              if (!(reply(counted.answer()) instanceof ClientReply.EngineAnswer answer))
                return end(silent);
              keys.put(group, SplitCall.keys(answer));
              return countKeys(plan, keys, version);
            })
        .onMessage(Deadline.class, over -> end(silent))
        .build();
  }

  private Behavior<Command> awaitNews(CatalogReply otherwise, Catalog catalog, long version) {
    if (++looksForNews > MOST_LOOKS) return end(otherwise);
    timers.startSingleTimer(new LookForNews(), PAUSE);
    return Behaviors.receive(Command.class)
        .onMessage(LookForNews.class, look -> lookForNews())
        .onMessage(
            News.class,
            news -> {
              planner = news.planner();
              return decide(catalog, version);
            })
        .onMessage(Deadline.class, over -> end(otherwise))
        .build();
  }

  private Behavior<Command> lookForNews() {
    keyspaces.tell(
        new Keyspaces.PlannerNow(context.messageAdapter(CatalogPlanner.class, News::new)));
    return Behaviors.same();
  }

  private Behavior<Command> show(CatalogRequest.Show show, long version) {
    if (version == 0) return shown(show, Catalog.EMPTY);
    whenKnown(version);
    return Behaviors.receive(Command.class)
        .onMessage(Known.class, known -> shown(show, known.catalog()))
        .onMessage(
            Deadline.class,
            over -> end(new CatalogReply.Unavailable("This node has not learned of it in time")))
        .build();
  }

  private Behavior<Command> shown(CatalogRequest.Show show, Catalog catalog) {
    if (show.name().isEmpty())
      return end(new CatalogReply.Shown(new ArrayList<>(catalog.keyspaces().values())));
    return catalog
        .find(show.name().get())
        .map(found -> end(new CatalogReply.Shown(List.of(found))))
        .orElseGet(() -> end(new CatalogReply.NoKeyspace(show.name().get())));
  }

  // ---- as it is to be

  /** Only if nobody else was faster: else it is decided anew. */
  private Behavior<Command> write(Catalog next, long version) {
    boolean raises = request instanceof CatalogRequest.RaiseLevel;
    if (raises && !isRaising.compareAndSet(false, true)) return awaitOtherRaise();
    Precondition unchanged = version == 0 ? Precondition.absent() : Precondition.at(version);
    Operation.Put put =
        new Operation.Put(
            Catalog.KEY, CatalogCodec.encode(next, before), new WriteConcern.Majority());
    Operation change = new Operation.Conditional(unchanged, put);
    ActorRef<Command> self = context.getSelf();
    Consumer<Answer> onAnswer =
        answer -> {
          if (raises) isRaising.set(false);
          self.tell(new Written(answer));
        };
    // A write to this node's own log is sent once, so it needs no session. A slow leader would
    // learn too late that its session has expired, and would use it again in each attempt.
    if (leading.isPresent())
      store.submitAt(Keyspace.SYSTEM, leading.get().self(), change, request.timeLeft(), onAnswer);
    else store.submit(Keyspace.SYSTEM, change, RequestOptions.of(request.timeLeft()), onAnswer);
    return Behaviors.receive(Command.class)
        .onMessage(Written.class, this::onWritten)
        .onMessage(
            Deadline.class,
            over -> end(new CatalogReply.Unknown("The catalog has not answered in time")))
        .build();
  }

  /**
   * Many requests may need a format at once. If each wrote the catalog, a slow disk would never
   * catch up.
   */
  private Behavior<Command> awaitOtherRaise() {
    timers.startSingleTimer(new ReadAgain(), PAUSE);
    return Behaviors.receive(Command.class)
        .onMessage(ReadAgain.class, again -> isRaising.get() ? awaitOtherRaise() : read())
        .onMessage(
            Deadline.class,
            over -> end(new CatalogReply.Unavailable("The catalog is not available")))
        .build();
  }

  private Behavior<Command> onWritten(Written written) {
    ClientReply reply = reply(written.answer());
    if (reply instanceof ClientReply.Written done)
      return isPreparing ? read() : await(done.version());
    if (reply instanceof ClientReply.Undone) return read();
    boolean nothing =
        written.answer() instanceof Answer.NoLeader
            || written.answer() instanceof Answer.NotTheLeader
            || written.answer() instanceof Answer.CannotServe
            || written.answer() instanceof Answer.TooMany
            || (reply != null && reply.nothingApplied());
    return end(
        nothing
            ? unavailable("changed", written.answer())
            : new CatalogReply.Unknown("It is not known whether the catalog was changed"));
  }

  private static CatalogReply unavailable(String verb, Answer answer) {
    String reason = "no leader answers";
    if (answer instanceof Answer.CannotServe no) reason = no.reason();
    else if (answer instanceof Answer.TooMany || reply(answer) instanceof ClientReply.Overloaded)
      reason = "too many requests are under way";
    return new CatalogReply.Unavailable("The catalog cannot be " + verb + ": " + reason);
  }

  private Behavior<Command> await(long version) {
    whenKnown(version);
    return Behaviors.receive(Command.class)
        .onMessage(Known.class, this::onKnown)
        .onMessage(Deadline.class, over -> end(late()))
        .build();
  }

  private Behavior<Command> onKnown(Known known) {
    if (request instanceof CatalogRequest.Drop drop)
      return end(new CatalogReply.Dropped(drop.name()));
    if (request instanceof CatalogRequest.Replace replace) {
      String disk = known.catalog().disks().of(replace.nodeId()).orElseThrow();
      return end(new CatalogReply.Replaced(replace.nodeId(), disk));
    }
    if (request instanceof CatalogRequest.Alter alter)
      return altered(alter.name(), known.catalog());
    if (request instanceof CatalogRequest.Split split)
      return altered(split.name(), known.catalog());
    if (request instanceof CatalogRequest.Pin pin) return altered(pin.name(), known.catalog());
    if (request instanceof CatalogRequest.RecordKeys) return end(new CatalogReply.KeysRecorded());
    if (request instanceof CatalogRequest.RecordRecovery recovery)
      return end(new CatalogReply.Recovered(recovery.survivors()));
    if (request instanceof CatalogRequest.EnableSteps
        || request instanceof CatalogRequest.RaiseLevel)
      return end(new CatalogReply.Shown(List.of()));
    if (request instanceof CatalogRequest.Advance
        || request instanceof CatalogRequest.AdvanceSplit
        || request instanceof CatalogRequest.Repair) return end(new CatalogReply.Advanced());
    if (!(request instanceof CatalogRequest.Create create))
      return end(planner.membership().show(known.catalog()));
    return known
        .catalog()
        .find(create.name())
        .map(this::awaitServing)
        .orElseGet(
            () ->
                end(
                    new CatalogReply.Unknown(
                        "The keyspace was created, and has been dropped since")));
  }

  private Behavior<Command> altered(String name, Catalog catalog) {
    return end(
        catalog
            .find(name)
            .<CatalogReply>map(CatalogReply.Altered::new)
            .orElse(new CatalogReply.NoKeyspace(name)));
  }

  private Behavior<Command> awaitServing(Keyspace keyspace) {
    long base = keyspace.groups().get(0).versionBase();
    if (base != 0 && !VersionRule.refusesStamps(base))
      context
          .getLog()
          .warn(
              "a delayed write to an earlier keyspace {} may be applied again in the new one: refusing it"
                  + " needs format {}, but a node is down, has an older release or holds the format",
              keyspace.name(),
              Format.EARLIER_STAMPS.level());
    keyspace.groups().stream()
        .limit(PROBES)
        .forEach(group -> askWhetherServing(keyspace, group.id()));
    return serving(keyspace, keyspace.groups().size());
  }

  private Behavior<Command> oneServes(Keyspace keyspace, int left) {
    int next = keyspace.groups().size() - left + PROBES;
    if (next < keyspace.groups().size())
      askWhetherServing(keyspace, keyspace.groups().get(next).id());
    return serving(keyspace, left - 1);
  }

  private void askWhetherServing(Keyspace keyspace, String group) {
    Operation probe = planner.types().of(keyspace).orElseThrow().probe();
    ask(group, probe, answer -> new Serves(group, answer));
  }

  private Behavior<Command> serving(Keyspace keyspace, int left) {
    if (left == 0) return end(new CatalogReply.Created(keyspace));
    return Behaviors.receive(Command.class)
        .onMessage(
            Serves.class,
            told -> serves(told.answer()) ? oneServes(keyspace, left) : later(told.group()))
        .onMessage(AskAgain.class, again -> onAskAgain(keyspace, again))
        .onMessage(Deadline.class, over -> end(late()))
        .build();
  }

  private Behavior<Command> later(String group) {
    timers.startSingleTimer(group, new AskAgain(group), PAUSE);
    return Behaviors.same();
  }

  private Behavior<Command> onAskAgain(Keyspace keyspace, AskAgain again) {
    askWhetherServing(keyspace, again.group());
    return Behaviors.same();
  }

  static boolean serves(Answer answer) {
    return reply(answer) instanceof ClientReply.Found
        || reply(answer) instanceof ClientReply.Merged
        || reply(answer) instanceof ClientReply.EngineAnswer
        || reply(answer) instanceof ClientReply.Absent;
  }

  private CatalogReply late() {
    if (!(request instanceof CatalogRequest.Create))
      return new CatalogReply.Unknown("This node has not learned of the latest catalog in time");
    return new CatalogReply.Unknown("The keyspace was created, but does not serve yet");
  }

  // ---- asking and answering

  private void ask(String group, Operation operation, Function<Answer, Command> adapter) {
    ActorRef<Command> self = context.getSelf();
    store.submit(
        group,
        operation,
        RequestOptions.of(request.timeLeft()),
        answer -> self.tell(adapter.apply(answer)));
  }

  private void whenKnown(long version) {
    keyspaces.tell(
        new Keyspaces.WhenKnown(
            version,
            context.messageAdapter(Keyspaces.Known.class, known -> new Known(known.catalog()))));
  }

  private Behavior<Command> end(CatalogReply reply) {
    // A recovery has changed the groups before it comes to the catalog.
    request
        .replyTo()
        .tell(
            request instanceof CatalogRequest.RecordRecovery
                    && reply instanceof CatalogReply.Unavailable no
                ? new CatalogReply.Unknown(no.reason())
                : reply);
    return Behaviors.stopped();
  }

  private static ClientReply reply(Answer answer) {
    return answer instanceof Answer.Replied replied ? replied.reply() : null;
  }
}
