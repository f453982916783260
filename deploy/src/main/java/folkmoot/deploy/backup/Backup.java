package folkmoot.deploy.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Terminal;
import folkmoot.gateway.json.BackupLine;
import folkmoot.gateway.json.ByteSearch;
import folkmoot.protocol.backup.ExportKind;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.catalog.KeyspaceContent;
import folkmoot.protocol.lock.LockRule;
import folkmoot.protocol.stream.StreamKeys;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Writes the keyspaces of a running cluster to a file, one partition after the other. The
 * partitions of a Raft keyspace are read from a cut.
 */
public final class Backup {
  private static final int ATTEMPTS = 3;

  /** The records that may need a newer format of the file begin with these bytes. */
  private static final List<byte[]> NEWER_RECORDS =
      Stream.of(StreamKeys.SKIPPED, LockRule.GENERATION)
          .map(key -> ("{\"key\":\"" + key).getBytes(UTF_8))
          .toList();

  /**
   * Says what a backup is to be like.
   *
   * @param keyspaces their names; none stands for all
   * @param without the keyspaces that the user leaves out
   * @param cuts each keyspace with several logs must be read from a cut
   */
  public record Options(
      List<String> keyspaces, List<String> without, boolean compresses, boolean cuts) {
    /** A misspelled name would put a keyspace into the file that the user wants left out. */
    void requireWithoutAmong(Set<String> known) {
      for (String name : without)
        if (!known.contains(name))
          throw Failure.usage(
              "--without " + name + ": there is no such keyspace, so correct or remove the name");
    }
  }

  private final Gaps gaps = new Gaps();
  private final ClusterAccess cluster;
  private final BackupWriter writer;
  private final Terminal terminal;

  /**
   * Holds a partition until it is whole: a zip file cannot take back an entry whose export is lost.
   * A backup does without it until that has happened.
   */
  private final Optional<FileChannel> spool;

  /** The file has a part of the partition that is being read. */
  private boolean hasPart;

  /** A partition must be read again, but the file has a part of it. */
  private static final class NeedsSpool extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  private Backup(
      ClusterAccess cluster, BackupWriter writer, Optional<FileChannel> spool, Terminal terminal) {
    this.cluster = cluster;
    this.writer = writer;
    this.spool = spool;
    this.terminal = terminal;
  }

  /**
   * Makes a backup, and reads it back. It begins the file again if a cut or a partition is lost.
   */
  public static Manifest write(ClusterAccess cluster, Options options, Path file, Terminal terminal)
      throws IOException {
    boolean spools = false;
    for (int lostCuts = 0; ; ) {
      try (FileChannel spool = spools ? spoolBeside(file) : null) {
        Manifest manifest = writeOnce(cluster, options, file, Optional.ofNullable(spool), terminal);
        readBack(file, terminal);
        return manifest;
      } catch (NeedsSpool lost) {
        spools = true;
      } catch (OpenCut.Lost lost) {
        if (++lostCuts == ATTEMPTS)
          throw Failure.unavailable(
              ATTEMPTS + " attempts have failed: " + Terminal.plain(lost.getMessage()));
      }
    }
  }

  private static FileChannel spoolBeside(Path file) throws IOException {
    return FileChannel.open(
        Files.createTempFile(file.toAbsolutePath().getParent(), "moot-", ".part"),
        StandardOpenOption.READ,
        StandardOpenOption.WRITE,
        StandardOpenOption.DELETE_ON_CLOSE);
  }

  private static Manifest writeOnce(
      ClusterAccess cluster,
      Options options,
      Path file,
      Optional<FileChannel> spool,
      Terminal terminal)
      throws IOException {
    try (BackupWriter writer = new BackupWriter(file, options.compresses())) {
      Manifest manifest = new Backup(cluster, writer, spool, terminal).all(options);
      writer.finish(manifest);
      return manifest;
    } catch (UncheckedIOException failed) {
      throw failed.getCause();
    }
  }

  static Manifest readBack(Path file, Terminal terminal) throws IOException {
    terminal.progress("checking the file", "");
    try (BackupFile written = BackupFile.open(file, "the new file")) {
      return written.manifest();
    }
  }

  private Manifest all(Options options) throws IOException {
    List<String> chosen = options.keyspaces();
    String began = Instant.ofEpochMilli(System.currentTimeMillis()).toString();
    Map<String, JsonNode> known = chosen.size() == 1 ? Map.of() : cluster.keyspaces();
    options.requireWithoutAmong(known.keySet());
    SortedSet<String> names =
        new TreeSet<>(
            Comparator.comparing((String name) -> rank(name, known)).thenComparing(name -> name));
    names.addAll(chosen);
    if (chosen.isEmpty()) {
      names.add(Keyspace.SERVICES);
      names.addAll(known.keySet());
    }
    List<Manifest.Entry> keyspaces = new ArrayList<>();
    List<String> leftOut = new ArrayList<>();
    for (String name : names) {
      if (options.without().contains(name)) {
        leftOut.add(name);
        continue;
      }
      Optional<Manifest.Entry> entry =
          options.cuts() && hasSeveralPartitions(name)
              ? fromCut(name)
              : keyspace(name, Optional.empty());
      if (entry.isEmpty() && !chosen.isEmpty())
        throw Failure.usage("--keyspace " + name + ": its strategy has no export");
      entry.ifPresentOrElse(keyspaces::add, () -> leftOut.add(name));
    }
    return gaps.manifest(began, keyspaces, leftOut, pinsOf(keyspaces), options);
  }

  private List<Manifest.Pin> pinsOf(List<Manifest.Entry> keyspaces) {
    List<Manifest.Pin> pins = new ArrayList<>();
    for (Manifest.Entry keyspace : keyspaces)
      if (keyspace.content() == KeyspaceContent.ENTITIES)
        pins.addAll(new VersionPins(cluster, keyspace.name()).read());
    return pins;
  }

  /**
   * The services come first, so the keyspaces have every step that the record of a saga names.
   * Streams come last, so they have every event that the offset of a projection names.
   */
  private static int rank(String name, Map<String, JsonNode> known) {
    if (name.equals(Keyspace.SERVICES)) return 0;
    String content =
        known.containsKey(name) ? known.get(name).path(KeyspaceContent.OPTION).asText() : "";
    return KeyspaceContent.of(content) == KeyspaceContent.STREAMS ? 2 : 1;
  }

  private boolean hasSeveralPartitions(String name) {
    return cluster.get(name, ClusterAccess.path(name)).json().path("groups").size() > 1;
  }

  private Optional<Manifest.Entry> fromCut(String name) throws IOException {
    HttpAnswer answer;
    try {
      answer = cluster.post(name, OpenCut.path(name));
    } catch (Failure noCut) {
      // Damage or a full disk may prevent a cut for long. Then a backup is needed most.
      terminal.complain(Terminal.plain("there is no cut of " + noCut.getMessage()));
      return keyspace(name, Optional.empty());
    }
    if (ClusterAccess.isError(answer, "not_offered")) return keyspace(name, Optional.empty());
    String id = ClusterAccess.requireOk(name, answer).json().path("cut").asText();
    try (OpenCut cut = new OpenCut(cluster, name, id)) {
      return keyspace(name, Optional.of(cut));
    }
  }

  private Optional<Manifest.Entry> keyspace(String name, Optional<OpenCut> cut) throws IOException {
    List<Manifest.Part> parts = new ArrayList<>();
    boolean isAllOfCut = true;
    int partitions = 0;
    while (true) {
      hasPart = false;
      Optional<Manifest.Entry> read = readBestCopy(name, parts.size(), cut);
      if (read.isEmpty()) return read;
      Manifest.Entry entry = read.get();
      if (spool.isPresent())
        writer.add(name, parts.size(), Channels.newInputStream(spool.get().position(0)));
      else if (!hasPart) writer.begin(name, parts.size());
      parts.addAll(entry.partitions());
      isAllOfCut &= entry.consistent();
      if (parts.size() == 1) partitions = entry.settings().path("partitions").asInt();
      if (entry.settings().path("partitions").asInt() != partitions)
        throw new OpenCut.Lost("the partitions of " + name + " have changed");
      if (!keyspaceId(parts.get(0)).equals(keyspaceId(parts.getLast())))
        throw Failure.unavailable(name + " was dropped and created again during the backup");
      if (parts.size() < partitions) continue;
      boolean isConsistent =
          entry.kind() == ExportKind.SNAPSHOT
              && (isAllOfCut || parts.size() == 1)
              && !gaps.has(name);
      List<Integer> former = entry.formerPartitions();
      if (former.isEmpty())
        parts.replaceAll(
            it -> new Manifest.Part(it.group(), it.index(), it.records(), it.absent()));
      return Optional.of(
          new Manifest.Entry(name, entry.kind(), entry.settings(), parts, isConsistent, former));
    }
  }

  private static String keyspaceId(Manifest.Part part) {
    return part.group().replaceFirst("\\.\\d+$", "");
  }

  /** Asks each node for an intact copy, and then takes what is intact of the latest one. */
  private Optional<Manifest.Entry> readBestCopy(String name, int partition, Optional<OpenCut> cut) {
    cluster.turnTo(name, partition);
    for (int tried = 0; tried < cluster.size(); tried++) {
      try {
        return ClusterAccess.repeating(() -> read(name, partition, false, cut));
      } catch (Export.Damaged damaged) {
        cluster.turnToNext();
      } catch (Failure noLeader) {
        // The damage may have cost the group its majority.
        if (tried == 0) throw noLeader;
        break;
      }
    }
    return ClusterAccess.repeating(() -> read(name, partition, true, Optional.empty()));
  }

  /** Writes each page while it fetches the next one. */
  private Optional<Manifest.Entry> read(
      String name, int partition, boolean skipsDamage, Optional<OpenCut> cut) {
    if (hasPart) throw new NeedsSpool();
    try (SideThread writing = new SideThread()) {
      OutputStream out =
          spool.isPresent() ? Channels.newOutputStream(spool.get().truncate(0)) : null;
      Export export = Export.forBackup(cluster, name, partition, skipsDamage, cut);
      if (export.isRefused("not_offered")) return Optional.empty();
      if (name.equals(Keyspace.SERVICES) && export.isRefused("keyspace_not_found"))
        return Optional.of(unusedServices());
      long records = 0;
      while (export.hasPage()) {
        byte[] lines = export.nextPage();
        if (out == null) out = writer.begin(name, partition);
        hasPart = spool.isEmpty();
        OutputStream target = out;
        writing.start(() -> target.write(lines));
        for (String gap : export.gaps()) gaps.add(name, partition, gap);
        boolean hasPositions = export.entry(0).hasPositions();
        for (int at = 0; at < lines.length; records++) {
          int end = ByteSearch.lineFeed(lines, at, lines.length);
          if (hasPositions && mayBeNewer(lines, at, end))
            gaps.noteFormatOf(BackupLine.read(Arrays.copyOfRange(lines, at, end)));
          at = end + 1;
        }
        terminal.progress(
            "reading " + name, "partition " + partition + ": " + records + " records");
      }
      writing.await();
      return Optional.of(export.entry(records));
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private static boolean mayBeNewer(byte[] lines, int from, int to) {
    for (byte[] start : NEWER_RECORDS)
      if (Arrays.equals(lines, from, Math.min(from + start.length, to), start, 0, start.length))
        return true;
    return false;
  }

  /** Locks may be taken after the backup, so its restore must raise the tokens all the same. */
  static Manifest.Entry unusedServices() {
    ObjectNode settings =
        JsonNodeFactory.instance.objectNode().put("strategy", "raft").put("partitions", 1);
    return new Manifest.Entry(
        Keyspace.SERVICES,
        ExportKind.SNAPSHOT,
        settings,
        List.of(new Manifest.Part("", 0, 0, List.of())));
  }
}
