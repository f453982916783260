package folkmoot.node.settings;

import com.sun.management.OperatingSystemMXBean;
import com.typesafe.config.Config;
import folkmoot.gateway.RefusedSetting;
import folkmoot.gateway.Setting;
import folkmoot.node.store.rocks.RocksSettings;
import folkmoot.protocol.heap.HeapShares;
import java.lang.management.ManagementFactory;
import java.util.Locale;

/**
 * The threads and caches of a node. Unless they are set, they follow its machine or container.
 *
 * @param threads run the actors that never block
 * @param diskThreads run the state machines
 * @param signatureThreads check the signatures of PBFT groups
 */
public record Resources(
    Hardware hardware, int threads, int diskThreads, int signatureThreads, RocksSettings store) {
  private static final long MIB = 1 << 20;

  /** Work in progress takes heap, so a small node stays small on a machine with many cores. */
  private static final long HEAP_PER_CORE = 64 * MIB;

  private static final String SHARES_MIB = "moot.shares.mib";
  private static final int LEAST_SHARES_MIB = 128;
  private static final int CORES_OF_A_SMALL_NODE = 8;
  private static final int MOST_THREADS = 1024;
  private static final long MOST_BYTES = 1L << 40;

  /** The JVM sees this of its machine. The limits of a container count. */
  public record Hardware(int cores, long memoryBytes, long heapBytes) {
    static Hardware ofThisJvm() {
      Runtime runtime = Runtime.getRuntime();
      OperatingSystemMXBean system =
          ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
      return new Hardware(
          runtime.availableProcessors(), system.getTotalMemorySize(), heapOfThisJvm().heapBytes());
    }
  }

  /** The launcher enlarges the young generation, which is no room for lasting data. */
  public static HeapShares heapOfThisJvm() {
    long all = Runtime.getRuntime().maxMemory();
    String mib = System.getProperty(SHARES_MIB);
    return new HeapShares(mib == null ? all : Math.min(all, sharedBytes(mib)));
  }

  static long sharedBytes(String mib) {
    if (!mib.matches("[0-9]{1,9}") || Long.parseLong(mib) < LEAST_SHARES_MIB)
      throw new RefusedSetting(
          SHARES_MIB,
          mib,
          "allowed is a number of MiB without a unit, at least " + LEAST_SHARES_MIB);
    return Long.parseLong(mib) * MIB;
  }

  public HeapShares heap() {
    return new HeapShares(hardware.heapBytes());
  }

  /**
   * Reads the block {@code folkmoot.resources}.
   *
   * @throws RefusedSetting if a value is not allowed
   */
  public static Resources read(Config config) {
    return read(config.getConfig("folkmoot"), Hardware.ofThisJvm());
  }

  static Resources read(Config folkmoot, Hardware hardware) {
    long heap = hardware.heapBytes();
    int cores =
        (int) Math.min(hardware.cores(), Math.max(CORES_OF_A_SMALL_NODE, heap / HEAP_PER_CORE));
    // The caches are outside the heap, and must fit beside a heap of any size.
    long room = Math.min(heap, (hardware.memoryBytes() - heap) / 2);
    RocksSettings least = RocksSettings.DEFAULT;
    // On a full disk the write buffers are flushed into the reserve.
    long reserve = Setting.of(folkmoot, "journal.reserve-bytes").bytes(MIB, 1024 * MIB);
    long buffers = Math.max(least.writeBufferBytes(), Math.min(room / 8, reserve / 2));
    long cache = Math.max(least.blockCacheBytes(), (room - 384 * MIB) / 2);
    return new Resources(
        hardware,
        threads(folkmoot, "threads", Math.max(2, cores)),
        threads(folkmoot, "disk-threads", Math.max(4, cores / 2)),
        threads(folkmoot, "signature-threads", Math.max(2, cores / 4)),
        new RocksSettings(
            bytes(folkmoot, "write-buffer-bytes", buffers),
            bytes(folkmoot, "block-cache-bytes", cache),
            threads(folkmoot, "compaction-threads", Math.max(least.backgroundJobs(), cores / 4)),
            new HeapShares(heap).idempotencyKeys()));
  }

  private static int threads(Config folkmoot, String key, int automatic) {
    return Setting.of(folkmoot, "resources." + key).countOrAuto(2, MOST_THREADS, automatic);
  }

  private static long bytes(Config folkmoot, String key, long automatic) {
    return Setting.of(folkmoot, "resources." + key).bytesOrAuto(4 * MIB, MOST_BYTES, automatic);
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "%d cores and %d MiB of memory: heap %d MiB, block cache %d MiB, write buffers %d MiB,"
            + " %d threads, %d disk threads, %d signature threads, %d compaction threads",
        hardware.cores(),
        hardware.memoryBytes() / MIB,
        hardware.heapBytes() / MIB,
        store.blockCacheBytes() / MIB,
        store.writeBufferBytes() / MIB,
        threads,
        diskThreads,
        signatureThreads,
        store.backgroundJobs());
  }
}
