package folkmoot.deploy.backup;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Writes the file of a backup. It is valid only after {@link #finish}. */
final class BackupWriter implements Closeable {
  private static final int BLOCK_BYTES = 256 << 10;

  private final SealedOutput file;
  private final ZipOutputStream zip;

  BackupWriter(Path path, boolean compresses) throws IOException {
    file = new SealedOutput(path);
    zip =
        new ZipOutputStream(file) {
          {
            // With its own 512 bytes it would call zlib two million times for a GiB.
            buf = new byte[BLOCK_BYTES];
          }
        };
    zip.setLevel(compresses ? Deflater.BEST_SPEED : Deflater.NO_COMPRESSION);
    zip.setComment(Checksum.PLACEHOLDER);
  }

  /** Returns where the lines of a partition go until the next one begins. */
  OutputStream begin(String keyspace, int partition) throws IOException {
    zip.putNextEntry(new ZipEntry(Manifest.fileOf(keyspace, partition)));
    return zip;
  }

  void add(String keyspace, int partition, InputStream lines) throws IOException {
    begin(keyspace, partition);
    byte[] block = new byte[BLOCK_BYTES];
    for (int read = lines.read(block); read >= 0; read = lines.read(block))
      zip.write(block, 0, read);
  }

  void finish(Manifest manifest) throws IOException {
    zip.putNextEntry(new ZipEntry(Manifest.FILE));
    zip.write(new ObjectMapper().writerWithDefaultPrettyPrinter().writeValueAsBytes(manifest));
    zip.finish();
    file.seal();
  }

  @Override
  public void close() throws IOException {
    try (file) {
      zip.close();
    }
  }
}
