package folkmoot.node.archive;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import folkmoot.node.journal.DurableFiles;
import java.io.ByteArrayInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Stores an archive in a folder. It never creates that folder, whose absence may mean that a disk
 * is not mounted.
 */
record FolderTarget(Path root, long reserveBytes) implements ArchiveTarget {
  static final long RESERVE_BYTES = 1L << 30;

  /** Each cluster has such a folder for the files that are being written. */
  private static final String UNFINISHED = ".unfinished";

  private static final long ABANDONED_MILLIS = 3_600_000;

  private interface Child {
    void visit(Path path, BasicFileAttributes attributes) throws IOException;
  }

  @Override
  public void put(String name, byte[] content) throws IOException {
    store(resolve(name), new ByteArrayInputStream(content), content.length, done -> {});
  }

  @Override
  public void put(String name, Path content, LongConsumer progress) throws IOException {
    try (InputStream in = Files.newInputStream(content)) {
      store(resolve(name), in, Files.size(content), progress);
    }
  }

  private void store(Path file, InputStream content, long bytes, LongConsumer progress)
      throws IOException {
    Path top = root.resolve(root.relativize(file.getParent()).getName(0));
    try {
      Path part = Files.createTempFile(create(unlinked(top.resolve(UNFINISHED))), "", ".part");
      try {
        removeAbandoned(part);
        if (Files.getFileStore(part).getUsableSpace() - bytes < reserveBytes)
          throw new IOException(root + " is full: " + (reserveBytes >> 30) + " GiB must stay free");
        try (FileOutputStream out = new FileOutputStream(part.toFile())) {
          byte[] block = new byte[64 << 10];
          long done = 0;
          for (int read = content.read(block); read >= 0; read = content.read(block)) {
            out.write(block, 0, read);
            done += read;
            if (done % (1 << 20) == 0 || done == bytes) progress.accept(done);
          }
          out.getFD().sync();
        }
        create(file.getParent());
        DurableFiles.syncFolder(Files.move(part, file, StandardCopyOption.ATOMIC_MOVE).getParent());
      } finally {
        Files.deleteIfExists(part);
      }
    } catch (IOException failed) {
      throw explained(failed);
    }
  }

  /** The new file tells the time of the folder, which may be on another machine. */
  private void removeAbandoned(Path newFile) throws IOException {
    long before = Files.getLastModifiedTime(newFile).toMillis() - ABANDONED_MILLIS;
    children(
        newFile.getParent(),
        (path, its) -> {
          if (its.isRegularFile() && its.lastModifiedTime().toMillis() < before)
            Files.deleteIfExists(path);
        });
  }

  private Path create(Path folder) throws IOException {
    if (folder.equals(root) || Files.isDirectory(folder)) return folder;
    create(folder.getParent());
    try {
      Files.createDirectory(
          folder,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    } catch (FileAlreadyExistsException raced) {
      if (!Files.isDirectory(folder)) throw new IOException(folder + " is no folder", raced);
    }
    DurableFiles.syncFolder(folder.getParent());
    return folder;
  }

  @Override
  public InputStream open(String name) throws IOException {
    try {
      return Files.newInputStream(resolve(name));
    } catch (IOException failed) {
      throw explained(failed);
    }
  }

  @Override
  public void list(String prefix, Visitor visitor) throws IOException {
    walk(prefix.isEmpty() ? root : unlinked(resolve(prefix.replaceFirst("/$", ""))), visitor);
  }

  private void walk(Path folder, Visitor visitor) throws IOException {
    children(
        folder,
        (path, its) -> {
          String name = root.relativize(path).toString();
          if (!its.isDirectory())
            visitor.visit(new Listed(name, its.size(), its.lastModifiedTime().toMillis()));
          else if (!path.endsWith(UNFINISHED)) walk(path, visitor);
        });
  }

  @Override
  public void folders(Consumer<String> names) throws IOException {
    children(
        root,
        (path, its) -> {
          if (!its.isRegularFile()) names.accept(path.getFileName().toString());
        });
  }

  /** Passes over what is absent, since another process may delete files meanwhile. */
  private void children(Path folder, Child child) throws IOException {
    if (Files.notExists(folder) && Files.isDirectory(root)) return;
    try (DirectoryStream<Path> paths = Files.newDirectoryStream(folder)) {
      for (Path path : paths) {
        BasicFileAttributes attributes;
        try {
          attributes = Files.readAttributes(path, BasicFileAttributes.class, NOFOLLOW_LINKS);
        } catch (NoSuchFileException deleted) {
          continue;
        }
        child.visit(path, attributes);
      }
    } catch (DirectoryIteratorException failed) {
      throw explained(failed.getCause());
    } catch (IOException failed) {
      throw explained(failed);
    }
  }

  @Override
  public void delete(String name) throws IOException {
    try {
      Files.deleteIfExists(resolve(name));
    } catch (IOException failed) {
      throw explained(failed);
    }
  }

  private Path resolve(String name) throws IOException {
    Path file = root.resolve(ArchiveTargets.requirePlain(name));
    unlinked(file.getParent());
    return file;
  }

  private Path unlinked(Path folder) throws IOException {
    for (Path each = folder; !each.equals(root); each = each.getParent())
      if (Files.isSymbolicLink(each))
        throw new IOException(each + " is a link, and an archive may have only real folders");
    return folder;
  }

  private IOException explained(IOException failed) {
    if (failed instanceof AccessDeniedException denied)
      return new IOException(denied.getFile() + ": permission denied", failed);
    if (Files.isDirectory(root)) return failed;
    return new IOException("there is no folder " + root + ": create it, or mount it", failed);
  }
}
