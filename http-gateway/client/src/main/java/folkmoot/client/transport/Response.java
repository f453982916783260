package folkmoot.client.transport;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Holds a response of the HTTP API.
 *
 * @param headers their names may have any case
 */
public record Response(int status, Map<String, String> headers, String body) {
  private static final Pattern WARNING = Pattern.compile("299 - \"([ !#-~]*)\"");

  public boolean isOk() {
    return status / 100 == 2;
  }

  /**
   * Returns the sentences in the value of a header {@code Warning}. Only a node sends the code 299.
   */
  public static List<String> warningsIn(String header) {
    return header.isEmpty()
        ? List.of()
        : WARNING.matcher(header).results().map(found -> found.group(1)).toList();
  }

  /** Returns an empty text for a header that is missing. */
  public String header(String name) {
    for (Map.Entry<String, String> header : headers.entrySet())
      if (header.getKey().equalsIgnoreCase(name)) return header.getValue();
    return "";
  }
}
