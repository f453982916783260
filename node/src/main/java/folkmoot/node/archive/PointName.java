package folkmoot.node.archive;

import folkmoot.protocol.raft.LogPosition;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names a point. A list of names is enough to choose one.
 *
 * @param id the term of its archiver, and the number after that of its predecessor
 * @param isComplete all Raft keyspaces can be restored from it
 */
public record PointName(LogPosition id, long timeMillis, boolean isComplete) {
  private static final Pattern FILE =
      Pattern.compile("points/[0-9]+-[0-9]+-(-?[0-9]{1,18})-(all|some)");

  public static Optional<PointName> parse(String file) {
    Matcher parts = FILE.matcher(file);
    return ArchiveFiles.idOf(file)
        .filter(id -> parts.matches())
        .map(id -> new PointName(id, Long.parseLong(parts.group(1)), parts.group(2).equals("all")));
  }

  public String file() {
    return ArchiveFiles.name(ArchiveFiles.POINTS, id)
        + "-"
        + timeMillis
        + (isComplete ? "-all" : "-some");
  }

  public Instant time() {
    return Instant.ofEpochMilli(timeMillis);
  }

  /** Returns the later of this and another one, which may be null. */
  PointName orLater(PointName other) {
    return other == null || id.compareTo(other.id) > 0 ? this : other;
  }
}
