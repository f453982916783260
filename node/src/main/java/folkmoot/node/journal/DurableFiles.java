package folkmoot.node.journal;

import folkmoot.protocol.Internal;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Makes folders and closed files durable. No other class syncs a folder.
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

  /** Creates a folder and those above it that are missing, and syncs the parent of each new one. */
  public static void createFolder(Path folder) throws IOException {
    if (Files.isDirectory(folder)) return;
    Path parent = folder.toAbsolutePath().getParent();
    if (parent != null) createFolder(parent);
    // Another node may be making the same folder just now.
    Files.createDirectories(folder);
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

  /** Makes the content of a file durable, but not its name. */
  public static void syncFile(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file)) {
      channel.force(true);
    }
  }
}
