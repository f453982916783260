package folkmoot.client;

import folkmoot.client.transport.RetryRule;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;

/** Puts the text of users into paths and headers, or refuses what would not arrive unchanged. */
final class Text {
  private static final HexFormat HEX = HexFormat.of().withUpperCase();

  private Text() {}

  /** Escapes text for a segment of a path, or for a query. */
  static String escaped(String text) {
    StringBuilder escaped = new StringBuilder(text.length() + 8);
    for (byte each : wellFormed(text).getBytes(StandardCharsets.UTF_8)) {
      boolean isPlain = each > 0 && (Character.isLetterOrDigit(each) || each == '-' || each == '_');
      if (isPlain) escaped.append((char) each);
      else HEX.toHexDigits(escaped.append('%'), each);
    }
    return escaped.toString();
  }

  static String withParameter(String path, String name, Object value) {
    return path + (path.indexOf('?') < 0 ? '?' : '&') + name + '=' + value;
  }

  static String wellFormed(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (Character.isSurrogate(text.charAt(i)) && Character.isBmpCodePoint(text.codePointAt(i++)))
        throw FolkmootException.refused(
            "invalid_call", "The text has half of a surrogate pair as character " + i, null);
    }
    return text;
  }

  /** Names the first character that is not visible ASCII, and repeats nothing of the text. */
  static Optional<String> invisibleCharacter(String text) {
    for (int i = 0; i < text.length(); i++) {
      char each = text.charAt(i);
      if (each <= ' ' || each > '~')
        return Optional.of(
            "character " + (i + 1) + (each == ' ' ? " is a space" : " is not visible ASCII"));
    }
    return Optional.empty();
  }

  static String header(String name, String value) {
    if (name.equals(RetryRule.KEY_HEADER) && value.isEmpty())
      throw new FolkmootException(
          400,
          "invalid_idempotency_key",
          name + " is empty: allowed are 1 to 255 visible ASCII characters",
          FolkmootException.Outcome.NOT_APPLIED,
          null);
    Optional<String> fault = invisibleCharacter(value);
    if (fault.isPresent())
      throw FolkmootException.refused(
          "invalid_call",
          name + " may have only visible ASCII characters, but its " + fault.get(),
          null);
    if (value.length() > 8192)
      throw FolkmootException.refused(
          "invalid_call",
          name
              + " has "
              + value.length()
              + " characters, and at most "
              + (name.equals(RetryRule.KEY_HEADER) ? 255 : 8192)
              + " are allowed",
          null);
    return value;
  }
}
