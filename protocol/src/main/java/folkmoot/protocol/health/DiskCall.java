package folkmoot.protocol.health;

/** Lists the calls to the disk that requests wait for. Each is one step, such as one sync. */
public enum DiskCall {
  LOG_SYNC("a sync of the log"),
  LOG_WRITE("a write to the log"),
  LOG_READ("a read of the log"),
  LOG_SEGMENT("the creation of a file of the log"),
  FREE_SPACE("a query of the free space"),
  STATE_READ("a read of a state"),
  STATE_WRITE("a write or sync of a state"),
  ROW_READ("a read of quorum or plug-in data"),
  ROW_WRITE("a sync of quorum or plug-in data"),
  CRDT_WRITE("a sync of CRDT data");

  private final String words;

  DiskCall(String words) {
    this.words = words;
  }

  /** Returns the name of the call in alerts and errors. */
  public String inWords() {
    return words;
  }

  /** Tells whether the node can store no entry and no vote while this call hangs. */
  public boolean stopsLog() {
    return this == LOG_SYNC
        || this == LOG_WRITE
        || this == LOG_READ
        || this == LOG_SEGMENT
        || this == FREE_SPACE;
  }

  /** Tells whether a sound disk may need seconds for it, since it waits for many megabytes. */
  boolean isLarge() {
    return this == LOG_SEGMENT || this == STATE_WRITE;
  }

  /** Tells whether RocksDB holds it back while its compactions are behind. */
  boolean mayStall() {
    return this == STATE_WRITE || this == ROW_WRITE || this == CRDT_WRITE;
  }
}
