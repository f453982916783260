package folkmoot.client.transport;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tells the answer to a request from the page of a proxy, and from the answer to another one. */
public final class AnswerCheck {
  /**
   * Says why an answer does not count.
   *
   * @param isFinal true if a node has served a changed request, which must not be repeated
   */
  public record Problem(String message, boolean isFinal) {}

  public static final String CODE = "invalid_answer";

  private static final String SERVED_BY = "X-Served-By";
  private static final JsonFactory JSON = new JsonFactory();
  private static final Pattern EXPORT = Pattern.compile("/v1/keyspaces/[^/?]+/export");
  private static final Pattern KEY =
      Pattern.compile("(?:/key|/v1/keyspaces/[^/?]+(?:/streams/[^/?]+)?/keys)/([^/?]+)");

  private AnswerCheck() {}

  /** Nodes of all releases send the second header with each answer, and the first with most. */
  public static boolean isOfNode(Map<String, String> headers) {
    for (Map.Entry<String, String> header : headers.entrySet()) {
      String name = header.getKey();
      if (name.equalsIgnoreCase(SERVED_BY)
          || (name.equalsIgnoreCase("Access-Control-Expose-Headers")
              && header.getValue().contains(SERVED_BY))) return true;
    }
    return false;
  }

  /** Tells whether the target is a page of an export, whose body is no single JSON object. */
  public static boolean isExport(String target) {
    return EXPORT.matcher(target).lookingAt();
  }

  /** Checks an answer of the API. The errors of a proxy pass, unless they look like a result. */
  public static Optional<Problem> problem(String method, String target, Response answer) {
    if (!target.startsWith("/v1/")
        && !target.startsWith("/key/")
        && !target.startsWith("/health/")
        && !target.equals("/status")) return Optional.empty();
    boolean isResult = answer.status() < 400 || answer.status() == 404;
    boolean needsObject =
        !method.equals("HEAD")
            && !method.equals("OPTIONS")
            && !(method.equals("GET") && answer.status() == 304);
    if (isResult
        && (!isOfNode(answer.headers())
            || (needsObject && !isObject(answer.body()) && !(answer.isOk() && isExport(target)))))
      return Optional.of(
          new Problem(
              "The answer with the status "
                  + answer.status()
                  + " is not from a node: check the URL and its proxy",
              false));
    return beginsWithItsKey(target, answer.body())
        ? Optional.empty()
        : otherKey(target, answer.body(), needsObject && answer.isOk());
  }

  /** Counts the braces, since a body without a length may be cut off behind an inner object. */
  private static boolean isObject(String body) {
    String text = body.strip();
    int depth = 0;
    boolean isInString = false;
    for (int at = 0; at < text.length(); at++) {
      char next = text.charAt(at);
      if (next == '\\') at++;
      else if (next == '"') isInString = !isInString;
      else if (next == '{' && !isInString) depth++;
      else if (next == '}' && !isInString) depth--;
    }
    return depth == 0 && text.startsWith("{") && text.endsWith("}");
  }

  /** Saves the parsing for the usual put or get, whose key has no escapes. */
  private static boolean beginsWithItsKey(String target, String body) {
    int query = target.indexOf('?');
    int end = query < 0 ? target.length() : query;
    int begin = target.lastIndexOf('/', end) + 1;
    String start = body.startsWith("{\"key") ? "{\"key\":\"" : "{\"success\":true,\"key\":\"";
    return target.lastIndexOf('%', end) < 0
        && body.startsWith(start)
        && body.regionMatches(start.length(), target, begin, end - begin)
        && body.startsWith("\"", start.length() + end - begin);
  }

  private static Optional<Problem> otherKey(String target, String body, boolean isSuccess) {
    Matcher route = KEY.matcher(target);
    if (!route.lookingAt()) return Optional.empty();
    Optional<String> named = keyIn(body);
    // A proxy that decodes the slash of a key leads to a route that does not exist.
    boolean isSplit = route.group(1).contains("%2F") && body.contains("\"code\":\"not_found\"");
    if (named.isEmpty() && !isSuccess && !isSplit) return Optional.empty();
    String key = URLDecoder.decode(route.group(1).replace("+", "%2B"), StandardCharsets.UTF_8);
    // A plug-in need not name the key, but a proxy that resolves ".." may reach any other route.
    boolean isAstray = !isSuccess || ("/" + key + "/").contains("/../");
    if (named.isPresent() ? named.get().equals(key) : !isAstray) return Optional.empty();
    return Optional.of(
        new Problem(
            "The answer is about "
                + named.map(other -> "the key \"" + other + "\"").orElse("another route")
                + ", not about \""
                + key
                + "\": a proxy must pass the path on unchanged",
            true));
  }

  /** Stops at the key, which nodes write before the value. */
  private static Optional<String> keyIn(String body) {
    try (JsonParser parser = JSON.createParser(body)) {
      parser.nextToken();
      for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
        if (name.equals("key")) return Optional.ofNullable(parser.nextTextValue());
        parser.nextToken();
        parser.skipChildren();
      }
      return Optional.empty();
    } catch (IOException noJson) {
      return Optional.empty();
    }
  }
}
