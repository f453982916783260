package folkmoot.node.plugin;

import folkmoot.node.engine.EngineData;
import folkmoot.node.engine.LostDataException;
import folkmoot.node.health.DiskCalls;
import folkmoot.node.journal.DurableFiles;
import folkmoot.node.store.RowStore;
import folkmoot.node.store.StoreFailedException;
import folkmoot.node.store.rocks.TableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Holds the data of all plug-ins in the data folder of a node. Each has a folder of its own. */
public final class PluginData implements AutoCloseable {
  /** The name in the data folder. */
  public static final String FOLDER = "plugins";

  private final Path dataDir;
  private final DiskCalls calls;
  private final SortedMap<String, EngineData> byEngine = new TreeMap<>();

  public PluginData(Path dataDir, DiskCalls calls) {
    this.calls = calls;
    this.dataDir = dataDir;
  }

  /** Returns a folder that a plug-in may create for its own files. Its parent exists durably. */
  public Path ownFiles(String engine) {
    try {
      DurableFiles.createFolder(folder(engine));
    } catch (IOException failed) {
      throw new UncheckedIOException("cannot create " + folder(engine), failed);
    }
    return folder(engine).resolve("own.files");
  }

  private Path folder(String engine) {
    return dataDir.resolve(FOLDER).resolve(engine);
  }

  /** Tells whether a plug-in has ever opened its database. */
  public boolean hasRows(String engine) {
    return of(engine).exist();
  }

  /** Returns the database of a plug-in. The first call opens it. */
  public RowStore rows(String engine) {
    try {
      return new Rows(engine, of(engine).open());
    } catch (StoreFailedException failed) {
      throw translated(engine, failed);
    }
  }

  public synchronized List<TableFiles> tables() {
    return byEngine.values().stream().map(EngineData::tables).toList();
  }

  private synchronized EngineData of(String engine) {
    return byEngine.computeIfAbsent(engine, name -> new EngineData(folder(name), name, calls));
  }

  @Override
  public synchronized void close() {
    byEngine.values().forEach(EngineData::close);
  }

  /** Reports damage as lost data. The node would else take it for damage of the Raft state. */
  private record Rows(String engine, RowStore store) implements RowStore {
    @Override
    public Optional<byte[]> get(byte[] key) {
      try {
        return store.get(key);
      } catch (StoreFailedException failed) {
        throw translated(engine, failed);
      }
    }

    @Override
    public void forEach(byte[] from, byte[] to, Predicate<RowStore.Row> each) {
      run(() -> store.forEach(from, to, each));
    }

    @Override
    public void forEachDescending(byte[] from, byte[] to, Predicate<RowStore.Row> each) {
      run(() -> store.forEachDescending(from, to, each));
    }

    @Override
    public void write(List<RowStore.Row> rows) {
      run(() -> store.write(rows));
    }

    @Override
    public void delete(byte[] from, byte[] to) {
      run(() -> store.delete(from, to));
    }

    /** Only the node closes the database. */
    @Override
    public void close() {}

    private void run(Runnable access) {
      try {
        access.run();
      } catch (StoreFailedException failed) {
        throw translated(engine, failed);
      }
    }
  }

  private static RuntimeException translated(String engine, StoreFailedException failed) {
    return failed.isForDamage()
        ? new LostDataException("the data of " + engine + " keyspaces are damaged", failed)
        : failed;
  }
}
