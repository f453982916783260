package folkmoot.node.archive;

import folkmoot.protocol.archive.ArchivedPartition;
import folkmoot.protocol.catalog.Ancestry;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.raft.LogPosition;
import folkmoot.protocol.raft.LogTerms;
import folkmoot.protocol.split.Ancestor;
import folkmoot.protocol.token.Point;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Holds a track for each partition, and the log files that have their entries.
 *
 * <p>A split is no break. Until a child has an image, it builds on its parent: a replay rebuilds
 * the parent up to its seal, and divides it as the replicas did. So the parent stays among the
 * tracks, and in the points.
 */
final class Tracks {
  private final ArchiverContext context;
  private final SortedMap<String, Track> tracks = new TreeMap<>();
  private LogTerms logFiles = LogTerms.EMPTY;
  private LogPosition claim;

  Tracks(ArchiverContext context) {
    this.context = context;
  }

  /** Goes on after the point that the takeover has found. Until then there is no claim. */
  void resume(Takeover.Head head) {
    claim = head.claim().id();
    if (head.point().isEmpty()) return;
    ArchivePoint point = head.point().get();
    logFiles = point.logFiles();
    point.partitions().forEach((id, stored) -> tracks.put(id, new Track(id, Optional.of(stored))));
  }

  /** New files are named after its term, which differs from the Raft term only after a fork. */
  LogPosition claim() {
    return claim;
  }

  List<Track> all() {
    return List.copyOf(tracks.values());
  }

  Track of(String group) {
    return tracks.get(group);
  }

  boolean isCurrent(Track track) {
    return track.equals(tracks.get(track.group));
  }

  /** Begins a partition again after a break. */
  void restart(Track track, String cause) {
    if (!isCurrent(track)) return;
    if (!track.isParent) {
      context.log().info("{} needs a new image in the archive, because {}", track.group, cause);
      context.archive().breaks.add(1);
    }
    Track empty = new Track(track.group, Optional.empty());
    empty.isParent = track.isParent;
    empty.imageRound = track.imageRound;
    tracks.put(track.group, empty);
  }

  long nextLogFile() {
    return logFiles.lastIndex() + 1;
  }

  /** Returns the name of the file. */
  String addLogFile() {
    logFiles = logFiles.append(claim.term());
    return ArchiveFiles.name(ArchiveFiles.LOG, logFiles.end());
  }

  /** Forgets the log files that no track needs, and returns the others. */
  LogTerms trimLogFiles() {
    long first = nextLogFile();
    for (Track track : tracks.values()) first = Math.min(first, track.firstLogFile().orElse(first));
    if (first - 1 > logFiles.base().index())
      logFiles = logFiles.beginAfter(new LogPosition(logFiles.termAt(first - 1), first - 1));
    return logFiles;
  }

  /**
   * Gives each partition a track, restarts those whose parents are broken, and drops the others.
   *
   * @return the ancestors on which the partitions build
   */
  Set<Ancestor> update(List<Keyspace> keyspaces, Set<String> allGroups) {
    Set<Ancestor> needed = new LinkedHashSet<>();
    for (Keyspace keyspace : keyspaces) {
      Ancestry ancestry = new Ancestry(keyspace);
      keyspace.groups().forEach(group -> update(group.id(), ancestry.of(group.id()), needed));
    }
    Set<String> kept = new HashSet<>(allGroups);
    needed.forEach(ancestor -> kept.add(ancestor.group()));
    tracks.keySet().retainAll(kept);
    return needed;
  }

  private Track update(String group, List<Ancestor> ancestors, Set<Ancestor> needed) {
    Ancestor parent = ancestors.isEmpty() ? null : ancestors.getLast();
    ArchivedPartition start =
        parent != null ? ArchivedPartition.after(sealOf(parent)) : ArchivedPartition.EMPTY;
    Track track = tracks.computeIfAbsent(group, id -> new Track(id, Optional.of(start)));
    if (parent == null || !track.buildsOnParent()) return track;
    Track ofParent = update(parent.group(), ancestors.subList(0, ancestors.size() - 1), needed);
    ofParent.isParent = true;
    ofParent.next = Optional.empty();
    if (ofParent.restorable.isPresent()) needed.add(parent);
    else restart(track, "the log of its parent is not archived up to the split");
    return tracks.get(group);
  }

  static Point sealOf(Ancestor ancestor) {
    return new Point(ancestor.seal().term(), ancestor.seal().index());
  }
}
