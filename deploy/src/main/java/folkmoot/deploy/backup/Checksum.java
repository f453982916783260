package folkmoot.deploy.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.protocol.pbft.Hash;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Covers every byte of a backup: the last 64 bytes, which are the comment of the zip file, are the
 * SHA-256 of all others in hexadecimal.
 */
final class Checksum {
  private static final int BYTES = 64;
  static final String PLACEHOLDER = "0".repeat(BYTES);

  private Checksum() {}

  /** Replaces the placeholder, and waits until the disk has the file. */
  static void seal(Path path) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
      file.writeBytes(hashContent(file));
      file.getFD().sync();
    }
  }

  /** Returns the checksum if it is right. */
  static Optional<String> verify(Path path) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
      if (file.length() < BYTES) return Optional.empty();
      String computed = hashContent(file);
      byte[] stored = new byte[BYTES];
      file.readFully(stored);
      return Optional.of(computed).filter(new String(stored, UTF_8)::equals);
    }
  }

  private static String hashContent(RandomAccessFile file) throws IOException {
    MessageDigest digest = Hash.sha256();
    byte[] buffer = new byte[64 << 10];
    for (long left = file.length() - BYTES; left > 0; left -= buffer.length) {
      int length = (int) Math.min(left, buffer.length);
      file.readFully(buffer, 0, length);
      digest.update(buffer, 0, length);
    }
    return HexFormat.of().formatHex(digest.digest());
  }
}
