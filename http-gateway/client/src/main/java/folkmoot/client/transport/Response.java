package folkmoot.client.transport;

import java.util.Map;

/**
 * Holds a response of the HTTP API.
 *
 * @param headers their names may have any case
 */
public record Response(int status, Map<String, String> headers, String body) {
  public boolean isOk() {
    return status / 100 == 2;
  }

  /** Returns an empty text for a header that is missing. */
  public String header(String name) {
    for (Map.Entry<String, String> header : headers.entrySet())
      if (header.getKey().equalsIgnoreCase(name)) return header.getValue();
    return "";
  }
}
