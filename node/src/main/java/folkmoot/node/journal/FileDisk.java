package folkmoot.node.journal;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A folder of the machine, for one process at a time. */
public final class FileDisk implements Disk, Closeable {
  private final Path folder;
  private final DiskSpace space;
  private final FolderLock lock;

  private FileDisk(Path folder, FolderLock lock) {
    this.folder = folder;
    this.space = new DiskSpace(folder);
    this.lock = lock;
  }

  /** Thrown if another process, or another part of this one, has the folder open. */
  public static final class FolderInUse extends IOException {
    private static final long serialVersionUID = 1;

    FolderInUse(Path folder) {
      super(folder + " is in use by another node: one process at a time may open it");
    }
  }

  /**
   * Opens a folder, making it durably if there is none. It is held until {@link #close()} or the
   * end of the process.
   *
   * @throws FolderInUse if somebody else holds it
   */
  public static FileDisk open(Path folder) throws IOException {
    Path absolute = folder.toAbsolutePath();
    DurableFiles.createFolder(absolute);
    FolderLock lock = FolderLock.take(absolute).orElseThrow(() -> new FolderInUse(absolute));
    return new FileDisk(absolute, lock);
  }

  @Override
  public long usableBytes() throws IOException {
    return space.usableBytes();
  }

  @Override
  public List<String> list() throws IOException {
    try (Stream<Path> paths = Files.list(folder)) {
      return paths
          .filter(Files::isRegularFile)
          .map(path -> path.getFileName().toString())
          .filter(name -> !name.equals(FolderLock.NAME))
          .sorted()
          .toList();
    }
  }

  @Override
  public DiskFile open(String name) throws IOException {
    try {
      return new ChannelFile(
          FileChannel.open(
              folder.resolve(name),
              StandardOpenOption.CREATE,
              StandardOpenOption.READ,
              StandardOpenOption.WRITE),
          space);
    } catch (IOException failure) {
      throw space.explain(failure);
    }
  }

  @Override
  public void rename(String from, String to) throws IOException {
    try {
      Files.move(
          folder.resolve(from),
          folder.resolve(to),
          StandardCopyOption.ATOMIC_MOVE,
          StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException failure) {
      throw space.explain(failure);
    }
  }

  @Override
  public void delete(String name) throws IOException {
    Files.delete(folder.resolve(name));
  }

  @Override
  public void syncFolder() throws IOException {
    DurableFiles.syncFolder(folder);
  }

  /** Returns the folder in which each copy of a journal has a numbered folder. */
  static Path copiesOf(Path journal) {
    return journal.resolveSibling(journal.getFileName() + ".damaged");
  }

  @Override
  public void keepCopy(List<String> toBeChanged) throws IOException {
    int number = 1;
    while (Files.exists(copiesOf(folder).resolve(Integer.toString(number)))) number++;
    Path copy = copiesOf(folder).resolve(Integer.toString(number));
    DurableFiles.createFolder(copy);
    for (String name : list()) {
      if (!Segment.isName(name)) continue;
      if (toBeChanged.contains(name) || !link(folder.resolve(name), copy.resolve(name)))
        DurableFiles.syncFile(Files.copy(folder.resolve(name), copy.resolve(name)));
    }
    DurableFiles.syncFolder(copy);
  }

  private static boolean link(Path file, Path link) {
    try {
      Files.createLink(link, file);
      return true;
    } catch (IOException | UnsupportedOperationException noLinks) {
      return false;
    }
  }

  @Override
  public void deleteCopies() throws IOException {
    if (!Files.exists(copiesOf(folder))) return;
    try (Stream<Path> paths = Files.walk(copiesOf(folder))) {
      for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) Files.delete(path);
    }
  }

  /** Lets another process open the folder. */
  @Override
  public void close() throws IOException {
    lock.close();
  }
}
