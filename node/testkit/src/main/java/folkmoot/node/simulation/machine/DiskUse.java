package folkmoot.node.simulation.machine;

/**
 * Counts what one step of an actor asks of a disk, and turns that into time. A step that only
 * changes the memory costs nothing, so all writes of a batch share one sync.
 */
final class DiskUse {
  /** A read, or a write without a sync, takes as long as a sync, but no longer than this. */
  private static final int MOST_ACCESS_MICROS = 16_000;

  private int syncs;
  private boolean isAccessed;

  void sync() {
    syncs++;
  }

  /** The accesses of one step count as one, since they lie next to each other. */
  void access() {
    isAccessed = true;
  }

  /** Returns the time of all uses since the last call. */
  long takeMicros(int syncMicros) {
    long micros =
        (long) syncs * syncMicros + (isAccessed ? Math.min(syncMicros, MOST_ACCESS_MICROS) : 0);
    syncs = 0;
    isAccessed = false;
    return micros;
  }
}
