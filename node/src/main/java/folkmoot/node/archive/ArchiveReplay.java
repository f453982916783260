package folkmoot.node.archive;

import folkmoot.node.store.StateStores;
import folkmoot.protocol.ByteReader;
import folkmoot.protocol.archive.ArchiveRule;
import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.catalog.Keyspace;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/**
 * Rebuilds partitions as they were at a point, with a few files in the heap at a time. Partitions
 * share their log files, so it replays several in one pass. If a partition builds on its parent,
 * that is replayed and divided first.
 */
public final class ArchiveReplay implements AutoCloseable {
  private static final int PARTITIONS_IN_A_PASS = 64;

  /**
   * Holds the surroundings of a replay.
   *
   * @param stores opens an empty state for the id of a group
   * @param progress gets a few words after each file
   * @param threads read the next files meanwhile
   */
  public record Dependencies(
      ArchiveFiles files,
      ArchiveRule rule,
      StateStores stores,
      Consumer<String> progress,
      Executor threads) {
    /** Reads all files on the thread of the replay. */
    public Dependencies(
        ArchiveFiles files, ArchiveRule rule, StateStores stores, Consumer<String> progress) {
      this(files, rule, stores, progress, Runnable::run);
    }
  }

  private final Dependencies dependencies;
  private final ArchivePoint point;
  private final Deque<String> waiting;

  /** The children of these parents are staged in the stores. */
  private final Set<String> divided;

  private final Map<String, PartitionReplay> open = new TreeMap<>();

  /**
   * Prepares the replay of groups that are whole in the point, in the order in which they will be
   * exported.
   */
  public ArchiveReplay(Dependencies dependencies, ArchivePoint point, List<Keyspace.Group> groups) {
    this(dependencies, point, groups.stream().map(Keyspace.Group::id).toList(), new HashSet<>());
  }

  private ArchiveReplay(
      Dependencies dependencies, ArchivePoint point, List<String> groups, Set<String> divided) {
    this.dependencies = dependencies;
    this.point = point;
    this.waiting = new ArrayDeque<>(groups);
    this.divided = divided;
  }

  /**
   * Gives the records of the next group, closes its state, and returns the index of its last entry.
   */
  public long export(Keyspace.Group group, Consumer<BackupRecord> records) throws IOException {
    try (PartitionReplay partition = replayed(group.id())) {
      return partition.export(records);
    }
  }

  private PartitionReplay replayed(String group) throws IOException {
    if (open.isEmpty()) replayNext();
    if (!open.get(group).hasEnded())
      throw new ArchiveFiles.Damaged(
          "the log files of "
              + dependencies.files().path(point.name().file())
              + " lack entries of "
              + group);
    return open.remove(group);
  }

  private void replayNext() throws IOException {
    List<String> groups = new ArrayList<>();
    while (groups.size() < PARTITIONS_IN_A_PASS && !waiting.isEmpty()) groups.add(waiting.remove());
    divideParentsOf(groups);
    long first = Long.MAX_VALUE;
    for (String group : groups) {
      PartitionReplay partition = new PartitionReplay(dependencies, point, group);
      open.put(group, partition);
      partition.installImage();
      first = Math.min(first, partition.firstFile);
    }
    long last = point.logFiles().lastIndex();
    ReadAhead files =
        new ReadAhead(
            dependencies.files(),
            dependencies.threads(),
            LongStream.rangeClosed(first, last)
                .mapToObj(number -> ArchiveFiles.name(ArchiveFiles.LOG, point.logFile(number))));
    for (long number = first;
        files.hasNext() && !open.values().stream().allMatch(PartitionReplay::hasEnded);
        number++) {
      apply(number, files.next());
      dependencies
          .progress()
          .accept("log file " + (number - first + 1) + " of " + (last - first + 1));
    }
  }

  private void divideParentsOf(List<String> groups) throws IOException {
    List<String> parents =
        groups.stream()
            .filter(group -> point.partitions().get(group).buildsOnParent())
            .map(point::parentOf)
            .filter(divided::add)
            .toList();
    try (ArchiveReplay replay = new ArchiveReplay(dependencies, point, parents, divided)) {
      for (String parent : parents)
        try (PartitionReplay partition = replay.replayed(parent)) {
          partition.divide();
        }
    }
  }

  private void apply(long number, byte[] content) {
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
