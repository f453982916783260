package folkmoot.node;

import folkmoot.client.tracing.ContextFreePool;
import folkmoot.node.archive.Archive;
import folkmoot.node.archive.ArchiveSettings;
import folkmoot.node.archive.ArchiveTarget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.LinkedBlockingQueue;
import org.slf4j.LoggerFactory;

/** Makes all calls of the archive's target, so that a node never waits for one that hangs. */
final class ArchiveThreads {
  private final ContextFreePool pool =
      new ContextFreePool(
          4, Duration.ofSeconds(30), new LinkedBlockingQueue<>(16), ArchiveThreads::daemon);
  private final ArchiveTarget target;

  ArchiveThreads(ArchiveTarget target) {
    this.target = target;
    pool.allowCoreThreadTimeOut(true);
  }

  private static Thread daemon(Runnable work) {
    Thread thread = new Thread(null, work, "folkmoot-archive", 0, false);
    thread.setDaemon(true);
    return thread;
  }

  Archive.Setup start(ArchiveSettings settings) {
    pool.execute(this::probe);
    return new Archive.Setup(settings, target, pool, hostName());
  }

  /** Java would ask a resolver for it, which may take long. */
  private static String hostName() {
    try {
      return Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
    } catch (IOException notLinux) {
      return "";
    }
  }

  /** A node that does not lead would otherwise log nothing about a wrong target. */
  private void probe() {
    try {
      target.list("probe/", file -> {});
    } catch (IOException failed) {
      if (!pool.isShutdown())
        LoggerFactory.getLogger(Archive.class)
            .warn("this node cannot use the target of the archive: {}", failed.getMessage());
    }
  }

  void close() {
    pool.shutdownNow();
    daemon(target::close).start();
  }
}
