package folkmoot.gateway.verify;

import folkmoot.gateway.Answer;
import folkmoot.gateway.KeyspaceCache;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.client.StoreClient;
import folkmoot.protocol.backup.ExportKind;
import folkmoot.protocol.backup.ExportPage;
import folkmoot.protocol.backup.ExportRequest;
import folkmoot.protocol.backup.ExportRequest.Purpose;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.WriteConcern;
import folkmoot.protocol.engine.EngineType;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.eventstream.EventStream;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Compares the copies of one group with a log, while it serves. All copies open a snapshot at one
 * index, and each hashes its own a page at a time.
 */
public final class GroupVerification {
  public sealed interface Command {}

  /**
   * Describes a verification.
   *
   * @param id is random, and names the snapshots
   * @param mayRebuild false if another node is being rebuilt
   * @param options their timeout is for each step
   */
  public record Request(
      Keyspace keyspace,
      Keyspace.Group group,
      long id,
      boolean mayRebuild,
      RequestOptions options) {}

  /** Tells how a verification has ended. */
  public sealed interface Result {}

  /** The group has not opened its snapshots. */
  public record Refused(Answer answer) implements Result {}

  /**
   * The copies were compared. This also goes to the event stream of the node.
   *
   * @param rebuilding the node that was told to replace its state
   */
  public record Compared(CopyHashes copies, Optional<String> rebuilding) implements Result {}

  private record Opened(Answer answer) implements Command {}

  /** Asks a copy for its next page. It has sent none since {@code progressNanos}. */
  private record Next(String node, String from, long sum, long progressNanos) implements Command {}

  private record Hashed(Next asked, long askedNanos, Answer answer) implements Command {}

  private record KeepOpen() implements Command {}

  private record Decided(Optional<String> rebuilding) implements Command {}

  /** A copy rests so many times as long as its last page took, so that writes go on. */
  private static final int REST_FACTOR = 9;

  private static final Duration LONGEST_REST = Duration.ofSeconds(5);

  /** A replica closes a snapshot after 30 s without a request, so one such request may be lost. */
  private static final Duration KEEP_OPEN = Duration.ofSeconds(10);

  private static final String BEHIND_ALL_RECORDS = "fe";
  private static final Duration RETRY = Duration.ofMillis(100);

  private final ActorContext<Command> context;
  private final ActorRef<Command> self;
  private final TimerScheduler<Command> timers;
  private final StoreClient store;
  private final LongSupplier nanos;
  private final Request request;
  private final Consumer<Result> caller;
  private final SortedSet<String> members;
  private final SortedSet<String> hashing;
  private final SortedMap<String, Long> hashes = new TreeMap<>();
  private long index;

  private GroupVerification(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      StoreClient store,
      LongSupplier nanos,
      Request request,
      Consumer<Result> caller) {
    this.context = context;
    this.self = context.getSelf();
    this.timers = timers;
    this.store = store;
    this.nanos = nanos;
    this.request = request;
    this.caller = caller;
    this.members = new TreeSet<>(request.group().settledNodes());
    this.hashing = new TreeSet<>(members);
  }

  /** Returns true if the copies of a keyspace follow a log, and so can be compared. */
  public static boolean isOffered(KeyspaceCache keyspaces, Keyspace keyspace) {
    return keyspaces
        .types()
        .of(keyspace)
        .flatMap(EngineType::exportKind)
        .equals(Optional.of(ExportKind.SNAPSHOT));
  }

  /** Creates an actor that tells the caller one result, and stops. */
  public static Behavior<Command> create(
      StoreClient store, LongSupplier nanos, Request request, Consumer<Result> caller) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(timers ->
            new GroupVerification(context, timers, store, nanos, request, caller).start()));
  }

  private Behavior<Command> start() {
    Keyspace keyspace = request.keyspace();
    // Members that distrust each other execute a strong read at the same index.
    boolean ordersReads =
        store.keyspaces().types().of(keyspace).orElseThrow().maxFaultyNodes(keyspace.settings())
            > 0;
    store.submit(
        request.group().id(),
        ordersReads
            ? new Operation.Scan(ExportRequest.first(request.id()).asScan(), ReadLevel.STRONG)
            : new Operation.Checkpoint(request.id(), new WriteConcern.Majority()),
        request.options(),
        answer -> self.tell(new Opened(answer)));
    return Behaviors.receiveMessage(command ->
        switch (command) {
          case Opened opened -> onOpened(opened.answer());
          case Next next -> onNext(next);
          case Hashed hashed -> onHashed(hashed);
          case KeepOpen _ -> onKeepOpen();
          case Decided decided -> end(decided.rebuilding());
        });
  }

  private Behavior<Command> onOpened(Answer answer) {
    Optional<ExportPage> page = page(answer);
    if (answer.clientReply().orElse(null) instanceof ClientReply.Written written) {
      index = written.at().index();
    } else if (page.isPresent()) {
      index = page.get().index();
    } else {
      caller.accept(new Refused(answer));
      return Behaviors.stopped();
    }
    for (String node : members) onNext(new Next(node, ExportRequest.START, 0, nanos.getAsLong()));
    timers.startTimerWithFixedDelay(new KeepOpen(), KEEP_OPEN);
    return Behaviors.same();
  }

  private static Optional<ExportPage> page(Answer answer) {
    return answer.clientReply().orElse(null) instanceof ClientReply.Page scan
        ? scan.items().stream().findFirst().map(ExportPage::of)
        : Optional.empty();
  }

  private Behavior<Command> onNext(Next next) {
    long now = nanos.getAsLong();
    send(
        next.node(), next.from(), Purpose.HASH, answer -> self.tell(new Hashed(next, now, answer)));
    return Behaviors.same();
  }

  /** A copy that makes no progress within the timeout is left out. */
  private Behavior<Command> onHashed(Hashed hashed) {
    Next asked = hashed.asked();
    String node = asked.node();
    long now = nanos.getAsLong();
    // The gateway asks its own copy in place of one that cannot serve.
    boolean isOfNode =
        hashed.answer().clientReply().orElse(null) instanceof ClientReply.Page scan
            && scan.served().nodeId().equals(node);
    ExportPage page = isOfNode ? page(hashed.answer()).orElse(null) : null;
    if (page == null || page.status() != ExportPage.Status.READ) {
      // A follower may not have applied the checkpoint yet.
      if (now - asked.progressNanos() >= request.options().timeout().toNanos()) return done(node);
      timers.startSingleTimer(node, asked, RETRY);
    } else if (page.next().equals(ExportRequest.END)) {
      hashes.put(node, asked.sum() + page.hash());
      return done(node);
    } else {
      long rest = Math.min(REST_FACTOR * (now - hashed.askedNanos()), LONGEST_REST.toNanos());
      Next next = new Next(node, page.next(), asked.sum() + page.hash(), now + rest);
      timers.startSingleTimer(node, next, Duration.ofNanos(rest));
    }
    return Behaviors.same();
  }

  /** A replica closes an idle snapshot, and without it takes no order to rebuild. */
  private Behavior<Command> onKeepOpen() {
    for (String node : hashes.keySet()) send(node, BEHIND_ALL_RECORDS, Purpose.HASH, answer -> {});
    return Behaviors.same();
  }

  private Behavior<Command> done(String node) {
    hashing.remove(node);
    if (!hashing.isEmpty()) return Behaviors.same();
    Optional<String> outlier = copies().outlier();
    if (outlier.isEmpty() || !request.mayRebuild()) return end(Optional.empty());
    OtherCopies.serve(
        store,
        outlier.get(),
        request.options().timeout(),
        serve -> self.tell(new Decided(serve ? outlier : Optional.empty())));
    return Behaviors.same();
  }

  private CopyHashes copies() {
    return new CopyHashes(request.group().id(), index, members, hashes);
  }

  /** Closes the snapshots. The node that is named replaces its state instead. */
  private Behavior<Command> end(Optional<String> rebuilding) {
    for (String node : members) {
      if (rebuilding.equals(Optional.of(node)))
        send(node, ExportRequest.START, Purpose.DISCARD, answer -> {});
      else send(node, ExportRequest.END, Purpose.EXPORT, answer -> {});
    }
    Compared compared = new Compared(copies(), rebuilding);
    context.getSystem().eventStream().tell(new EventStream.Publish<>(compared));
    caller.accept(compared);
    return Behaviors.stopped();
  }

  private void send(String node, String from, Purpose purpose, Consumer<Answer> then) {
    store.submitAt(
        request.group().id(),
        node,
        new Operation.Scan(
            new ExportRequest(request.id(), index, from, purpose).asScan(), ReadLevel.EVENTUAL),
        request.options().timeout(),
        then);
  }
}
