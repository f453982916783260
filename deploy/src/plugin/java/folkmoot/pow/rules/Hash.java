package folkmoot.pow.rules;

import folkmoot.protocol.ByteReader;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Holds the 256 bits of a SHA-256 hash. */
public record Hash(long first, long second, long third, long fourth) {
  static Hash of(byte[] bytes) {
    try {
      return ByteReader.readAll(MessageDigest.getInstance("SHA-256").digest(bytes), Hash::read);
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException("every Java platform has SHA-256", impossible);
    }
  }

  public byte[] bytes() {
    return ByteBuffer.allocate(32)
        .putLong(first)
        .putLong(second)
        .putLong(third)
        .putLong(fourth)
        .array();
  }

  static Hash read(ByteReader in) {
    return new Hash(in.bits(), in.bits(), in.bits(), in.bits());
  }

  @Override
  public String toString() {
    return HexFormat.of().formatHex(bytes());
  }
}
