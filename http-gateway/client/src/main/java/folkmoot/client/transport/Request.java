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

  /** Asks that the answer to a write omits the value. No call of the client reads that. */
  public static final Map<String, String> NO_ECHO = Map.of("Prefer", "return=minimal");

  /** Adds {@link #NO_ECHO} if the value may be large: to a large put, and to a CRDT update. */
  public Request withoutEcho() {
    boolean isLarge = method.equals("PUT") ? body.length() >= ECHO_CHARS : path.contains("/ops");
    if (!fitsInLine || !isLarge) return this;
    Map<String, String> more = new HashMap<>(headers);
    more.putAll(NO_ECHO);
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
