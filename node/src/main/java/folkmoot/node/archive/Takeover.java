package folkmoot.node.archive;

import folkmoot.gateway.Answer;
import folkmoot.node.archive.Archiver.Task;
import folkmoot.protocol.Format;
import folkmoot.protocol.client.CatalogReply;
import folkmoot.protocol.client.CatalogRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/**
 * A takeover lets a new archiver go on where the last one has stopped. It raises the format, finds
 * the last point in the target, and asks {@code system} whether that point was taken of these
 * disks.
 */
final class Takeover {
  sealed interface Command extends Archiver.Command {}

  private record CheckFormat() implements Command {}

  private record FormatAnswered(CatalogReply reply) implements Command {}

  private record HeadFound(Head head) implements Command {}

  private record ReadNames(Head head) implements Command {}

  private record NamesRead(Head head, Answer answer) implements Command {}

  /**
   * Describes the last point in the target.
   *
   * @param number is 0 if the target has no point
   * @param point is also empty if its file is damaged
   * @param complete the last point that has all keyspaces
   */
  private record Head(long number, Optional<ArchivePoint> point, Optional<PointName> complete) {}

  private final Archiver archiver;
  private final Archive.Dependencies node;
  private final ActorContext<Archiver.Command> context;
  private final Duration tick;

  Takeover(Archiver archiver, ActorContext<Archiver.Command> context) {
    this.archiver = archiver;
    this.node = archiver.node;
    this.context = context;
    this.tick = archiver.archive.settings.tick();
  }

  void start() {
    if (hasFormat()) archiver.target.call(Task.LOG, files -> new HeadFound(findHead(files)));
    // The first catalog must be the one that has the key of session tokens.
    else if (node.store().keyspaces().all().isEmpty())
      archiver.after(Task.LOG, Duration.ofMillis(100), new CheckFormat());
    else raiseFormat();
  }

  void handle(Command command) {
    if (command instanceof CheckFormat) start();
    else if (command instanceof FormatAnswered answered) onFormatAnswered(answered.reply());
    else if (command instanceof HeadFound found) readNames(found.head());
    else if (command instanceof ReadNames again) readNames(again.head());
    else if (command instanceof NamesRead read) onNamesRead(read.head(), read.answer());
  }

  private boolean hasFormat() {
    return node.store().keyspaces().level() >= Format.ARCHIVE.level();
  }

  private void raiseFormat() {
    ActorRef<CatalogReply> replyTo =
        context.messageAdapter(CatalogReply.class, FormatAnswered::new);
    node.catalog()
        .accept(new CatalogRequest.RaiseLevel(Format.ARCHIVE.level(), archiver.timeout(), replyTo));
  }

  private void onFormatAnswered(CatalogReply reply) {
    if (reply instanceof CatalogReply.NotAllUpdated older)
      archiver.report(Task.LOG, older.explainWait("the archive", Format.ARCHIVE));
    archiver.after(Task.LOG, hasFormat() ? Duration.ZERO : tick, new CheckFormat());
  }

  /** Runs on a thread of the target. */
  private Head findHead(ArchiveFiles files) throws IOException {
    PointName head = files.lastPoint((point, millis) -> true).orElse(null);
    if (head == null) return new Head(0, Optional.empty(), Optional.empty());
    if (head.id().term() >= archiver.term)
      throw new IOException(
          "it has points of the term "
              + head.id().term()
              + ", so the disks of this cluster may be old copies: set another target");
    return new Head(
        head.id().index(),
        files.readIfIntact(head),
        head.isComplete()
            ? Optional.of(head)
            : files.lastPoint((point, millis) -> point.isComplete()));
  }

  private void readNames(Head head) {
    RecordedPoints.read(node.store(), archiver.replyAs(answer -> new NamesRead(head, answer)));
  }

  private void onNamesRead(Head head, Answer answer) {
    RecordedPoints.takenOfTheseDisks(answer)
        .ifPresentOrElse(
            isOwn -> resume(head, isOwn),
            () -> archiver.after(Task.LOG, tick, new ReadNames(head)));
  }

  private void resume(Head head, Predicate<PointName> isOwn) {
    Optional<ArchivePoint> last =
        head.point().filter(point -> node.rule().continues(isOwn.test(point.name())));
    archiver.points.resume(head.number(), last, head.complete());
    if (last.isPresent()) {
      archiver.logFiles = last.get().logFiles();
      last.get()
          .partitions()
          .forEach(
              (group, stored) -> archiver.tracks.put(group, new Track(group, Optional.of(stored))));
    }
    archiver.onTakenOver();
  }
}
