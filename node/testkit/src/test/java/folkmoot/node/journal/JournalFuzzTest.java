package folkmoot.node.journal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.simulation.machine.SimulatedDisk;
import folkmoot.protocol.raft.LogTerms;
import folkmoot.protocol.raft.TermStart;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Fuzz target: a journal opens, perhaps after a repair, or says that it is damaged. The input is
 * its only segment. It is read as it is, and with the checksums of header and batches made right.
 */
class JournalFuzzTest {
  private static final JournalSettings SETTINGS = JournalRig.SMALL;
  private static final int SEED_BYTES = 700;
  private static final int HEADER_LENGTH_AT = 13;
  private static final int BATCH_LENGTH_AT = 9;

  /** Returns the first segment of a journal, and a later one whose header has groups. */
  static List<byte[]> seeds() {
    SimulatedDisk disk = new SimulatedDisk();
    JournalRig journal = new JournalRig(disk, SETTINGS);
    journal.write("a", JournalRig.vote(2, "node-1"));
    journal.write("a", JournalRig.entries(1, 1, 2));
    journal.write("a", Optional.empty(), 2, JournalRig.entries(2, 2, 2));
    journal.write("b", JournalRig.term(1));
    journal.beginAfter("b", 1, 5);
    byte[] first = DiskImage.of(disk).files().get(Segment.nameOf(1));
    for (int index = 3; !DiskImage.of(disk).files().containsKey(Segment.nameOf(2)); index++)
      journal.write("a", JournalRig.entries(2, index, index));
    journal.beginAfter("a", 2, 100);
    byte[] second = DiskImage.of(disk).files().get(Segment.nameOf(2));
    return List.of(Arrays.copyOf(first, SEED_BYTES), Arrays.copyOf(second, SEED_BYTES));
  }

  static boolean read(byte[] input) throws IOException {
    byte[] segment = Arrays.copyOf(input, Math.max(input.length, SETTINGS.segmentBytes()));
    opensWhole(input);
    return opensWhole(sealed(segment));
  }

  private static boolean opensWhole(byte[] segment) throws IOException {
    DiskImage image = new DiskImage();
    boolean isLater = segment.length > 24 && segment[24] == 2;
    image.files().put(Segment.nameOf(isLater ? 2 : 1), segment);
    SimulatedDisk disk = image.onto(new SimulatedDisk());
    HardStateBackup.renew(disk, 0, 0);
    disk.usable(1 << 20);
    try {
      return Recovery.recover(disk, SETTINGS, JournalRule.strict()).damage().isEmpty();
    } catch (CorruptJournalException | VoteLostException | DiskFullException refused) {
      return false;
    }
  }

  private static byte[] sealed(byte[] segment) {
    ByteBuffer bytes = ByteBuffer.wrap(segment.clone());
    int at = seal(bytes, 0, 8, HEADER_LENGTH_AT);
    while (at > 0) at = seal(bytes, at, 4, BATCH_LENGTH_AT);
    return bytes.array();
  }

  /** Returns where the next part begins, or 0 if this one does not fit. */
  private static int seal(ByteBuffer bytes, int start, int checksumAt, int lengthAt) {
    int left = bytes.capacity() - start;
    int length = left < BatchFrame.BYTES ? 0 : bytes.getInt(start + lengthAt);
    if (length < BatchFrame.BYTES || length > left) return 0;
    CRC32C checksum = new CRC32C();
    checksum.update(bytes.slice(start + checksumAt + 4, length - checksumAt - 4));
    bytes.putInt(start + checksumAt, (int) checksum.getValue());
    return start + length;
  }

  @Test
  void theSeedsAreValid() throws Exception {
    for (byte[] seed : seeds()) assertThat(read(seed)).as(new String(seed, UTF_8)).isTrue();
  }

  @Test
  void impossibleSizesInAHeaderAreDamage() throws IOException {
    LogTerms endless = new LogTerms(List.of(new TermStart(1, 1)), 1L << 50);
    GroupLogMetadata group = new GroupLogMetadata(JournalRig.term(1), endless);

    assertThat(read(new SegmentHeader(1, 1, 0, -5, new TreeMap<>()).encode().array())).isFalse();
    assertThat(
            read(
                new SegmentHeader(2, 9, 99, 4096, new TreeMap<>(Map.of("a", group)))
                    .encode()
                    .array()))
        .isFalse();
  }

  @Test
  @Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void aBatchWithTheHighestNumberIsDamage() throws IOException {
    ByteBuffer segment = ByteBuffer.wrap(seeds().get(0));
    int first = segment.getInt(HEADER_LENGTH_AT);
    int second = first + segment.getInt(first + BATCH_LENGTH_AT);
    segment.putLong(second + BATCH_LENGTH_AT + Integer.BYTES, Long.MAX_VALUE);
    assertThat(read(segment.array())).isFalse();
  }
}
