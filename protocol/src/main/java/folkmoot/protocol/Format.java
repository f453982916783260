package folkmoot.protocol;

/**
 * Lists the oldest format that this release writes, and each feature that needs a newer one, with
 * its {@linkplain Release level}. All that one release adds shares one new format, and each release
 * deletes the features of the one before. {@code docs/formats.md} lists all formats that it reads.
 */
public enum Format {
  /** All that release 1.1.0 stores and sends. */
  OLDEST(20),

  /** What the safe defaults store. Each entry that follows their rules has a mark. */
  SAFE_DEFAULTS(21),

  /** A state or a snapshot may have only a lower bound of the number of its keys. */
  LAGGING_COUNT(21),

  /** A call of an entity may have the number of its failures, and the time of its next attempt. */
  STORED_RETRIES(21);

  private final int level;

  Format(int level) {
    this.level = level;
  }

  public int level() {
    return level;
  }
}
