package folkmoot.node.archive;

import folkmoot.protocol.archive.ArchiveRule;
import folkmoot.protocol.archive.ArchivedPartition;
import folkmoot.protocol.raft.LogPosition;
import folkmoot.protocol.raft.TermStart;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** Lists, chooses and checks the points of a log archive. It needs no cluster. */
public final class ArchiveReader {
  /** Even an idle cluster stores a point each minute. */
  private static final Duration USUAL_GAP = Duration.ofSeconds(90);

  /** Stands for the patience of an archiver that has left no claim. */
  private static final Duration USUAL_PATIENCE = Duration.ofMinutes(3);

  private final ArchiveFiles files;
  private final ArchiveRule rule;
  private final Executor threads;
  private final Claims claims;
  private final Optional<Histories> histories;
  private final Optional<Long> history;
  private final List<PointName> points;

  /** Lists the points of an archive without a fork, and reads on the calling thread. */
  public ArchiveReader(ArchiveFiles files, ArchiveRule rule) throws IOException {
    this(files, rule, Optional.empty(), Runnable::run);
  }

  /**
   * Lists the points. The last one of each term is listed even if its file is missing.
   *
   * @param history chooses one side of a fork
   * @throws Histories.Ambiguous if it is forked and no history is chosen, or the other way round
   */
  public ArchiveReader(
      ArchiveFiles files, ArchiveRule rule, Optional<Long> history, Executor threads)
      throws IOException {
    this.files = files;
    this.rule = rule;
    this.threads = threads;
    this.history = history;
    NavigableSet<PointName> found = allPoints(files);
    claims = Claims.list(files);
    boolean isForked = isForked(files, rule, claims, found);
    if (history.isPresent() && !isForked)
      throw new Histories.Ambiguous("the archive is not forked, so leave --history out");
    histories = isForked ? Optional.of(new Histories(files, claims, found)) : Optional.empty();
    points = histories.isPresent() ? histories.get().choose(history).points() : List.copyOf(found);
  }

  private static NavigableSet<PointName> allPoints(ArchiveFiles files) throws IOException {
    List<PointName> named = files.namedPoints();
    NavigableSet<PointName> found = files.pointsFrom(new LogPosition(0, 0));
    // If a store has refused to replace the name, it is that of a point which may have expired.
    named.removeIf(name -> !found.isEmpty() && name.id().compareTo(found.first().id()) < 0);
    found.addAll(named);
    return found;
  }

  /** Returns all points, the oldest first. */
  public List<PointName> points() {
    return points;
  }

  /** Tells whether a reader of this archive must choose a history. */
  public static boolean isForked(ArchiveFiles files) throws IOException {
    NavigableSet<PointName> points = allPoints(files);
    return isForked(files, ArchiveRule.STANDARD, Claims.list(files), points);
  }

  private static boolean isForked(
      ArchiveFiles files, ArchiveRule rule, Claims claims, Set<PointName> points)
      throws IOException {
    TermEnds ends = new TermEnds();
    points.forEach(ends::add);
    return rule.isForked(claims.hasMarker(), ends.leaveOutPoints(claims, files));
  }

  /**
   * Deletes the points of all other histories, so that retention goes on, and returns them.
   *
   * @throws Histories.Ambiguous if another cluster seems to be running still
   */
  public List<PointName> endFork(Instant now) throws IOException {
    List<PointName> foreign = pointsOfStoppedCopies(now);
    histories.orElseThrow().keepOnly(histories.get().choose(history));
    return foreign;
  }

  /** Returns what {@link #endFork} would delete, and throws as it would. */
  public List<PointName> pointsOfStoppedCopies(Instant now) throws IOException {
    List<PointName> foreign = histories.orElseThrow().foreignTo(histories.get().choose(history));
    NavigableMap<Long, PointName> lastOfTerms = new TreeMap<>();
    foreign.forEach(point -> lastOfTerms.put(point.id().term(), point));
    for (PointName last : lastOfTerms.descendingMap().values()) requireStopped(last, now);
    return foreign;
  }

  private void requireStopped(PointName last, Instant now) throws IOException {
    Duration patience =
        claims
            .contentOf(last.id().term(), files)
            .map(Claims.Content::patience)
            .orElse(USUAL_PATIENCE);
    if (Duration.between(last.time(), now).abs().compareTo(patience) < 0)
      throw new Histories.Ambiguous(
          "the history "
              + last.id().term()
              + " has a point of "
              + last.time()
              + ": stop its cluster, or give that another target, and wait until "
              + last.time().plus(patience));
  }

  /**
   * Returns the last point up to a time that has these keyspaces. It stops looking at one in which
   * a keyspace does not exist, and then warns.
   *
   * @param keyspaces none stands for all Raft keyspaces, apart from those that are not archived yet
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
    if (histories.isPresent())
      warnings.accept(
          "the archive is forked, so nothing in it expires: see `moot archive --end-fork`");
    if (count > 0 && count == points.size() && !isLastNamed())
      warnings.accept(
          "the target has not let the archiver replace its file in latest/, so a loss of the newest points would not show");
    if (count == 0) return Optional.empty();
    if (points.get(count - 1).timeMillis() != limit) requireSuccessor(count - 1);
    Optional<ArchivePoint> chosen =
        keyspaces.isEmpty()
            ? lastOfAll(count - 1, warnings)
            : lastWith(keyspaces, count - 1, warnings);
    Optional<Instant> taken = chosen.map(point -> point.name().time());
    if (time.isPresent() && taken.isPresent() && taken.get().isBefore(time.get().minus(USUAL_GAP)))
      warnings.accept(
          "there is no point between "
              + taken.get()
              + " and "
              + time.get()
              + ": writes of that time are missing");
    return chosen;
  }

  /** An archiver names a point just after it has stored it, so the name may be one behind. */
  private boolean isLastNamed() throws IOException {
    LogPosition last = points.getLast().id();
    if (points.size() < 2 || points.get(points.size() - 2).id().term() != last.term()) return true;
    try {
      return files
          .namedIn(ArchiveFiles.latestOf(last.term()))
          .filter(name -> name.id().index() + 1 >= last.index())
          .isPresent();
    } catch (ArchiveFiles.Damaged missing) {
      return false;
    }
  }

  private Optional<ArchivePoint> lastOfAll(int newest, Consumer<String> warnings)
      throws IOException {
    ArchivePoint point = read(newest);
    if (point.name().isComplete()) return Optional.of(point);
    int complete = newest;
    while (complete >= 0 && !points.get(complete).isComplete()) complete--;
    Optional<ArchivePoint> lastComplete =
        complete < 0 ? Optional.empty() : Optional.of(read(complete));
    if (!point.hasAllArchived(lastComplete))
      warnings.accept(
          "the point of " + point.name().time() + " lacks " + String.join(", ", point.lacking()));
    ArchivePoint last = point;
    boolean hasNewKeyspace =
        lastComplete.isPresent()
            && last.lacking().stream()
                .anyMatch(name -> last.isNotArchivedYet(name, lastComplete.get()));
    for (int place = newest; place > complete; place--) {
      if (place < newest) requireSuccessor(place);
      if (!hasNewKeyspace) continue;
      point = read(place);
      if (!point.hasAllArchived(lastComplete)) continue;
      for (String name : point.lacking())
        warnings.accept(
            name
                + " is not archived yet: at "
                + point.name().time()
                + " its first image was not stored");
      return Optional.of(point);
    }
    if (complete >= 0) requireSuccessor(complete);
    return lastComplete;
  }

  private Optional<ArchivePoint> lastWith(
      List<String> keyspaces, int newest, Consumer<String> warnings) throws IOException {
    for (int place = newest; place >= 0; place--) {
      if (place < newest) requireSuccessor(place);
      ArchivePoint point = read(place);
      List<String> lacking = new ArrayList<>(keyspaces);
      lacking.removeAll(point.whole());
      if (lacking.isEmpty()) return Optional.of(point);
      if (place == newest)
        warnings.accept(
            "the point of " + point.name().time() + " lacks " + String.join(", ", lacking));
      lacking.removeAll(point.lacking());
      if (lacking.isEmpty()) continue;
      warnings.accept(
          lacking.get(0)
              + " was no Raft keyspace at "
              + point.name().time()
              + ": if it was dropped, name an earlier time");
      break;
    }
    return Optional.empty();
  }

  private ArchivePoint read(int place) throws IOException {
    return files.read(points.get(place));
  }

  /**
   * Returns the last complete point that was stored before a damaged file, as far as it can be
   * found.
   */
  public Optional<PointName> lastBefore(ArchiveFiles.Damaged damaged) {
    LogPosition id = ArchiveFiles.idOf(damaged.file).orElse(null);
    if (id == null) return Optional.empty();
    try {
      int without = -1;
      for (int with = points.size(); with - without > 1; ) {
        int middle = (without + with) >>> 1;
        if (isAfter(middle, damaged.file, id)) with = middle;
        else without = middle;
      }
      while (without >= 0 && !points.get(without).isComplete()) without--;
      return without < 0 ? Optional.empty() : Optional.of(points.get(without));
    } catch (IOException alsoDamaged) {
      return Optional.empty();
    }
  }

  /** Tells whether the point at a place has a file, or is later than those that have it. */
  private boolean isAfter(int place, String file, LogPosition id) throws IOException {
    LogPosition own = points.get(place).id();
    if (file.startsWith(ArchiveFiles.POINTS) || own.term() != id.term())
      return own.compareTo(id) >= 0;
    ArchivePoint point = read(place);
    return point.mayNeed(file)
        || (file.startsWith(ArchiveFiles.LOG)
            ? point.logFiles().lastIndex() >= id.index()
            : point.nextImage().compareTo(id) > 0);
  }

  private void requireSuccessor(int place) throws IOException {
    LogPosition id = points.get(place).id();
    if (place + 1 == points.size()) return;
    LogPosition next = points.get(place + 1).id();
    if (next.index() <= id.index() + 1) return;
    // A cluster from older disks numbers its points after those of the other history.
    if (next.term() > id.term()
        && claims
            .contentOf(next.term(), files)
            .map(claim -> claim.last(point -> point.id().term() <= id.term()))
            .filter(after -> after.term() == id.term() && after.index() <= id.index())
            .isPresent()) return;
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
    int last = points.size() - 1;
    ReadAhead contents =
        new ReadAhead(
            files,
            threads,
            IntStream.rangeClosed(0, last).mapToObj(back -> points.get(last - back).file()));
    Set<LogPosition> images = new HashSet<>();
    Map<Long, BitSet> logsByTerm = new HashMap<>();
    for (int place = last; place >= 0; place--) {
      requireSuccessor(place);
      PointName name = points.get(place);
      try {
        ArchivePoint point = files.decode(name, contents.next());
        ReadAhead needed =
            new ReadAhead(files, threads, uncheckedFiles(point, images, logsByTerm).stream());
        while (needed.hasNext()) needed.next();
      } catch (ArchiveFiles.Damaged damaged) {
        // The archiver may have deleted this point and all earlier ones meanwhile.
        if (place < last
            && files.lastPoint((point, millis) -> point.id().compareTo(name.id()) <= 0).isEmpty())
          return;
        throw damaged;
      }
      progress.accept(points.size() - place);
    }
  }

  private static List<String> uncheckedFiles(
      ArchivePoint point, Set<LogPosition> images, Map<Long, BitSet> logsByTerm) {
    List<String> unchecked = new ArrayList<>();
    for (ArchivedPartition partition : point.partitions().values())
      if (images.add(partition.image().id()))
        ArchiveFiles.partsOf(partition.image()).forEach(unchecked::add);
    for (TermStart start : point.logFiles().starts()) {
      BitSet done = logsByTerm.computeIfAbsent(start.term(), term -> new BitSet());
      long last = point.logFiles().lastIndexOf(start.term());
      for (int next = done.nextClearBit((int) start.index());
          next <= last;
          next = done.nextClearBit(next)) {
        unchecked.add(ArchiveFiles.name(ArchiveFiles.LOG, point.logFile(next)));
        done.set(next);
      }
    }
    return unchecked;
  }
}
