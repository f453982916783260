package folkmoot.node.archive;

import folkmoot.gateway.Answer;
import folkmoot.node.archive.Archiver.Task;
import folkmoot.protocol.archive.ArchivedPartition;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.raft.LogPosition;
import folkmoot.protocol.raft.LogTerms;
import folkmoot.protocol.token.Point;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * This part of the archiver stores the tracks as a point, and remembers the last point. The name of
 * a point goes into {@code system} first, and then its file goes to the target.
 */
final class PointWriter {
  sealed interface Command extends Archiver.Command {}

  private record NameRecorded(Pending pending, Answer answer) implements Command {}

  private record PointStored(Pending pending, long bytes) implements Command {}

  private record LastPointLost(Pending pending) implements Command {}

  /**
   * Holds a point on its way to the target.
   *
   * @param bookmarks take effect once the point is stored
   */
  private record Pending(
      ArchivePoint point, SortedMap<String, Long> bookmarks, Archiver.Command then) {}

  private final Archiver archiver;
  private final Archive archive;
  private final Archive.Dependencies node;
  private Optional<ArchivePoint> last = Optional.empty();
  private long lastNumber;
  private long lastNanos;
  private String lastCompleteFile;
  private SortedMap<String, Long> bookmarks = new TreeMap<>();

  PointWriter(Archiver archiver) {
    this.archiver = archiver;
    this.archive = archiver.archive;
    this.node = archiver.node;
    this.lastCompleteFile = archive.latestFile();
  }

  /** Goes on after the points of earlier archivers. */
  void resume(long number, Optional<ArchivePoint> point, Optional<PointName> complete) {
    lastNumber = number;
    last = point;
    lastCompleteFile = complete.map(PointName::file).orElse("");
  }

  /** Returns the point on which the next one builds. An earlier archiver may have stored it. */
  Optional<ArchivePoint> last() {
    return last;
  }

  Optional<ArchivePoint> lastOfTerm() {
    return last.filter(point -> point.name().id().term() == archiver.term);
  }

  /** Returns the file of the last point that has all keyspaces, or an empty text. */
  String lastCompleteFile() {
    return lastCompleteFile;
  }

  /** Returns for each group the index after which the archive needs its log. */
  SortedMap<String, Long> bookmarks() {
    return bookmarks;
  }

  /**
   * Stores the tracks as a point. All their entries must be stored. The archiver handles {@code
   * then} afterwards, also if the point was not needed or could not be stored.
   */
  void store(
      Catalog catalog,
      List<String> whole,
      long servicesIndex,
      long timeMillis,
      Archiver.Command then) {
    SortedMap<String, ArchivedPartition> partitions = new TreeMap<>();
    SortedMap<String, Long> nextBookmarks = new TreeMap<>();
    long nextImage = archiver.images.lastId().index();
    for (Track track : archiver.tracks.values()) {
      track.restorable.ifPresent(known -> partitions.put(track.group, known));
      nextBookmarks.put(track.group, track.last().map(Point::index).orElse(track.readIndex));
      if (track.next.isPresent())
        nextImage = Math.min(nextImage, track.next.get().image().id().index());
    }
    forgetUnneededLogFiles();
    boolean isComplete =
        whole.size() == catalog.keyspaces().values().stream().filter(ArchivePoint::covers).count();
    ArchivePoint point =
        new ArchivePoint(
            new PointName(new LogPosition(archiver.term, lastNumber + 1), timeMillis, isComplete),
            catalog,
            whole,
            partitions,
            servicesIndex,
            archiver.logFiles,
            new LogPosition(archiver.term, nextImage));
    if (isDue(point)) recordName(new Pending(point, nextBookmarks, then));
    else archiver.handle(then);
  }

  private void forgetUnneededLogFiles() {
    LogTerms files = archiver.logFiles;
    long first = files.lastIndex() + 1;
    for (Track track : archiver.tracks.values())
      first = Math.min(first, track.firstLogFile().orElse(first));
    if (first - 1 > files.base().index())
      archiver.logFiles = files.beginAfter(new LogPosition(files.termAt(first - 1), first - 1));
  }

  /** While nothing changes, only one point in a minute is stored. */
  private boolean isDue(ArchivePoint point) {
    return archive.since(lastNanos).compareTo(archive.settings.minute()) >= 0
        || lastOfTerm()
            .filter(
                before ->
                    before.partitions().equals(point.partitions())
                        && before.whole().equals(point.whole())
                        && before.catalog().equals(point.catalog())
                        && before.servicesIndex() == point.servicesIndex())
            .isEmpty();
  }

  private void recordName(Pending pending) {
    RecordedPoints.add(
        node.store(),
        last.map(ArchivePoint::name),
        pending.point().name(),
        archiver.replyAs(answer -> new NameRecorded(pending, answer)));
  }

  void handle(Command command) {
    if (command instanceof NameRecorded name) onNameRecorded(name.pending(), name.answer());
    else if (command instanceof PointStored stored) onStored(stored.pending(), stored.bytes());
    else if (command instanceof LastPointLost lost) onLastPointLost(lost.pending());
  }

  private void onNameRecorded(Pending pending, Answer answer) {
    boolean mayStore = RecordedPoints.allowsStoring(answer);
    archiver.report(Task.LOG, mayStore ? "" : "the group system takes no writes");
    if (mayStore) write(pending);
    else archiver.handle(pending.then());
  }

  /** A target that has lost the last point may have lost all files, so nothing builds on them. */
  private void write(Pending pending) {
    Optional<PointName> before = last.map(ArchivePoint::name);
    archiver.target.call(
        Task.LOG,
        files ->
            before.isPresent() && node.rule().isBroken(files.readIfIntact(before.get()).isEmpty())
                ? new LastPointLost(pending)
                : new PointStored(pending, files.write(pending.point())));
  }

  private void onStored(Pending pending, long bytes) {
    PointName name = pending.point().name();
    last = Optional.of(pending.point());
    lastNumber++;
    lastNanos = node.clock().nanos();
    if (name.isComplete()) lastCompleteFile = name.file();
    bookmarks = pending.bookmarks();
    archive.writtenBytes.add(bytes);
    archiver.handle(pending.then());
  }

  private void onLastPointLost(Pending pending) {
    last = Optional.empty();
    lastCompleteFile = "";
    List.copyOf(archiver.tracks.values())
        .forEach(track -> archiver.restart(track, "the target has lost the last point"));
    archiver.handle(pending.then());
  }
}
