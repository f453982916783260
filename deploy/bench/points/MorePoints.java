package folkmoot.node.archive;

import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.archive.ArchiveRule;
import folkmoot.protocol.archive.ArchivedPartition;
import folkmoot.protocol.archive.LogRequest;
import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.raft.LogEntryCodec;
import folkmoot.protocol.raft.LogPosition;
import folkmoot.protocol.raft.LogTerms;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.store.StoreCommandCodec;
import folkmoot.protocol.token.Point;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Appends points to the archive of a stopped cluster. Each has a log file of its own, with one
 * increment of the key {@code count} in {@code default}. The arguments are a folder and a number.
 */
final class MorePoints {
  private static final String GROUP = "default.1.0";
  private static final byte[] INCREMENT =
      StoreCommandCodec.encode(new StoreCommand.Increment("count", 1));

  private MorePoints() {}

  public static void main(String[] arguments) throws IOException {
    ArchiveFiles files =
        new ArchiveFiles(ArchiveTargets.open(arguments[0]), new File(arguments[0]).list()[0]);
    List<PointName> points = new ArchiveReader(files, ArchiveRule.STANDARD).points();
    ArchivePoint point = files.read(points.get(points.size() - 1));
    for (int left = Integer.parseInt(arguments[1]); left > 0; left--) point = append(files, point);
  }

  private static ArchivePoint append(ArchiveFiles files, ArchivePoint before) throws IOException {
    LogPosition id = new LogPosition(before.name().id().term(), before.name().id().index() + 1);
    long millis = before.name().timeMillis() + 10_000;
    ArchivedPartition partition = before.partitions().get(GROUP);
    Point last = new Point(partition.last().term(), partition.last().index() + 1);
    LogEntry entry =
        LogEntry.of(last.term(), last.index(), millis, LogEntry.Kind.COMMAND, "", 0, INCREMENT);
    ByteBuffer entries = ByteBuffer.allocate(entry.encodedBytes());
    LogEntryCodec.encode(entry, entries);

    LogTerms logFiles = before.logFiles().append(id.term());
    byte[] head = new ByteWriter().text(GROUP).number(entries.capacity()).toBytes();
    files.write(
        ArchiveFiles.name(ArchiveFiles.LOG, logFiles.end()), List.of(head, entries.array()));

    LogRequest.Page page = new LogRequest.Page(LogRequest.Status.READ, last, entries.array());
    SortedMap<String, ArchivedPartition> partitions = new TreeMap<>(before.partitions());
    partitions.put(GROUP, partition.with(page, entries.capacity(), logFiles.lastIndex(), millis));
    ArchivePoint point =
        new ArchivePoint(
            new PointName(id, millis, true),
            before.catalog(),
            before.whole(),
            partitions,
            before.servicesIndex(),
            logFiles,
            before.nextImage());
    files.write(point);
    return point;
  }
}
