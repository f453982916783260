package folkmoot.client.transport;

import java.util.HashMap;
import java.util.Map;

/**
 * Holds a request of the HTTP API.
 *
 * @param path with its query, percent-encoded
 * @param fitsInLine true if it may be a line of {@code /v1/multi}
 */
public record Request(
    String method, String path, Map<String, String> headers, String body, boolean fitsInLine) {
  private static final int ECHO_CHARS = 16 << 10;

  /** Asks that the answer to a put does not repeat a large value. A line cannot ask for that. */
  public Request withoutEcho() {
    if (!fitsInLine || !method.equals("PUT") || body.length() < ECHO_CHARS) return this;
    Map<String, String> more = new HashMap<>(headers);
    more.put("Prefer", "return=minimal");
    return new Request(method, path, more, body, false);
  }
}
