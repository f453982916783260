package folkmoot.client.transport;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the host of a URL, says what is wrong with a URL, and keeps its secrets out of messages.
 */
public final class Urls {
  private static final Pattern PARTS =
      Pattern.compile(
          "(?s)https?://(?<user>[^/?#]*@)?(?<host>\\[[^\\]]*]|[^:/?#]*)(?::(?<port>[^/?#]*))?"
              + "(?<path>/[^?#]*)?(?<query>\\?[^#]*)?(?<fragment>#.*)?");
  private static final Pattern UNESCAPED =
      Pattern.compile("[^!-~]|[\"<>\\\\^`{|}]|%(?!\\p{XDigit}{2})");

  private Urls() {}

  /** Returns the host, or null. Unlike {@link URI#getHost}, it takes a name with an underscore. */
  public static String host(URI url) {
    String twin = withoutUnderscores(url).getHost();
    if (twin == null) return null;
    int start = url.getRawAuthority().lastIndexOf('@') + 1;
    return url.getRawAuthority().substring(start, start + twin.length());
  }

  /** Returns the port, or -1, also behind a name with an underscore. */
  public static int port(URI url) {
    return withoutUnderscores(url).getPort();
  }

  private static URI withoutUnderscores(URI url) {
    return url.getHost() != null ? url : URI.create(url.toString().replace('_', 'x'));
  }

  /**
   * Hides the query, and all before the last {@code @}, since a malformed password may have any
   * character.
   */
  public static String withoutSecret(String text) {
    return text.replaceFirst("(?s)^(https?://)?.*@", "$1***@").replaceFirst("(?s)\\?.+", "?***");
  }

  /** Names the first wrong part of a URL that was refused, and repeats nothing of it. */
  public static String fault(String url, boolean mayHavePath) {
    if (url.isEmpty()) return "it is empty";
    Matcher parts = PARTS.matcher(url);
    if (!parts.matches()) return "it does not begin with http:// or https://";
    if (url.matches("(?s).*[,; ]https?://.*")) return "it has several URLs";
    if (parts.group("user") != null) return "it has a user name or password";
    if (parts.group("host").isEmpty()) return "it has no host";
    if (parts.group("port") != null && !isPort(parts.group("port")))
      return url.indexOf('@', parts.end("port")) < 0
          ? "its port is not a number from 1 to 65535"
          : "its user name or password has a /, ? or #";
    if (parts.group("query") != null) return "it has a query";
    if (parts.group("fragment") != null) return "it has a fragment";
    if (parts.group("path") != null && !parts.group("path").equals("/") && !mayHavePath)
      return "it has a path";
    if (!isHost(parts.group("host")))
      return "its host is neither an IP address nor a name of letters, digits, '-', '_' and '.'";
    Matcher unescaped = UNESCAPED.matcher(url);
    return unescaped.find()
        ? "its character " + unescaped.end() + " needs a percent-escape"
        : "it has an @, [ or ] that needs a percent-escape";
  }

  private static boolean isPort(String text) {
    int port = text.matches("[0-9]{1,5}") ? Integer.parseInt(text) : 0;
    return port >= 1 && port <= 65_535;
  }

  private static boolean isHost(String text) {
    try {
      return host(new URI("http://" + text)) != null;
    } catch (URISyntaxException malformed) {
      return false;
    }
  }
}
