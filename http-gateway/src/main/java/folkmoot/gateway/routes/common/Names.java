package folkmoot.gateway.routes.common;

import folkmoot.protocol.TextRule;
import java.util.Optional;

/** Checks the names and short texts that users give to the services. */
public final class Names {
  /** In bytes of UTF-8. */
  public static final int MAX_BYTES = 200;

  private Names() {}

  public static String require(String text, int mostBytes, String what, String code)
      throws BadRequest {
    Optional<String> fault = TextRule.faultOfLine(text, mostBytes);
    if (fault.isPresent())
      throw BadRequest.bad(
          what
              + " "
              + fault.get()
              + ": allowed are 1 to "
              + mostBytes
              + " bytes and no control characters",
          code);
    return text;
  }

  /** Refuses what is no name of a stream, a lock, a consumer or a saga. */
  public static String require(String name) throws BadRequest {
    return require(name, MAX_BYTES, "A name", "invalid_name");
  }
}
