package folkmoot.node.journal;

import folkmoot.protocol.Internal;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * Keeps other users out of folders with data, whatever the umask is. On a file system without the
 * permissions of Unix, a folder has those of its parent.
 */
@Internal
public final class PrivateFolders {
  private static final Set<PosixFilePermission> OWNER_ONLY =
      PosixFilePermissions.fromString("rwx------");

  private static final int GROUP_AND_OTHERS = 0077;

  /** It marks a folder that all users share, such as {@code /tmp}. */
  private static final int STICKY_BIT = 01000;

  private PrivateFolders() {}

  /** Creates a folder and those above it that are missing, with the mode 0700. */
  public static void create(Path folder) throws IOException {
    if (hasModes(folder))
      Files.createDirectories(folder, PosixFilePermissions.asFileAttribute(OWNER_ONLY));
    else Files.createDirectories(folder);
  }

  /** Takes all rights from other users, unless the folder is shared or belongs to one of them. */
  public static void close(Path folder) throws IOException {
    if (!hasModes(folder) || !Files.isDirectory(folder)) return;
    int mode = (int) Files.getAttribute(folder, "unix:mode");
    if ((mode & GROUP_AND_OTHERS) == 0 || (mode & STICKY_BIT) != 0) return;
    try {
      Files.setAttribute(folder, "unix:mode", mode & ~GROUP_AND_OTHERS);
    } catch (FileSystemException _) {
      // The root of a volume often belongs to another user. The folders in it are closed.
    }
  }

  private static boolean hasModes(Path folder) {
    return folder.getFileSystem().supportedFileAttributeViews().contains("unix");
  }
}
