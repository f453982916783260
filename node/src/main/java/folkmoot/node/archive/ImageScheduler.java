package folkmoot.node.archive;

import folkmoot.protocol.raft.LogPosition;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * This part of the archiver chooses the partition that gets the next image, and runs one {@link
 * ImageCopy} at a time.
 */
final class ImageScheduler {
  private final Archiver archiver;
  private final ArchiveSettings settings;
  private Optional<ImageCopy> running = Optional.empty();
  private long round;
  private long lastNumber;

  /** Is when a file of an image was last stored, or when none was due. */
  private long advancedNanos;

  ImageScheduler(Archiver archiver) {
    this.archiver = archiver;
    this.settings = archiver.archive.settings;
    this.advancedNanos = archiver.node.clock().nanos();
  }

  /** Returns the id of the image that was begun last. */
  LogPosition lastId() {
    return new LogPosition(archiver.term(), lastNumber);
  }

  void onRoundBegun() {
    round++;
  }

  /**
   * A partition without an image goes first. Each has one attempt in a round, and they take turns.
   */
  void beginIfDue() {
    if (running.isPresent()) return;
    long nowMillis = archiver.node.clock().wallMillis();
    List<Track> due =
        archiver.tracks.values().stream()
            .filter(track -> track.needsImage(settings, nowMillis))
            .toList();
    if (due.isEmpty()) {
      archiver.report(Archiver.Task.IMAGE, "");
      onAdvanced();
    }
    due.stream()
        .filter(track -> track.imageRound < round)
        .min(
            Comparator.comparing((Track track) -> track.restorable.isPresent())
                .thenComparingLong(track -> track.imageRound))
        .ifPresent(this::begin);
  }

  private void begin(Track track) {
    track.imageRound = round;
    lastNumber++;
    ImageCopy copy = new ImageCopy(archiver, track, lastId());
    running = Optional.of(copy);
    copy.start();
  }

  /** A copy ends only when it awaits no message, so each message is for the running one. */
  void handle(ImageCopy.Command command) {
    running.orElseThrow().handle(command);
  }

  void onAdvanced() {
    advancedNanos = archiver.node.clock().nanos();
  }

  /** Returns false if images are due, and none has got any further for a while. */
  boolean advances() {
    return archiver.archive.since(advancedNanos).compareTo(settings.patience()) < 0;
  }

  void onCopyEnded() {
    running = Optional.empty();
    beginIfDue();
  }

  /** Returns the problem to show if an image is long overdue. */
  Optional<String> overdue() {
    Duration limit = archiver.node.rule().imageIsOverdueAfter(settings.day());
    return archiver.tracks.values().stream()
        .filter(track -> track.hasChangedBefore(limit, archiver.node.clock().wallMillis()))
        .map(track -> "the image of " + track.group + " is more than a day overdue")
        .findFirst();
  }
}
