package folkmoot.node.archive;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.StoreClient;
import folkmoot.gateway.outgoing.ParticipantClient;
import folkmoot.node.journal.Journal;
import folkmoot.node.time.Clock;
import folkmoot.protocol.archive.ArchiveNotice;
import folkmoot.protocol.archive.ArchiveRule;
import folkmoot.protocol.archive.LogRequest;
import folkmoot.protocol.backup.ArchiveStatus;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.ClientRequest;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.client.Role;
import folkmoot.protocol.metrics.Counter;
import folkmoot.protocol.metrics.Gauge;
import folkmoot.protocol.metrics.MeterFamily;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.metrics.Metric;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Keeps what a node knows of the log archive, and runs the {@link Archiver} while the node leads
 * {@code system}. Any thread may call it.
 */
public final class Archive {
  /**
   * Turns the archive on.
   *
   * @param threads run the calls of the target, up to four at a time. They may hang for ever
   * @param host the name of this machine, by which a user tells the sides of a fork apart
   */
  public record Setup(
      ArchiveSettings settings, ArchiveTarget target, Executor threads, String host) {}

  /** Holds the other parts of the node. */
  public record Dependencies(
      StoreClient store,
      ActorRef<Journal.Command> journal,
      Supplier<Set<String>> members,
      Predicate<String> isHeard,
      ArchiveRule rule,
      Clock clock,
      RandomGenerator random,
      Meters meters) {}

  /** Begins the reads of a round. */
  public static final Operation READ_CATALOG = new Operation.Read(Catalog.KEY, ReadLevel.STRONG, 0);

  /** Ends them, unless the groups have changed. The simulation tells the two by their identity. */
  public static final Operation READ_CATALOG_AGAIN =
      new Operation.Read(Catalog.KEY, ReadLevel.STRONG, 0);

  /** Begins the warning of a node that stops without a point. {@code moot down} looks for it. */
  public static final String NO_LAST_POINT = "the archive may lack the last writes";

  /** Asks the archiver for a round. The answer has a problem, or is empty. */
  private static final String ROUND = "archive-round";

  private sealed interface Command {}

  private record RoundWanted(Consumer<String> then) implements Command {}

  /** The term is 0 if this node does not lead. */
  private record Leads(long term) implements Command {}

  private record Tick() implements Command {}

  final ArchiveSettings settings;
  final Dependencies node;
  final Counter writtenBytes;
  final Counter breaks;
  final Counter pausedNanos;
  private final Gauge lagSeconds;
  final Setup setup;
  private final ActorRef<Command> actor;
  private final ActorRef<ParentLogs.Command> parentLogs;
  private final long startNanos;
  private Optional<ActorRef<Archiver.Command>> archiver = Optional.empty();
  private long lastLedTerm;
  private volatile String clusterId = "cluster";
  private volatile ArchiveNotice notice = ArchiveNotice.NONE;
  private volatile long noticeNanos;
  private volatile long pointNanos;
  private volatile long seenNanos;
  private volatile boolean isLooking;
  private volatile Optional<String> unseen = Optional.empty();

  public Archive(Setup setup, Dependencies node, ParticipantClient.Spawner spawner) {
    this.setup = setup;
    this.settings = setup.settings();
    this.node = node;
    MeterFamily meters = MeterFamily.of(node.meters(), "folkmoot_archive_");
    lagSeconds = meters.gauge("lag_seconds", "Age of the newest point of all archived keyspaces.");
    writtenBytes =
        meters.counter("written_bytes", "Bytes that this node has stored in the archive.");
    breaks =
        meters.counter("breaks", "Partitions that needed a new image before their next point.");
    pausedNanos =
        node.meters()
            .counter(
                new Metric(
                    Metric.Kind.COUNTER,
                    "folkmoot_archive_paused_seconds_total",
                    Metric.Unit.SECONDS,
                    "Time for which cuts of the archive have paused writes.",
                    List.of()));
    startNanos = node.clock().nanos();
    pointNanos = startNanos;
    seenNanos = startNanos;
    parentLogs = spawner.spawn(ParentLogs.create(this), "parent-logs", Props.empty());
    actor =
        spawner.spawn(
            Behaviors.setup(context -> Behaviors.withTimers(timers -> start(context, timers))),
            "archive",
            Props.empty());
  }

  private Behavior<Command> start(ActorContext<Command> context, TimerScheduler<Command> timers) {
    timers.startTimerWithFixedDelay(new Tick(), settings.tick());
    return Behaviors.receiveMessage(command ->
        switch (command) {
          case Leads leads -> onLeads(context, leads.term());
          case RoundWanted wanted -> onRoundWanted(wanted.then());
          case Tick _ -> onTick();
        });
  }

  /** Names the folder of this cluster. A server calls it before it starts the catalog. */
  public void belongsTo(String cluster) {
    clusterId = cluster;
  }

  /** Tells in which term this node leads {@code system}; 0 if it does not. */
  public void leads(long term) {
    actor.tell(new Leads(term));
  }

  /** The archiver is not watched, since the node must go on without it. */
  private Behavior<Command> onLeads(ActorContext<Command> context, long term) {
    if (term != 0 && term <= lastLedTerm) return Behaviors.same();
    archiver.ifPresent(context::stop);
    archiver =
        term == 0
            ? Optional.empty()
            : Optional.of(context.spawn(Archiver.create(this, term), "archiver-" + term));
    lastLedTerm = Math.max(lastLedTerm, term);
    return Behaviors.same();
  }

  private Behavior<Command> onRoundWanted(Consumer<String> then) {
    archiver.ifPresentOrElse(
        running -> running.tell(new RoundScheduler.PointWanted(then)),
        () -> then.accept("the archiver has stopped"));
    return Behaviors.same();
  }

  /**
   * Asks for a point with all that is committed, since the whole cluster may be stopping. The
   * result comes within the timeout, and is the problem if there is no such point.
   */
  public void lastRound(Duration timeout, Consumer<Optional<String>> then) {
    String nodeId = notice.archiver();
    if (nodeId.isEmpty()) then.accept(Optional.empty());
    else
      node.store()
          .submitAt(
              Keyspace.SYSTEM,
              nodeId,
              new Operation.EngineCall(ROUND, "", new TreeMap<>(), new byte[0], false),
              timeout,
              answer -> then.accept(problemIn(answer)));
  }

  private Optional<String> problemIn(Answer answer) {
    String problem =
        answer.clientReply().orElse(null) instanceof ClientReply.EngineAnswer reply
            ? new String(reply.json(), StandardCharsets.UTF_8)
            : status().problem().orElse("the archiver has not answered");
    return Optional.of(problem).filter(text -> !text.isEmpty());
  }

  /** Lets the archiver read the logs of parents as soon as their replicas are closed. */
  public void offerLogs(Predicate<String> hasEnded) {
    parentLogs.tell(new ParentLogs.Offer(hasEnded));
  }

  /** Deletes the logs of dropped groups from the journal, once the archive needs them no longer. */
  public void deleteLogs(Predicate<String> isDropped) {
    parentLogs.tell(new ParentLogs.Delete(isDropped));
  }

  /** Takes the request if it is one of the archive. */
  public boolean takes(ClientRequest request) {
    if (!(request.operation() instanceof Operation.EngineCall call
        && request.group().equals(Keyspace.SYSTEM))) return false;
    switch (call.verb()) {
      case ArchiveNotice.VERB -> {
        onNotice(ArchiveNotice.of(call));
        answer(request, new byte[0]);
      }
      case LogRequest.VERB_OF_PARENTS ->
          parentLogs.tell(
              new ParentLogs.Read(
                  call.key(), LogRequest.of(call), page -> answer(request, page.encode())));
      case ROUND ->
          actor.tell(
              new RoundWanted(
                  problem -> answer(request, problem.getBytes(StandardCharsets.UTF_8))));
      default -> {
        return false;
      }
    }
    return true;
  }

  private void answer(ClientRequest request, byte[] body) {
    var served = new ClientReply.Served(node.store().self(), Role.LEARNER, Optional.empty());
    request
        .replyTo()
        .tell(
            new ClientReply.EngineAnswer(request.requestId(), 200, new TreeMap<>(), body, served));
  }

  private synchronized void onNotice(ArchiveNotice next) {
    if (!node.rule().takesBookmarks(next.term(), notice.term())) return;
    noticeNanos = node.clock().nanos();
    if (PointName.parse(next.latest()).isPresent() && !next.latest().equals(notice.latest()))
      pointNanos = noticeNanos - next.latestAge().toNanos();
    notice = next;
    parentLogs.tell(new ParentLogs.Look());
  }

  long latestNanos() {
    return pointNanos;
  }

  Map<String, Long> bookmarks() {
    return notice.bookmarks();
  }

  String latestFile() {
    return notice.latest();
  }

  public ArchiveRule rule() {
    return node.rule();
  }

  /** Returns the index after which the archive needs a log. */
  public long bookmark(String group) {
    return group.equals(Keyspace.SYSTEM)
        ? Long.MAX_VALUE
        : notice.bookmarks().getOrDefault(group, 0L);
  }

  /**
   * A node with another target would begin a second archive when it leads, so it looks for the
   * files.
   */
  private Behavior<Command> onTick() {
    lagSeconds.set(since(pointNanos).toSeconds());
    String file = notice.lastPoint();
    if (isLooking || since(seenNanos).compareTo(settings.minute()) < 0) return Behaviors.same();
    isLooking = true;
    call(
        files -> file.isEmpty() ? new byte[0] : files.read(file),
        content -> onLooked(Optional.empty()),
        cause -> onLooked(Optional.of(cause)));
    return Behaviors.same();
  }

  private void onLooked(Optional<String> failure) {
    if (failure.isEmpty()) seenNanos = node.clock().nanos();
    unseen = failure;
    isLooking = false;
  }

  interface Call<T> {
    T on(ArchiveFiles files) throws IOException;
  }

  /** Calls the target on one of its threads, and then one of the consumers. */
  <T> void call(Call<T> call, Consumer<T> onResult, Consumer<String> onFailure) {
    try {
      setup
          .threads()
          .execute(() -> {
            try {
              onResult.accept(call.on(new ArchiveFiles(setup.target(), clusterId)));
            } catch (IOException failed) {
              onFailure.accept(String.valueOf(failed.getMessage()));
            } catch (RuntimeException | LinkageError failed) {
              onFailure.accept(failed.toString());
            }
          });
    } catch (RejectedExecutionException full) {
      onFailure.accept("the target does not answer");
    }
  }

  Duration since(long nanos) {
    return Duration.ofNanos(node.clock().nanos() - nanos);
  }

  public ArchiveStatus status() {
    ArchiveNotice known = notice;
    boolean isHeard =
        known.term() > 0 && since(noticeNanos).compareTo(settings.tick().multipliedBy(6)) < 0;
    boolean isBlind = since(seenNanos).compareTo(settings.patience()) > 0;
    // After a long stop, the last point is old until the first round has ended.
    Duration waited = Collections.min(List.of(since(pointNanos), since(startNanos)));
    boolean isLate = isBlind || known.isUrgent() || waited.compareTo(settings.patience()) > 0;
    String problem =
        isHeard
            ? known.problem()
            : "no archiver is heard: the group system needs a leader, and each node the same target";
    if (problem.isEmpty() && (isBlind || unseen.isPresent()))
      problem =
          "this node cannot see the files of the archiver: "
              + unseen.orElse("the target does not answer");
    if (problem.isEmpty() && isLate) problem = "the archiver has not caught up with the logs";
    return new ArchiveStatus(
        Optional.of(known.archiver()).filter(any -> isHeard),
        PointName.parse(known.latest()).map(PointName::time),
        Optional.of(problem).filter(text -> !text.isEmpty()),
        node.store().keyspaces().all().stream()
            .filter(keyspace -> !ArchivePoint.covers(keyspace))
            .map(Keyspace::name)
            .toList(),
        since(pointNanos),
        isLate);
  }
}
