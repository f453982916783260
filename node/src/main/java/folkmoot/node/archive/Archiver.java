package folkmoot.node.archive;

import folkmoot.protocol.archive.ArchiveNotice;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.Operation;
import java.util.Optional;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * This actor repeats the rounds of the archive for one term of the leader of {@code system}, and
 * tells all nodes how far it has got. Its parts share the tracks, so they all run in this actor.
 * Each part owns its state, and declares the messages that it handles.
 */
final class Archiver {
  sealed interface Command
      permits Announce,
          RoundScheduler.Command,
          ForkWatch.Command,
          Takeover.Command,
          Round.Command,
          LogCopy.Command,
          PointWriter.NameRecorded,
          ImageCopy.Command,
          RetentionScheduler.Command,
          TargetCalls.Command,
          AsyncLoop.StepEnded {}

  private record Announce() implements Command {}

  private final ArchiverContext context;
  private final Tracks tracks;
  private final TargetCalls target;
  private final ImageScheduler images;
  private final PointWriter points;
  private final ForkWatch forks;
  private final Takeover takeover;
  private final RoundScheduler rounds;
  private final RetentionScheduler retention;

  private Archiver(ArchiverContext context) {
    this.context = context;
    tracks = new Tracks(context);
    target = new TargetCalls(context);
    images = new ImageScheduler(context, tracks, target, this::onImageAwaited);
    points = new PointWriter(context, tracks, target, images);
    forks = new ForkWatch(context, target);
    takeover = new Takeover(context, target, forks, this::onTakenOver);
    var ofLogs = new LogCopy.Dependencies(tracks, target, new Window());
    var ofRounds = new Round.Dependencies(tracks, points, new CutPaces(context.node()), ofLogs);
    rounds = new RoundScheduler(context, ofRounds, images, this::announce);
    retention = new RetentionScheduler(context, tracks, target, points::last, images::lastId);
  }

  static Behavior<Command> create(Archive archive, long term) {
    return Behaviors.setup(actor ->
        Behaviors.withTimers(timers -> {
          timers.startTimerWithFixedDelay(new Announce(), archive.settings.tick());
          return new Archiver(new ArchiverContext(archive, term, actor, timers)).start();
        }));
  }

  private Behavior<Command> start() {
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

  private void handle(Command command) {
    switch (command) {
      case Announce _ -> announce();
      case RoundScheduler.Command own -> rounds.handle(own);
      case ForkWatch.Command own -> forks.handle(own);
      case Takeover.Command own -> takeover.handle(own);
      case Round.Command own -> rounds.running().handle(own);
      case LogCopy.Command own -> own.copy().handle(own);
      case PointWriter.NameRecorded own -> points.onNameRecorded(own);
      case ImageCopy.Command own -> images.handle(own);
      case RetentionScheduler.Command own -> retention.handle(own);
      case TargetCalls.Command own -> target.handle(own);
      case AsyncLoop.StepEnded ended -> ended.loop().beginStep();
    }
  }

  private void onTakenOver(Takeover.Head head) {
    points.resume(head);
    tracks.resume(head);
    rounds.begin();
    forks.begin();
    retention.begin(/* isFirst= */ true);
  }

  private void onImageAwaited() {
    rounds.onImageAwaited();
  }

  private void announce() {
    Archive.Dependencies node = context.node();
    target.reportUnanswered();
    Optional<String> urgent = forks.problem().or(images::overdue);
    String problem = forks.problem().or(context::firstProblem).or(() -> urgent).orElse("");
    Operation notice =
        new ArchiveNotice(
                context.raftTerm(),
                node.store().self(),
                points.lastOfTerm().map(point -> point.name().file()).orElse(""),
                points.latestFile(),
                points.latestAge(),
                problem,
                urgent.isPresent(),
                points.bookmarks())
            .toCall();
    for (String nodeId : new TreeSet<>(node.members().get()))
      node.store().submitAt(Keyspace.SYSTEM, nodeId, notice, ArchiverContext.TIMEOUT, answer -> {});
  }
}
