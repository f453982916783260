package folkmoot.node.journal;

import folkmoot.protocol.FlippedBit;
import folkmoot.protocol.Invariants.InvariantBroken;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Encodes the frame of one batch of writes, big-endian: magic 4, CRC32C of everything after it 4,
 * version 1, length of the whole batch 4, number 8, and the position up to which the journal was
 * durable before this batch: segment 8, position 8.
 *
 * <p>A batch is written only when everything before it is durable, so that position is always its
 * own. One intact batch therefore proves that everything before it was on disk, and a copy of a
 * batch at another position is not accepted.
 *
 * @param length bytes of the batch, this frame included
 * @param number the batches of a journal are numbered consecutively from 1
 * @param durableSegment number of the segment in which it stands
 * @param durablePosition position at which it stands
 */
record BatchFrame(int length, long number, long durableSegment, long durablePosition) {
  static final int BYTES = 4 + 4 + 1 + 4 + 8 + 8 + 8;
  static final int MAGIC = 0x464d4a42;
  private static final byte VERSION = 1;
  private static final int CHECKED_FROM = 8;
  private static final int SECTOR_BYTES = 512;

  /** Puts this frame around the writes that follow its place in {@code batch}, from 0 to limit. */
  void seal(ByteBuffer batch) {
    batch.putInt(0, MAGIC);
    batch.put(8, VERSION);
    batch.putInt(9, length);
    batch.putLong(13, number);
    batch.putLong(21, durableSegment);
    batch.putLong(29, durablePosition);
    batch.putInt(4, checksum(batch));
  }

  /** An intact batch: its frame, and its writes between position and limit of {@code bytes}. */
  record Read(BatchFrame frame, ByteBuffer bytes) {}

  /**
   * Reads the batch at a position, if an intact one is there.
   *
   * @param limit where the segment ends
   * @throws CorruptJournalException if it is intact and of a version that this program does not
   *     know
   */
  static Optional<Read> read(Segment segment, long position, long limit) throws IOException {
    if (position + BYTES > limit) return Optional.empty();
    ByteBuffer start = ByteBuffer.allocate(BYTES);
    segment.file().read(position, start);
    BatchFrame frame =
        new BatchFrame(start.getInt(9), start.getLong(13), start.getLong(21), start.getLong(29));
    if (start.getInt(0) != MAGIC || !frame.fits(segment.number(), position, limit)) {
      return Optional.empty();
    }
    ByteBuffer bytes = ByteBuffer.allocate(frame.length);
    segment.file().read(position, bytes);
    if (checksum(bytes.flip()) != bytes.getInt(4)) return Optional.empty();
    if (bytes.get(8) != VERSION) {
      throw new CorruptJournalException(
          segment.name(), position, "unknown version " + bytes.get(8));
    }
    return Optional.of(new Read(frame, bytes.position(BYTES)));
  }

  /** Reads the batch at a position, if one flipped bit is all that keeps it from being intact. */
  static Optional<Read> readCorrected(Segment segment, long position, long limit)
      throws IOException {
    if (position + BYTES > limit) return Optional.empty();
    ByteBuffer start = ByteBuffer.allocate(BYTES);
    segment.file().read(position, start);
    if (Integer.bitCount(start.getInt(0) ^ MAGIC) > 1) return Optional.empty();
    // The last round leaves the length as it is, and looks for the bit elsewhere.
    for (int bit = 0; bit <= Integer.SIZE; bit++) {
      int length = start.getInt(9) ^ (int) (1L << bit);
      if (length < BYTES || position + length > limit) continue;
      ByteBuffer bytes = ByteBuffer.allocate(length);
      segment.file().read(position, bytes);
      int difference = checksum(bytes.flip().putInt(9, length)) ^ bytes.getInt(4);
      boolean isFound = bit < Integer.SIZE ? difference == 0 : correctOneBit(bytes, difference);
      BatchFrame frame =
          new BatchFrame(bytes.getInt(9), bytes.getLong(13), bytes.getLong(21), bytes.getLong(29));
      if (isFound
          && frame.length == length
          && frame.fits(segment.number(), position, limit)
          && bytes.get(8) == VERSION
          && hasIntactWrites(bytes)) {
        frame.seal(bytes);
        return Optional.of(new Read(frame, bytes.position(BYTES)));
      }
    }
    return Optional.empty();
  }

  private static boolean correctOneBit(ByteBuffer batch, int difference) {
    return Integer.bitCount(difference) <= 1
        || (!lacksSector(batch)
            && FlippedBit.correct(batch.duplicate().position(CHECKED_FROM), batch.getInt(4)));
  }

  /** A crash leaves zeros in place of sectors, which in a large batch might look like one bit. */
  private static boolean lacksSector(ByteBuffer batch) {
    int zeros = 0;
    for (int at = 0; at < batch.limit() && zeros < SECTOR_BYTES; at++)
      zeros = batch.get(at) == 0 ? zeros + 1 : 0;
    return zeros == SECTOR_BYTES;
  }

  private static boolean hasIntactWrites(ByteBuffer batch) {
    ByteBuffer writes = batch.duplicate().position(BYTES);
    try {
      while (writes.hasRemaining()) WriteCodec.decode(writes, new WriteCodec.Contents() {});
      return true;
    } catch (InvariantBroken | IllegalArgumentException | BufferUnderflowException wrong) {
      return false;
    }
  }

  private boolean fits(long segment, long position, long limit) {
    return length >= BYTES
        && position + length <= limit
        && durableSegment == segment
        && durablePosition == position;
  }

  private static int checksum(ByteBuffer batch) {
    CRC32C crc = new CRC32C();
    crc.update(batch.duplicate().position(CHECKED_FROM));
    return (int) crc.getValue();
  }
}
