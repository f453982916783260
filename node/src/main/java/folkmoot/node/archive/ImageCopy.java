package folkmoot.node.archive;

import folkmoot.gateway.Answer;
import folkmoot.gateway.client.RequestOptions;
import folkmoot.gateway.hold.CutId;
import folkmoot.protocol.archive.ArchivedPartition;
import folkmoot.protocol.backup.ExportPage;
import folkmoot.protocol.backup.ExportRequest;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.raft.LogPosition;
import folkmoot.protocol.token.Point;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Copies a snapshot of one partition to the target. Meanwhile the rounds copy the entries that
 * follow it.
 */
final class ImageCopy {
  sealed interface Command extends Archiver.Command {}

  private record SnapshotOpened(Answer answer) implements Command {}

  private record ReadPage(String from) implements Command {}

  private record PageRead(String from, long askedNanos, Answer answer) implements Command {}

  record Dependencies(
      Tracks tracks, TargetCalls target, ImageScheduler images, Runnable onImageAwaited) {}

  /** A page may cross a slow link. */
  static final Duration PAGE_TIMEOUT = Duration.ofSeconds(10);

  /** This gives 16 MiB/s. */
  private static final long NANOS_PER_BYTE = 60;

  private final ArchiverContext context;
  private final Dependencies dependencies;
  private final Archive.Dependencies node;
  private final Track track;
  private final LogPosition id;
  private final long snapshot;

  /** The earlier log files have only entries that were committed before the snapshot. */
  private final long firstFile;

  private final List<byte[]> pieces = new ArrayList<>();
  private String nodeId = "";
  private Point end = Point.NONE;
  private int parts;
  private long bytes;
  private long storedBytes;

  ImageCopy(ArchiverContext context, Dependencies dependencies, Track track, LogPosition id) {
    this.context = context;
    this.dependencies = dependencies;
    this.node = context.node();
    this.track = track;
    this.id = id;
    this.snapshot = node.random().nextLong();
    this.firstFile = dependencies.tracks.nextLogFile();
  }

  void start() {
    node.store()
        .submit(
            track.group,
            read("", ReadLevel.STRONG),
            RequestOptions.of(context.timeout()),
            context.replyAs(SnapshotOpened::new));
  }

  void handle(Command command) {
    switch (command) {
      case SnapshotOpened opened -> onOpened(opened.answer());
      case ReadPage next -> ask(next.from());
      case PageRead read -> onPageRead(read);
    }
  }

  private void onPartStored(ExportPage lastPage, long askedNanos) {
    dependencies.images.onAdvanced();
    goOnAfter(lastPage, askedNanos);
  }

  private Operation read(String from, ReadLevel level) {
    return new Operation.Scan(
        new ExportRequest(snapshot, end.index(), from, ExportRequest.Purpose.IMAGE).asScan(),
        level);
  }

  private void onOpened(Answer answer) {
    ExportPage page = CutId.page(answer).orElse(null);
    if (page == null) {
      fail();
      return;
    }
    nodeId = ((ClientReply.Page) answer.clientReply().orElseThrow()).served().nodeId();
    end = new Point(page.hash(), page.index());
    track.next =
        Optional.of(
            new ArchivedPartition(
                new ArchivedPartition.Image(id, end, 0, 0),
                track.last().orElse(end),
                firstFile,
                0,
                node.clock().wallMillis()));
    ask(page.next());
  }

  private void ask(String from) {
    long askedNanos = node.clock().nanos();
    node.store()
        .submitAt(
            track.group,
            nodeId,
            read(from, ReadLevel.EVENTUAL),
            PAGE_TIMEOUT,
            context.replyAs(answer -> new PageRead(from, askedNanos, answer)));
  }

  private void onPageRead(PageRead read) {
    Optional<ExportPage> page = CutId.page(read.answer());
    if (!dependencies.tracks.isCurrent(track) || track.isParent) close();
    else if (page.isPresent()) add(page.get(), read.askedNanos());
    else if (CutId.isBusy(read.answer()))
      context.after(Task.IMAGE, Duration.ofSeconds(1), new ReadPage(read.from()));
    else fail();
  }

  /** An empty page ends the snapshot. */
  private static byte[] contentOf(ExportPage page) {
    return page.records().get(0).value();
  }

  private void add(ExportPage page, long askedNanos) {
    byte[] content = contentOf(page);
    pieces.add(content);
    bytes += content.length;
    boolean isLast = content.length == 0;
    if (!isLast && bytes - storedBytes < context.settings().fileBytes()) {
      goOnAfter(page, askedNanos);
      return;
    }
    storedBytes = bytes;
    String file = ArchiveFiles.imagePart(id, parts++, isLast);
    dependencies.target.store(Task.IMAGE, file, pieces, () -> onPartStored(page, askedNanos));
  }

  private void goOnAfter(ExportPage page, long askedNanos) {
    int length = contentOf(page).length;
    if (length == 0) {
      finish();
      return;
    }
    Duration pause =
        Duration.ofNanos(NANOS_PER_BYTE * length).minus(context.archive().since(askedNanos));
    context.after(Task.IMAGE, pause, new ReadPage(page.next()));
  }

  private void finish() {
    track.next =
        track.next.map(begun -> begun.with(new ArchivedPartition.Image(id, end, parts, bytes)));
    if (track.restorable.isEmpty()) dependencies.onImageAwaited.run();
    close();
  }

  private void fail() {
    context.report(Task.IMAGE, "no copy of " + track.group + " has sent a whole image");
    if (track.restorable.isPresent()) track.next = Optional.empty();
    else if (track.next.isPresent())
      dependencies.tracks.restart(track, "its image was interrupted");
    close();
  }

  private void close() {
    if (end.isSome())
      node.store()
          .submitAt(
              track.group,
              nodeId,
              read(ExportRequest.END, ReadLevel.EVENTUAL),
              ArchiverContext.TIMEOUT,
              answer -> {});
    dependencies.images.onCopyEnded();
  }
}
