package folkmoot.gateway.server;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/**
 * How many connections HTTP may have open at a time. Each needs a file descriptor, and a node that
 * has none left can neither write its log nor speak with the other nodes.
 */
public final class ConnectionLimit {
  /**
   * Descriptors that HTTP leaves to the rest of the node: at most 320 for tables of RocksDB, about
   * 100 for the JVM and its jars, and some for the journal and the connections between nodes.
   */
  static final int RESERVED = 512;

  /** With so many descriptors, RocksDB may keep 2048 tables of the states open instead of 256. */
  private static final int MANY = 8192;

  private static final int RESERVED_OF_MANY = RESERVED + 2048 - 256;

  private ConnectionLimit() {}

  /**
   * The limit in this process.
   *
   * @param configured value of {@code max-connections}
   */
  public static int of(int configured) {
    return of(configured, descriptors());
  }

  /** Where there are few descriptors, HTTP gets a quarter of them. */
  static int of(int configured, long descriptors) {
    long share =
        Math.max(descriptors / 4, descriptors - (descriptors < MANY ? RESERVED : RESERVED_OF_MANY));
    return (int) Math.max(1, Math.min(configured, share));
  }

  /** Returns the number of connections beyond the limit. They use reserved descriptors. */
  static int spare(long descriptors) {
    return Math.clamp(descriptors / 32, 4, 128);
  }

  /** How many descriptors this process may have open ({@code ulimit -n}). */
  static long descriptors() {
    return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
        ? unix.getMaxFileDescriptorCount()
        : Long.MAX_VALUE;
  }
}
