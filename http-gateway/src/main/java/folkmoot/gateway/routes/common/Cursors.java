package folkmoot.gateway.routes.common;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/**
 * Where a scan goes on, as a text for its client to send back: a version byte and the last key, in
 * base64 for addresses. It is no secret and no promise: whoever makes one up asks for keys that it
 * could have asked for anyway.
 */
public final class Cursors {
  private static final byte VERSION = 1;

  private Cursors() {}

  public static String written(String lastKey) {
    byte[] key = lastKey.getBytes(StandardCharsets.UTF_8);
    byte[] bytes = ByteBuffer.allocate(1 + key.length).put(VERSION).put(key).array();
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  /** The key behind which the scan goes on. */
  public static String read(String cursor) throws BadRequest {
    try {
      byte[] bytes = Base64.getUrlDecoder().decode(cursor);
      boolean sound = bytes.length > 1 && bytes.length <= 1 + Keys.MAX_BYTES && bytes[0] == VERSION;
      if (!sound) throw refused();
      return StandardCharsets.UTF_8
          .newDecoder()
          .decode(ByteBuffer.wrap(bytes, 1, bytes.length - 1))
          .toString();
    } catch (IllegalArgumentException | CharacterCodingException malformed) {
      throw refused();
    }
  }

  public static BadRequest refused() {
    return BadRequest.bad("cursor is not one that this scan has told", "invalid_cursor");
  }

  public static BadRequest ofAnotherPrefix() {
    return BadRequest.bad("cursor belongs to a scan with another prefix", "invalid_cursor");
  }
}
