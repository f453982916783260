package folkmoot.node;

import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.node.health.DiskCalls;
import folkmoot.node.health.NodeHealth;
import folkmoot.node.journal.Disk;
import folkmoot.node.journal.DiskFile;
import folkmoot.node.journal.DiskFullException;
import folkmoot.node.journal.FileDisk;
import folkmoot.node.journal.ForwardingDisk;
import folkmoot.node.journal.QuotaDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The test sets the free space that the file system shows, and whether a quota refuses writes. */
class QuotaWatchTest {
  private static final long RESERVE = 1 << 20;

  private final DiskCalls calls = new DiskCalls();
  private final NodeHealth health = new NodeHealth();
  private FileDisk files;
  private QuotaDisk disk;
  private QuotaWatch watch;
  private long shownBytes = 1L << 40;
  private boolean refuses;
  private int probes;
  private int restarts;

  private final class LimitedDisk extends ForwardingDisk {
    LimitedDisk(Disk disk) {
      super(disk);
    }

    @Override
    public long usableBytes() {
      return shownBytes;
    }

    @Override
    protected DiskFile opened(String name, DiskFile file) {
      probes++;
      return new ForwardingFile(file) {
        @Override
        public void allocate(long size) throws IOException {
          if (refuses) throw new DiskFullException(new IOException("Disk quota exceeded"));
        }
      };
    }
  }

  @BeforeEach
  void open(@TempDir Path folder) throws IOException {
    files = FileDisk.open(folder);
    disk = new QuotaDisk(new LimitedDisk(files), RESERVE);
    watch = new QuotaWatch(disk, calls, health, () -> restarts++);
  }

  @AfterEach
  void close() throws IOException {
    files.close();
  }

  private void pass(int seconds) throws IOException {
    for (long looks = Duration.ofSeconds(seconds).dividedBy(QuotaWatch.INTERVAL);
        looks > 0;
        looks--) watch.look();
  }

  @Test
  void afterARefusalThereIsNoRoomUntilAProbeFits() throws IOException {
    refuses = true;
    calls.onRefusal(false);
    pass(10);
    assertThat(disk.usableBytes()).isZero();
    assertThat(health.cannotServe()).isTrue();

    refuses = false;
    pass(3);
    assertThat(disk.usableBytes()).isEqualTo(shownBytes);
    assertThat(health.cannotServe()).isFalse();
    assertThat(files.list()).doesNotContain("room.probe");
    pass(60);
    assertThat(restarts).isZero();
  }

  @Test
  void noProbeUsesUpTheReserveOfADiskThatShowsItsShortage() throws IOException {
    calls.onRefusal(false);
    pass(1);
    shownBytes = RESERVE / 2;
    pass(10);
    assertThat(probes).isZero();
    assertThat(disk.usableBytes()).isEqualTo(shownBytes);
  }

  @Test
  void aFinalRefusalRestartsTheNodeOnceButNotInItsFirstMinute() throws IOException {
    calls.onRefusal(true);
    pass(59);
    assertThat(restarts).isZero();
    assertThat(health.cannotServe()).isTrue();
    pass(10);
    assertThat(restarts).isOne();
  }

  @Test
  void theRestartWaitsForRoom() throws IOException {
    refuses = true;
    calls.onRefusal(true);
    pass(100);
    assertThat(restarts).isZero();
    refuses = false;
    pass(3);
    assertThat(restarts).isOne();
  }
}
