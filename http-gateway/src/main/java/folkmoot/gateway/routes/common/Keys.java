package folkmoot.gateway.routes.common;

import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** What a key may be. */
public final class Keys {
  /** In bytes of UTF-8. */
  public static final int MAX_BYTES = 512;

  private static final String KEYS_INFIX = "/keys/";

  private Keys() {}

  public static String require(String key) throws BadRequest {
    if (key.isEmpty()) throw BadRequest.bad("Empty key", "empty_key");
    boolean mayBeLong = key.length() > MAX_BYTES / 3;
    if (mayBeLong && key.getBytes(StandardCharsets.UTF_8).length > MAX_BYTES)
      throw BadRequest.bad("Key too long: at most " + MAX_BYTES + " bytes", "key_too_long");
    return key;
  }

  /**
   * For a path that no route has: what is wrong if a slash follows a key.
   *
   * @param path still percent-encoded
   */
  static Optional<String> slashHint(String path) {
    int key = Route.KEY.prefix().length();
    if (path.startsWith(Route.KEYSPACE.prefix())) {
      int name = path.indexOf('/', Route.KEYSPACE.prefix().length());
      if (name < 0 || !path.startsWith(KEYS_INFIX, name)) return Optional.empty();
      key = name + KEYS_INFIX.length();
    } else if (!path.startsWith(Route.KEY.prefix())) {
      return Optional.empty();
    }
    return path.indexOf('/', key) < 0
        ? Optional.empty()
        : Optional.of("A key is one segment of the path: a slash in a key is written %2F");
  }
}
