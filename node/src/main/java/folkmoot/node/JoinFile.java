package folkmoot.node;

import folkmoot.node.journal.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The file {@code join} in the data folder: the remote addresses of the cluster to which a lone
 * founder has yielded, one in a line. With it the node founds no cluster, as if it had JOIN.
 */
final class JoinFile {
  private static final String NAME = "join";

  private JoinFile() {}

  /** The file is whole after a crash, and durable once the folder is synced. */
  static void write(Path dataDir, SortedSet<String> addresses) throws IOException {
    DurableFiles.replace(dataDir.resolve(NAME), addresses);
  }

  /** Returns no address if there is no such file. */
  static SortedSet<String> read(Path dataDir) {
    Path file = dataDir.resolve(NAME);
    try {
      return Files.exists(file) ? new TreeSet<>(Files.readAllLines(file)) : new TreeSet<>();
    } catch (IOException failed) {
      throw new UncheckedIOException(file + " cannot be read", failed);
    }
  }
}
