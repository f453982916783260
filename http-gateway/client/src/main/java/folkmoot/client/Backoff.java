package folkmoot.client;

import folkmoot.client.transport.Response;
import folkmoot.client.transport.RetryAfter;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/** Gives the pauses between attempts: from 20 to 640 ms, less up to half by chance. */
final class Backoff {
  /** No timeout is longer. */
  private static final Duration LONGEST = Duration.ofDays(1);

  private long millis = 20;

  Duration next() {
    long pause = millis - ThreadLocalRandom.current().nextLong(millis / 2);
    millis = Math.min(640, 2 * millis);
    return Duration.ofMillis(pause);
  }

  Duration next(Response refusal, int urls) {
    Duration asked = RetryAfter.of(refusal.header("Retry-After"), refusal.status(), urls);
    return next().plus(asked.compareTo(LONGEST) < 0 ? asked : LONGEST);
  }
}
