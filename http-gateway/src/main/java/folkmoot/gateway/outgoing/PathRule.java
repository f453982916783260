package folkmoot.gateway.outgoing;

import folkmoot.protocol.TextRule;
import folkmoot.protocol.data.JsonValue;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Keeps the path of a call below the URL of its participant, however a server decodes it. */
public final class PathRule {
  public static final int MAX_LENGTH = 1024;

  /** Some servers drop what follows a semicolon in a segment, so it is not among these. */
  private static final Pattern FORBIDDEN = Pattern.compile("[^A-Za-z0-9/._~:@,=+%-]");

  private static final Pattern BROKEN_ESCAPE = Pattern.compile("%(?!\\p{XDigit}{2})");
  private static final Pattern FORBIDDEN_ESCAPE =
      Pattern.compile("(?i)%([01].|7f|2[35ef]|3[bf]|5c)");

  private PathRule() {}

  /** Returns why a path is not allowed. The text does not repeat the path. */
  public static Optional<String> objection(String path) {
    if (!path.startsWith("/")) return Optional.of("a path must begin with /");
    if (path.length() > MAX_LENGTH)
      return Optional.of(
          "it has " + path.length() + " characters, and at most " + MAX_LENGTH + " are allowed");
    Matcher character = FORBIDDEN.matcher(path);
    if (character.find())
      return Optional.of(
          "it "
              + TextRule.faultAt(path, character.start())
              + ", and a path has only ASCII letters, digits, / . _ - ~ : @ , = + and escapes such as %20");
    if (BROKEN_ESCAPE.matcher(path).find())
      return Optional.of("it has a % without two hexadecimal digits");
    if (path.contains("//")) return Optional.of("a path has no //");
    if (path.contains("..")) return Optional.of("a path has no ..");
    if ((path + "/").contains("/./"))
      return Optional.of("a path has no segment that is only a dot");
    Matcher escape = FORBIDDEN_ESCAPE.matcher(path);
    if (escape.find())
      return Optional.of(
          "it has the escape "
              + escape.group()
              + ", and escapes stand for no control character and none of / \\ . % ; ? #");
    if (URI.create(path).getPath().contains("\uFFFD"))
      return Optional.of("its escapes are not UTF-8");
    return Optional.empty();
  }

  /**
   * Escapes a string or a number as one segment. Returns none if a server could read it as anything
   * else.
   */
  public static Optional<String> segment(JsonValue value) {
    String text =
        switch (value) {
          case JsonValue.Text string -> string.value();
          case JsonValue.Number _ -> value.plainText();
          case JsonValue.Null _, JsonValue.Bool _, JsonValue.Items _, JsonValue.Fields _ -> "";
        };
    String escaped =
        URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20").replace("*", "%2A");
    return text.isEmpty() || objection("/" + escaped).isPresent()
        ? Optional.empty()
        : Optional.of(escaped);
  }

  /** Returns the URL of a call, if its path is allowed and leaves origin and prefix unchanged. */
  static Optional<URI> join(URI base, String path) {
    if (objection(path).isPresent()) return Optional.empty();
    return Optional.of(URI.create(base + path).normalize())
        .filter(url -> base.getRawAuthority().equals(url.getRawAuthority()))
        .filter(url -> url.getRawPath().equals(base.getRawPath() + path));
  }
}
