package folkmoot.node.journal;

import folkmoot.protocol.client.DiskRoom;

/** How much room the disk has for the journal. */
public enum FreeSpace {
  /** Enough for all that may come. */
  AMPLE,
  /**
   * Less than the reserve: writes of clients that add data are refused. Deletes, and what replicas
   * owe each other, are still written.
   */
  LOW,
  /** Less than half of the reserve: followers also refuse entries that add data. */
  SCANT,
  /**
   * Less than an eighth of the reserve, or the disk has refused a write: for terms, votes and the
   * drop of a keyspace only.
   */
  NONE;

  /** Deletes are not written into less: the store could not flush them. */
  private static final long LEAST_FOR_DELETES = 1 << 20;

  /** How it is shown to people. */
  public DiskRoom shown() {
    return switch (this) {
      case AMPLE -> DiskRoom.AMPLE;
      case LOW -> DiskRoom.LOW;
      case SCANT, NONE -> DiskRoom.NONE;
    };
  }

  /** What there is, of {@code usableBytes}, if it was {@code before}: it flaps around no bound. */
  static FreeSpace of(long usableBytes, long reserveBytes, FreeSpace before) {
    if (usableBytes < reserveBytes / 2)
      return usableBytes < Math.max(reserveBytes / 8, LEAST_FOR_DELETES) ? NONE : SCANT;
    if (usableBytes < reserveBytes) return LOW;
    return before == AMPLE || usableBytes >= reserveBytes + reserveBytes / 8 ? AMPLE : LOW;
  }
}
