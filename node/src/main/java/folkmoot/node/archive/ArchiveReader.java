package folkmoot.node.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.protocol.archive.ArchiveRule;
import folkmoot.protocol.archive.ArchivedPartition;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.raft.LogPosition;
import folkmoot.protocol.raft.TermStart;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** Lists, chooses and checks the points of a log archive. It needs no cluster. */
public final class ArchiveReader {
  /** Even an idle cluster stores a point each minute. */
  private static final Duration USUAL_GAP = Duration.ofSeconds(90);

  private final ArchiveFiles files;
  private final ArchiveRule rule;
  private final List<PointName> points;

  /** Lists the points. The last one of each term is listed even if its file is missing. */
  public ArchiveReader(ArchiveFiles files, ArchiveRule rule) throws IOException {
    this.files = files;
    this.rule = rule;
    NavigableSet<PointName> found = new TreeSet<>(Comparator.comparing(PointName::id));
    files.list(ArchiveFiles.LATEST, file -> namedIn(file.name()).ifPresent(found::add));
    files.list(ArchiveFiles.POINTS, file -> PointName.parse(file.name()).ifPresent(found::add));
    points = List.copyOf(found);
  }

  private Optional<PointName> namedIn(String file) throws IOException {
    try {
      return PointName.parse(new String(files.read(file), UTF_8));
    } catch (ArchiveFiles.Damaged damaged) {
      throw new ArchiveFiles.Damaged(
          damaged.getMessage() + "; it has no data, so you may delete it");
    }
  }

  /** Returns all points, the oldest first. */
  public List<PointName> points() {
    return points;
  }

  /**
   * Returns the last point up to a time that has these keyspaces. It stops looking at one in which
   * a keyspace does not exist, and then warns.
   *
   * @param keyspaces none stands for all Raft keyspaces
   * @throws ArchiveFiles.Damaged also if a missing point might have been the right one
   */
  public Optional<ArchivePoint> choose(
      Optional<Instant> time, List<String> keyspaces, Consumer<String> warnings)
      throws IOException {
    long limit = time.map(Instant::toEpochMilli).orElse(Long.MAX_VALUE);
    long[] times = points.stream().mapToLong(PointName::timeMillis).toArray();
    int count = rule.countUpTo(times, limit);
    if (IntStream.range(0, times.length)
        .anyMatch(place -> (times[place] <= limit) != (place < count)))
      warnings.accept(
          "a clock was wrong, so the times of the points are out of order: check the restored data");
    for (int place = count - 1; place >= 0; place--) {
      PointName name = points.get(place);
      if (name.timeMillis() != limit) requireSuccessor(place);
      if (place < count - 1 && keyspaces.isEmpty() && !name.isComplete()) continue;
      ArchivePoint point = files.read(name);
      List<String> covered =
          point.catalog().keyspaces().values().stream()
              .filter(ArchivePoint::covers)
              .map(Keyspace::name)
              .toList();
      List<String> lacking = new ArrayList<>(keyspaces.isEmpty() ? covered : keyspaces);
      lacking.removeAll(point.whole());
      if (lacking.isEmpty()) {
        time.filter(asked -> name.time().isBefore(asked.minus(USUAL_GAP)))
            .ifPresent(
                asked ->
                    warnings.accept(
                        "there is no point between "
                            + name.time()
                            + " and "
                            + asked
                            + ": writes of that time are missing"));
        return Optional.of(point);
      }
      if (place == count - 1)
        warnings.accept("the point of " + name.time() + " lacks " + String.join(", ", lacking));
      lacking.removeAll(covered);
      if (lacking.isEmpty()) continue;
      warnings.accept(
          lacking.get(0)
              + " was no Raft keyspace at "
              + name.time()
              + ": if it was dropped, name an earlier time");
      break;
    }
    return Optional.empty();
  }

  private void requireSuccessor(int place) throws ArchiveFiles.Damaged {
    LogPosition id = points.get(place).id();
    if (place + 1 < points.size() && points.get(place + 1).id().index() > id.index() + 1)
      throw new ArchiveFiles.Damaged(
          String.format(
              Locale.ROOT,
              "%s*-%012d-* is missing: the points before and after it are of %s and %s",
              files.path(ArchiveFiles.POINTS),
              id.index() + 1,
              points.get(place).time(),
              points.get(place + 1).time()));
  }

  /** Reads each byte that any point needs, the newest first, and tells how many points are done. */
  public void check(IntConsumer progress) throws IOException {
    Set<LogPosition> images = new HashSet<>();
    Map<Long, BitSet> logsByTerm = new HashMap<>();
    for (int place = points.size() - 1; place >= 0; place--) {
      requireSuccessor(place);
      PointName name = points.get(place);
      try {
        check(files.read(name), images, logsByTerm);
      } catch (ArchiveFiles.Damaged damaged) {
        // The archiver may have deleted this point and all earlier ones meanwhile.
        if (place < points.size() - 1
            && files.lastPoint((point, millis) -> point.id().compareTo(name.id()) <= 0).isEmpty())
          return;
        throw damaged;
      }
      progress.accept(points.size() - place);
    }
  }

  private void check(ArchivePoint point, Set<LogPosition> images, Map<Long, BitSet> logsByTerm)
      throws IOException {
    for (ArchivedPartition partition : point.partitions().values())
      if (images.add(partition.image().id())) files.read(partition.image(), content -> {});
    for (TermStart start : point.logFiles().starts()) {
      BitSet done = logsByTerm.computeIfAbsent(start.term(), term -> new BitSet());
      long last = point.logFiles().lastIndexOf(start.term());
      for (int next = done.nextClearBit((int) start.index());
          next <= last;
          next = done.nextClearBit(next)) {
        files.read(ArchiveFiles.name(ArchiveFiles.LOG, point.logFile(next)));
        done.set(next);
      }
    }
  }
}
