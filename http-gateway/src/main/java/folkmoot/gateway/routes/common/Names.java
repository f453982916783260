package folkmoot.gateway.routes.common;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Checks the names and short texts that users give to the services. */
public final class Names {
  /** In bytes of UTF-8. */
  public static final int MAX_BYTES = 200;

  private Names() {}

  public static String require(String text, int mostBytes, String what, String code)
      throws BadRequest {
    if (text.isEmpty()
        || text.getBytes(UTF_8).length > mostBytes
        || text.chars().anyMatch(Character::isISOControl))
      throw BadRequest.bad(
          what + " must have 1 to " + mostBytes + " bytes and no control characters", code);
    return text;
  }

  /** Refuses what is no name of a stream, a lock, a consumer or a saga. */
  public static String require(String name) throws BadRequest {
    return require(name, MAX_BYTES, "A name", "invalid_name");
  }
}
