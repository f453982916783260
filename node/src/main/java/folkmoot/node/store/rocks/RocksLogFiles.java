package folkmoot.node.store.rocks;

import folkmoot.protocol.FlippedBit;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * Corrects single flipped bits in the manifest and the write-ahead logs of a closed RocksDB.
 *
 * <p>RocksDB takes a record with a wrong length or type for the end of a file that a crash has cut
 * short ({@code db/log_reader.cc}). It then opens without the later writes, and deletes their
 * files. Any other flipped bit keeps it from opening.
 *
 * <p>These files consist of blocks of 32 KiB. A record in a block has, little-endian: the masked
 * CRC32C of type and data 4, the length of the data 2, the type 1, and the data.
 */
final class RocksLogFiles {
  static final String CURRENT = "CURRENT";

  private static final int BLOCK_BYTES = 32 << 10;
  private static final int LENGTH_AT = 4;
  private static final int TYPE_AT = 6;
  private static final int HEADER_BYTES = 7;
  private static final byte WHOLE = 1;
  private static final byte FIRST_PART = 2;
  private static final int MASK = 0xa282ead8;

  private RocksLogFiles() {}

  /** Returns false if a record stays damaged, and is no end that a crash has torn. */
  static boolean correct(Path folder) throws IOException {
    List<Path> manifests = files(folder, "MANIFEST-\\d+");
    if (manifests.size() == 1) correctCurrent(folder.resolve(CURRENT), manifests.get(0));
    boolean isWhole = true;
    // Of two manifests, one may be unfinished.
    for (Path manifest : manifests) isWhole &= correctFile(manifest) || manifests.size() > 1;
    for (Path log : files(folder, "\\d+\\.log")) isWhole &= correctFile(log);
    return isWhole;
  }

  private static List<Path> files(Path folder, String pattern) throws IOException {
    if (!Files.isDirectory(folder)) return List.of();
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(file -> file.getFileName().toString().matches(pattern)).toList();
    }
  }

  /** That file has only the name of the manifest, and no checksum. */
  private static void correctCurrent(Path current, Path manifest) throws IOException {
    byte[] name = (manifest.getFileName() + "\n").getBytes(StandardCharsets.UTF_8);
    if (!Files.exists(current)) return;
    byte[] found = Files.readAllBytes(current);
    if (found.length == name.length && Arrays.mismatch(found, name) >= 0) {
      write(current, 0, ByteBuffer.wrap(name));
      LoggerFactory.getLogger(RocksLogFiles.class)
          .warn("corrected a flipped bit in {}: check the disk", current);
    }
  }

  private static boolean correctFile(Path file) throws IOException {
    ByteBuffer block = ByteBuffer.allocate(BLOCK_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    boolean isWhole = true;
    boolean hasEnded = false;
    try (var bytes = Files.newInputStream(file)) {
      for (long start = 0; block.limit() == BLOCK_BYTES; start += BLOCK_BYTES) {
        int size = bytes.readNBytes(block.array(), 0, BLOCK_BYTES);
        int rest = correctBlock(file, start, block.limit(size));
        // A write begins only after the one before it is durable.
        if (hasEnded && beginsWrite(block, 0)) isWhole = false;
        if (rest + HEADER_BYTES > size) continue;
        hasEnded = true;
        // A crash leaves zeros, or a record that goes beyond the end of the file.
        isWhole &= block.getInt(rest) == 0 || (end(block, rest) > size && size < BLOCK_BYTES);
        isWhole &= !beginsWrite(block, rest);
      }
    }
    return isWhole;
  }

  /** Returns where the intact records of a block end. */
  private static int correctBlock(Path file, long start, ByteBuffer block) throws IOException {
    int at = 0;
    for (; at + HEADER_BYTES <= block.limit(); at = end(block, at)) {
      if (isIntact(block, at)) continue;
      if (block.getInt(at) == 0 || !correctRecord(block, at)) break;
      write(file, start + at, block.slice(at, end(block, at) - at));
      LoggerFactory.getLogger(RocksLogFiles.class)
          .warn("corrected a flipped bit in {} after byte {}: check the disk", file, start + at);
    }
    return at;
  }

  private static boolean beginsWrite(ByteBuffer block, int from) {
    for (int at = from; at + HEADER_BYTES <= block.limit(); at++) {
      byte type = block.get(at + TYPE_AT);
      if ((type == WHOLE || type == FIRST_PART) && isIntact(block, at)) return true;
    }
    return false;
  }

  /** Appends a short record to the manifest in a folder. */
  static void appendToManifest(Path folder, byte[] data) throws IOException {
    Path manifest = folder.resolve(Files.readString(folder.resolve(CURRENT)).strip());
    ByteBuffer record =
        ByteBuffer.allocate(HEADER_BYTES + data.length).order(ByteOrder.LITTLE_ENDIAN);
    record.putInt(0).putShort((short) data.length).put(WHOLE).put(data).flip();
    record.putInt(0, Integer.rotateRight(FlippedBit.checksum(checked(record, 0)), 15) + MASK);
    long size = Files.size(manifest);
    long room = BLOCK_BYTES - size % BLOCK_BYTES;
    write(manifest, room < record.limit() ? size + room : size, record);
  }

  private static boolean correctRecord(ByteBuffer block, int at) {
    for (int bit = 0; bit < TYPE_AT * Byte.SIZE; bit++) {
      int index = at + bit / Byte.SIZE;
      byte before = block.get(index);
      block.put(index, (byte) (before ^ (1 << (bit % Byte.SIZE))));
      if (isIntact(block, at)) return true;
      block.put(index, before);
    }
    return end(block, at) <= block.limit()
        && FlippedBit.correct(checked(block, at), checksum(block, at));
  }

  private static boolean isIntact(ByteBuffer block, int at) {
    return end(block, at) <= block.limit()
        && FlippedBit.checksum(checked(block, at)) == checksum(block, at);
  }

  private static int end(ByteBuffer block, int at) {
    return at + HEADER_BYTES + Short.toUnsignedInt(block.getShort(at + LENGTH_AT));
  }

  private static ByteBuffer checked(ByteBuffer block, int at) {
    return block.slice(at + TYPE_AT, end(block, at) - at - TYPE_AT);
  }

  /** Removes the mask of {@code util/crc32c.h}. */
  private static int checksum(ByteBuffer block, int at) {
    return Integer.rotateLeft(block.getInt(at) - MASK, 15);
  }

  private static void write(Path file, long position, ByteBuffer bytes) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      while (bytes.hasRemaining()) channel.write(bytes, position + bytes.position());
      channel.force(false);
    }
  }
}
