package folkmoot.node.journal;

import folkmoot.node.health.DiskCalls;
import folkmoot.protocol.health.DiskCall;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Makes the calls of the journal known to the node, which notices if they hang or are refused. */
public final class WatchedDisk extends ForwardingDisk {
  /** The journal usually allocates its next segment in smaller pieces than this. */
  private static final long LARGE_BYTES = 4 << 20;

  private final DiskCalls calls;

  public WatchedDisk(Disk disk, DiskCalls calls) {
    super(disk);
    this.calls = calls;
  }

  private void change(DiskCall kind, DiskCalls.Action<IOException> action) throws IOException {
    try {
      calls.run(kind, action);
    } catch (DiskFullException refused) {
      calls.onRefusal(false);
      throw refused;
    }
  }

  @Override
  public long usableBytes() throws IOException {
    return calls.get(DiskCall.FREE_SPACE, super::usableBytes);
  }

  @Override
  public void rename(String from, String to) throws IOException {
    change(DiskCall.LOG_WRITE, () -> super.rename(from, to));
  }

  @Override
  public void delete(String name) throws IOException {
    change(DiskCall.LOG_WRITE, () -> super.delete(name));
  }

  @Override
  public void syncFolder() throws IOException {
    change(DiskCall.LOG_SYNC, super::syncFolder);
  }

  @Override
  protected DiskFile opened(String name, DiskFile file) {
    return new ForwardingFile(file) {
      @Override
      public void allocate(long size) throws IOException {
        change(
            size - file.size() > LARGE_BYTES ? DiskCall.LOG_SEGMENT : DiskCall.LOG_SYNC,
            () -> file.allocate(size));
      }

      @Override
      public void read(long position, ByteBuffer into) throws IOException {
        calls.run(DiskCall.LOG_READ, () -> file.read(position, into));
      }

      @Override
      public void write(long position, ByteBuffer from) throws IOException {
        change(DiskCall.LOG_WRITE, () -> file.write(position, from));
      }

      @Override
      public void truncate(long size) throws IOException {
        change(DiskCall.LOG_WRITE, () -> file.truncate(size));
      }

      @Override
      public void sync() throws IOException {
        change(DiskCall.LOG_SYNC, file::sync);
      }
    };
  }
}
