package folkmoot.deploy.backup;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.Terminal;
import folkmoot.protocol.backup.BackupRecord;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Reads a backup whose checksum and records are all checked. */
public final class BackupFile implements Closeable {
  private static final int LARGEST_MANIFEST = 8 << 20;
  private static final ObjectMapper JSON =
      new ObjectMapper()
          .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
          .setDefaultSetterInfo(JsonSetter.Value.forContentNulls(Nulls.FAIL));

  private final String checksum;
  private final ZipFile zip;
  private final Manifest manifest;

  private BackupFile(Path path, String name, String checksum) throws IOException {
    this.checksum = checksum;
    this.zip = new ZipFile(path.toFile());
    try {
      this.manifest = readManifest(name);
      for (Manifest.Entry keyspace : manifest.keyspaces())
        for (int partition = 0; partition < keyspace.partitions().size(); partition++)
          check(keyspace, partition);
    } catch (IOException | RuntimeException failed) {
      zip.close();
      throw failed;
    }
  }

  /**
   * Opens a backup after reading all of it.
   *
   * @param name of the file, for errors
   * @throws Failure if it cannot be restored
   */
  public static BackupFile open(Path path, String name) throws IOException {
    try (SideThread hashing = new SideThread()) {
      hashing.start(() -> requireChecksum(path, name));
      BackupFile file = null;
      try {
        file = read(path, name);
        hashing.await();
        return file;
      } catch (Throwable failed) {
        if (file != null) file.close();
        // A wrong checksum explains all other faults, so it comes first.
        hashing.await();
        throw failed;
      }
    }
  }

  private static void requireChecksum(Path path, String name) throws IOException {
    if (!Checksum.isRight(path))
      throw Failure.usage(
          name
              + " is damaged, cut short or no backup: its checksum is wrong, and "
              + Terminal.plain(Checksum.placeOfDamage(path)));
  }

  private static BackupFile read(Path path, String name) {
    try {
      return new BackupFile(path, name, Checksum.stored(path));
    } catch (IOException | UncheckedIOException | IllegalArgumentException malformed) {
      throw Failure.usage(
          name + " is no valid backup: " + Terminal.plain(String.valueOf(malformed.getMessage())));
    }
  }

  private Manifest readManifest(String name) throws IOException {
    JsonNode json = JSON.readTree(stream(Manifest.FILE).readNBytes(LARGEST_MANIFEST));
    int format = json.path("format").asInt();
    if (format < Manifest.FORMAT || format > Manifest.FORMAT_WITH_OFFSET)
      throw Failure.usage(
          name
              + " has format "
              + format
              + ", and this release reads formats up to "
              + Manifest.FORMAT_WITH_OFFSET
              + ": use the release that made it, or a later one");
    for (String list : List.of("gaps", "pins"))
      if (!json.has(list)) ((ObjectNode) json).putArray(list);
    for (JsonNode each : json.path("keyspaces"))
      if (each instanceof ObjectNode entry && !entry.has("formerPartitions"))
        entry.putArray("formerPartitions");
    return JSON.treeToValue(json, Manifest.class);
  }

  private void check(Manifest.Entry keyspace, int partition) {
    String file = Manifest.fileOf(keyspace.name(), partition);
    Comparator<BackupRecord> order = Records.order(keyspace.kind());
    Records records = records(keyspace, partition);
    long count = 0;
    BackupRecord last = null;
    try {
      for (BackupRecord record = records.next(); record != null; record = records.next()) {
        if (last != null && order.compare(last, record) > 0)
          throw new IllegalArgumentException("the keys are not in order");
        last = record;
        count++;
      }
    } catch (IllegalArgumentException malformed) {
      throw new IllegalArgumentException(
          "line " + (count + 1) + " of " + file + ": " + malformed.getMessage(), malformed);
    }
    long listed = keyspace.partitions().get(partition).records();
    if (count != listed)
      throw new IllegalArgumentException(file + " has " + count + " records instead of " + listed);
  }

  public Manifest manifest() {
    return manifest;
  }

  public String checksum() {
    return checksum;
  }

  Records records(Manifest.Entry keyspace, int partition) {
    return new StoredRecords(stream(Manifest.fileOf(keyspace.name(), partition)));
  }

  private InputStream stream(String file) {
    ZipEntry entry = zip.getEntry(file);
    if (entry == null) throw new IllegalArgumentException(file + " is missing");
    try {
      return new CheckedEntry(zip.getInputStream(entry), entry);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  @Override
  public void close() throws IOException {
    zip.close();
  }

  /** A restore reads the file again after its check, and {@link ZipFile} compares no checksums. */
  private static final class CheckedEntry extends CheckedInputStream {
    private final ZipEntry entry;

    CheckedEntry(InputStream in, ZipEntry entry) {
      super(in, new CRC32());
      this.entry = entry;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
      int count = super.read(into, offset, length);
      if (count < 0 && getChecksum().getValue() != entry.getCrc())
        throw Failure.of(
            ExitCode.VIOLATION,
            Terminal.plain(entry.getName())
                + " of the backup has changed since its check: drop that keyspace, and restore it"
                + " from an intact file");
      return count;
    }
  }
}
