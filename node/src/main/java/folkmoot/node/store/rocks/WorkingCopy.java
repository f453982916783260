package folkmoot.node.store.rocks;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.rocksdb.LiveFileMetaData;

/** Copies a closed RocksDB so that opening the copy leaves the original as it is. */
final class WorkingCopy {
  private static final int DELETED_FILE = 6;

  private WorkingCopy() {}

  /** Returns a new folder in {@code scratch}. Table files and blob files are only linked. */
  static Path of(Path database, Path scratch) throws IOException {
    Path copy = Files.createTempDirectory(scratch, "rocksdb-");
    try (Stream<Path> files = Files.list(database)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String name = file.getFileName().toString();
        if (name.matches(".*\\.(sst|blob)")) link(file, copy.resolve(name));
        else if (name.matches("MANIFEST-\\d+|\\d+\\.log")) copyWritable(file, copy.resolve(name));
      }
    }
    nameManifest(database, copy);
    return copy;
  }

  /** The original may be read-only. */
  private static void copyWritable(Path file, Path copy) throws IOException {
    try (InputStream bytes = Files.newInputStream(file)) {
      Files.copy(bytes, copy);
    }
  }

  /**
   * Takes tables of the default family out of a closed copy. The API of RocksDB cannot do that for
   * level 0, so this writes the change of the manifest itself ({@code db/version_edit.cc}).
   */
  static void dropTables(Path copy, List<LiveFileMetaData> tables) throws IOException {
    for (LiveFileMetaData table : tables) {
      ByteArrayOutputStream edit = new ByteArrayOutputStream();
      edit.write(DELETED_FILE);
      edit.write(table.level());
      long number = Long.parseLong(table.fileName().replaceAll("\\D", ""));
      for (; number >= 0x80; number >>= 7) edit.write((int) (number & 0x7f) | 0x80);
      edit.write((int) number);
      RocksLogFiles.appendToManifest(copy, edit.toByteArray());
    }
  }

  private static void link(Path file, Path link) throws IOException {
    try {
      Files.createSymbolicLink(link, file.toAbsolutePath());
    } catch (FileSystemException | UnsupportedOperationException noLinks) {
      Files.copy(file, link);
    }
  }

  /** There are two manifests only while RocksDB changes from one to the other. */
  private static void nameManifest(Path database, Path copy) throws IOException {
    Path current = database.resolve(RocksLogFiles.CURRENT);
    try (Stream<Path> files = Files.list(copy)) {
      var manifests =
          files.map(file -> file.getFileName() + "\n").filter(n -> n.startsWith("M")).toList();
      if (manifests.size() == 1)
        Files.writeString(copy.resolve(RocksLogFiles.CURRENT), manifests.get(0));
      else if (Files.exists(current)) copyWritable(current, copy.resolve(RocksLogFiles.CURRENT));
    }
  }
}
