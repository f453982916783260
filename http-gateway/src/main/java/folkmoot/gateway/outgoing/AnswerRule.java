package folkmoot.gateway.outgoing;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.protocol.call.CallResult;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Interprets the answer of a participant. Every client can read the result, so it has no secret.
 */
public final class AnswerRule {
  private static final int EXCERPT_LENGTH = 200;
  private static final long MAX_RETRY_AFTER_SECONDS = 300;

  /** An answer may repeat a secret shortened or escaped, so the rule looks for pieces of it. */
  private static final int PIECE_LENGTH = 6;

  /** The three forms of RFC 9110 §5.6.7. */
  private static final List<DateTimeFormatter> DATE_FORMS =
      List.of(
          DateTimeFormatter.RFC_1123_DATE_TIME,
          DateTimeFormatter.ofPattern("EEEE, dd-MMM-yy HH:mm:ss 'GMT'", Locale.US),
          DateTimeFormatter.ofPattern("EEE MMM ppd HH:mm:ss yyyy", Locale.US));

  private AnswerRule() {}

  static CallResult result(AnswerReader.Answer answer, Collection<String> secrets, Instant now) {
    int status = answer.status();
    if (status / 100 == 2) return new CallResult.Succeeded(status, Optional.empty());
    String excerpt = excerpt(answer.body());
    boolean isShown =
        !excerpt.isEmpty()
            && status != 401
            && status != 403
            && secrets.stream().noneMatch(secret -> reveals(excerpt, secret));
    String detail = "status " + status + (isShown ? ": " + excerpt : "");
    if (status != 408 && status != 429 && status < 500)
      return new CallResult.Rejected(detail, status == 409, status, Optional.empty());
    CallResult.Cause cause =
        switch (status) {
          case 408, 429, 503 -> CallResult.Cause.UNAVAILABLE;
          // A proxy has got no answer.
          case 502, 504 -> CallResult.Cause.UNANSWERED;
          default -> CallResult.Cause.ERROR;
        };
    return new CallResult.Failed(cause, detail, delay(answer.headers(), now));
  }

  /** Adds the whole body. That of a rejection may repeat the request, and so a secret. */
  static CallResult withBody(
      CallResult result, AnswerReader.Body body, Collection<String> secrets) {
    if (result instanceof CallResult.Succeeded succeeded)
      return new CallResult.Succeeded(succeeded.status(), body.text(), body.whyNotKept());
    if (!(result instanceof CallResult.Rejected rejected)) return result;
    boolean mayReveal =
        rejected.status() == 401
            || rejected.status() == 403
            || secrets.stream().anyMatch(secret -> reveals(body.text().orElse(""), secret));
    AnswerReader.Body kept = mayReveal ? AnswerReader.Body.lost("it may contain a secret") : body;
    return new CallResult.Rejected(
        rejected.detail(),
        rejected.isConflict(),
        rejected.status(),
        kept.text(),
        kept.whyNotKept());
  }

  /** Interprets the answer of a simulated participant. */
  public static CallResult result(int status, String body) {
    int bytes = body.getBytes(UTF_8).length;
    return withBody(
        result(new AnswerReader.Answer(status, Map.of(), body), List.of(), Instant.EPOCH),
        bytes <= CallResult.MAX_ANSWER_BYTES
            ? new AnswerReader.Body(Optional.of(body), "")
            : AnswerReader.Body.tooLarge(Integer.toString(bytes)),
        List.of());
  }

  private static String excerpt(String body) {
    int[] start = body.codePoints().limit(EXCERPT_LENGTH).toArray();
    return new String(start, 0, start.length).replaceAll("[\\p{C}\\p{Z}]+", " ").strip();
  }

  private static boolean reveals(String text, String secret) {
    for (String word : secret.split(" +")) {
      int length = Math.min(PIECE_LENGTH, word.length());
      for (int from = 0; from + length <= word.length(); from++) {
        if (text.contains(word.substring(from, from + length))) return true;
      }
    }
    return false;
  }

  /** A date counts from the clock of the participant, if the answer shows it. */
  private static Duration delay(Map<String, String> headers, Instant now) {
    String retryAfter = headers.getOrDefault("retry-after", "");
    Instant sent = date(headers.getOrDefault("date", "")).orElse(now);
    double seconds =
        retryAfter.matches("\\d+(\\.\\d+)?")
            ? Double.parseDouble(retryAfter)
            : date(retryAfter)
                .map(until -> until.getEpochSecond() - sent.getEpochSecond())
                .orElse(0L);
    return Duration.ofMillis(
        (long) (1000 * Math.max(0, Math.min(seconds, MAX_RETRY_AFTER_SECONDS))));
  }

  private static Optional<Instant> date(String text) {
    for (DateTimeFormatter form : DATE_FORMS) {
      try {
        return Optional.of(form.withZone(ZoneOffset.UTC).parse(text, Instant::from));
      } catch (DateTimeParseException otherForm) {
        // The next form may fit.
      }
    }
    return Optional.empty();
  }
}
