package folkmoot.node.archive;

import folkmoot.protocol.archive.ArchiveNotice;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.raft.LogTerms;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * This actor repeats the rounds of the archive for one term of the leader of {@code system}, and
 * tells all nodes how far it has got. Its parts share the tracks, so they all run in this actor.
 * Each part declares the messages that it handles.
 */
final class Archiver {
  static final Duration TIMEOUT = Duration.ofSeconds(3);

  /**
   * Each of these has at most one timer, and one open call of the target. The first problem is the
   * one shown.
   */
  enum Task {
    LOG,
    IMAGE,
    ROUND,
    RETENTION
  }

  sealed interface Command
      permits Announce,
          BeginRound,
          Takeover.Command,
          Round.Command,
          LogCopy.Command,
          PointWriter.Command,
          ImageCopy.Command,
          RetentionScheduler.Command,
          TargetCalls.Command,
          AsyncLoop.StepEnded {}

  private record Announce() implements Command {}

  private record BeginRound() implements Command {}

  final Archive archive;
  final Archive.Dependencies node;
  final long term;
  final TargetCalls target;
  final PointWriter points;
  final ImageScheduler images;
  final SortedMap<String, Track> tracks = new TreeMap<>();
  LogTerms logFiles = LogTerms.EMPTY;

  private final ActorContext<Command> context;
  private final ActorRef<Command> self;
  private final TimerScheduler<Command> timers;
  private final Takeover takeover;
  private final RetentionScheduler retention;
  private final Map<Task, String> problems = new EnumMap<>(Task.class);

  /** Is null until the takeover has ended. A round ends only when all its requests are answered. */
  private Round round;

  private Archiver(
      Archive archive, long term, ActorContext<Command> context, TimerScheduler<Command> timers) {
    this.archive = archive;
    this.node = archive.node;
    this.term = term;
    this.context = context;
    this.self = context.getSelf();
    this.timers = timers;
    this.target = new TargetCalls(this);
    this.points = new PointWriter(this);
    this.images = new ImageScheduler(this);
    this.takeover = new Takeover(this, context);
    this.retention = new RetentionScheduler(this);
  }

  static Behavior<Command> create(Archive archive, long term) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(timers -> new Archiver(archive, term, context, timers).start()));
  }

  private Behavior<Command> start() {
    context.setLoggerName(Archiver.class);
    timers.startTimerWithFixedDelay(new Announce(), archive.settings.tick());
    announce();
    takeover.start();
    return Behaviors.receiveMessage(
        command -> {
          handle(command);
          return Behaviors.same();
        });
  }

  void handle(Command command) {
    if (command instanceof Announce) announce();
    else if (command instanceof BeginRound) beginRound();
    else if (command instanceof Takeover.Command own) takeover.handle(own);
    else if (command instanceof Round.Command own) round.handle(own);
    else if (command instanceof LogCopy.Command own) round.logCopy.handle(own);
    else if (command instanceof PointWriter.Command own) points.handle(own);
    else if (command instanceof ImageCopy.Command own) images.handle(own);
    else if (command instanceof RetentionScheduler.Command own) retention.handle(own);
    else if (command instanceof TargetCalls.Command own) target.handle(own);
    else if (command instanceof AsyncLoop.StepEnded ended) ended.loop().beginStep();
  }

  void onTakenOver() {
    beginRound();
    retention.begin();
  }

  private void beginRound() {
    images.onRoundBegun();
    round = new Round(this);
    round.start();
  }

  /** Ends a round, and begins the next one after this time. */
  void endRound(Duration rest) {
    announce();
    images.beginIfDue();
    after(Task.ROUND, rest, new BeginRound());
  }

  /** Returns the timeout of a request to a partition. */
  Duration timeout() {
    return node.store().timeout(TIMEOUT);
  }

  boolean isCurrent(Track track) {
    return track.equals(tracks.get(track.group));
  }

  /** Begins a partition again after a break. */
  void restart(Track track, String cause) {
    if (!isCurrent(track)) return;
    context.getLog().info("{} needs a new image in the archive, because {}", track.group, cause);
    archive.breaks.add(1);
    Track empty = new Track(track.group, Optional.empty());
    empty.imageRound = track.imageRound;
    tracks.put(track.group, empty);
  }

  private void announce() {
    target.reportUnanswered();
    Optional<String> overdue = images.overdue();
    String problem = problems.values().stream().findFirst().or(() -> overdue).orElse("");
    Operation notice =
        new ArchiveNotice(
                term,
                node.store().self(),
                points.lastOfTerm().map(point -> point.name().file()).orElse(""),
                points.lastCompleteFile(),
                problem,
                overdue.isPresent(),
                points.bookmarks())
            .toCall();
    // Older releases refuse the unknown verb, which does no harm.
    for (String nodeId : new TreeSet<>(node.members().get()))
      node.store().submitAt(Keyspace.SYSTEM, nodeId, notice, TIMEOUT, answer -> {});
  }

  /** Notes the problem of a task; an empty text ends it. */
  void report(Task task, String problem) {
    if (problem.isEmpty()) problems.remove(task);
    else if (problems.put(task, problem) == null)
      context.getLog().warn("the archive waits: {}", problem);
  }

  /** Sends this actor a message. Any thread may call it. */
  void tell(Command command) {
    self.tell(command);
  }

  /** Sends this actor a message after a delay, which may have passed already. */
  void after(Task task, Duration delay, Command command) {
    if (delay.isNegative() || delay.isZero()) tell(command);
    else timers.startSingleTimer(task, command, delay);
  }

  /** Returns a callback for any thread, which sends its value to this actor as a message. */
  <T> Consumer<T> replyAs(Function<T, Command> message) {
    return value -> tell(message.apply(value));
  }
}
