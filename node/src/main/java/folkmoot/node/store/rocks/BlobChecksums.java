package folkmoot.node.store.rocks;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.rocksdb.CompressionType;

/**
 * Checks a blob file of RocksDB, which has no call for that. The layout is that of its {@code
 * blob_log_format.h}, little-endian: a header of 30 bytes, the records, and a footer that ends with
 * its checksum. A record has the lengths of key and value, an expiry time, a checksum of these 24
 * bytes and one of its content, then key and value.
 */
final class BlobChecksums {
  private static final int MAGIC = 2395959;
  private static final int VERSION = 1;
  private static final int HEADER_BYTES = 30;
  private static final int RECORD_HEADER_BYTES = 32;
  private static final int RECORD_FIELDS_BYTES = 24;
  private static final int FOOTER_BYTES = 32;

  private BlobChecksums() {}

  static Optional<String> damage(Path file, int familyId) {
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
      return isIntact(in, Files.size(file), familyId)
          ? Optional.empty()
          : Optional.of("a checksum is wrong in " + file);
    } catch (FileSystemException notOpened) {
      // A lack of descriptors or rights is no damage.
      return Files.notExists(file) ? Optional.of(file + " is missing") : Optional.empty();
    } catch (IOException failed) {
      return Optional.of(file + " cannot be read: " + failed.getMessage());
    }
  }

  private static boolean isIntact(InputStream in, long size, int familyId) throws IOException {
    long left = size - HEADER_BYTES - FOOTER_BYTES;
    if (left < 0) return false;
    if (!read(in, HEADER_BYTES).equals(header(familyId))) return false;
    while (left > 0) {
      ByteBuffer fields = read(in, RECORD_HEADER_BYTES);
      long length = fields.getLong(0) + fields.getLong(Long.BYTES);
      left -= RECORD_HEADER_BYTES + length;
      if (checksum(fields, RECORD_FIELDS_BYTES) != fields.getInt(RECORD_FIELDS_BYTES) || left < 0)
        return false;
      if (checksum(read(in, (int) length), (int) length)
          != fields.getInt(RECORD_FIELDS_BYTES + Integer.BYTES)) return false;
    }
    ByteBuffer footer = read(in, FOOTER_BYTES);
    return checksum(footer, FOOTER_BYTES - Integer.BYTES)
        == footer.getInt(FOOTER_BYTES - Integer.BYTES);
  }

  /** The header has no checksum, but all of it is known: no flags, LZ4, and no expiry times. */
  private static ByteBuffer header(int familyId) {
    return ByteBuffer.allocate(HEADER_BYTES)
        .order(ByteOrder.LITTLE_ENDIAN)
        .putInt(MAGIC)
        .putInt(VERSION)
        .putInt(familyId)
        .put((byte) 0)
        .put(CompressionType.LZ4_COMPRESSION.getValue())
        .clear();
  }

  private static ByteBuffer read(InputStream in, int length) throws IOException {
    byte[] bytes = new byte[length];
    in.readNBytes(bytes, 0, length);
    return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }

  /** RocksDB stores a CRC32C rotated, and with a constant added. */
  private static int checksum(ByteBuffer bytes, int length) {
    CRC32C crc = new CRC32C();
    crc.update(bytes.slice(0, length));
    return Integer.rotateRight((int) crc.getValue(), 15) + 0xa282ead8;
  }
}
