package folkmoot.node.journal;

import java.util.Locale;

/**
 * What was durable is not on the disk any more as it was written. The disk must not be used again
 * by this voter: it may have forgotten entries that it acknowledged, or a vote.
 */
public final class CorruptJournalException extends JournalFailedException {
  private static final long serialVersionUID = 1;

  private final String file;

  CorruptJournalException(String file, long offset, String what) {
    super(String.format(Locale.ROOT, "%s is corrupt at offset %d: %s", file, offset, what));
    this.file = file;
  }

  CorruptJournalException(String file, long offset, String what, Throwable cause) {
    this(file, offset, what);
    initCause(cause);
  }

  /** Name of the damaged file in its folder. */
  public String file() {
    return file;
  }
}
