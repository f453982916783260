package folkmoot.node.health;

import java.util.Locale;

/** Recognises the error EDQUOT, for which neither Java nor RocksDB has a code. */
public final class Quota {
  private Quota() {}

  /**
   * Tells whether the message of a failed call ends with the text of that error, such as "Disk
   * quota exceeded". The text before the last colon may be the name of a file.
   */
  public static boolean isExceededIn(String message) {
    String error = message.substring(message.lastIndexOf(':') + 1);
    return error.indexOf('/') < 0 && error.toLowerCase(Locale.ROOT).contains("quota");
  }
}
