package folkmoot.node;

import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.LongConsumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Measures how much of the disk the copies of a node take, which a spare would need, too. */
final class FolderSize {

  record Measure() {}

  private static final Duration INTERVAL = Duration.ofSeconds(10);

  private FolderSize() {}

  /** Creates an actor that blocks on the disk. */
  static Behavior<Measure> create(Path dataDir, LongConsumer listener) {
    return Behaviors.withTimers(timers -> {
      timers.startTimerWithFixedDelay(new Measure(), Duration.ZERO, INTERVAL);
      return Behaviors.receiveMessage(due -> {
        listener.accept(of(dataDir));
        return Behaviors.same();
      });
    });
  }

  /** Only the files with data count. One that is deleted meanwhile has the length 0. */
  static long of(Path dataDir) {
    long bytes = 0;
    for (String database : List.of(DataDirectory.STATE, DataDirectory.QUORUM, DataDirectory.CRDT)) {
      File[] files =
          dataDir
              .resolve(database)
              .toFile()
              .listFiles((folder, name) -> name.endsWith(".sst") || name.endsWith(".blob"));
      if (files != null) for (File file : files) bytes += file.length();
    }
    return bytes;
  }
}
