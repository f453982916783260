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
  /** A page may cross a slow link. */
  static final Duration PAGE_TIMEOUT = Duration.ofSeconds(10);

  /** This gives 16 MiB/s. */
  private static final long NANOS_PER_BYTE = 60;

  private final Archiver archiver;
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

  ImageCopy(Archiver archiver, Track track, LogPosition id) {
    this.archiver = archiver;
    this.node = archiver.node;
    this.track = track;
    this.id = id;
    this.snapshot = node.random().nextLong();
    this.firstFile = archiver.logFiles.lastIndex() + 1;
  }

  void start() {
    node.store()
        .submit(
            track.group,
            read("", ReadLevel.STRONG),
            RequestOptions.of(Archiver.TIMEOUT),
            archiver.inActor(this::onOpened));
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
            archiver.inActor(
                answer -> {
                  Optional<ExportPage> page = CutId.page(answer);
                  if (!archiver.isCurrent(track)) close();
                  else if (page.isPresent()) onPage(page.get(), askedNanos);
                  else if (CutId.isBusy(answer))
                    archiver.after(Archiver.Task.IMAGE, Duration.ofSeconds(1), () -> ask(from));
                  else fail();
                }));
  }

  private void onPage(ExportPage page, long askedNanos) {
    byte[] content = page.records().get(0).value();
    pieces.add(content);
    bytes += content.length;
    boolean isLast = content.length == 0;
    Runnable next =
        isLast
            ? this::finish
            : () ->
                archiver.after(
                    Archiver.Task.IMAGE,
                    Duration.ofNanos(NANOS_PER_BYTE * content.length)
                        .minus(archiver.archive.since(askedNanos)),
                    () -> ask(page.next()));
    if (!isLast && bytes - storedBytes < archiver.archive.settings.fileBytes()) {
      next.run();
      return;
    }
    storedBytes = bytes;
    archiver.store(Archiver.Task.IMAGE, ArchiveFiles.imagePart(id, parts++, isLast), pieces, next);
  }

  private void finish() {
    track.next =
        track.next.map(begun -> begun.with(new ArchivedPartition.Image(id, end, parts, bytes)));
    close();
  }

  private void fail() {
    archiver.report(Archiver.Task.IMAGE, "no copy of " + track.group + " has sent a whole image");
    if (track.restorable.isPresent()) track.next = Optional.empty();
    else if (track.next.isPresent()) archiver.restart(track, "its image was interrupted");
    close();
  }

  private void close() {
    if (end.isSome())
      node.store()
          .submitAt(
              track.group,
              nodeId,
              read(ExportRequest.END, ReadLevel.EVENTUAL),
              Archiver.TIMEOUT,
              answer -> {});
    archiver.endImage();
  }
}
