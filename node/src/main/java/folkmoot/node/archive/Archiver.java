package folkmoot.node.archive;

import folkmoot.gateway.Answer;
import folkmoot.protocol.archive.ArchiveNotice;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.raft.LogPosition;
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
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.slf4j.Logger;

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
    RETENTION,
    FORK
  }

  sealed interface Command
      permits Announce,
          RoundScheduler.Command,
          ForkWatch.Command,
          Takeover.Command,
          Round.Command,
          LogCopy.Command,
          PointWriter.Command,
          ImageCopy.Command,
          RetentionScheduler.Command,
          TargetCalls.Command,
          AsyncLoop.StepEnded {}

  private record Announce() implements Command {}

  final Archive archive;
  final Archive.Dependencies node;

  /** Is the term of {@code system} in which this node leads. */
  final long raftTerm;

  final RoundScheduler rounds;
  final ForkWatch forks;
  final TargetCalls target;
  final PointWriter points;
  final ImageScheduler images;
  final SortedMap<String, Track> tracks = new TreeMap<>();
  final ParentTracks parents = new ParentTracks(this);
  LogTerms logFiles = LogTerms.EMPTY;

  /** The takeover sets both; see {@link Claims}. */
  LogPosition claim;

  Claims.Content claimed;

  /** So many pages of entries may be under way. {@link LogCopy} adapts it to the links. */
  int window = 1;

  private final ActorContext<Command> context;
  private final ActorRef<Command> self;
  private final TimerScheduler<Command> timers;
  private final Takeover takeover;
  private final RetentionScheduler retention;
  private final Map<Task, String> problems = new EnumMap<>(Task.class);

  private Archiver(
      Archive archive, long term, ActorContext<Command> context, TimerScheduler<Command> timers) {
    this.archive = archive;
    this.node = archive.node;
    this.raftTerm = term;
    this.claim = new LogPosition(term, 0);
    this.context = context;
    this.self = context.getSelf();
    this.timers = timers;
    this.target = new TargetCalls(this);
    this.points = new PointWriter(this);
    this.images = new ImageScheduler(this);
    this.takeover = new Takeover(this);
    this.rounds = new RoundScheduler(this);
    this.forks = new ForkWatch(this);
    this.retention = new RetentionScheduler(this);
  }

  static Behavior<Command> create(Archive archive, long term) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(timers -> new Archiver(archive, term, context, timers).start()));
  }

  private Behavior<Command> start() {
    context.setLoggerName(Archiver.class);
    timers.startTimerWithFixedDelay(new Announce(), archive.settings.tick());
    announce();
    takeover.start();
    return Behaviors.receive(Command.class)
        .onAnyMessage(command -> {
          handle(command);
          return Behaviors.same();
        })
        .onSignal(
            PostStop.class,
            stopped -> {
              rounds.onStopped();
              return Behaviors.same();
            })
        .build();
  }

  void handle(Command command) {
    switch (command) {
      case Announce _ -> announce();
      case RoundScheduler.Command own -> rounds.handle(own);
      case ForkWatch.Command own -> forks.handle(own);
      case Takeover.Command own -> takeover.handle(own);
      case Round.Command own -> rounds.running().handle(own);
      case LogCopy.Command own -> own.copy().handle(own);
      case PointWriter.Command own -> points.handle(own);
      case ImageCopy.Command own -> images.handle(own);
      case RetentionScheduler.Command own -> retention.handle(own);
      case TargetCalls.Command own -> target.handle(own);
      case AsyncLoop.StepEnded ended -> ended.loop().beginStep();
    }
  }

  void onTakenOver() {
    rounds.begin();
    forks.begin();
    retention.begin();
  }

  /** Returns the term in the names of its files. Only a fork makes it differ from the Raft term. */
  long term() {
    return claim.term();
  }

  /** Tells whether a strong read of {@code system} shows that no later leader has committed. */
  boolean isOfOwnTerm(Answer answer) {
    return answer.clientReply().orElse(null) instanceof ClientReply.Found found
        && found.seen().term() == raftTerm;
  }

  Logger log() {
    return context.getLog();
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
    if (!track.isParent) {
      log().info("{} needs a new image in the archive, because {}", track.group, cause);
      archive.breaks.add(1);
    }
    Track empty = new Track(track.group, Optional.empty());
    empty.isParent = track.isParent;
    empty.imageRound = track.imageRound;
    tracks.put(track.group, empty);
  }

  void announce() {
    target.reportUnanswered();
    Optional<String> urgent = forks.problem().or(images::overdue);
    String problem =
        forks
            .problem()
            .or(() -> problems.values().stream().findFirst())
            .or(() -> urgent)
            .orElse("");
    Operation notice =
        new ArchiveNotice(
                raftTerm,
                node.store().self(),
                points.lastOfTerm().map(point -> point.name().file()).orElse(""),
                points.latestFile(),
                points.latestAge(),
                problem,
                urgent.isPresent(),
                points.bookmarks())
            .toCall();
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
    timers.cancel(task);
    if (delay.isNegative() || delay.isZero()) tell(command);
    else timers.startSingleTimer(task, command, delay);
  }

  /** Returns a callback for any thread, which sends its value to this actor as a message. */
  <T> Consumer<T> replyAs(Function<T, Command> message) {
    return value -> tell(message.apply(value));
  }
}
