package folkmoot.node.archive;

import folkmoot.gateway.Answer;
import folkmoot.protocol.raft.LogPosition;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A takeover lets a new archiver go on where the last one has stopped. It asks {@code system} which
 * points were taken of these disks, and {@linkplain Claims claims} its term.
 */
record Takeover(ArchiverContext context, TargetCalls target, ForkWatch forks, Consumer<Head> then) {
  sealed interface Command extends Archiver.Command {}

  private record Begin() implements Command {}

  private record NamesRead(Answer answer) implements Command {}

  private record OffsetRead(List<PointName> recorded, Answer answer) implements Command {}

  private record TermTaken(long highestTerm) implements Command {}

  private record OffsetWritten(Answer answer) implements Command {}

  /**
   * Describes the point after which this archiver goes on.
   *
   * @param number is 0 if the target has no point
   * @param point is empty if nothing can build on it
   * @param complete the last point that has all keyspaces
   */
  record Head(
      Claims.Own claim, long number, Optional<ArchivePoint> point, Optional<ArchivePoint> complete)
      implements Command {}

  private static final LogPosition NO_POINT = new LogPosition(0, 0);
  private static final long CLAIM_NUMBERS = 1_000_000_000_000L;

  /** Two sides of a fork that both leave a term should not meet again in the next one. */
  private static final int TERMS_TO_CHOOSE_FROM = 1000;

  void start() {
    // A new cluster has no catalog yet, so a round would only warn that it cannot read one.
    if (context.node().store().keyspaces().all().isEmpty())
      context.after(Task.LOG, Duration.ofMillis(100), new Begin());
    else RecordedPoints.readNames(context.node().store(), context.replyAs(NamesRead::new));
  }

  void handle(Command command) {
    switch (command) {
      case Begin _ -> start();
      case NamesRead read ->
          RecordedPoints.names(read.answer()).ifPresentOrElse(this::readOffset, this::beginAgain);
      case OffsetRead read ->
          RecordedPoints.offset(read.answer())
              .ifPresentOrElse(offset -> claim(read.recorded(), offset), this::beginAgain);
      case TermTaken taken -> forks.prove(() -> leaveTerm(taken.highestTerm()), new Begin());
      case OffsetWritten written -> onOffsetWritten(written.answer());
      case Head head -> then.accept(head);
    }
  }

  private void beginAgain() {
    context.after(Task.LOG, context.settings().shortGap(), new Begin());
  }

  private void readOffset(List<PointName> recorded) {
    RecordedPoints.readOffset(
        context.node().store(), context.replyAs(answer -> new OffsetRead(recorded, answer)));
  }

  private void claim(List<PointName> recorded, long offset) {
    long number = context.node().random().nextLong(CLAIM_NUMBERS);
    Claims.Content content =
        new Claims.Content(recorded, context.settings().patience(), context.archive().setup.host());
    Claims.Own claim =
        new Claims.Own(new LogPosition(context.raftTerm() + offset, number), content);
    forks.onClaimed(claim);
    target.call(Task.LOG, files -> claim(files, claim), this::handle);
  }

  /** Runs on a thread of the target. */
  private Command claim(ArchiveFiles files, Claims.Own claim) throws IOException {
    NavigableSet<PointName> points = recentPoints(files, claim.content().recorded());
    long lastTerm = points.isEmpty() ? 0 : points.last().id().term();
    Claims claims = Claims.list(files);
    if (!isTaken(claim.id(), claims, lastTerm)) {
      claim.store(files);
      claims = Claims.list(files);
      if (!isTaken(claim.id(), claims, lastTerm)) return findHead(files, claim, claims, points);
    }
    if (claims.ids().contains(claim.id())) withdraw(files, claim.id());
    return new TermTaken(Math.max(lastTerm, claims.highestTerm()));
  }

  private boolean isTaken(LogPosition claim, Claims claims, long lastTerm) {
    return context.node().rule().yieldsTerm(lastTerm >= claim.term() || claims.hasRivalOf(claim));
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

  private Head findHead(
      ArchiveFiles files, Claims.Own claim, Claims claims, NavigableSet<PointName> points)
      throws IOException {
    if (points.isEmpty()) return new Head(claim, 0, Optional.empty(), Optional.empty());
    List<PointName> recorded = claim.content().recorded();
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
    return new Head(
        claim,
        head.id().index(),
        context.node().rule().continues(isOwn) ? files.readIfIntact(head) : Optional.empty(),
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
    long term = highestTerm + 1 + context.node().random().nextInt(TERMS_TO_CHOOSE_FROM);
    RecordedPoints.setOffset(
        context.node().store(), term - context.raftTerm(), context.replyAs(OffsetWritten::new));
  }

  private void onOffsetWritten(Answer answer) {
    if (RecordedPoints.isWritten(answer)) start();
    else context.after(Task.LOG, context.settings().tick(), new Begin());
  }
}
