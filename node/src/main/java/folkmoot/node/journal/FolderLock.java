package folkmoot.node.journal;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Holds a folder for one user at a time, in this process and among processes.
 *
 * <p>The operating system drops a lock as soon as the process that has it closes any descriptor of
 * the locked file. So a lock file that is held here is never opened a second time.
 */
final class FolderLock implements Closeable {
  static final String NAME = "lock";

  /** The lock files that this process holds, by their identity: a folder may have several paths. */
  private static final Set<Object> HELD = new HashSet<>();

  private final FileChannel channel;
  private final Object file;

  private FolderLock(FileChannel channel, Object file) {
    this.channel = channel;
    this.file = file;
  }

  /** Takes the lock; empty if somebody else has it. */
  static Optional<FolderLock> take(Path folder) throws IOException {
    return take(folder, /* isShared= */ false);
  }

  /** Keeps out those who {@link #take} the lock. It needs the file, but no right to write it. */
  static Optional<FolderLock> share(Path folder) throws IOException {
    return take(folder, /* isShared= */ true);
  }

  private static Optional<FolderLock> take(Path folder, boolean isShared) throws IOException {
    Path path = folder.resolve(NAME);
    synchronized (HELD) {
      if (Files.exists(path) && HELD.contains(identity(path))) return Optional.empty();
      FileChannel channel =
          isShared
              ? FileChannel.open(path)
              : FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      try {
        if (channel.tryLock(0, Long.MAX_VALUE, isShared) != null) {
          FolderLock lock = new FolderLock(channel, identity(path));
          HELD.add(lock.file);
          return Optional.of(lock);
        }
      } catch (OverlappingFileLockException byOtherCode) {
        // Of this process, and not by way of this class.
      } catch (IOException | RuntimeException failure) {
        channel.close();
        throw failure;
      }
      channel.close();
      return Optional.empty();
    }
  }

  /** Device and inode where there are such, else the path without links. */
  private static Object identity(Path path) throws IOException {
    Object key = Files.readAttributes(path, BasicFileAttributes.class).fileKey();
    return key == null ? path.toRealPath() : key;
  }

  @Override
  public void close() throws IOException {
    synchronized (HELD) {
      if (!channel.isOpen()) return;
      channel.close();
      HELD.remove(file);
    }
  }
}
