package folkmoot.gateway.routes.common;

import folkmoot.protocol.data.JsonNumber;
import java.util.OptionalLong;

/**
 * A whole number in JSON. It is one however it is written: programs that know no other numbers
 * write 2 as 2.0.
 */
public final class WholeNumber {
  private WholeNumber() {}

  /**
   * Reads one of 64 bits.
   *
   * @param json any value
   * @return empty if it is something else
   */
  public static OptionalLong of(String json) {
    char first = json.charAt(0);
    boolean isNumber = first == '-' || first >= '0' && first <= '9';
    return isNumber ? JsonNumber.of(json).toLong() : OptionalLong.empty();
  }
}
