package folkmoot.client.transport;

import java.nio.charset.StandardCharsets;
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
  private static final String CONTENT_TYPE = "Content-Type";

  /** Asks that the answer to a put does not repeat a large value. A line cannot ask for that. */
  public Request withoutEcho() {
    if (!fitsInLine || !method.equals("PUT") || body.length() < ECHO_CHARS) return this;
    Map<String, String> more = new HashMap<>(headers);
    more.put("Prefer", "return=minimal");
    return new Request(method, path, more, body, false);
  }

  /** Makes a POST whose body is no text. Each character of it stands for one byte. */
  public static Request binary(String path, Map<String, String> headers, byte[] body) {
    Map<String, String> all = new HashMap<>(headers);
    all.put(CONTENT_TYPE, BundleCodec.MEDIA_TYPE);
    return new Request("POST", path, all, new String(body, StandardCharsets.ISO_8859_1), false);
  }

  /** Returns the body as it is sent. */
  public byte[] bytes() {
    boolean isBinary = BundleCodec.MEDIA_TYPE.equals(headers.get(CONTENT_TYPE));
    return body.getBytes(isBinary ? StandardCharsets.ISO_8859_1 : StandardCharsets.UTF_8);
  }
}
