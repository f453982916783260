package folkmoot.client;

/** Writes to the log of the application. */
final class Log {
  private Log() {}

  static void warn(String sentence) {
    System.getLogger("folkmoot.client").log(System.Logger.Level.WARNING, sentence);
  }

  static void warn(String sentence, Throwable cause) {
    System.getLogger("folkmoot.client").log(System.Logger.Level.WARNING, sentence, cause);
  }
}
