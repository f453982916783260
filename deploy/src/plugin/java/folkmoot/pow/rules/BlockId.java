package folkmoot.pow.rules;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;

/** Names a block. With the height, one look-up tells whether a chain has it. */
public record BlockId(long height, Hash hash) {
  public ByteWriter writeTo(ByteWriter out) {
    return out.number(height).fixed(hash.bytes());
  }

  public static BlockId read(ByteReader in) {
    return new BlockId(in.number(), Hash.read(in));
  }
}
