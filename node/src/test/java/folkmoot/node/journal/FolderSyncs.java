package folkmoot.node.journal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Notes which names the syncs of folders make durable during a test, and lets chosen ones fail. */
public final class FolderSyncs implements BeforeEachCallback, AfterEachCallback {
  private final DurableFiles.SystemCall real = DurableFiles.systemCall;
  private final Map<Path, DurableFiles.SystemCall> failing = new ConcurrentHashMap<>();
  private final Set<Path> durable = ConcurrentHashMap.newKeySet();

  /** Returns a pattern for the whole message of a refusal. */
  public static String refusalOf(Path folder) {
    return "the folder \\Q" + folder + "\\E cannot be synced \\(.+\\): .*Linux and macOS.*";
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    DurableFiles.systemCall = this::sync;
  }

  @Override
  public void afterEach(ExtensionContext context) {
    DurableFiles.systemCall = real;
  }

  private void sync(Path folder) throws IOException {
    failing.getOrDefault(folder, real).sync(folder);
    try (Stream<Path> names = Files.list(folder)) {
      names.forEach(durable::add);
    }
  }

  /** Has the kernel refuse each sync of this folder, by asking it to sync a device instead. */
  public void refuse(Path folder) {
    failing.put(folder, ignored -> real.sync(Path.of("/dev/null")));
  }

  public void fail(Path folder, IOException failure) {
    failing.put(
        folder,
        ignored -> {
          throw failure;
        });
  }

  public void allow(Path folder) {
    failing.remove(folder);
  }

  /** Returns the files and folders that were there when their parent was synced. */
  public Set<Path> durable() {
    return durable;
  }
}
