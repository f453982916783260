package folkmoot.node.archive;

import folkmoot.node.catalog.CatalogCodec;
import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.archive.ArchivedPartition;
import folkmoot.protocol.catalog.Ancestry;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.engine.raft.RaftStrategy;
import folkmoot.protocol.membership.DiskAssignments;
import folkmoot.protocol.raft.LogPosition;
import folkmoot.protocol.raft.LogTerms;
import folkmoot.protocol.raft.TermStart;
import folkmoot.protocol.split.Ancestor;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * Describes a restorable moment, and names all files that it needs.
 *
 * @param whole the keyspaces that can be restored from it
 * @param partitions by their groups; also those of other keyspaces, for the next archiver, and the
 *     parents on which the children of a split build
 * @param servicesIndex of the first read of {@code _services}
 * @param logFiles the term in the name of each log file that this or a later point may need
 * @param nextImage later points may use the images from this one on
 */
public record ArchivePoint(
    PointName name,
    Catalog catalog,
    List<String> whole,
    SortedMap<String, ArchivedPartition> partitions,
    long servicesIndex,
    LogTerms logFiles,
    LogPosition nextImage) {
  /** Tells whether the log archive covers a keyspace. */
  public static boolean covers(Keyspace keyspace) {
    return Arrays.stream(RaftStrategy.values())
        .anyMatch(raft -> raft.strategy().equals(keyspace.settings().strategy()));
  }

  /** Returns the Raft keyspaces that cannot be restored from this point. */
  List<String> lacking() {
    return catalog.keyspaces().values().stream()
        .filter(ArchivePoint::covers)
        .map(Keyspace::name)
        .filter(keyspace -> !whole.contains(keyspace))
        .toList();
  }

  /**
   * Tells whether a keyspace waits for its first image, as after a restore. The last complete point
   * then has nothing of it, so going back to that point would only lose the writes of the others.
   */
  boolean isNotArchivedYet(String name, ArchivePoint lastComplete) {
    Keyspace keyspace = catalog.keyspaces().get(name);
    if (keyspace.groups().stream().allMatch(group -> partitions.containsKey(group.id())))
      return false;
    Ancestry ancestry = new Ancestry(keyspace);
    return lastComplete.catalog.find(name).stream()
        .flatMap(earlier -> earlier.groups().stream().map(Keyspace.Group::id))
        .filter(group -> keyspace.group(group).isPresent() || ancestry.heirOf(group).isPresent())
        .noneMatch(group -> lastComplete.partitions.get(group).mayHaveData());
  }

  /** Tells whether it lacks only keyspaces that are not archived yet. */
  boolean hasAllArchived(Optional<ArchivePoint> lastComplete) {
    return lacking().stream()
        .allMatch(
            name -> lastComplete.filter(earlier -> isNotArchivedYet(name, earlier)).isPresent());
  }

  /** Returns the parent of a present partition, or of one of its ancestors. */
  String parentOf(String group) {
    Ancestry ancestry = new Ancestry(catalog.keyspaces().get(Keyspace.nameOf(group)));
    List<String> line =
        ancestry.of(ancestry.heirOf(group).orElse(group)).stream().map(Ancestor::group).toList();
    return line.get((line.contains(group) ? line.indexOf(group) : line.size()) - 1);
  }

  /** Tells whether a replay of this point may read a file of entries or of an image. */
  boolean mayNeed(String file) {
    LogPosition id = ArchiveFiles.idOf(file).orElseThrow();
    if (file.startsWith(ArchiveFiles.LOG)) return logFiles.has(id);
    return partitions.values().stream().anyMatch(partition -> partition.image().id().equals(id));
  }

  LogPosition logFile(long number) {
    return new LogPosition(logFiles.termAt(number), number);
  }

  /**
   * Returns the number of the first log file of a partition; it is past the last if that needs
   * none.
   */
  long firstFileOf(ArchivedPartition partition) {
    return partition.hasEntries()
        ? Math.max(partition.firstFile(), logFiles.base().index() + 1)
        : logFiles.lastIndex() + 1;
  }

  /** Of the catalog, it stores only the keyspaces, and so not the key of session tokens. */
  byte[] encode() throws IOException {
    Catalog keyspaces =
        new Catalog(
            catalog.created(),
            Optional.empty(),
            DiskAssignments.NONE,
            catalog.level(),
            new TreeMap<>(),
            catalog.keyspaces(),
            Optional.empty(),
            Catalog.EMPTY.formerNames());
    ByteWriter into = new ByteWriter().block(CatalogCodec.encode(keyspaces));
    into.list(whole, into::text).number(partitions.size());
    partitions.forEach((group, partition) -> partition.write(into.text(group)));
    into.number(logFiles.base().term()).number(logFiles.base().index());
    into.list(logFiles.starts(), start -> into.number(start.term()).number(start.index()));
    into.number(logFiles.lastIndex()).number(servicesIndex).number(nextImage.index());
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream compressed = new GZIPOutputStream(bytes)) {
      compressed.write(into.toBytes());
    }
    return bytes.toByteArray();
  }

  static ArchivePoint decode(PointName name, byte[] bytes) throws IOException {
    try (InputStream plain = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
      return ByteReader.readAll(plain.readAllBytes(), from -> read(name, from));
    }
  }

  private static ArchivePoint read(PointName name, ByteReader from) {
    Catalog catalog = CatalogCodec.decode(from.block());
    List<String> whole = from.list(from::text);
    SortedMap<String, ArchivedPartition> partitions = new TreeMap<>();
    for (int left = from.smallNumber(); left > 0; left--)
      partitions.put(from.text(), ArchivedPartition.read(from));
    LogTerms logFiles =
        new LogTerms(
            new LogPosition(from.number(), from.number()),
            from.list(() -> new TermStart(from.number(), from.number())),
            from.number());
    long servicesIndex = from.number();
    LogPosition nextImage = new LogPosition(name.id().term(), from.number());
    return new ArchivePoint(name, catalog, whole, partitions, servicesIndex, logFiles, nextImage);
  }
}
