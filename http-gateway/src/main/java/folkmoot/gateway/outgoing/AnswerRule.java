package folkmoot.gateway.outgoing;

import folkmoot.protocol.call.CallResult;
import java.time.Duration;
import java.util.Collection;

/**
 * Interprets the answer of a participant. Every client can read the result, so it has no secret.
 */
final class AnswerRule {
  private static final int EXCERPT_LENGTH = 200;
  private static final long MAX_RETRY_AFTER_SECONDS = 300;

  /** An answer may repeat a secret shortened or escaped, so the rule looks for pieces of it. */
  private static final int PIECE_LENGTH = 6;

  private AnswerRule() {}

  /**
   * @param retryAfter the value of that header; empty text for none
   */
  static CallResult result(int status, String retryAfter, String body, Collection<String> secrets) {
    if (status / 100 == 2) return new CallResult.Succeeded();
    String excerpt = excerpt(body);
    boolean isShown =
        !excerpt.isEmpty()
            && status != 401
            && status != 403
            && secrets.stream().noneMatch(secret -> reveals(excerpt, secret));
    String detail = "status " + status + (isShown ? ": " + excerpt : "");
    return status == 408 || status == 429 || status >= 500
        ? new CallResult.Failed(detail, delay(retryAfter))
        : new CallResult.Rejected(detail);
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

  private static Duration delay(String retryAfter) {
    if (!retryAfter.matches("\\d+")) return Duration.ZERO;
    return Duration.ofSeconds(
        (long) Math.min(Double.parseDouble(retryAfter), MAX_RETRY_AFTER_SECONDS));
  }
}
