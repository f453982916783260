package folkmoot.deploy.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import folkmoot.protocol.pbft.Hash;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;

/**
 * Writes the file of a backup, and computes its {@link Checksum} on the way. It keeps the last
 * bytes back, since the checksum takes their place. The disk syncs meanwhile, so little is left at
 * the end.
 */
final class SealedOutput extends OutputStream {
  private static final int BLOCK_BYTES = 256 << 10;
  private static final int SYNC_BYTES = 32 << 20;

  private final FileOutputStream file;
  private final MessageDigest digest = Hash.sha256();
  private final SideThread syncs = new SideThread();
  private final byte[] buffer = new byte[BLOCK_BYTES + Checksum.BYTES];
  private int filled;
  private long unsyncedBytes;

  SealedOutput(Path path) throws IOException {
    file = new FileOutputStream(path.toFile());
  }

  @Override
  public void write(int one) throws IOException {
    write(new byte[] {(byte) one}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int from, int length) throws IOException {
    for (int end = from + length; from < end; ) {
      int some = Math.min(end - from, buffer.length - filled);
      System.arraycopy(bytes, from, buffer, filled, some);
      from += some;
      filled += some;
      if (filled == buffer.length) drain();
    }
  }

  private void drain() throws IOException {
    int some = filled - Checksum.BYTES;
    digest.update(buffer, 0, some);
    file.write(buffer, 0, some);
    System.arraycopy(buffer, some, buffer, 0, Checksum.BYTES);
    filled = Checksum.BYTES;
    unsyncedBytes += some;
    if (unsyncedBytes < SYNC_BYTES || syncs.isBusy()) return;
    unsyncedBytes = 0;
    syncs.start(() -> file.getFD().sync());
  }

  /** Writes the checksum in place of the last bytes, and waits until the disk has the file. */
  void seal() throws IOException {
    drain();
    file.write(HexFormat.of().formatHex(digest.digest()).getBytes(UTF_8));
    // The system reports a failed sync only once.
    syncs.await();
    file.getFD().sync();
  }

  @Override
  public void close() throws IOException {
    try (file) {
      syncs.close();
    }
  }
}
