package folkmoot.client.transport;

import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Gives each call a stamp: a time in microseconds that all its attempts carry, and by which a
 * partition knows a late attempt. Stamps follow the wall clock until one is refused. The refusal
 * tells the time of its partition, which later stamps follow. Any thread may call it.
 */
public final class CallStamps {
  public static final String HEADER = "X-Call-Stamp";

  /** Stands for a stamp that a call does not have. */
  public static final long NONE = 0;

  /** The wall clock may be so far ahead of the partition without causing a refusal. */
  private static final long WALL_MARGIN_MICROS = 1_000_000;

  /** The same holds for a clock that has proved to be fast. */
  private static final long DRIFT_MARGIN_MICROS = 100_000;

  private static final int MAX_PARTITIONS = 4096;

  private final LongSupplier wallMicros;
  private final LongSupplier nanos;

  /** Maps each partition that has refused a stamp to its time minus the monotonic clock. */
  private final Map<String, Long> offsets = new ConcurrentHashMap<>();

  /** The latest of these serves all other partitions. It is null before the first refusal. */
  private volatile Long latestOffset;

  public CallStamps() {
    this(CallStamps::wallMicros, System::nanoTime);
  }

  public CallStamps(LongSupplier wallMicros, LongSupplier nanos) {
    this.wallMicros = wallMicros;
    this.nanos = nanos;
  }

  private static long wallMicros() {
    Instant now = Instant.now();
    return now.getEpochSecond() * 1_000_000 + now.getNano() / 1000;
  }

  /** Returns the stamp of a new call. Its partition may have any name that others do not have. */
  public long next(Supplier<String> partition) {
    Long latest = latestOffset;
    return Math.max(
        1,
        latest == null
            ? wallMicros.getAsLong() - WALL_MARGIN_MICROS
            : micros() + offsets.getOrDefault(partition.get(), latest));
  }

  /**
   * Learns the time of a partition that has refused a stamp, and returns a stamp that fits it.
   * Returns {@link #NONE} for any other result.
   */
  public long learn(Supplier<String> partition, AttemptResult result) {
    if (!result.refusesStamp()) return NONE;
    boolean isTooNew = result.isStampTooNew();
    long told = result.logMillis() * 1000 - micros() - (isTooNew ? DRIFT_MARGIN_MICROS : 0);
    if (offsets.size() > MAX_PARTITIONS) offsets.clear();
    // A refusal that was long under way tells an older time than one that came before it.
    long offset =
        offsets.merge(
            partition.get(), told, (known, any) -> isTooNew ? told : Math.max(known, told));
    latestOffset = offset;
    return Math.max(1, micros() + offset);
  }

  private long micros() {
    return nanos.getAsLong() / 1000;
  }
}
