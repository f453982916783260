package folkmoot.node.archive;

import folkmoot.protocol.archive.ArchiveRule;
import folkmoot.protocol.archive.ArchivedPartition;
import folkmoot.protocol.raft.LogPosition;
import java.io.IOException;
import java.time.Duration;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;

/**
 * Finds missing files, and deletes expired ones. It runs on a thread of the target, and keeps no
 * list of all files.
 */
final class Retention {
  private final ArchiveFiles files;
  private final Archive archive;
  private final ArchiveRule rule;
  private long targetMillis;
  private long deleted;

  Retention(ArchiveFiles files, Archive archive) {
    this.files = files;
    this.archive = archive;
    this.rule = archive.rule();
  }

  /** Returns the groups of a point that lack a file. */
  static Set<String> damagedGroups(ArchiveFiles files, Optional<ArchivePoint> stored)
      throws IOException {
    Set<String> damaged = new HashSet<>();
    if (stored.isEmpty()) return damaged;
    ArchivePoint point = stored.get();
    long base = point.logFiles().base().index();
    BitSet logs = new BitSet();
    files.list(
        ArchiveFiles.LOG,
        file ->
            ArchiveFiles.idOf(file.name())
                .filter(point.logFiles()::has)
                .ifPresent(id -> logs.set((int) (id.index() - base))));
    long lastMissing = base + logs.previousClearBit((int) point.logFiles().size());
    Map<LogPosition, Integer> parts = new HashMap<>();
    files.list(ArchiveFiles.IMAGES, file -> parts.merge(idOf(file), 1, Integer::sum));
    point
        .partitions()
        .forEach((group, partition) -> {
          ArchivedPartition.Image image = partition.image();
          if (point.firstFileOf(partition) <= lastMissing
              || parts.getOrDefault(image.id(), 0) < image.parts()) damaged.add(group);
        });
    return damaged;
  }

  private static LogPosition idOf(ArchiveTarget.Listed file) {
    return ArchiveFiles.idOf(file.name()).orElseThrow();
  }

  /**
   * Keeps the last expired point of all keyspaces, and all that follows it. Returns how many files
   * have gone.
   */
  long deleteExpired(LogPosition claim, LogPosition runningImage) throws IOException {
    SortedMap<Long, PointName> firstOfTerms = new TreeMap<>();
    TermEnds ends = new TermEnds();
    files.list(
        ArchiveFiles.POINTS,
        file -> {
          targetMillis = Math.max(targetMillis, file.modifiedMillis());
          PointName.parse(file.name())
              .ifPresent(point -> {
                ends.add(point);
                firstOfTerms.merge(
                    point.id().term(),
                    point,
                    BinaryOperator.minBy(Comparator.comparing(PointName::id)));
              });
        });
    if (mayBeForked(claim) || marksFork(claim, ends)) return 0;
    deleteAbandonedImages(runningImage);
    long nowMillis = archive.node.clock().wallMillis();
    Optional<PointName> oldest =
        files.lastPoint((point, millis) ->
            point.isComplete()
                && rule.hasExpired(
                    Duration.ofMillis(nowMillis - point.timeMillis()),
                    Duration.ofMillis(targetMillis - millis),
                    archive.settings.keep()));
    if (oldest.isEmpty() || mayBeForked(claim)) return deleted;
    firstOfTerms.put(oldest.get().id().term(), oldest.get());
    deleteBefore(oldest.get(), firstOfTerms.tailMap(oldest.get().id().term()).values());
    return deleted;
  }

  /** A cluster stores its claim before its points, so this follows each list of the points. */
  private boolean mayBeForked(LogPosition claim) throws IOException {
    Claims claims = Claims.list(files);
    return !rule.deletesFiles(
        claims.hasMarker() || claims.hasRivalOf(claim) || !claims.ids().contains(claim));
  }

  /**
   * Marks a fork if the history of this archiver leaves out points, and tells whether these must
   * stay. Their cluster may be gone, so {@link ForkWatch} would find no rival.
   */
  private boolean marksFork(LogPosition claim, TermEnds ends) throws IOException {
    ends.addNamed(files.namedPoints());
    Claims claims = Claims.list(files);
    boolean isForked =
        rule.isForked(
            claims.hasMarker(),
            ends.leaveOutPoints(claims, files) || ends.skipsPoints(claim.term(), claims, files));
    if (isForked) Claims.markFork(files, claim);
    return !rule.deletesFiles(isForked);
  }

  /**
   * An archiver may not have seen the last point before it, so the first point of each term says
   * what that term needs.
   */
  private void deleteBefore(PointName oldest, Collection<PointName> firstOfTerms)
      throws IOException {
    Set<LogPosition> images = new HashSet<>();
    SortedSet<LogPosition> firstLogs = new TreeSet<>();
    LogPosition nextImage = files.read(oldest).nextImage();
    for (PointName name : firstOfTerms) {
      ArchivePoint point = files.read(name);
      point.partitions().values().forEach(partition -> images.add(partition.image().id()));
      long first = point.logFiles().base().index() + 1;
      firstLogs.add(
          point.logFiles().size() > 0
              ? point.logFile(first)
              : new LogPosition(name.id().term(), first));
    }
    // An archiver that dies between its two writes leaves the name of its last point but one.
    long term = oldest.id().term();
    boolean endsTerm =
        files.lastPoint((point, millis) -> point.id().term() == term).equals(Optional.of(oldest));
    delete(ArchiveFiles.LATEST, id -> id.term() < term || (id.term() == term && endsTerm));
    delete(ArchiveFiles.POINTS, id -> id.compareTo(oldest.id()) < 0);
    delete(ArchiveFiles.LOG, id -> rule.mayDelete(id, firstLogs.first()));
    delete(ArchiveFiles.IMAGES, id -> !images.contains(id) && rule.mayDelete(id, nextImage));
    delete(ArchiveFiles.TERMS, id -> id.term() < term);
  }

  /** Images that fail again and again would fill the target long before they expire. */
  private void deleteAbandonedImages(LogPosition running) throws IOException {
    Map<LogPosition, Boolean> isAbandoned = new HashMap<>();
    long beforeMillis = targetMillis - archive.settings.hour().toMillis();
    files.list(
        ArchiveFiles.IMAGES,
        file ->
            isAbandoned.merge(
                idOf(file),
                file.modifiedMillis() < beforeMillis
                    && !file.name().endsWith(ArchiveFiles.LAST_PART),
                Boolean::logicalAnd));
    delete(
        ArchiveFiles.IMAGES,
        id -> id.compareTo(running) < 0 && isAbandoned.getOrDefault(id, false));
  }

  private void delete(String folder, Predicate<LogPosition> isExpired) throws IOException {
    // An interrupted deletion must leave no gap between the points.
    SortedSet<String> points = new TreeSet<>();
    files.list(
        folder,
        file -> {
          if (!isExpired.test(idOf(file)) || Claims.isMarker(file.name())) return;
          if (folder.equals(ArchiveFiles.POINTS)) points.add(file.name());
          else files.target().delete(files.path(file.name()));
          deleted++;
        });
    for (String point : points) files.target().delete(files.path(point));
  }
}
