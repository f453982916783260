package folkmoot.node.simulation.machine;

import folkmoot.node.crypto.Signatures;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * Signs with a checksum of the node id and the message, which takes much less time than
 * cryptography. It notices every message that was changed or is from another node; it is safe only
 * where nobody computes the checksum for another node.
 */
public final class SimulatedSignatures implements Signatures {
  private final byte[] publicKey;

  public SimulatedSignatures(String nodeId) {
    publicKey = nodeId.getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public byte[] publicKey() {
    return publicKey.clone();
  }

  @Override
  public byte[] sign(byte[] message) {
    return checksum(publicKey, message);
  }

  @Override
  public boolean verify(byte[] publicKey, byte[] message, byte[] signature) {
    return Arrays.equals(checksum(publicKey, message), signature);
  }

  private static byte[] checksum(byte[] publicKey, byte[] message) {
    CRC32C crc = new CRC32C();
    crc.update(publicKey);
    crc.update(0);
    crc.update(message);
    return ByteBuffer.allocate(Integer.BYTES).putInt((int) crc.getValue()).array();
  }
}
