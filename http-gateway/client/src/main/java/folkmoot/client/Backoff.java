package folkmoot.client;

import folkmoot.client.transport.Response;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/** Gives the pauses between attempts: from 20 to 640 ms, less up to half by chance. */
final class Backoff {
  private long millis = 20;

  Duration next() {
    long pause = millis - ThreadLocalRandom.current().nextLong(millis / 2);
    millis = Math.min(640, 2 * millis);
    return Duration.ofMillis(pause);
  }

  Duration next(Response refusal) {
    String seconds = refusal.header("Retry-After");
    return next().plusSeconds(seconds.matches("[0-9]{1,4}") ? Long.parseLong(seconds) : 0);
  }

  /** Tells whether another node, or the same one later, may give another answer. */
  static boolean mayPass(int status) {
    return status == 408 || status == 429 || status >= 500;
  }
}
