package folkmoot.node.journal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import folkmoot.gateway.metrics.PrometheusMeters;
import folkmoot.node.simulation.machine.SimulatedDisk;
import folkmoot.node.time.Clock;
import folkmoot.protocol.metrics.Meters;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.junit.jupiter.api.Test;

/** It is the disk under it in everything, how much room it has included. */
class MeteredDiskTest extends DiskContract {
  private final SimulatedDisk under = new SimulatedDisk();

  @Override
  Disk emptyDisk() {
    try {
      return new MeteredDisk(under, Clock.system(), Meters.NONE);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  @Test
  void itsRoomIsThatOfTheDiskUnderIt() throws IOException {
    Disk disk = emptyDisk();
    under.usable(12_345);
    assertThat(disk.usableBytes()).isEqualTo(12_345);
    under.full(true);
    assertThat(disk.usableBytes()).isZero();
  }

  @Test
  void aGaugeFollowsItsRoom() throws IOException {
    try (PrometheusMeters meters = new PrometheusMeters()) {
      under.usable(500);
      Disk disk = new MeteredDisk(under, Clock.system(), meters);
      assertThat(meters.scrape()).asString(UTF_8).contains("folkmoot_disk_free_bytes 500.0");
      under.usable(70);
      disk.usableBytes();
      assertThat(meters.scrape()).asString(UTF_8).contains("folkmoot_disk_free_bytes 70.0");
    }
  }
}
