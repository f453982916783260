package folkmoot.node.journal;

import folkmoot.node.health.Quota;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/**
 * The space on the file system of a folder, and which failures are for want of it. Java has no
 * error code for that, only the text of the operating system in the language of the process: so the
 * text is read from a device on which every write finds no space.
 */
final class DiskSpace {
  private static final Path FULL_DEVICE = Path.of("/dev/full");

  /** With less than this a write may have failed for want of space, whatever the text says. */
  private static final long FULL_BELOW = 1 << 20;

  private static final Optional<String> TEXT = textOfFullDevice();

  private final Path folder;
  private final Optional<String> text;

  DiskSpace(Path folder) {
    this(folder, TEXT);
  }

  /**
   * @param text what the operating system says when there is no space, if that is known
   */
  DiskSpace(Path folder, Optional<String> text) {
    this.folder = folder;
    this.text = text;
  }

  private static Optional<String> textOfFullDevice() {
    try (FileChannel device = FileChannel.open(FULL_DEVICE, StandardOpenOption.WRITE)) {
      device.write(ByteBuffer.allocate(1));
      return Optional.empty();
    } catch (FileSystemException notThere) {
      return Optional.empty();
    } catch (IOException full) {
      return Optional.ofNullable(full.getMessage());
    }
  }

  /**
   * Bytes that this process may still write. Unlike {@link java.nio.file.FileStore} this needs no
   * mount table, which a chroot may lack, and no file descriptor.
   */
  long usableBytes() throws IOException {
    long usable = folder.toFile().getUsableSpace();
    if (usable == 0 && !Files.isDirectory(folder)) throw new NoSuchFileException(folder.toString());
    return usable;
  }

  /**
   * The failure of a write: as {@link DiskFullException} if it is for want of space, else as it is.
   */
  IOException explain(IOException failure) throws IOException {
    String message = String.valueOf(failure.getMessage());
    boolean isShort =
        text.filter(message::contains).isPresent()
            || Quota.isExceededIn(message)
            || usableBytes() < FULL_BELOW;
    return isShort ? new DiskFullException(failure) : failure;
  }
}
