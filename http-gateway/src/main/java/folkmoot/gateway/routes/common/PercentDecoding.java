package folkmoot.gateway.routes.common;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/** Strict percent-decoding (RFC 3986 §2.1) of visible ASCII into UTF-8 text. */
public final class PercentDecoding {
  private PercentDecoding() {}

  /**
   * Decodes {@code raw}; a plus sign stays one.
   *
   * @throws BadRequest for a bad escape, or if the bytes are no UTF-8
   */
  public static String decode(String raw) throws BadRequest {
    int escape = raw.indexOf('%');
    if (escape < 0) return raw;
    byte[] bytes = new byte[raw.length()];
    int length = 0;
    for (int i = 0; i < raw.length(); i++) {
      char c = raw.charAt(i);
      if (c == '%') {
        bytes[length++] = (byte) (hex(raw, i + 1) << 4 | hex(raw, i + 2));
        i += 2;
      } else {
        bytes[length++] = (byte) c;
      }
    }
    return text(ByteBuffer.wrap(bytes, 0, length));
  }

  private static int hex(String raw, int at) throws BadRequest {
    char c = at < raw.length() ? raw.charAt(at) : ' ';
    if (c >= '0' && c <= '9') return c - '0';
    if (c >= 'a' && c <= 'f') return c - 'a' + 10;
    if (c >= 'A' && c <= 'F') return c - 'A' + 10;
    throw bad("Bad percent-escape");
  }

  private static String text(ByteBuffer bytes) throws BadRequest {
    try {
      // A new decoder reports what is malformed, it does not replace it.
      return StandardCharsets.UTF_8.newDecoder().decode(bytes).toString();
    } catch (CharacterCodingException malformed) {
      throw bad("Percent-escapes that are no UTF-8");
    }
  }

  private static BadRequest bad(String error) {
    return BadRequest.bad(error, "bad_percent_escape");
  }
}
