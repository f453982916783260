package folkmoot.node;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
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
    Path unfinished = dataDir.resolve(NAME + ".tmp");
    Files.write(unfinished, addresses, CREATE, TRUNCATE_EXISTING, WRITE, SYNC);
    Files.move(unfinished, dataDir.resolve(NAME), StandardCopyOption.ATOMIC_MOVE);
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
