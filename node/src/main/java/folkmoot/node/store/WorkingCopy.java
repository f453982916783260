package folkmoot.node.store;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Copies a closed RocksDB so that opening the copy leaves the original as it is. */
final class WorkingCopy {
  private WorkingCopy() {}

  /** Returns a new folder in {@code scratch}. Table files and blob files are only linked. */
  static Path of(Path database, Path scratch) throws IOException {
    Path copy = Files.createTempDirectory(scratch, "rocksdb-");
    try (Stream<Path> files = Files.list(database)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String name = file.getFileName().toString();
        if (name.matches(".*\\.(sst|blob)")) link(file, copy.resolve(name));
        else if (name.matches("MANIFEST-\\d+|\\d+\\.log")) Files.copy(file, copy.resolve(name));
      }
    }
    nameManifest(database, copy);
    return copy;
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
      else if (Files.exists(current)) Files.copy(current, copy.resolve(RocksLogFiles.CURRENT));
    }
  }
}
