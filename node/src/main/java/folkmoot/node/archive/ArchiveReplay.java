package folkmoot.node.archive;

import folkmoot.node.store.StateStores;
import folkmoot.protocol.ByteReader;
import folkmoot.protocol.archive.ArchiveRule;
import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.catalog.Keyspace;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Rebuilds partitions as they were at a point, with one file in the heap at a time. Partitions
 * share their log files, so it replays several in one pass.
 */
public final class ArchiveReplay implements AutoCloseable {
  private static final int PARTITIONS_IN_A_PASS = 64;

  /**
   * Holds the surroundings of a replay.
   *
   * @param stores opens an empty state for the id of a group
   * @param progress gets a few words after each file
   */
  public record Dependencies(
      ArchiveFiles files, ArchiveRule rule, StateStores stores, Consumer<String> progress) {}

  private final Dependencies dependencies;
  private final ArchivePoint point;
  private final Deque<Keyspace.Group> waiting;
  private final Map<String, PartitionReplay> open = new TreeMap<>();

  /**
   * Prepares the replay of groups that are whole in the point, in the order in which they will be
   * exported.
   */
  public ArchiveReplay(Dependencies dependencies, ArchivePoint point, List<Keyspace.Group> groups) {
    this.dependencies = dependencies;
    this.point = point;
    this.waiting = new ArrayDeque<>(groups);
  }

  /**
   * Gives the records of the next group, closes its state, and returns the index of its last entry.
   */
  public long export(Keyspace.Group group, Consumer<BackupRecord> records) throws IOException {
    if (open.isEmpty()) replayNext();
    try (PartitionReplay partition = open.remove(group.id())) {
      if (!partition.hasEnded())
        throw new ArchiveFiles.Damaged(
            "the log files of "
                + dependencies.files().path(point.name().file())
                + " lack entries of "
                + group.id());
      return partition.export(records);
    }
  }

  private void replayNext() throws IOException {
    long first = Long.MAX_VALUE;
    while (open.size() < PARTITIONS_IN_A_PASS && !waiting.isEmpty()) {
      Keyspace.Group group = waiting.remove();
      PartitionReplay partition = new PartitionReplay(dependencies, point, group);
      open.put(group.id(), partition);
      partition.installImage();
      first = Math.min(first, partition.firstFile);
    }
    long last = point.logFiles().lastIndex();
    for (long number = first;
        number <= last && !open.values().stream().allMatch(PartitionReplay::hasEnded);
        number++) {
      apply(number);
      dependencies
          .progress()
          .accept("log file " + (number - first + 1) + " of " + (last - first + 1));
    }
  }

  private void apply(long number) throws IOException {
    byte[] content =
        dependencies.files().read(ArchiveFiles.name(ArchiveFiles.LOG, point.logFile(number)));
    ByteReader.readAll(
        content,
        from -> {
          while (from.hasMore()) {
            PartitionReplay partition = open.get(from.text());
            byte[] entries = from.fixed(from.smallNumber());
            // Earlier files may have entries that a recovery has replaced.
            if (partition != null && number >= partition.firstFile)
              partition.apply(ByteBuffer.wrap(entries));
          }
          return from;
        });
  }

  @Override
  public void close() {
    open.values().forEach(PartitionReplay::close);
  }
}
