package folkmoot.node.archive;

import folkmoot.gateway.Answer;
import folkmoot.protocol.archive.ArchivedPartition;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.raft.LogPosition;
import folkmoot.protocol.token.Point;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * This part of the archiver stores the tracks as a point, and remembers the last point. The name of
 * a point goes into {@code system} first, and then its file goes to the target.
 */
final class PointWriter {
  record NameRecorded(Pending pending, Answer answer) implements Archiver.Command {}

  /**
   * Holds what a round has read.
   *
   * @param nanos the same moment as {@code timeMillis}, by the monotonic clock
   */
  record Reads(
      Catalog catalog, List<String> whole, long servicesIndex, long timeMillis, long nanos) {}

  /**
   * Holds a point on its way to the target.
   *
   * @param bookmarks take effect once the point is stored
   */
  private record Pending(
      ArchivePoint point, long nanos, SortedMap<String, Long> bookmarks, Consumer<String> then) {}

  /** Each archiver that dies before its first point adds a name. */
  private static final int MOST_KEPT_NAMES = 32;

  private final ArchiverContext context;
  private final Archive archive;
  private final Archive.Dependencies node;
  private final Tracks tracks;
  private final TargetCalls target;
  private final ImageScheduler images;
  private Optional<ArchivePoint> last = Optional.empty();
  private long lastNumber;
  private long lastNanos;
  private Optional<ArchivePoint> lastComplete = Optional.empty();

  /**
   * The names that {@code system} must keep beside that of the next point, the oldest first. Until
   * this archiver has stored a point, they are those of its claim: the point that it goes on after
   * may be of another history, and a point of a former archiver may still arrive.
   */
  private List<PointName> kept = List.of();

  /** Names the point that a restore of all keyspaces would take, or is empty. */
  private String latestFile;

  private long latestNanos;
  private SortedMap<String, Long> bookmarks = new TreeMap<>();

  PointWriter(ArchiverContext context, Tracks tracks, TargetCalls target, ImageScheduler images) {
    this.context = context;
    this.tracks = tracks;
    this.target = target;
    this.images = images;
    this.archive = context.archive();
    this.node = context.node();
    this.latestFile = archive.latestFile();
    this.latestNanos = archive.latestNanos();
  }

  /** Goes on after the points of earlier archivers. */
  void resume(Takeover.Head head) {
    kept = head.claim().content().recorded();
    lastNumber = head.number();
    last = head.point();
    lastComplete = head.complete();
    Optional<PointName> latest =
        last.filter(point -> point.hasAllArchived(lastComplete))
            .or(() -> lastComplete)
            .map(ArchivePoint::name);
    if (latest.map(PointName::file).orElse("").equals(latestFile)) return;
    latestFile = latest.map(PointName::file).orElse("");
    long ageMillis = latest.map(name -> node.clock().wallMillis() - name.timeMillis()).orElse(0L);
    latestNanos = node.clock().nanos() - TimeUnit.MILLISECONDS.toNanos(Math.max(0, ageMillis));
  }

  /** Returns the point on which the next one builds. An earlier archiver may have stored it. */
  Optional<ArchivePoint> last() {
    return last;
  }

  Optional<ArchivePoint> lastOfTerm() {
    return last.filter(point -> point.name().id().term() == tracks.claim().term());
  }

  /** Returns the file of the last point that has all archived keyspaces, or an empty text. */
  String latestFile() {
    return latestFile;
  }

  Duration latestAge() {
    return archive.since(latestNanos);
  }

  /** Returns for each group the index after which the archive needs its log. */
  SortedMap<String, Long> bookmarks() {
    return bookmarks;
  }

  /**
   * Stores the tracks as a point. All their entries must be stored. {@code then} gets the problem.
   * That is empty if the point was stored, or was not needed.
   */
  void store(Reads reads, Consumer<String> then) {
    SortedMap<String, ArchivedPartition> partitions = new TreeMap<>();
    SortedMap<String, Long> nextBookmarks = new TreeMap<>();
    long term = tracks.claim().term();
    long nextImage = images.lastId().index();
    for (Track track : tracks.all()) {
      track.restorable.ifPresent(known -> partitions.put(track.group, known));
      nextBookmarks.put(track.group, track.last().map(Point::index).orElse(track.readIndex));
      if (track.next.isPresent())
        nextImage = Math.min(nextImage, track.next.get().image().id().index());
    }
    boolean isComplete =
        reads.whole().size()
            == reads.catalog().keyspaces().values().stream().filter(ArchivePoint::covers).count();
    ArchivePoint point =
        new ArchivePoint(
            new PointName(new LogPosition(term, lastNumber + 1), reads.timeMillis(), isComplete),
            reads.catalog(),
            reads.whole(),
            partitions,
            reads.servicesIndex(),
            tracks.trimLogFiles(),
            new LogPosition(term, nextImage));
    if (isDue(point)) recordName(new Pending(point, reads.nanos(), nextBookmarks, then));
    else then.accept("");
  }

  /** While nothing changes, only one point in a minute is stored. */
  private boolean isDue(ArchivePoint point) {
    return archive.since(lastNanos).compareTo(archive.settings.minute()) >= 0
        || lastOfTerm()
            .filter(before ->
                before.partitions().equals(point.partitions())
                    && before.whole().equals(point.whole())
                    && before.catalog().equals(point.catalog())
                    && before.servicesIndex() == point.servicesIndex())
            .isEmpty();
  }

  private void recordName(Pending pending) {
    RecordedPoints.add(
        node.store(),
        Stream.concat(kept.stream().limit(MOST_KEPT_NAMES), Stream.of(pending.point().name())),
        context.replyAs(answer -> new NameRecorded(pending, answer)));
  }

  void onNameRecorded(NameRecorded name) {
    if (RecordedPoints.isWritten(name.answer())) write(name.pending());
    else name.pending().then().accept("the group system takes no writes");
  }

  /** A target that has lost the last point may have lost all files, so nothing builds on them. */
  private void write(Pending pending) {
    Optional<PointName> before = last.map(ArchivePoint::name);
    target.call(
        Task.LOG,
        files ->
            before.isPresent() && node.rule().isBroken(files.readIfIntact(before.get()).isEmpty())
                ? OptionalLong.empty()
                : OptionalLong.of(files.write(pending.point())),
        size -> size.ifPresentOrElse(it -> onStored(pending, it), () -> onLastPointLost(pending)));
  }

  private void onStored(Pending pending, long bytes) {
    PointName name = pending.point().name();
    last = Optional.of(pending.point());
    lastNumber++;
    lastNanos = node.clock().nanos();
    if (name.isComplete()) lastComplete = last;
    kept = Stream.of(lastComplete, last).flatMap(Optional::stream).map(ArchivePoint::name).toList();
    // A keyspace whose first image gets no further must fire the alert.
    if (name.isComplete() || (pending.point().hasAllArchived(lastComplete) && images.advances())) {
      latestFile = name.file();
      latestNanos = pending.nanos();
    }
    bookmarks = pending.bookmarks();
    archive.writtenBytes.add(bytes);
    pending.then().accept("");
  }

  private void onLastPointLost(Pending pending) {
    last = Optional.empty();
    lastComplete = Optional.empty();
    latestFile = "";
    tracks.all().forEach(track -> tracks.restart(track, "the target has lost the last point"));
    pending.then().accept("the target has lost the last point");
  }
}
