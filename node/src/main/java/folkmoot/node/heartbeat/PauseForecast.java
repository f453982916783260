package folkmoot.node.heartbeat;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Tells at each heartbeat whether the serial collector is about to collect the whole heap. That
 * takes about an election timeout, and only a warning lets the other nodes tell it from a freeze.
 * It happens when a young collection promotes more than the old generation has room for.
 */
public final class PauseForecast {
  /** A node without a young collection in so many heartbeats has too little load for a forecast. */
  private static final int BUSY_BEATS = 40;

  private static final long LEAST_MARGIN_BYTES = 512 << 10;

  private long oldBytes;
  private long survivorBytes;
  private long promotedBytes;
  private long beatsSinceCollection;

  PauseForecast() {}

  /** Returns the forecast for this JVM. With another collector it is always false. */
  public static BooleanSupplier ofThisJvm() {
    Optional<MemoryPoolMXBean> old = pool("Tenured Gen");
    Optional<MemoryPoolMXBean> survivors = pool("Survivor Space");
    if (old.isEmpty() || survivors.isEmpty()) return () -> false;
    PauseForecast forecast = new PauseForecast();
    return () -> forecast.isNear(old.get().getUsage(), survivors.get().getUsage().getUsed());
  }

  private static Optional<MemoryPoolMXBean> pool(String name) {
    return ManagementFactory.getMemoryPoolMXBeans().stream()
        .filter(pool -> pool.getName().equals(name))
        .findFirst();
  }

  boolean isNear(MemoryUsage old, long survivors) {
    beatsSinceCollection++;
    if (old.getUsed() != oldBytes || survivors != survivorBytes) {
      if (oldBytes > 0)
        promotedBytes = Math.max(old.getUsed() - oldBytes, promotedBytes - promotedBytes / 16);
      oldBytes = old.getUsed();
      survivorBytes = survivors;
      beatsSinceCollection = 0;
    }
    long room = old.getMax() - oldBytes;
    return beatsSinceCollection < BUSY_BEATS && room < LEAST_MARGIN_BYTES + 3 * promotedBytes;
  }
}
