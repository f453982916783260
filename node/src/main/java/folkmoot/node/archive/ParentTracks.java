package folkmoot.node.archive;

import folkmoot.protocol.archive.ArchivedPartition;
import folkmoot.protocol.catalog.Ancestry;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.split.Ancestor;
import folkmoot.protocol.token.Point;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * This part of the archiver keeps a split from being a break. Until a child has an image, it builds
 * on its parent: a replay rebuilds the parent up to its seal, and divides it as the replicas did.
 * So the parent stays among the tracks, and in the points.
 */
final class ParentTracks {
  private final Archiver archiver;

  ParentTracks(Archiver archiver) {
    this.archiver = archiver;
  }

  /**
   * Gives each partition a track, and restarts those whose parents are broken.
   *
   * @return the ancestors on which the partitions build
   */
  Set<Ancestor> update(Keyspace keyspace) {
    Ancestry ancestry = new Ancestry(keyspace);
    Set<Ancestor> needed = new LinkedHashSet<>();
    for (Keyspace.Group group : keyspace.groups())
      update(group.id(), ancestry.of(group.id()), needed);
    return needed;
  }

  private Track update(String group, List<Ancestor> ancestors, Set<Ancestor> needed) {
    Ancestor parent = ancestors.isEmpty() ? null : ancestors.getLast();
    ArchivedPartition start =
        parent != null ? ArchivedPartition.after(sealOf(parent)) : ArchivedPartition.EMPTY;
    Track track = archiver.tracks.computeIfAbsent(group, id -> new Track(id, Optional.of(start)));
    if (parent == null || !track.buildsOnParent()) return track;
    Track ofParent = update(parent.group(), ancestors.subList(0, ancestors.size() - 1), needed);
    ofParent.isParent = true;
    ofParent.next = Optional.empty();
    if (ofParent.restorable.isPresent()) needed.add(parent);
    else archiver.restart(track, "the log of its parent is not archived up to the split");
    return archiver.tracks.get(group);
  }

  static Point sealOf(Ancestor ancestor) {
    return new Point(ancestor.seal().term(), ancestor.seal().index());
  }
}
