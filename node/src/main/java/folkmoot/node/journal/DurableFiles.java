package folkmoot.node.journal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import folkmoot.protocol.Internal;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.util.Collection;
import java.util.stream.Collectors;

/**
 * This class makes folders and closed files durable, and replaces small files in one step. No other
 * class syncs a folder. The {@code moot} command uses it, too, so it must need no library.
 *
 * <p>Java syncs a folder through a channel that it has opened on it. On Windows it cannot open one,
 * because it calls {@code CreateFile} without {@code FILE_FLAG_BACKUP_SEMANTICS} (see {@code
 * WindowsChannelFactory} in OpenJDK). So folders are not synced there.
 */
@Internal
public final class DurableFiles {
  /** Asks the operating system to sync a folder. */
  interface SystemCall {
    void sync(Path folder) throws IOException;
  }

  /** Tests replace it, since they cannot mount a file system that refuses. */
  static volatile SystemCall systemCall = DurableFiles::syncFile;

  private DurableFiles() {}

  /** Creates the missing folders of a path, for their owner only, and syncs the parent of each. */
  public static void createFolder(Path folder) throws IOException {
    if (Files.isDirectory(folder)) return;
    Path parent = folder.toAbsolutePath().getParent();
    if (parent != null) createFolder(parent);
    // Another node may be making the same folder just now.
    PrivateFolders.create(folder);
    if (parent != null) syncFolder(parent);
  }

  /**
   * Makes the names in a folder durable, except on Windows.
   *
   * @throws SyncRefusedException if the system refuses
   * @throws IOException of another class for an interrupt, a full disk, a missing folder or a lack
   *     of file descriptors
   */
  public static void syncFolder(Path folder) throws IOException {
    if (System.getProperty("os.name", "").startsWith("Windows")) return;
    try {
      systemCall.sync(folder);
    } catch (AccessDeniedException denied) {
      throw new SyncRefusedException(folder, "permission denied", denied);
    } catch (FileSystemException | ClosedChannelException notAsked) {
      // The folder was not opened, or the thread was interrupted.
      throw notAsked;
    } catch (IOException failed) {
      if (new DiskSpace(folder).explain(failed) instanceof DiskFullException) throw failed;
      throw new SyncRefusedException(folder, failed.getMessage(), failed);
    }
  }

  /** Replaces a file by one with this text in UTF-8, as the method for bytes does. */
  public static void replace(Path file, String text, FileAttribute<?>... permissions)
      throws IOException {
    replace(file, text.getBytes(UTF_8), permissions);
  }

  /** Replaces a file by one with these lines in UTF-8, as the method for bytes does. */
  public static void replace(Path file, Collection<String> lines) throws IOException {
    replace(file, lines.stream().map(line -> line + "\n").collect(Collectors.joining()));
  }

  /**
   * Creates or replaces a file, so that a reader or a crash finds the old content or the whole new
   * one. A power failure may bring the old one back until the caller has {@linkplain #syncFolder
   * synced the folder}.
   *
   * <p>The content is first written to the same name with {@code .tmp} at its end, so only one
   * writer may replace a file at a time.
   *
   * @param permissions the new file has them before its first byte is written
   */
  public static void replace(Path file, byte[] content, FileAttribute<?>... permissions)
      throws IOException {
    Path unfinished = file.resolveSibling(file.getFileName() + ".tmp");
    try {
      if (permissions.length > 0) {
        // What a crash has left may have wider permissions.
        Files.deleteIfExists(unfinished);
        Files.createFile(unfinished, permissions);
      }
      // Unlike a sync through a channel, this write does not fail if the thread is interrupted.
      Files.write(unfinished, content, CREATE, TRUNCATE_EXISTING, WRITE, SYNC);
      Files.move(unfinished, file, ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(unfinished);
    }
  }

  /** Makes the content of a file durable, but not its name. */
  public static void syncFile(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file)) {
      channel.force(true);
    }
  }
}
