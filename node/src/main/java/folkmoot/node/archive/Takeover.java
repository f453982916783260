package folkmoot.node.archive;

import folkmoot.gateway.Answer;
import folkmoot.node.archive.Archiver.Task;
import folkmoot.protocol.raft.LogPosition;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;

/**
 * A takeover lets a new archiver go on where the last one has stopped. It asks {@code system} which
 * points were taken of these disks, and {@linkplain Claims claims} its term.
 */
final class Takeover {
  sealed interface Command extends Archiver.Command {}

  private record Begin() implements Command {}

  private record NamesRead(Answer answer) implements Command {}

  private record OffsetRead(List<PointName> recorded, Answer answer) implements Command {}

  private record TermTaken(long highestTerm) implements Command {}

  private record ForkMarked(long highestTerm) implements Command {}

  private record OffsetWritten(Answer answer) implements Command {}

  /**
   * Describes the point after which this archiver goes on.
   *
   * @param number is 0 if the target has no point
   * @param point is empty if nothing can build on it
   * @param complete the last point that has all keyspaces
   */
  private record HeadFound(
      long number, Optional<ArchivePoint> point, Optional<ArchivePoint> complete)
      implements Command {}

  private static final LogPosition NO_POINT = new LogPosition(0, 0);
  private static final long CLAIM_NUMBERS = 1_000_000_000_000L;

  /** Two sides of a fork that both leave a term should not meet again in the next one. */
  private static final int TERMS_TO_CHOOSE_FROM = 1000;

  private final Archiver archiver;
  private final Archive.Dependencies node;
  private final Duration tick;

  Takeover(Archiver archiver) {
    this.archiver = archiver;
    this.node = archiver.node;
    this.tick = archiver.archive.settings.tick();
  }

  void start() {
    // A new cluster has no catalog yet, so a round would only warn that it cannot read one.
    if (node.store().keyspaces().all().isEmpty())
      archiver.after(Task.LOG, Duration.ofMillis(100), new Begin());
    else RecordedPoints.readNames(node.store(), archiver.replyAs(NamesRead::new));
  }

  void handle(Command command) {
    switch (command) {
      case Begin _ -> start();
      case NamesRead read ->
          RecordedPoints.names(read.answer()).ifPresentOrElse(this::readOffset, this::beginAgain);
      case OffsetRead read ->
          RecordedPoints.offset(read.answer())
              .ifPresentOrElse(offset -> claim(read.recorded(), offset), this::beginAgain);
      case TermTaken taken ->
          archiver.forks.prove(new ForkMarked(taken.highestTerm()), new Begin());
      case ForkMarked marked -> leaveTerm(marked.highestTerm());
      case OffsetWritten written -> onOffsetWritten(written.answer());
      case HeadFound head -> resume(head);
    }
  }

  private void beginAgain() {
    archiver.after(Task.LOG, archiver.archive.settings.shortGap(), new Begin());
  }

  private void readOffset(List<PointName> recorded) {
    RecordedPoints.readOffset(
        node.store(), archiver.replyAs(answer -> new OffsetRead(recorded, answer)));
  }

  private void claim(List<PointName> recorded, long offset) {
    LogPosition claim =
        new LogPosition(archiver.raftTerm + offset, node.random().nextLong(CLAIM_NUMBERS));
    Claims.Content content =
        new Claims.Content(
            recorded, archiver.archive.settings.patience(), archiver.archive.setup.host());
    archiver.claim = claim;
    archiver.claimed = content;
    archiver.target.call(Task.LOG, files -> claim(files, claim, content, recorded));
  }

  /** Runs on a thread of the target. */
  private Command claim(
      ArchiveFiles files, LogPosition claim, Claims.Content content, List<PointName> recorded)
      throws IOException {
    NavigableSet<PointName> points = recentPoints(files, recorded);
    long lastTerm = points.isEmpty() ? 0 : points.last().id().term();
    Claims claims = Claims.list(files);
    if (!isTaken(claim, claims, lastTerm)) {
      Claims.store(files, claim, content);
      claims = Claims.list(files);
      if (!isTaken(claim, claims, lastTerm)) return findHead(files, claims, points, recorded);
    }
    if (claims.ids().contains(claim)) withdraw(files, claim);
    return new TermTaken(Math.max(lastTerm, claims.highestTerm()));
  }

  private boolean isTaken(LogPosition claim, Claims claims, long lastTerm) {
    return node.rule().yieldsTerm(lastTerm >= claim.term() || claims.hasRivalOf(claim));
  }

  private static void withdraw(ArchiveFiles files, LogPosition claim) throws IOException {
    try {
      files.delete(Claims.fileOf(claim));
    } catch (ArchiveTarget.Transient failed) {
      throw failed;
    } catch (IOException refused) {
      // A target that forbids deletions keeps the claim, which owns no file.
    }
  }

  /**
   * Lists the points from the last complete one on, and all only if the names do not lead to it.
   */
  private static NavigableSet<PointName> recentPoints(ArchiveFiles files, List<PointName> recorded)
      throws IOException {
    LogPosition first =
        recorded.stream().map(PointName::id).min(LogPosition::compareTo).orElse(NO_POINT);
    NavigableSet<PointName> recent = files.pointsFrom(first);
    return first.equals(NO_POINT) || recent.stream().anyMatch(PointName::isComplete)
        ? recent
        : files.pointsFrom(NO_POINT);
  }

  private HeadFound findHead(
      ArchiveFiles files, Claims claims, NavigableSet<PointName> points, List<PointName> recorded)
      throws IOException {
    if (points.isEmpty()) return new HeadFound(0, Optional.empty(), Optional.empty());
    PointName head =
        points.descendingSet().stream()
            .filter(recorded::contains)
            .findFirst()
            .orElse(points.last());
    boolean isOwn =
        recorded.contains(head) && !isContinued(files, claims, head, points.tailSet(head, false));
    if (!isOwn) head = points.last();
    Optional<PointName> complete =
        points.headSet(head, true).descendingSet().stream()
            .filter(PointName::isComplete)
            .findFirst();
    return new HeadFound(
        head.id().index(),
        node.rule().continues(isOwn) ? files.readIfIntact(head) : Optional.empty(),
        complete.isPresent() ? files.readIfIntact(complete.get()) : Optional.empty());
  }

  /**
   * Tells whether later points follow this one, so that these disks have lost their names. The
   * points of a fork that began earlier do not.
   */
  private static boolean isContinued(
      ArchiveFiles files, Claims claims, PointName head, Set<PointName> later) throws IOException {
    for (long term : later.stream().map(point -> point.id().term()).distinct().toList()) {
      LogPosition after =
          term == head.id().term()
              ? head.id()
              : claims.predecessorOf(term, files).orElse(head.id());
      if (after.term() == head.id().term() && after.index() >= head.id().index()) return true;
    }
    return false;
  }

  private void leaveTerm(long highestTerm) {
    long term = highestTerm + 1 + node.random().nextInt(TERMS_TO_CHOOSE_FROM);
    RecordedPoints.setOffset(
        node.store(), term - archiver.raftTerm, archiver.replyAs(OffsetWritten::new));
  }

  private void onOffsetWritten(Answer answer) {
    if (RecordedPoints.isWritten(answer)) start();
    else archiver.after(Task.LOG, tick, new Begin());
  }

  private void resume(HeadFound head) {
    archiver.points.resume(head.number(), head.point(), head.complete());
    if (head.point().isPresent()) {
      archiver.logFiles = head.point().get().logFiles();
      head.point()
          .get()
          .partitions()
          .forEach(
              (group, stored) -> archiver.tracks.put(group, new Track(group, Optional.of(stored))));
    }
    archiver.onTakenOver();
  }
}
