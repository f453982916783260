package folkmoot.node.archive;

import folkmoot.protocol.archive.ArchiveRule;
import folkmoot.protocol.raft.LogPosition;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * This part of the archiver runs {@link Retention} once an hour. It first begins again each
 * partition that lacks a file, and then has the expired files deleted.
 */
record RetentionScheduler(
    ArchiverContext context,
    Tracks tracks,
    TargetCalls target,
    Supplier<Optional<ArchivePoint>> lastPoint,
    Supplier<LogPosition> lastImage) {
  sealed interface Command extends Archiver.Command {}

  private record Begin() implements Command {}

  private record Delete(LogPosition runningImage) implements Command {}

  private record ExpiredDeleted() implements Command {}

  private record DeletionFailed(String cause) implements Command {}

  /** The result of the check applies to the tracks and the image from before it. */
  void begin(boolean isFirst) {
    Optional<ArchivePoint> last = lastPoint.get();
    List<Track> checked = tracks.all();
    Delete delete = new Delete(lastImage.get());
    target.call(
        Task.RETENTION,
        files -> Retention.damagedGroups(files, last),
        damaged -> onFilesChecked(checked, damaged, isFirst, delete));
  }

  void handle(Command command) {
    switch (command) {
      case Begin _ -> begin(/* isFirst= */ false);
      case Delete delete -> delete(delete.runningImage());
      case ExpiredDeleted _ -> end("");
      case DeletionFailed failed -> end("expired files are not deleted: " + failed.cause());
    }
  }

  private void onFilesChecked(
      List<Track> checked, Set<String> damaged, boolean isFirst, Delete next) {
    ArchiveRule rule = context.node().rule();
    for (Track track : checked)
      if (rule.isBroken(damaged.contains(track.group)))
        tracks.restart(track, "one of its files is missing");
    Duration wait = rule.firstDeletionAfter(context.settings().forkCheck().multipliedBy(3));
    context.after(Task.RETENTION, isFirst ? wait : Duration.ZERO, next);
  }

  private void delete(LogPosition runningImage) {
    LogPosition claim = tracks.claim();
    Archive archive = context.archive();
    // This call is not repeated, so a target that refuses deletions is asked only once an hour.
    archive.call(
        files -> new Retention(files, archive).deleteExpired(claim, runningImage),
        context.replyAs(deleted -> new ExpiredDeleted()),
        context.replyAs(DeletionFailed::new));
  }

  private void end(String problem) {
    context.report(Task.RETENTION, problem);
    context.after(Task.RETENTION, context.settings().hour(), new Begin());
  }
}
