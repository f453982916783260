package folkmoot.deploy.certs;

import folkmoot.node.journal.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** Replaces a file in one step. No other user can read a private one at any moment. */
final class SecretFiles {
  private SecretFiles() {}

  static void writePrivate(Path file, String text) throws IOException {
    write(file, text, "rw-------");
  }

  static void writePublic(Path file, String text) throws IOException {
    write(file, text, "rw-r--r--");
  }

  private static void write(Path file, String text, String permissions) throws IOException {
    Path folder = file.toAbsolutePath().getParent();
    if (!Files.isDirectory(folder)) Files.createDirectories(folder);
    DurableFiles.replace(
        file,
        text,
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions)));
  }
}
