package folkmoot.node.crdt;

import folkmoot.node.crdt.Peers.Peer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Prints what updates, starts, watchers and scans cost on one node with CRDT counters. {@code
 * -Dfolkmoot.crdt.rounds=10} gives ten times the keys and updates.
 */
class CrdtBenchmark {
  private static final int ROUNDS = Integer.getInteger("folkmoot.crdt.rounds", 1);
  private static final int KEYS = 10_000 * ROUNDS;
  private static final int UPDATES = 5000;

  @TempDir Path folder;

  private static double secondsSince(long begunNanos) {
    return (System.nanoTime() - begunNanos) / 1e9;
  }

  @Test
  void durableIncrements() throws Exception {
    try (Peers peers = new Peers(folder, 1, CrdtSettings.DEFAULT)) {
      CrdtLoad load = new CrdtLoad(peers.start("a"));
      load.incrementByClients(50);
      for (int round = 0; round < ROUNDS; round++) {
        long begun = System.nanoTime();
        load.incrementByClients(400);
        System.out.printf(
            Locale.ROOT,
            "%d clients: %.0f increments a second%n",
            CrdtLoad.CLIENTS,
            CrdtLoad.CLIENTS * 400 / secondsSince(begun));
      }
    }
  }

  @Test
  void manyKeysOnDiskAndTheirStart() throws IOException {
    try (Peers peers = new Peers(folder, 1, CrdtSettings.DEFAULT)) {
      Peer one = peers.start("a");
      long begun = System.nanoTime();
      new CrdtLoad(one).incrementKeys(KEYS);
      System.out.printf(
          Locale.ROOT,
          "%d keys made in %.1f s, in %d buckets%n",
          KEYS,
          secondsSince(begun),
          one.entries().size());
      one.kill();
      long bytes = size(folder.resolve("a"));
      System.out.printf(Locale.ROOT, "%d bytes on disk, %d for each key%n", bytes, bytes / KEYS);

      begun = System.nanoTime();
      peers.start("a").shown(CrdtLoad.key(KEYS - 1));
      System.out.printf(
          Locale.ROOT, "a new actor system serves them after %.2f s%n", secondsSince(begun));
    }
  }

  @Test
  void watchersAndScans() throws IOException {
    try (Peers peers = new Peers(folder, 1, CrdtSettings.DEFAULT)) {
      CrdtLoad load = new CrdtLoad(peers.start("a"));
      load.incrementKeys(KEYS);
      long begun = System.nanoTime();
      System.out.printf(
          Locale.ROOT,
          "a new watcher gets %d keys in %.2f s%n",
          load.countByWatch(),
          secondsSince(begun));
      begun = System.nanoTime();
      System.out.printf(
          Locale.ROOT, "a scan gets %d keys in %.2f s%n", load.countByScan(), secondsSince(begun));
      int watchers = 0;
      for (int total : new int[] {0, 1, 16, 64, 256}) {
        load.addWatchers(total - watchers);
        watchers = total;
        load.incrementKeys(UPDATES);
        begun = System.nanoTime();
        for (int round = 0; round < ROUNDS; round++) load.incrementKeys(UPDATES);
        System.out.printf(
            Locale.ROOT,
            "%d watchers: %.0f updates a second%n",
            watchers,
            ROUNDS * UPDATES / secondsSince(begun));
      }
    }
  }

  private static long size(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      long bytes = 0;
      for (Path file : files.filter(Files::isRegularFile).toList()) bytes += Files.size(file);
      return bytes;
    }
  }
}
