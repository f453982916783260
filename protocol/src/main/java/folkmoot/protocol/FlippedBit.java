package folkmoot.protocol;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Finds one flipped bit by a CRC32C. Below 256 MiB, each bit changes the checksum in a way of its
 * own, and two flipped bits never look like one. Wider damage of n bytes looks like one bit with a
 * probability of n / 2^29.
 */
public final class FlippedBit {
  /** The polynomial of CRC32C, with the lowest power in the highest bit (RFC 3720 §12.1). */
  private static final int POLYNOMIAL = 0x82F63B78;

  private FlippedBit() {}

  /** Returns the CRC32C of the bytes between position and limit. */
  public static int checksum(ByteBuffer bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes.duplicate());
    return (int) crc.getValue();
  }

  /**
   * Flips the one bit between position and limit that gives these bytes the expected checksum.
   * Returns false, and changes nothing, if there is no such bit.
   */
  public static boolean correct(ByteBuffer bytes, int expected) {
    int difference = checksum(bytes) ^ expected;
    int effect = 1;
    for (int at = bytes.limit() - 1; at >= bytes.position(); at--) {
      for (int bit = 0x80; bit > 0; bit >>= 1) {
        effect = (effect >>> 1) ^ (-(effect & 1) & POLYNOMIAL);
        if (effect != difference) continue;
        bytes.put(at, (byte) (bytes.get(at) ^ bit));
        return true;
      }
    }
    return false;
  }
}
