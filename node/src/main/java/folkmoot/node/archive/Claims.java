package folkmoot.node.archive;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.raft.LogPosition;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Says which archivers have claimed their terms, and whether one of them has marked a fork. A
 * <em>fork</em> is a second cluster that writes into the same folder, since it was started from
 * copies of the disks, or has lost its latest writes in a recovery.
 *
 * <p>An archiver stores its claim before any other file, and then lists the claims. So of two with
 * the same term at least one sees the other, and takes another term. The id of a claim is the term
 * and a random number.
 */
record Claims(NavigableSet<LogPosition> ids, List<String> forkMarkers) {
  /** Is the claim of this archiver. */
  record Own(LogPosition id, Content content) {
    long store(ArchiveFiles files) throws IOException {
      return files.write(fileOf(id), List.of(content.encode()));
    }
  }

  /**
   * Is what the file of a claim has.
   *
   * @param recorded the last points that {@code system} names. They may not have been stored, or
   *     only in another target
   * @param patience the archiver stores a point within this time, or fires an alert
   * @param host the name of the archiver's machine, or empty
   */
  record Content(List<PointName> recorded, Duration patience, String host) {
    private byte[] encode() {
      ByteWriter into = new ByteWriter();
      into.list(recorded, point -> into.text(point.file()));
      return into.number(patience.toMillis()).text(host).toBytes();
    }

    private static Content read(ByteReader from) {
      return new Content(
          from.list(() -> PointName.parse(from.text()).orElseThrow()),
          Duration.ofMillis(from.number()),
          from.text());
    }

    /**
     * Returns the id of the last recorded point that passes a test, or else one before all points.
     */
    LogPosition last(Predicate<PointName> counts) {
      return recorded.stream()
          .filter(counts)
          .map(PointName::id)
          .max(LogPosition::compareTo)
          .orElse(new LogPosition(0, 0));
    }
  }

  private static final String FORK = "-fork";

  static Claims list(ArchiveFiles files) throws IOException {
    Claims claims = new Claims(new TreeSet<>(), new ArrayList<>());
    files.list(
        ArchiveFiles.TERMS,
        file -> {
          if (isMarker(file.name())) claims.forkMarkers.add(file.name());
          else claims.ids.add(ArchiveFiles.idOf(file.name()).orElseThrow());
        });
    return claims;
  }

  static boolean isMarker(String file) {
    return file.endsWith(FORK);
  }

  static String fileOf(LogPosition claim) {
    return ArchiveFiles.name(ArchiveFiles.TERMS, claim);
  }

  static long markFork(ArchiveFiles files, LogPosition claim) throws IOException {
    return files.write(fileOf(claim) + FORK, List.of());
  }

  boolean hasMarker() {
    return !forkMarkers.isEmpty();
  }

  /** Tells whether another archiver has claimed the same term, or a later one. */
  boolean hasRivalOf(LogPosition own) {
    return ids.stream().anyMatch(id -> id.term() >= own.term() && !id.equals(own));
  }

  long highestTerm() {
    return ids.isEmpty() ? 0 : ids.last().term();
  }

  /** Returns the point after which a term began. */
  Optional<LogPosition> predecessorOf(long term, ArchiveFiles files) throws IOException {
    return contentOf(term, files).map(content -> content.last(point -> true));
  }

  /** An archiver of 1.0.0 has left no claim. */
  Optional<Content> contentOf(long term, ArchiveFiles files) throws IOException {
    LogPosition claim = ids.ceiling(new LogPosition(term, 0));
    if (claim == null || claim.term() != term) return Optional.empty();
    try {
      return Optional.of(ByteReader.readAll(files.read(fileOf(claim)), Content::read));
    } catch (ArchiveFiles.Damaged damaged) {
      throw new ArchiveFiles.Damaged(
          damaged.getMessage() + "; it has no data, so you may delete it");
    }
  }
}
