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

  /** A refusal has the time of its partition in this field, in milliseconds. */
  public static final String LOG_TIME = "logTime";

  private static final String TOO_OLD = "stamp_too_old";
  private static final String TOO_NEW = "stamp_too_new";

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

  /** Tells whether an error code refuses a stamp. */
  public static boolean isRefusal(String code) {
    return code.equals(TOO_OLD) || code.equals(TOO_NEW);
  }

  /** Returns the stamp of a new call. Its partition may have any name that others do not have. */
  public Stamp next(Supplier<String> partition) {
    Long latest = latestOffset;
    return new Stamp(
        latest == null
            ? wallMicros.getAsLong() - WALL_MARGIN_MICROS
            : micros() + offsets.getOrDefault(partition.get(), latest));
  }

  private long micros() {
    return nanos.getAsLong() / 1000;
  }

  /** The stamp of one call. Only one thread at a time may use it. */
  public final class Stamp {
    private long value;

    private Stamp(long value) {
      this.value = value;
    }

    public long value() {
      return Math.max(1, value);
    }

    /**
     * Learns from a refusal, and tells whether another attempt can succeed. The stamp changes only
     * while no attempt can have been applied.
     */
    public boolean onRefusal(String partition, String code, long logMillis, boolean mayBeApplied) {
      boolean isTooNew = code.equals(TOO_NEW);
      long told = logMillis * 1000 - micros() - (isTooNew ? DRIFT_MARGIN_MICROS : 0);
      if (offsets.size() > MAX_PARTITIONS) offsets.clear();
      // A refusal that was long under way tells an older time than one that came before it.
      long offset =
          offsets.merge(partition, told, (known, any) -> isTooNew ? told : Math.max(known, told));
      latestOffset = offset;
      if (!mayBeApplied) value = micros() + offset;
      return !mayBeApplied || isTooNew;
    }
  }
}
