package folkmoot.node.store.rocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.RocksDBException;

class RocksLogFilesTest {
  private static final String LOG = "\\d+\\.log";

  @TempDir private Path folder;

  private void write(int... sizes) throws RocksDBException {
    try (SyncedRocks rocks = new SyncedRocks(folder)) {
      for (byte key = 0; key < sizes.length; key++)
        rocks.write(
            List.of(), List.of(new SyncedRocks.Row(new byte[] {key}, new byte[sizes[key]])));
    }
  }

  private Path file(String pattern) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .filter(file -> file.getFileName().toString().matches(pattern))
          .findFirst()
          .orElseThrow();
    }
  }

  private static void flip(Path file, int bit) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[bit / 8] ^= (byte) (1 << (bit % 8));
    Files.write(file, bytes);
  }

  /** With these bits of the length and the type, RocksDB alone opens as if it were empty. */
  @ParameterizedTest
  @ValueSource(ints = {5 * 8 + 4, 6 * 8 + 2})
  void aFlippedBitInAHeaderLosesNoWrite(int bit) throws IOException, RocksDBException {
    write(10, 10);
    flip(file(LOG), bit);
    try (SyncedRocks rocks = new SyncedRocks(folder)) {
      assertThat(rocks.get(new byte[] {0})).hasSize(10);
      assertThat(rocks.get(new byte[] {1})).hasSize(10);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {LOG, "MANIFEST-\\d+", "CURRENT"})
  void anyBitIsCorrected(String pattern) throws IOException, RocksDBException {
    write(10, 40_000, 10);
    Path file = file(pattern);
    byte[] whole = Files.readAllBytes(file);
    Random random = new Random(1);
    for (int round = 0; round < 80; round++) {
      int bit = round < 56 ? round : random.nextInt(whole.length * 8);
      flip(file, bit);
      assertThat(RocksLogFiles.correct(folder)).isTrue();
      assertThat(Files.readAllBytes(file)).as("bit %d", bit).isEqualTo(whole);
    }
  }

  /** RocksDB alone takes each of these for the end of the file. */
  @ParameterizedTest
  @ValueSource(strings = {LOG, "MANIFEST-\\d+"})
  void widerDamageBeforeAnIntactRecordIsNoTornEnd(String pattern)
      throws IOException, RocksDBException {
    write(10, 10, 10);
    Path file = file(pattern);
    byte[] whole = Files.readAllBytes(file);
    byte[] tooLong = whole.clone();
    tooLong[5] ^= 0x60;
    byte[] zeroed = whole.clone();
    Arrays.fill(zeroed, 0, 12, (byte) 0);
    for (byte[] damaged : List.of(tooLong, zeroed)) {
      Files.write(file, damaged);
      assertThatThrownBy(() -> new SyncedRocks(folder)).hasMessageContaining("is damaged");
      assertThat(file).hasBinaryContent(damaged);
    }
  }

  @Test
  void aTornEndStaysAndWiderDamageIsReported() throws IOException, RocksDBException {
    write(10, 100);
    Path log = file(LOG);
    byte[] torn = Arrays.copyOf(Files.readAllBytes(log), (int) Files.size(log) - 30);
    Files.write(log, torn);
    assertThat(RocksLogFiles.correct(folder)).isTrue();
    assertThat(log).hasBinaryContent(torn);

    flip(log, 100);
    flip(log, 110);
    assertThat(RocksLogFiles.correct(folder)).isFalse();
  }
}
