package folkmoot.node.store.rocks;

import folkmoot.node.journal.DurableFiles;
import folkmoot.node.journal.PrivateFolders;
import folkmoot.node.store.StoreFailedException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Knows where the state of a node is on its disk, and puts damaged states aside. As long as a
 * folder is aside, states are being rebuilt; that is the only mark of it, and goes when all are
 * whole again.
 */
public final class StateDirectory {
  private static final String ASIDE = ".damaged";

  /** Lists the storage names of the states that the next opening drops. */
  private static final String TO_REBUILD = "to-rebuild";

  private final Path folder;
  private final Path aside;

  public StateDirectory(Path folder) {
    this.folder = folder.toAbsolutePath();
    this.aside = this.folder.resolveSibling(this.folder.getFileName() + ASIDE);
  }

  /** Where a damaged state is put, if there is one. */
  public Path aside() {
    return aside;
  }

  /** Returns the folders that have a database: this one first, then those that are aside. */
  public List<Path> all() {
    List<Path> all = new ArrayList<>(List.of(folder, aside));
    for (int number = 2; Files.exists(aside.resolve("state-" + number)); number++)
      all.add(aside.resolve("state-" + number));
    all.removeIf(each -> !Files.isDirectory(each));
    return all;
  }

  /** True if the state that is here may lack what was answered from the one that is aside. */
  boolean isRebuilding() {
    return Files.exists(aside);
  }

  /**
   * Opens the stores; those that are damaged, or gone, are put aside first.
   *
   * @param hadState true if this disk has had a state before: that there is none is damage as well
   * @param damage is told, in a sentence, of each state that is put aside and was not opened since
   * @throws StoreFailedException if they cannot be opened for another reason
   */
  public RocksStores open(
      boolean hadState, RocksSettings settings, RandomGenerator secrets, Consumer<String> damage)
      throws IOException {
    if (!Files.exists(folder) && isRebuilding()) {
      damage.accept("it was put aside");
    } else if (!Files.exists(folder) && hadState) {
      damage.accept("it is gone");
      putAside();
    }
    try {
      dropListed(settings, secrets, damage);
      return openTolerantly(settings, secrets);
    } catch (StoreFailedException failed) {
      if (!failed.isForDamage()) throw failed;
      damage.accept(failed.getMessage());
      putAside();
      return RocksStores.open(folder, settings, secrets);
    }
  }

  private RocksStores openTolerantly(RocksSettings settings, RandomGenerator secrets)
      throws IOException {
    try {
      return RocksStores.open(folder, settings, secrets);
    } catch (StoreFailedException failed) {
      if (!failed.isForDamage()) throw failed;
      DamagedStates.mark(folder);
      return RocksStores.open(folder, settings, secrets);
    }
  }

  /** Without the damaged states, the next opening need not be tolerant. */
  private void dropListed(RocksSettings settings, RandomGenerator secrets, Consumer<String> damage)
      throws IOException {
    Path list = folder.resolve(TO_REBUILD);
    if (!Files.exists(list)) return;
    List<String> storages = Files.readAllLines(list);
    try (RocksStores stores = RocksStores.open(folder, settings, secrets)) {
      stores.forget(storages::contains);
    }
    Files.delete(list);
    DamagedStates.unmark(folder);
    DurableFiles.syncFolder(folder);
    damage.accept("the copy of " + String.join(", ", storages) + " was put aside");
  }

  /**
   * Has the next opening tolerate damage, and drop these states. Until they are rebuilt, a copy of
   * the folder is aside, which shares its files. Nobody may have the folder open.
   */
  public void putAside(Set<String> storages) throws IOException {
    DamagedStates.mark(folder);
    if (storages.isEmpty()) return;
    Path copy = freePlaceAside();
    DurableFiles.createFolder(copy);
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.toList()) keep(file, copy.resolve(file.getFileName()));
    }
    DurableFiles.syncFolder(copy);
    DurableFiles.replace(folder.resolve(TO_REBUILD), storages);
  }

  /** Puts all states aside, durably. Nobody may have the folder open. */
  public void putAside() throws IOException {
    if (!Files.exists(folder)) PrivateFolders.create(aside);
    else Files.move(folder, freePlaceAside(), StandardCopyOption.ATOMIC_MOVE);
    DurableFiles.syncFolder(aside);
    syncParent();
  }

  /**
   * An earlier folder that is still aside may have the only copy of a state, and so may this one.
   */
  private Path freePlaceAside() {
    Path place = aside;
    for (int number = 2; Files.exists(place); number++) place = aside.resolve("state-" + number);
    return place;
  }

  /** RocksDB never changes a table file or a blob file, so a link to it will do. */
  private static void keep(Path file, Path copy) throws IOException {
    try {
      if (file.toString().endsWith(".sst") || file.toString().endsWith(".blob"))
        Files.createLink(copy, file);
      else DurableFiles.syncFile(Files.copy(file, copy));
    } catch (FileSystemException | UnsupportedOperationException noLinks) {
      DurableFiles.syncFile(Files.copy(file, copy));
    }
  }

  /** Returns where the latest state is kept that has differed from its copies. */
  public Path replaced() {
    return folder.resolveSibling(folder.getFileName() + ".replaced");
  }

  /** Like {@link #putAside}, but keeps the state until an operator removes it. */
  public void replace() throws IOException {
    remove(replaced());
    PrivateFolders.create(aside);
    syncParent();
    Files.move(folder, replaced(), StandardCopyOption.ATOMIC_MOVE);
    syncParent();
  }

  /** Nothing is lacking any more: what was put aside is of no use. */
  void rebuilt() throws IOException {
    remove(aside);
    syncParent();
  }

  private static void remove(Path folder) throws IOException {
    if (!Files.exists(folder)) return;
    List<Path> all;
    try (Stream<Path> paths = Files.walk(folder)) {
      all = paths.sorted(Comparator.reverseOrder()).toList();
    }
    for (Path path : all) Files.delete(path);
  }

  private void syncParent() throws IOException {
    DurableFiles.syncFolder(folder.getParent());
  }
}
