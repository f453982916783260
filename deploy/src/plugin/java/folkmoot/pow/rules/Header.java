package folkmoot.pow.rules;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;

/**
 * Links a block to its parent and to its writes. Miners hash only this part.
 *
 * @param content the hash of the writes
 * @param difficulty how many hashes it takes on average to find the block
 * @param work the sum of the difficulties in the chain that ends here
 * @param millis how long the miner had known the parent when it found the block
 * @param nonce the number that the miner varies
 */
public record Header(
    Hash parent, long height, Hash content, long difficulty, long work, long millis, long nonce) {
  public Hash hash() {
    return Hash.of(writeTo(new ByteWriter()).toBytes());
  }

  /** Tells whether the hash is small enough. One in {@code difficulty} hashes is. */
  public boolean hasProof() {
    return Long.compareUnsigned(hash().first(), Long.divideUnsigned(-1L, difficulty)) <= 0;
  }

  /** Returns this header with the two fields that a miner chooses. */
  public Header attempt(long afterMillis, long withNonce) {
    return new Header(parent, height, content, difficulty, work, afterMillis, withNonce);
  }

  public ByteWriter writeTo(ByteWriter out) {
    out.fixed(parent.bytes()).number(height).fixed(content.bytes());
    return out.number(difficulty).number(work).number(millis).bits(nonce);
  }

  public static Header read(ByteReader in) {
    return new Header(
        Hash.read(in),
        in.number(),
        Hash.read(in),
        in.number(),
        in.number(),
        in.number(),
        in.bits());
  }
}
