package folkmoot.protocol.hold;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.token.Point;

/**
 * Names a hold or a freeze by its entry.
 *
 * @param nonce is random, since a recovery may give out a term and an index again
 */
public record HoldId(long term, long index, long nonce) {
  public Point point() {
    return new Point(term, index);
  }

  public void write(ByteWriter into) {
    into.number(term).number(index).bits(nonce);
  }

  public static HoldId read(ByteReader from) {
    return new HoldId(from.number(), from.number(), from.bits());
  }
}
