package folkmoot.pow.rules;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;

/**
 * Tells where a member has applied a write last.
 *
 * @param index the number of the write in its block
 * @param isUndone whether that block has left the chain
 */
public record Position(long height, int index, boolean isUndone) {
  public ByteWriter writeTo(ByteWriter out) {
    return out.number(height).number(index).flag(isUndone);
  }

  public static Position read(ByteReader in) {
    return new Position(in.number(), in.smallNumber(), in.flag());
  }
}
