package folkmoot.pow.rules;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import java.util.UUID;

/**
 * Sets or deletes one key.
 *
 * @param id stays the same in every block that the write gets into
 * @param value JSON; no bytes delete the key
 */
public record Write(UUID id, String key, byte[] value) {
  /** Returns an upper bound of its encoded size. */
  public int size() {
    return 32 + 3 * key.length() + value.length;
  }

  public ByteWriter writeTo(ByteWriter out) {
    return out.bits(id.getMostSignificantBits())
        .bits(id.getLeastSignificantBits())
        .text(key)
        .block(value);
  }

  public static Write read(ByteReader in) {
    return new Write(new UUID(in.bits(), in.bits()), in.text(), in.block());
  }
}
