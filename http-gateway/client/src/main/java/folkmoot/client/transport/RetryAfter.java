package folkmoot.client.transport;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;

/** Reads the header {@code Retry-After} (RFC 9110 §10.2.3). */
public final class RetryAfter {
  private RetryAfter() {}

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
