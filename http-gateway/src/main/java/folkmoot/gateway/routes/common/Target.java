package folkmoot.gateway.routes.common;

import java.util.Map;
import java.util.TreeMap;

/**
 * The target of a request, as it came (RFC 9112 §3.2).
 *
 * @param path still percent-encoded
 * @param query still percent-encoded, without the question mark
 */
public record Target(String path, String query) {

  /** Takes {@code raw} apart: origin form, absolute form, or anything else as a path. */
  static Target of(String raw) {
    String local = withoutAuthority(raw);
    int mark = local.indexOf('?');
    return mark < 0
        ? new Target(local, "")
        : new Target(local.substring(0, mark), local.substring(mark + 1));
  }

  private static String withoutAuthority(String raw) {
    if (raw.startsWith("/")) return raw;
    int scheme = raw.indexOf("://");
    if (scheme < 0) return raw;
    int end = scheme + 3;
    while (end < raw.length() && raw.charAt(end) != '/' && raw.charAt(end) != '?') end++;
    String local = raw.substring(end);
    return local.startsWith("/") ? local : "/" + local;
  }

  /**
   * The parameters of the query, sorted by name. A plus sign in it is a space, as in HTML forms
   * (WHATWG URL §5.1).
   *
   * @throws BadRequest for a bad escape, or a name that comes twice
   */
  public Map<String, String> parameters() throws BadRequest {
    if (query.isEmpty()) return Map.of();
    Map<String, String> parameters = new TreeMap<>();
    for (String pair : query.replace('+', ' ').split("&")) {
      if (pair.isEmpty()) continue;
      int equals = pair.indexOf('=');
      String name = PercentDecoding.decode(equals < 0 ? pair : pair.substring(0, equals));
      String value = equals < 0 ? "" : value(name, pair.substring(equals + 1));
      if (parameters.put(name, value) != null)
        throw BadRequest.bad("Parameter \"" + name + "\" comes twice", "duplicate_parameter");
    }
    return parameters;
  }

  private static String value(String name, String raw) throws BadRequest {
    try {
      return PercentDecoding.decode(raw);
    } catch (BadRequest refusal) {
      throw refusal.in("The parameter " + BadRequest.brief(name));
    }
  }
}
