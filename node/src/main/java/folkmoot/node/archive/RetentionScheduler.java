package folkmoot.node.archive;

import folkmoot.node.archive.Archiver.Task;
import folkmoot.protocol.raft.LogPosition;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * This part of the archiver runs {@link Retention} once an hour. It first begins again each
 * partition that lacks a file, and then has the expired files deleted.
 */
final class RetentionScheduler {
  sealed interface Command extends Archiver.Command {}

  private record Begin() implements Command {}

  /** The tracks and the image are those from before the check, to which its result applies. */
  private record FilesChecked(
      Set<String> damagedGroups, List<Track> tracks, LogPosition runningImage) implements Command {}

  private record Delete(LogPosition runningImage) implements Command {}

  private record ExpiredDeleted() implements Command {}

  private record DeletionFailed(String cause) implements Command {}

  private final Archiver archiver;
  private final Archive archive;
  private boolean isFirst = true;

  RetentionScheduler(Archiver archiver) {
    this.archiver = archiver;
    this.archive = archiver.archive;
  }

  void begin() {
    Optional<ArchivePoint> last = archiver.points.last();
    List<Track> tracks = List.copyOf(archiver.tracks.values());
    LogPosition runningImage = archiver.images.lastId();
    archiver.target.call(
        Task.RETENTION,
        files -> new FilesChecked(Retention.damagedGroups(files, last), tracks, runningImage));
  }

  void handle(Command command) {
    switch (command) {
      case Begin _ -> begin();
      case FilesChecked checked -> onFilesChecked(checked);
      case Delete delete -> delete(delete.runningImage());
      case ExpiredDeleted _ -> end("");
      case DeletionFailed failed -> end("expired files are not deleted: " + failed.cause());
    }
  }

  private void onFilesChecked(FilesChecked checked) {
    for (Track track : checked.tracks())
      if (archive.rule().isBroken(checked.damagedGroups().contains(track.group)))
        archiver.restart(track, "one of its files is missing");
    Duration wait =
        isFirst
            ? archive.rule().firstDeletionAfter(archive.settings.forkCheck().multipliedBy(3))
            : Duration.ZERO;
    isFirst = false;
    archiver.after(Task.RETENTION, wait, new Delete(checked.runningImage()));
  }

  private void delete(LogPosition runningImage) {
    LogPosition claim = archiver.claim;
    // This call is not repeated, so a target that refuses deletions is asked only once an hour.
    archive.call(
        files -> new Retention(files, archive).deleteExpired(claim, runningImage),
        archiver.replyAs(deleted -> new ExpiredDeleted()),
        archiver.replyAs(DeletionFailed::new));
  }

  private void end(String problem) {
    archiver.report(Task.RETENTION, problem);
    archiver.after(Task.RETENTION, archive.settings.hour(), new Begin());
  }
}
