package folkmoot.node.store;

import folkmoot.protocol.DiskUse;
import folkmoot.protocol.Internal;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.monitor.NodeReport;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Divides the free space of a disk among the copies that a node receives, and knows which of them
 * wait for room. Any thread may call it.
 */
@Internal
public final class DiskBudget {

  /** Says how much of the reserve a transfer must leave free. */
  public enum Purpose {
    /** The node must go on taking writes, so this leaves a little more than the reserve. */
    NEW_COPY(9),
    /** A copy that is behind may take as much as the entries that it has missed. */
    LARGER_COPY(4),
    /** The old state is deleted afterwards, so this may take as much as deletes do. */
    REPLACEMENT(1);

    private final int eighths;

    Purpose(int eighths) {
      this.eighths = eighths;
    }
  }

  private record Wait(long neededBytes, long untilNanos) {}

  private static final Logger LOG = LoggerFactory.getLogger(DiskBudget.class);

  // A copy may shrink at its source, so it is tried again even if no space was freed here.
  private static final Duration PAUSE_AFTER_REFUSAL = Duration.ofSeconds(30);
  private static final Duration PAUSE_AFTER_WRITING = Duration.ofMinutes(10);

  private final LongSupplier usableBytes;
  private final Runnable invalidate;
  private final long reserveBytes;
  private final LongSupplier nanos;

  /** The bytes that the transfers under way have yet to write, by group. */
  private final SortedMap<String, Long> claims = new TreeMap<>();

  private final SortedMap<String, Wait> waits = new TreeMap<>();
  private final SortedMap<String, Long> received = new TreeMap<>();
  private volatile long storedBytes;

  public DiskBudget(LongSupplier usableBytes, long reserveBytes, LongSupplier nanos) {
    this(usableBytes, () -> {}, reserveBytes, nanos);
  }

  /** The same for free bytes that are cached until {@code invalidate} runs. */
  public DiskBudget(
      LongSupplier usableBytes, Runnable invalidate, long reserveBytes, LongSupplier nanos) {
    this.invalidate = invalidate;
    this.usableBytes = usableBytes;
    this.reserveBytes = reserveBytes;
    this.nanos = nanos;
  }

  /** Returns the room of a copy that no disk limits. */
  public static Room unlimited() {
    return new DiskBudget(() -> Long.MAX_VALUE, 0, () -> 0).new Room("a copy");
  }

  public Room roomOf(String group) {
    return new Room(group);
  }

  public void setStoredBytes(long bytes) {
    storedBytes = bytes;
  }

  /** Returns how much the copy of a group has received to fill it, since it was opened. */
  public synchronized long receivedBytes(String group) {
    return received.getOrDefault(group, 0L);
  }

  /** Returns what this node tells the others of its disk. */
  public synchronized DiskUse use() {
    long usable = usableBytes.getAsLong();
    long forCopies = Math.max(0, usable - reserveBytes / 8 * Purpose.NEW_COPY.eighths);
    return new DiskUse(
        usable < reserveBytes ? -1 : forCopies,
        storedBytes,
        usable >= reserveBytes / 2,
        new TreeSet<>(waits.keySet().stream().limit(NodeReport.MAX_GROUPS).toList()));
  }

  /** Holds the part of one group in the budget. */
  public final class Room {

    private final String group;

    private Room(String group) {
      this.group = group;
    }

    /** The catalog is small, and never waits: a node needs it to hear of drops. */
    private boolean isCatalog() {
      return group.equals(Keyspace.SYSTEM);
    }

    /**
     * Tells whether this is the catalog, and entries of this size leave room for votes. A drop
     * reaches a node only after all earlier changes, so these may use nearly all of the reserve.
     */
    public boolean fitsAsCatalog(long bytes) {
      return isCatalog() && usableBytes.getAsLong() - bytes >= reserveBytes / 64;
    }

    private long freeBytes() {
      long free = usableBytes.getAsLong();
      for (var claim : claims.entrySet())
        if (!claim.getKey().equals(group)) free -= claim.getValue();
      return Math.max(0, free);
    }

    private long needed(long bytes, Purpose purpose) {
      return bytes + reserveBytes / 8 * purpose.eighths;
    }

    /** Tells whether so many bytes fit above the reserve. */
    public boolean fits(long bytes) {
      synchronized (DiskBudget.this) {
        return freeBytes() - reserveBytes >= bytes;
      }
    }

    /** Claims room for the bytes that are still to come. If there is none, the copy waits. */
    public boolean claim(long bytes, Purpose purpose) {
      if (isCatalog()) return true;
      invalidate.run();
      synchronized (DiskBudget.this) {
        if (freeBytes() < needed(bytes, purpose)) {
          await(needed(bytes, purpose), PAUSE_AFTER_REFUSAL);
          return false;
        }
        waits.remove(group);
        claims.put(group, bytes);
        return true;
      }
    }

    /**
     * Notes that a copy of at least so many bytes was begun and did not fit. Its deleted part alone
     * is no reason to begin again, so it waits for a little more room than that.
     */
    public void giveUp(long bytes, Purpose purpose) {
      if (isCatalog()) return;
      synchronized (DiskBudget.this) {
        await(needed(bytes + reserveBytes / 8, purpose), PAUSE_AFTER_WRITING);
      }
    }

    private void await(long neededBytes, Duration pause) {
      claims.remove(group);
      if (waits.put(group, new Wait(neededBytes, nanos.getAsLong() + pause.toNanos())) == null)
        LOG.warn(
            "{}: the disk has too little room for this copy, which waits until at least {} are"
                + " free, including the reserve; {} are free now",
            group,
            DiskUse.inWords(neededBytes),
            DiskUse.inWords(freeBytes()));
    }

    public boolean isWaiting() {
      synchronized (DiskBudget.this) {
        return waits.containsKey(group);
      }
    }

    /** Tells whether it is worth asking another node for the copy now. */
    public boolean mayFetch() {
      synchronized (DiskBudget.this) {
        Wait wait = waits.get(group);
        return wait == null
            || freeBytes() >= wait.neededBytes()
            || nanos.getAsLong() - wait.untilNanos() >= 0;
      }
    }

    /** Counts a part of a transfer, which shows that a move advances. */
    public void onReceived(long bytes) {
      synchronized (DiskBudget.this) {
        received.merge(group, bytes, Long::sum);
      }
    }

    /** Gives back the claim of a transfer that has ended. */
    public void release() {
      synchronized (DiskBudget.this) {
        claims.remove(group);
      }
    }

    /** Also ends the wait, since the copy is closed or has caught up in another way. */
    public void close() {
      synchronized (DiskBudget.this) {
        claims.remove(group);
        waits.remove(group);
        received.remove(group);
      }
    }
  }
}
