package folkmoot.node.store.rocks;

import java.util.concurrent.atomic.AtomicInteger;
import org.rocksdb.ColumnFamilyHandle;

/**
 * One column family, in use by stores and snapshots. Once it is dropped its files stay until nobody
 * uses it any more.
 */
final class RocksFamily {
  private static final int BUSY_FLUSHES = 3;

  private final String name;
  private final ColumnFamilyHandle handle;
  private final Garbage garbage;
  private final AtomicInteger openSnapshots = new AtomicInteger();
  private final AtomicInteger flushes = new AtomicInteger();
  private int uses;
  private boolean retired;
  private boolean closed;
  private volatile boolean isDamaged;
  private volatile boolean hasEvents;

  RocksFamily(String name, ColumnFamilyHandle handle) {
    this(name, handle, new Garbage());
  }

  RocksFamily(String name, ColumnFamilyHandle handle, Garbage garbage) {
    this.garbage = garbage;
    this.name = name;
    this.handle = handle;
  }

  String name() {
    return name;
  }

  ColumnFamilyHandle handle() {
    return handle;
  }

  Garbage garbage() {
    return garbage;
  }

  /** Counts the snapshots that keep files of it on the disk. */
  AtomicInteger openSnapshots() {
    return openSnapshots;
  }

  void markDamaged() {
    isDamaged = true;
  }

  boolean isDamaged() {
    return isDamaged;
  }

  void markEvents() {
    hasEvents = true;
  }

  /** Returns true if events were appended to it since it was opened. */
  boolean hasEvents() {
    return hasEvents;
  }

  void countFlush() {
    flushes.updateAndGet(count -> Math.min(count + 1, BUSY_FLUSHES));
  }

  /** Returns true if it was flushed several times since it was opened. */
  boolean isBusy() {
    return flushes.get() == BUSY_FLUSHES;
  }

  /** Like {@link #use}, but returns false if the family is dropped. */
  synchronized boolean tryUse() {
    if (!retired) use();
    return !retired;
  }

  synchronized boolean isRetired() {
    return retired;
  }

  synchronized void use() {
    uses++;
  }

  synchronized void leave() {
    uses--;
    if (retired && uses == 0) close();
  }

  /** It is dropped: who uses it may go on, nobody else begins. */
  synchronized void retire() {
    retired = true;
    if (uses == 0) close();
  }

  synchronized void close() {
    if (!closed) handle.close();
    closed = true;
  }
}
