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
  private final ArchiverContext context;
  private final Tracks tracks;
  private final ImageCopy.Dependencies ofCopies;
  private Optional<ImageCopy> running = Optional.empty();
  private long round;
  private long lastNumber;

  /** Is when a file of an image was last stored, or when none was due. */
  private long advancedNanos;

  ImageScheduler(
      ArchiverContext context, Tracks tracks, TargetCalls target, Runnable onImageAwaited) {
    this.context = context;
    this.tracks = tracks;
    this.ofCopies = new ImageCopy.Dependencies(tracks, target, this, onImageAwaited);
    this.advancedNanos = context.node().clock().nanos();
  }

  /** Returns the id of the image that was begun last. */
  LogPosition lastId() {
    return new LogPosition(tracks.claim().term(), lastNumber);
  }

  void onRoundBegun() {
    round++;
  }

  /**
   * A partition without an image goes first. Each has one attempt in a round, and they take turns.
   */
  void beginIfDue() {
    if (running.isPresent()) return;
    long nowMillis = context.node().clock().wallMillis();
    List<Track> due =
        tracks.all().stream()
            .filter(track -> track.needsImage(context.settings(), nowMillis))
            .toList();
    if (due.isEmpty()) {
      context.report(Task.IMAGE, "");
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
    running = Optional.of(new ImageCopy(context, ofCopies, track, lastId()));
    running.get().start();
  }

  /** A copy ends only when it awaits no message, so each message is for the running one. */
  void handle(ImageCopy.Command command) {
    running.orElseThrow().handle(command);
  }

  void onAdvanced() {
    advancedNanos = context.node().clock().nanos();
  }

  /** Returns false if images are due, and none has got any further for a while. */
  boolean advances() {
    return context.archive().since(advancedNanos).compareTo(context.settings().patience()) < 0;
  }

  void onCopyEnded() {
    running = Optional.empty();
    beginIfDue();
  }

  /** Returns the problem to show if an image is long overdue. */
  Optional<String> overdue() {
    Duration limit = context.node().rule().imageIsOverdueAfter(context.settings().day());
    return tracks.all().stream()
        .filter(track -> track.hasChangedBefore(limit, context.node().clock().wallMillis()))
        .map(track -> "the image of " + track.group + " is more than a day overdue")
        .findFirst();
  }
}
