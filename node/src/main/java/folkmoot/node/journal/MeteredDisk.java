package folkmoot.node.journal;

import folkmoot.node.time.Clock;
import folkmoot.protocol.metrics.Distribution;
import folkmoot.protocol.metrics.Gauge;
import folkmoot.protocol.metrics.Meters;
import folkmoot.protocol.metrics.Metric;
import folkmoot.protocol.monitor.Latencies;
import folkmoot.protocol.monitor.LatencyRecorder;
import java.io.IOException;

/** Another disk, every sync of whose files is counted and timed. */
public final class MeteredDisk extends ForwardingDisk {
  private static final Metric FSYNC =
      Metric.histogram(
          "folkmoot_journal_fsync_latency_seconds",
          Metric.Unit.SECONDS,
          "Time of each fsync of a file in the journal's folder; the count is that of all fsyncs.");

  private static final Metric FREE =
      Metric.gauge(
          "folkmoot_disk_free_bytes",
          "Bytes that the node may still write to the disk of its log.");

  private final Clock clock;
  private final Gauge free;
  private final Distribution latency;
  private final LatencyRecorder recent = new LatencyRecorder();

  public MeteredDisk(Disk disk, Clock clock, Meters meters) throws IOException {
    super(disk);
    this.clock = clock;
    this.latency = meters.distribution(FSYNC);
    this.free = meters.gauge(FREE);
    free.set(disk.usableBytes());
  }

  /** The journal asks twice a second, which keeps the gauge up to date. */
  @Override
  public long usableBytes() throws IOException {
    long usable = super.usableBytes();
    free.set(usable);
    return usable;
  }

  @Override
  protected DiskFile opened(String name, DiskFile file) {
    return new ForwardingFile(file) {
      @Override
      public void sync() throws IOException {
        long began = clock.nanos();
        super.sync();
        record(clock.nanos() - began);
      }
    };
  }

  private synchronized void record(long nanos) {
    latency.record(nanos);
    recent.record(nanos, 1);
  }

  /** Returns the times of the syncs since the last call. Any thread may ask. */
  public synchronized Latencies takeSyncTimes() {
    return recent.take();
  }
}
