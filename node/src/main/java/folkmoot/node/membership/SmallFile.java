package folkmoot.node.membership;

import folkmoot.node.journal.Disk;
import folkmoot.node.journal.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Reads and replaces whole files beside the journal. */
final class SmallFile {
  /** A file has this suffix while it is written. */
  static final String UNFINISHED = ".tmp";

  static final int MOST_BYTES = 1 << 20;

  private SmallFile() {}

  /** Reads at most {@link #MOST_BYTES}. */
  static byte[] read(Disk disk, String name) throws IOException {
    try (DiskFile file = disk.open(name)) {
      ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(file.size(), MOST_BYTES));
      file.read(0, bytes);
      return bytes.array();
    }
  }

  /** A crash at any point leaves the old content or the new one, whole. */
  static void replace(Disk disk, String name, byte[] content) throws IOException {
    try (DiskFile file = disk.open(name + UNFINISHED)) {
      file.truncate(0);
      file.write(0, ByteBuffer.wrap(content));
      file.sync();
    }
    disk.rename(name + UNFINISHED, name);
    disk.syncFolder();
  }
}
