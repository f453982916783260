package folkmoot.node.archive;

import folkmoot.node.catalog.CatalogCodec;
import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.archive.ArchivedPartition;
import folkmoot.protocol.catalog.Catalog;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.engine.raft.RaftStrategy;
import folkmoot.protocol.membership.DiskAssignments;
import folkmoot.protocol.raft.LogPosition;
import folkmoot.protocol.raft.LogTerms;
import folkmoot.protocol.raft.TermStart;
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
 * @param partitions by their groups; also those of other keyspaces, for the next archiver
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
