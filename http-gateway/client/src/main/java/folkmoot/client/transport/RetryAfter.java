package folkmoot.client.transport;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;

/** Reads the header {@code Retry-After} (RFC 9110 §10.2.3). */
public final class RetryAfter {
  private static final Duration BEFORE_ANOTHER_URL = Duration.ofSeconds(1);

  private RetryAfter() {}

  /** A server error, such as a maintenance page, does not keep a client from its other URLs. */
  public static Duration of(String header, int status, int urls) {
    Duration asked = of(header);
    boolean isCapped = status >= 500 && urls > 1 && asked.compareTo(BEFORE_ANOTHER_URL) > 0;
    return isCapped ? BEFORE_ANOTHER_URL : asked;
  }

  /** Returns no pause for a text that is neither seconds nor a date to come. */
  public static Duration of(String header) {
    if (header.isEmpty()) return Duration.ZERO;
    if (header.matches("[0-9]{1,9}")) return Duration.ofSeconds(Long.parseLong(header));
    try {
      Instant date = DateTimeFormatter.RFC_1123_DATE_TIME.parse(header, Instant::from);
      Duration left = Duration.between(Instant.now(), date);
      return left.isNegative() ? Duration.ZERO : left;
    } catch (DateTimeException noDate) {
      return Duration.ZERO;
    }
  }
}
