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
    return requireWithin(key, MAX_BYTES);
  }

  /** Checks a key or a prefix that a parameter gives. */
  public static String requireIn(String parameter, String key) throws BadRequest {
    try {
      return require(key);
    } catch (BadRequest refusal) {
      throw refusal.in("The parameter " + parameter);
    }
  }

  /** Returns the key as it is stored behind a prefix, which takes some of its room. */
  public static String requireBehind(String prefix, String key) throws BadRequest {
    if (prefix.isEmpty()) return require(key);
    return prefix + requireWithin(key, MAX_BYTES - prefix.getBytes(StandardCharsets.UTF_8).length);
  }

  private static String requireWithin(String key, int mostBytes) throws BadRequest {
    if (key.isEmpty()) throw BadRequest.bad("Empty key", "empty_key");
    if (key.length() <= mostBytes / 3) return key;
    int bytes = key.getBytes(StandardCharsets.UTF_8).length;
    if (bytes <= mostBytes) return key;
    throw BadRequest.bad(
        "Key too long: at most " + mostBytes + " bytes, and this one has " + bytes, "key_too_long");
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
