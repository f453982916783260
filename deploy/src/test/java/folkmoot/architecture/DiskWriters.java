package folkmoot.architecture;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import java.util.Arrays;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Lists all classes that write to a disk, by what they do about a full one. A new writer fails
 * {@link ArchitectureTest} until it has a guard and is named here.
 */
enum DiskWriters {
  /** The journal tells its owners the {@code FreeSpace}, and they refuse writes by it. */
  LOG("ChannelFile ForwardingDisk Segment SegmentWriter WatchedDisk"),
  /** It probes a quota only while the file system shows room, and removes its file at once. */
  QUOTA("QuotaDisk"),
  /** They apply what a log has admitted, and the state machine waits while the disk refuses. */
  STATE("FamilyWriter RocksStateStore SortedFiles"),
  /** {@code DiskBudget} admits a snapshot or a split, and each of its parts is checked again. */
  COPY("RocksStaging RocksChildStaging"),
  /** A load takes no page below the reserve. */
  LOAD("StagedFiles"),
  /** {@code DiskReserve} guards the rows of quorum keyspaces, CRDT keyspaces and plug-ins. */
  ROWS("SyncedRocks"),
  /** A compaction begins only if its output fits. */
  COMPACTION("Reclaimer"),
  /** These files are small or have a fixed size. The reserve is there for them. */
  RESERVE(
      "CatalogCopy CorruptionMarker DamagedStates HardStateBackup JoinFile NodeKeyFile"
          + " RocksFamilies RocksLogFiles SmallFile"),
  /** They write only into space that a segment of the log has had before. */
  IN_PLACE("JournalRepair Recovery SegmentTail"),
  /** They keep damaged files aside, as links where they can, before anything is changed. */
  ASIDE("FileDisk StateDirectory"),
  /** Logs, including the audit log, go to the standard streams. Their reader owns the file. */
  OUTPUT("Moot NodeStart StandardStreams"),
  /** They write temporary files, which a failure removes. It leaves an earlier file as it was. */
  TEMPORARY(
      "Backup BackupCommand DurableFiles HeldFormat Home ProcessIdentity ProgressFile"
          + " Repartitioned RestoreCommand SealedOutput SecretFiles StoredBackups WorkingCopy"),
  /** It leaves 1 GiB free, and a failure removes its temporary file. */
  ARCHIVE("FolderTarget"),
  /** It takes back a line that was written in part. */
  APPEND("TokenCommand"),
  /** They write reports or the distribution, and a failure ends the command. */
  OFFLINE("Archives Changed CheckRun Distribution LicenseFiles RocksLibrary UnsignedJar");

  private static final Pattern WRITES =
      Pattern.compile(
          "Files\\.(write|writeString|newOutputStream|newBufferedWriter|newByteChannel|copy)"
              + "|(FileOutputStream|FileWriter|SstFileWriter)\\.<init>"
              + "|(FileChannel|AsynchronousFileChannel|RandomAccessFile)\\.(write.*|transferFrom)"
              + "|Channels\\.new(OutputStream|Writer)"
              + "|DurableFiles\\.replace"
              + "|DiskFile\\.(write|allocate)"
              + "|RocksDB\\.(write|put|merge|flush|compact.*|ingestExternalFile)");

  /** It writes one byte to {@code /dev/full}, to learn the text of that error. */
  private static final String PROBE = "DiskSpace";

  private final String classes;

  DiskWriters(String classes) {
    this.classes = classes;
  }

  static List<String> listed() {
    return Arrays.stream(values())
        .flatMap(kind -> Arrays.stream(kind.classes.split(" ", -1)))
        .toList();
  }

  /** Returns the simple names of the outermost classes that write. */
  static SortedSet<String> foundIn(JavaClasses all) {
    SortedSet<String> writers = new TreeSet<>();
    for (JavaClass type : all)
      if (type.getAccessesFromSelf().stream().anyMatch(DiskWriters::writes))
        writers.add(type.getName().replaceAll(".*\\.|\\$.*", ""));
    writers.remove(PROBE);
    return writers;
  }

  private static boolean writes(JavaAccess<?> access) {
    return WRITES
        .matcher(access.getTargetOwner().getSimpleName() + "." + access.getName())
        .matches();
  }
}
