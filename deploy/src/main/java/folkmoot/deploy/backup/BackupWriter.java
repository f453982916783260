package folkmoot.deploy.backup;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Writes the file of a backup. It is valid only after {@link #finish}. */
final class BackupWriter implements Closeable {
  private final Path path;
  private final ZipOutputStream zip;

  BackupWriter(Path path) throws IOException {
    this.path = path;
    zip = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(path), 64 << 10));
    zip.setLevel(Deflater.BEST_SPEED);
    zip.setComment(Checksum.PLACEHOLDER);
  }

  void add(String keyspace, int partition, InputStream lines) throws IOException {
    zip.putNextEntry(new ZipEntry(Manifest.fileOf(keyspace, partition)));
    lines.transferTo(zip);
  }

  void finish(Manifest manifest) throws IOException {
    zip.putNextEntry(new ZipEntry(Manifest.FILE));
    zip.write(new ObjectMapper().writerWithDefaultPrettyPrinter().writeValueAsBytes(manifest));
    zip.close();
    Checksum.seal(path);
  }

  @Override
  public void close() throws IOException {
    zip.close();
  }
}
