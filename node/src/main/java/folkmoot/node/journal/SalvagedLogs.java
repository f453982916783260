package folkmoot.node.journal;

import folkmoot.protocol.raft.LogEntry;
import folkmoot.protocol.raft.LogPosition;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Reads the intact batches of a closed journal, also those behind damage, and changes no file. It
 * keeps in memory the entries that the states have not applied.
 */
public final class SalvagedLogs {
  /** Holds what is known of the log of one group. */
  private static final class Log {
    private final NavigableMap<Long, LogEntry> entries = new TreeMap<>();
    private long lastIndex;

    /** So many damaged places came before the latest sign of where this log ends. */
    private int damagesBefore;
  }

  private final SortedMap<String, Log> logs = new TreeMap<>();
  private final ToLongFunction<String> applied;
  private int damages;
  private long nextBatch;

  private SalvagedLogs(ToLongFunction<String> applied) {
    this.applied = applied;
  }

  /**
   * Keeps a node from starting on a journal until the result is closed.
   *
   * @throws FileDisk.FolderInUse if a node runs on it
   */
  public static Closeable lock(Path journal) throws IOException {
    if (!Files.exists(journal.resolve(FolderLock.NAME))) return () -> {};
    return FolderLock.share(journal).orElseThrow(() -> new FileDisk.FolderInUse(journal));
  }

  /**
   * Reads a journal, and each version of it that a repair has {@linkplain Disk#keepCopy kept}.
   *
   * @param applied returns how far the state of a storage name has applied its log
   */
  public static List<SalvagedLogs> read(Path journal, ToLongFunction<String> applied)
      throws IOException {
    List<SalvagedLogs> all = new ArrayList<>();
    for (Path kept : list(FileDisk.copiesOf(journal))) all.add(readOne(kept, applied));
    SalvagedLogs present = readOne(journal, applied);
    if (Files.exists(journal.resolve(CorruptionMarker.NAME))) present.damages++;
    all.add(present);
    return all;
  }

  private static List<Path> list(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) return List.of();
    try (Stream<Path> files = Files.list(folder)) {
      return files.sorted().toList();
    }
  }

  private static SalvagedLogs readOne(Path folder, ToLongFunction<String> applied)
      throws IOException {
    SalvagedLogs logs = new SalvagedLogs(applied);
    for (Path file : list(folder)) {
      String name = file.getFileName().toString();
      if (!Segment.isName(name)) continue;
      try (DiskFile bytes = new ChannelFile(FileChannel.open(file), new DiskSpace(folder))) {
        logs.readSegment(name, bytes);
      } catch (IOException | CorruptJournalException unreadable) {
        logs.damages++;
      }
    }
    if (logs.nextBatch == 0) logs.damages++;
    return logs;
  }

  private void readSegment(String name, DiskFile file) throws IOException {
    Segment segment = new Segment(name, file, header(name, file));
    long limit = file.size();
    long used = new SegmentTail(segment, 0, limit).usedEnd();
    long position = segment.header().length();
    while (position < used) {
      Optional<BatchFrame.Read> batch = BatchFrame.read(segment, position, limit);
      if (batch.isEmpty()) batch = BatchFrame.readCorrected(segment, position, limit);
      if (batch.isPresent()) {
        take(batch.get());
        position += batch.get().frame().length();
        continue;
      }
      OptionalLong next = new SegmentTail(segment, position, limit).findBatch(nextBatch, used);
      if (next.isEmpty()) {
        // A crash leaves such an end, too. The next header tells where the logs ended, if it comes.
        if (used - position >= BatchFrame.BYTES) damages++;
        return;
      }
      position = next.getAsLong();
    }
  }

  /** Batches can be found without the header, since each names its segment and position. */
  private SegmentHeader header(String name, DiskFile file) throws IOException {
    try {
      SegmentHeader header = SegmentHeader.read(name, file);
      nextBatch = header.firstBatch();
      header.groups().forEach((group, shape) -> endAt(group, shape.log().lastIndex()));
      return header;
    } catch (CorruptJournalException damaged) {
      return new SegmentHeader(Segment.numberOf(name), 0, 0, file.size(), new TreeMap<>());
    }
  }

  private void take(BatchFrame.Read batch) {
    if (nextBatch != 0 && batch.frame().number() != nextBatch) damages++;
    nextBatch = batch.frame().number() + 1;
    WriteCodec.Contents contents =
        new WriteCodec.Contents() {
          @Override
          public void base(String group, LogPosition base) {
            Log log = logs.computeIfAbsent(group, first -> new Log());
            log.lastIndex = Math.max(log.lastIndex, base.index());
          }

          @Override
          public void truncation(String group, long from) {
            endAt(group, from - 1);
          }

          @Override
          public void forgotten(String group) {
            logs.remove(group);
          }

          @Override
          public void entry(String group, LogEntry entry, int offset) {
            Log log = endAt(group, entry.index());
            if (entry.index() > applied.applyAsLong(group)) log.entries.put(entry.index(), entry);
          }
        };
    while (batch.bytes().hasRemaining()) WriteCodec.decode(batch.bytes(), contents);
  }

  private Log endAt(String group, long lastIndex) {
    Log log = logs.computeIfAbsent(group, first -> new Log());
    log.entries.tailMap(lastIndex, false).clear();
    log.lastIndex = lastIndex;
    log.damagesBefore = damages;
    return log;
  }

  /** Returns the storage names of the logs. */
  public Set<String> storages() {
    return logs.keySet();
  }

  /** Returns the entries that follow the applied one without a gap. */
  public List<LogEntry> unapplied(String storage) {
    List<LogEntry> entries = new ArrayList<>();
    long first = applied.applyAsLong(storage) + 1;
    for (LogEntry entry : logs.getOrDefault(storage, new Log()).entries.values()) {
      if (entry.index() != first + entries.size()) break;
      entries.add(entry);
    }
    return entries;
  }

  /** Returns the index of the last entry of which there is a trace. */
  public long lastIndex(String storage) {
    return logs.getOrDefault(storage, new Log()).lastIndex;
  }

  /** Returns false if a damaged batch may have had later entries. */
  public boolean isEndKnown(String storage) {
    return logs.getOrDefault(storage, new Log()).damagesBefore == damages;
  }
}
