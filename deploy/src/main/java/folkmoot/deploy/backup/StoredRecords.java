package folkmoot.deploy.backup;

import folkmoot.gateway.json.BackupLine;
import folkmoot.gateway.json.ByteSearch;
import folkmoot.protocol.backup.BackupRecord;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/** Reads the lines of one partition in a backup, and closes the stream at its end. */
final class StoredRecords implements Records {
  /** A CRDT text takes up to 6 bytes for each of a million characters, and merges can add to it. */
  private static final int LONGEST_LINE = 32 << 20;

  private final InputStream in;
  private final byte[] buffer = new byte[256 << 10];
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private int at;
  private int filled;

  StoredRecords(InputStream in) {
    this.in = in;
  }

  @Override
  public BackupRecord next() {
    line.reset();
    while (filled >= 0) {
      int start = at;
      at = ByteSearch.lineFeed(buffer, at, filled);
      if (at < filled && line.size() == 0) return BackupLine.read(buffer, start, at++);
      line.write(buffer, start, at - start);
      if (at++ < filled) return BackupLine.read(line.toByteArray());
      if (line.size() > LONGEST_LINE)
        throw new IllegalArgumentException("a line has more than 32 MiB");
      fill();
    }
    return null;
  }

  private void fill() {
    try {
      at = 0;
      filled = in.read(buffer);
      if (filled < 0) in.close();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
