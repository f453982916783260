package folkmoot.node.catalog;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.client.StoreClient;
import folkmoot.node.catalog.CatalogReader.Stored;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.CatalogWriteRule;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.SplitCall;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Handles one request to the catalog. It reads the catalog, and gathers what the plan needs. Only a
 * change then waits for its turn at the {@link CatalogWriter}. At last it waits until this node has
 * applied the catalog and a new keyspace serves requests. It answers exactly once, and stops.
 */
final class CatalogRequestHandler {
  sealed interface Command {}

  private record Read(Answer answer) implements Command {}

  private record TurnEnded(CatalogWriter.Outcome outcome) implements Command {}

  private record Known(Catalog catalog) implements Command {}

  private record Serves(String group, Answer answer) implements Command {}

  private record Counted(Answer answer) implements Command {}

  private record AskAgain(String group) implements Command {}

  private record LookForNews() implements Command {}

  private record News(CatalogPlanner planner) implements Command {}

  private record Deadline() implements Command {}

  /**
   * The parts of a node that all handlers use.
   *
   * @param writer is the one writer of the node
   */
  record Parts(
      Keyspaces.Dependencies dependencies,
      ActorRef<Keyspaces.Command> keyspaces,
      ActorRef<CatalogWriter.Command> writer) {}

  /** So many new groups are asked at a time, since they start a few at a time. */
  private static final int PROBES = 16;

  /** Before a group that does not serve yet is asked once more. */
  private static final Duration PAUSE = Duration.ofMillis(100);

  /** So often this looks for news. Nodes that run have said their release and their key by then. */
  private static final int MOST_LOOKS = 40;

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final CatalogRequest request;
  private final StoreClient store;
  private final CatalogWriteRule rule;
  private final ActorRef<Keyspaces.Command> keyspaces;
  private final ActorRef<CatalogWriter.Command> writer;
  private final long deadlineNanos;

  /** The idempotency keys of the groups that were asked for a split. */
  private final Map<String, Integer> keyCounts = new TreeMap<>();

  /** With what this node has heard of the others until now. */
  private CatalogPlanner planner;

  private int looksForNews;

  private CatalogRequestHandler(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      CatalogRequest request,
      CatalogPlanner planner,
      Parts parts) {
    this.context = context;
    context.setLoggerName(CatalogRequestHandler.class);
    this.timers = timers;
    this.request = request;
    this.planner = planner;
    this.store = parts.dependencies().store();
    this.rule = parts.dependencies().writes();
    this.keyspaces = parts.keyspaces();
    this.writer =
        rule.waitsForTurn(CatalogWriter.kindOf(request))
            ? parts.writer()
            : context.spawn(CatalogWriter.create(parts.dependencies(), keyspaces), "writer");
    this.deadlineNanos = parts.dependencies().clock().nanos() + request.timeLeft().toNanos();
  }

  static Behavior<Command> create(CatalogRequest request, CatalogPlanner planner, Parts parts) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(
            timers -> new CatalogRequestHandler(context, timers, request, planner, parts).start()));
  }

  private Behavior<Command> start() {
    timers.startSingleTimer(new Deadline(), request.timeLeft());
    return read();
  }

  // ---- as it is

  /** A request that only shows the catalog must wait for this node's replica in any case. */
  private Behavior<Command> read() {
    ActorRef<Command> self = context.getSelf();
    Consumer<Answer> onAnswer = answer -> self.tell(new Read(answer));
    CatalogReader reader = new CatalogReader(store);
    if (request instanceof CatalogRequest.Show || request instanceof CatalogRequest.ShowNodes)
      reader.readHere(request.timeLeft(), onAnswer);
    else
      reader.readAnywhere(
          planner.membership().nodes(), rule.ownReadPatience(false), request.timeLeft(), onAnswer);
    return Behaviors.receive(Command.class)
        .onMessage(Read.class, this::onRead)
        .onMessage(
            Deadline.class,
            over -> end(new CatalogReply.Unavailable("The catalog is not available")))
        .build();
  }

  private Behavior<Command> onRead(Read read) {
    return Stored.of(read.answer())
        .map(this::decide)
        .orElseGet(() -> end(CatalogReader.unavailable("read", read.answer())));
  }

  private Behavior<Command> decide(Stored read) {
    if (request instanceof CatalogRequest.Show show) return show(show, read.version());
    CatalogPlanner.Plan plan = planner.plan(request, read.catalog(), keyCounts);
    return switch (plan) {
      case CatalogPlanner.Writing writing -> awaitTurn(writing, read);
      case CatalogPlanner.CountKeys count -> countKeys(count, read);
      case CatalogPlanner.Unchanged _ -> await(read.version());
      case CatalogPlanner.AwaitNews news -> awaitNews(news.otherwise(), read);
      case CatalogPlanner.Refuse refuse -> end(refuse.reply());
    };
  }

  /** Asks one partition after the other, and then decides about their split. */
  private Behavior<Command> countKeys(CatalogPlanner.CountKeys plan, Stored read) {
    String group = plan.uncounted(keyCounts).orElse(null);
    if (group == null) return decide(read);
    CatalogReply silent =
        new CatalogReply.Unavailable(group + " has not said how many idempotency keys it has");
    ask(group, SplitCall.COUNT_KEYS.toCall(), Counted::new);
    return Behaviors.receive(Command.class)
        .onMessage(
            Counted.class,
            counted -> {
              if (!(reply(counted.answer()) instanceof ClientReply.EngineAnswer answer))
                return end(silent);
              keyCounts.put(group, SplitCall.keys(answer));
              return countKeys(plan, read);
            })
        .onMessage(Deadline.class, over -> end(silent))
        .build();
  }

  private Behavior<Command> awaitNews(CatalogReply otherwise, Stored read) {
    if (++looksForNews > MOST_LOOKS) return end(otherwise);
    timers.startSingleTimer(new LookForNews(), PAUSE);
    return Behaviors.receive(Command.class)
        .onMessage(LookForNews.class, look -> lookForNews())
        .onMessage(
            News.class,
            news -> {
              planner = news.planner();
              return decide(read);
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

  private Behavior<Command> awaitTurn(CatalogPlanner.Writing plan, Stored read) {
    CatalogWriter.Change change =
        new CatalogWriter.Change(
            request,
            new TreeMap<>(keyCounts),
            deadlineNanos,
            context.messageAdapter(CatalogWriter.Outcome.class, TurnEnded::new));
    writer.tell(new CatalogWriter.Submit(change, read, plan));
    return Behaviors.receive(Command.class)
        .onMessage(TurnEnded.class, this::onTurnEnded)
        .onMessage(Deadline.class, over -> expire(change))
        .build();
  }

  /** Only the writer knows whether it has sent the change. */
  private Behavior<Command> expire(CatalogWriter.Change change) {
    writer.tell(new CatalogWriter.Expire(change));
    return Behaviors.receive(Command.class)
        .onMessage(TurnEnded.class, ended -> end(lateReply(ended.outcome())))
        .build();
  }

  private CatalogReply lateReply(CatalogWriter.Outcome outcome) {
    return switch (outcome) {
      case CatalogWriter.Failed failed -> failed.reply();
      case CatalogWriter.Written written when !written.isPreparation() -> late();
      case CatalogWriter.Written _, CatalogWriter.NothingToWrite _ -> CatalogWriter.EXPIRED;
    };
  }

  private Behavior<Command> onTurnEnded(TurnEnded ended) {
    return switch (ended.outcome()) {
      case CatalogWriter.Failed failed -> end(failed.reply());
      case CatalogWriter.Written written ->
          written.isPreparation() ? read() : await(written.version());
      case CatalogWriter.NothingToWrite nothingToWrite -> {
        planner = nothingToWrite.planner();
        yield read();
      }
    };
  }

  private Behavior<Command> await(long version) {
    whenKnown(version);
    return Behaviors.receive(Command.class)
        .onMessage(Known.class, this::onKnown)
        .onMessage(Deadline.class, over -> end(late()))
        .build();
  }

  private Behavior<Command> onKnown(Known known) {
    return switch (request) {
      case CatalogRequest.Drop drop -> end(new CatalogReply.Dropped(drop.name()));
      case CatalogRequest.Replace replace -> {
        String disk = known.catalog().disks().of(replace.nodeId()).orElseThrow();
        yield end(new CatalogReply.Replaced(replace.nodeId(), disk));
      }
      case CatalogRequest.Alter alter -> altered(alter.name(), known.catalog());
      case CatalogRequest.Split split -> altered(split.name(), known.catalog());
      case CatalogRequest.Pin pin -> altered(pin.name(), known.catalog());
      case CatalogRequest.RecordKeys _ -> end(new CatalogReply.KeysRecorded());
      case CatalogRequest.RecordRecovery recovery ->
          end(new CatalogReply.Recovered(recovery.survivors()));
      case CatalogRequest.CreateServices _, CatalogRequest.RaiseLevel _ ->
          end(new CatalogReply.Shown(List.of()));
      case CatalogRequest.Advance _, CatalogRequest.AdvanceSplit _, CatalogRequest.Repair _ ->
          end(new CatalogReply.Advanced());
      case CatalogRequest.Show _,
          CatalogRequest.ShowNodes _,
          CatalogRequest.AddNode _,
          CatalogRequest.RemoveNode _,
          CatalogRequest.Recover _ ->
          end(planner.membership().show(known.catalog()));
      case CatalogRequest.Create create ->
          known
              .catalog()
              .find(create.name())
              .map(this::awaitServing)
              .orElseGet(() ->
                  end(
                      new CatalogReply.Unknown(
                          "The keyspace was created, and has been dropped since")));
    };
  }

  private Behavior<Command> altered(String name, Catalog catalog) {
    return end(
        catalog
            .find(name)
            .<CatalogReply>map(CatalogReply.Altered::new)
            .orElse(new CatalogReply.NoKeyspace(name)));
  }

  private Behavior<Command> awaitServing(Keyspace keyspace) {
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
