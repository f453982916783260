package folkmoot.client;

import java.util.HashSet;
import java.util.Set;

/** Writes to the log of the application. */
final class Log {
  private static final long MINUTE_NANOS = 60_000_000_000L;
  private static final int MOST_IN_A_MINUTE = 10;
  private static final Set<String> OF_THIS_MINUTE = new HashSet<>();
  private static long minuteBeganNanos = System.nanoTime();

  private Log() {}

  /** Logs what many calls may meet: each sentence once a minute, and at most ten of them. */
  static void warnRarely(String sentence) {
    if (isDue(sentence)) warn(sentence);
  }

  private static synchronized boolean isDue(String sentence) {
    if (System.nanoTime() - minuteBeganNanos >= MINUTE_NANOS) {
      minuteBeganNanos = System.nanoTime();
      OF_THIS_MINUTE.clear();
    }
    return OF_THIS_MINUTE.size() < MOST_IN_A_MINUTE && OF_THIS_MINUTE.add(sentence);
  }

  static void warn(String sentence) {
    System.getLogger("folkmoot.client").log(System.Logger.Level.WARNING, sentence);
  }

  static void warn(String sentence, Throwable cause) {
    System.getLogger("folkmoot.client").log(System.Logger.Level.WARNING, sentence, cause);
  }
}
