package folkmoot.gateway.client;

import folkmoot.protocol.once.Digest;
import java.nio.ByteBuffer;

/**
 * Decides how the writes of a bundle become entries. It is part of the format: a repetition at a
 * node of any release must find the idempotency keys of the first attempt. The simulation breaks
 * each of these decisions.
 */
public interface BundleRule {
  BundleRule STANDARD = new BundleRule() {};

  /**
   * Returns which entry of its partition a write is in, given how many writes of the bundle to the
   * same key come before it. A version is the index of an entry, so two of them must not share one.
   */
  default int round(int earlierWrites) {
    return earlierWrites;
  }

  /** Tells whether a call that is not sent still counts for the rounds of those behind it. */
  default boolean countsOmitted() {
    return true;
  }

  /** Returns the name of the idempotency key of one entry. */
  default Digest name(Digest ofBundle, int round, boolean deletes) {
    return Digest.of(
        ByteBuffer.allocate(Digest.BYTES + 5)
            .putLong(ofBundle.high())
            .putLong(ofBundle.low())
            .putInt(round)
            .put((byte) (deletes ? 1 : 0))
            .array());
  }

  /**
   * Returns what the key of an entry stands for. Nodes with different limits may leave out
   * different calls, and no call must get the stored outcome of another.
   */
  default Digest request(Digest ofBundle, int[] positions) {
    ByteBuffer all = ByteBuffer.allocate(Digest.BYTES + positions.length);
    all.putLong(ofBundle.high()).putLong(ofBundle.low());
    for (int position : positions) all.put((byte) position);
    return Digest.of(all.array());
  }
}
