package folkmoot.deploy.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.protocol.pbft.Hash;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipInputStream;

/**
 * Covers every byte of a backup: the last 64 bytes, which are the comment of the zip file, are the
 * SHA-256 of all others in hexadecimal.
 */
final class Checksum {
  static final int BYTES = 64;
  static final String PLACEHOLDER = "0".repeat(BYTES);

  private Checksum() {}

  static boolean isRight(Path path) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
      return file.length() >= BYTES && hashContent(file).equals(stored(path));
    }
  }

  /** Returns the checksum that a file claims. */
  static String stored(Path path) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
      byte[] stored = new byte[BYTES];
      file.seek(file.length() - BYTES);
      file.readFully(stored);
      return new String(stored, UTF_8);
    }
  }

  /** Says where a file with a wrong checksum is damaged. Each entry of a zip file has a CRC. */
  static String placeOfDamage(Path path) throws IOException {
    String place = "its beginning";
    try (InputStream file = new BufferedInputStream(Files.newInputStream(path), 64 << 10);
        ZipInputStream zip = new ZipInputStream(file)) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        place = entry.getName();
        zip.closeEntry();
        place = "the part after " + entry.getName();
      }
    } catch (EOFException cut) {
      return "it ends after " + Files.size(path) + " bytes, in " + place;
    } catch (ZipException | IllegalArgumentException damaged) {
      return "the first fault is in " + place;
    }
    return "no fault comes before " + place;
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
