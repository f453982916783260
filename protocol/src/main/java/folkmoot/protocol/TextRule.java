package folkmoot.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks a text of a user, and says what is wrong with it.
 *
 * <p>A fault is the predicate of a sentence, such as "has a space as character 3". It repeats at
 * most one character of the text, which may be a secret.
 */
public final class TextRule {
  private final Pattern allowedStart;
  private final int mostCharacters;

  /**
   * Makes the rule for a text of ASCII characters that is not empty.
   *
   * @param first the characters with which it may begin, such as {@code [a-z]}
   * @param others the characters that may follow
   */
  public TextRule(String first, String others, int mostCharacters) {
    this.allowedStart = Pattern.compile(first + others + "*+");
    this.mostCharacters = mostCharacters;
  }

  public Optional<String> fault(String text) {
    if (text.isEmpty()) return Optional.of("is empty");
    Matcher allowed = allowedStart.matcher(text);
    int end = allowed.lookingAt() ? allowed.end() : 0;
    if (end < text.length()) return Optional.of(faultAt(text, end));
    return end > mostCharacters ? Optional.of("has " + end + " characters") : Optional.empty();
  }

  /** Checks a text that is not empty, and may have all of Unicode but control characters. */
  public static Optional<String> faultOfLine(String text, int mostBytes) {
    if (text.isEmpty()) return Optional.of("is empty");
    for (int at = 0; at < text.length(); at = text.offsetByCodePoints(at, 1)) {
      int point = text.codePointAt(at);
      if (Character.isISOControl(point) || isSurrogate(point))
        return Optional.of(faultAt(text, at));
    }
    int bytes = text.getBytes(UTF_8).length;
    return bytes > mostBytes ? Optional.of("has " + bytes + " bytes") : Optional.empty();
  }

  /** Describes the character at an index of the text as its fault. */
  public static String faultAt(String text, int index) {
    return "has "
        + describe(text.codePointAt(index))
        + " as character "
        + (text.codePointCount(0, index) + 1);
  }

  private static String describe(int point) {
    if (point == ' ') return "a space";
    if (point == '\n' || point == '\r') return "a line break";
    if (Character.isISOControl(point)) return "a control character";
    if (isSurrogate(point)) return "half of a surrogate pair";
    return point > '~' ? "a character outside ASCII" : "'" + (char) point + "'";
  }

  private static boolean isSurrogate(int point) {
    return Character.getType(point) == Character.SURROGATE;
  }
}
