package folkmoot.deploy.backup;

import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.deploy.terminal.FileProblem;
import folkmoot.gateway.json.BackupLine;
import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.catalog.Partitioning;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/**
 * Sorts the records of a keyspace into other partitions. It reads the backup once, and keeps one
 * temporary file for each partition. The markers of sagas belong to their old partitions, and are
 * left out.
 */
final class Repartitioned implements AutoCloseable {
  private final List<FileChannel> files = new ArrayList<>();

  private record Head(BackupRecord record, int partition, Records rest) {}

  Repartitioned(
      BackupFile backup,
      Manifest.Entry keyspace,
      Partitioning partitioning,
      int partitions,
      Path folder) {
    PriorityQueue<Head> heads =
        new PriorityQueue<>(
            Comparator.comparing(Head::record, Records.order(keyspace.kind()))
                .thenComparingInt(Head::partition));
    for (int partition = 0; partition < keyspace.partitions().size(); partition++)
      advance(
          partition,
          backup.records(keyspace, partition).filter(record -> !record.isMarker()),
          heads);
    try {
      List<OutputStream> outputs = new ArrayList<>();
      for (int partition = 0; partition < partitions; partition++) {
        files.add(
            FileChannel.open(
                Files.createTempFile(folder, "moot-", ".part"),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE));
        outputs.add(new BufferedOutputStream(Channels.newOutputStream(files.get(partition))));
      }
      while (!heads.isEmpty()) {
        Head head = heads.remove();
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        BackupLine.write(head.record(), line);
        line.writeTo(outputs.get(partitioning.partitionOf(head.record().key(), partitions)));
        advance(head.partition(), head.rest(), heads);
      }
      for (OutputStream output : outputs) output.flush();
    } catch (IOException failed) {
      close();
      throw Failure.of(
          ExitCode.PRECONDITION,
          "other partitions need room for "
              + keyspace.name()
              + " in "
              + folder
              + ": "
              + FileProblem.reason(failed)
              + "; name another folder in TMPDIR");
    }
  }

  private static void advance(int partition, Records records, PriorityQueue<Head> heads) {
    BackupRecord next = records.next();
    if (next != null) heads.add(new Head(next, partition, records));
  }

  int partitions() {
    return files.size();
  }

  /** Only the latest result for a partition may be read. */
  Records records(int partition) {
    try {
      return new StoredRecords(
          new FilterInputStream(Channels.newInputStream(files.get(partition).position(0))) {
            @Override
            public void close() {
              // The file is read again.
            }
          });
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  @Override
  public void close() {
    try {
      for (FileChannel file : files) file.close();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
