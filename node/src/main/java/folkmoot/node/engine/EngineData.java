package folkmoot.node.engine;

import folkmoot.node.health.DiskCalls;
import folkmoot.node.journal.DurableFiles;
import folkmoot.node.journal.PrivateFolders;
import folkmoot.node.store.RowStore;
import folkmoot.node.store.StoreFailedException;
import folkmoot.node.store.rocks.RocksRowStore;
import folkmoot.node.store.rocks.TableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Holds the database of one engine on the disk of a node. It is opened when it is first needed. */
public final class EngineData implements AutoCloseable {
  private final String engine;
  private final Path folder;
  private final DiskCalls calls;

  /** Says that there were data: without them the node must not go on under its name. */
  private final Path mark;

  private Optional<RocksRowStore> open = Optional.empty();
  private volatile Optional<String> damage = Optional.empty();

  /**
   * @param parent gets the files of {@link #fileNames}
   */
  public EngineData(Path parent, String engine, DiskCalls calls) {
    this.calls = calls;
    this.engine = engine;
    this.folder = parent.resolve(engine);
    this.mark = parent.resolve(markOf(engine));
  }

  private static String markOf(String engine) {
    return engine + ".begun";
  }

  /** Returns all names in the parent folder that the data of an engine use. */
  public static List<String> fileNames(String engine) {
    return List.of(engine, markOf(engine));
  }

  /** Tells whether the engine has ever opened them. */
  public boolean exist() {
    return Files.exists(mark);
  }

  /**
   * Opens the data, or begins them.
   *
   * @throws LostDataException if there were some and they are gone
   * @throws StoreFailedException if they are damaged
   */
  public synchronized RowStore open() {
    if (open.isEmpty()) open = Optional.of(read());
    return open.get();
  }

  /** Returns the latest damage that a call has met. */
  public Optional<String> damage() {
    return damage;
  }

  /** Returns no files while the data are not open. */
  public synchronized TableFiles tables() {
    return open.map(RocksRowStore::tables).orElse(List::of);
  }

  private RocksRowStore read() {
    if (exist() && !Files.exists(folder))
      throw new LostDataException(
          "the data of " + engine + " keyspaces in " + folder + " are gone");
    try {
      if (!exist()) begin();
    } catch (IOException failed) {
      throw new UncheckedIOException("cannot create " + folder, failed);
    }
    RocksRowStore rows = new RocksRowStore(folder, found -> damage = Optional.of(found));
    rows.watch(calls);
    return rows;
  }

  /** The folder is durable before the mark, since a mark without it means that data are lost. */
  private void begin() throws IOException {
    Path parent = folder.getParent();
    DurableFiles.createFolder(parent);
    PrivateFolders.create(folder);
    DurableFiles.syncFolder(parent);
    Files.createFile(mark);
    DurableFiles.syncFolder(parent);
  }

  @Override
  public synchronized void close() {
    open.ifPresent(RowStore::close);
  }
}
