package folkmoot.node.journal;

import folkmoot.protocol.Internal;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** Another disk, to do something beside it, or something else: whoever extends this says what. */
public abstract class ForwardingDisk implements Disk {
  private final Disk disk;

  protected ForwardingDisk(Disk disk) {
    this.disk = disk;
  }

  /** What is done to a file that was opened; nothing, unless this is overridden. */
  protected DiskFile opened(String name, DiskFile file) {
    return file;
  }

  @Override
  public long usableBytes() throws IOException {
    return disk.usableBytes();
  }

  @Override
  public List<String> list() throws IOException {
    return disk.list();
  }

  @Override
  public final DiskFile open(String name) throws IOException {
    return opened(name, disk.open(name));
  }

  @Override
  public void rename(String from, String to) throws IOException {
    disk.rename(from, to);
  }

  @Override
  public void delete(String name) throws IOException {
    disk.delete(name);
  }

  @Override
  public void syncFolder() throws IOException {
    disk.syncFolder();
  }

  @Internal
  @Override
  public void keepCopy(List<String> toBeChanged) throws IOException {
    disk.keepCopy(toBeChanged);
  }

  @Internal
  @Override
  public void deleteCopies() throws IOException {
    disk.deleteCopies();
  }

  /** Another file, in the same way. */
  public abstract static class ForwardingFile implements DiskFile {
    private final DiskFile file;

    protected ForwardingFile(DiskFile file) {
      this.file = file;
    }

    @Override
    public long size() throws IOException {
      return file.size();
    }

    @Override
    public void allocate(long size) throws IOException {
      file.allocate(size);
    }

    @Override
    public void read(long position, ByteBuffer into) throws IOException {
      file.read(position, into);
    }

    @Override
    public void write(long position, ByteBuffer from) throws IOException {
      file.write(position, from);
    }

    @Override
    public void truncate(long size) throws IOException {
      file.truncate(size);
    }

    @Override
    public void sync() throws IOException {
      file.sync();
    }

    @Override
    public void close() throws IOException {
      file.close();
    }
  }
}
