package folkmoot.deploy.endtoend;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/**
 * Names the kinds of files, column families and records in the folders of stopped nodes. It uses no
 * code of Folkmoot, so that it sees every release alike.
 */
final class StoredForms {
  private StoredForms() {}

  static SortedSet<String> of(Path folder, int nodes) throws IOException, RocksDBException {
    RocksDB.loadLibrary();
    SortedSet<String> forms = new TreeSet<>();
    for (int number = 1; number <= nodes; number++) {
      Path data = folder.resolve("node-" + number);
      try (Stream<Path> all = Files.walk(data)) {
        for (Path file : all.filter(Files::isRegularFile).toList()) {
          if (file.endsWith("CURRENT"))
            addRecords(file.getParent(), data.relativize(file.getParent()).toString(), forms);
          else if (!Files.exists(file.resolveSibling("CURRENT")))
            forms.add("file " + data.relativize(file).toString().replaceAll("\\d+", "N"));
        }
      }
    }
    return forms;
  }

  private static void addRecords(Path folder, String database, SortedSet<String> forms)
      throws RocksDBException {
    List<ColumnFamilyDescriptor> families = new ArrayList<>();
    try (Options options = new Options()) {
      for (byte[] name : RocksDB.listColumnFamilies(options, folder.toString()))
        families.add(new ColumnFamilyDescriptor(name));
    }
    List<ColumnFamilyHandle> handles = new ArrayList<>();
    try (RocksDB rocks = RocksDB.openReadOnly(folder.toString(), families, handles)) {
      for (ColumnFamilyHandle handle : handles) {
        try (handle;
            RocksIterator records = rocks.newIterator(handle)) {
          String family =
              database + " " + new String(handle.getName(), UTF_8).replaceFirst("/.*", "");
          forms.add("family " + family);
          for (records.seekToFirst(); records.isValid(); records.next())
            forms.add("record " + family + " " + kindOf(family, records.key(), records.value()));
          records.status();
        }
      }
    }
  }

  /** The Javadoc of {@code RecordLayout}, {@code CrdtDisk} and {@code Rows} has the layouts. */
  private static String kindOf(String family, byte[] key, byte[] value) {
    return switch (family) {
      case "state group" -> key[0] % 2 == 0 ? key[0] + " " + (char) key[1] : "" + key[0];
      case "crdt default" -> key[0] == 0 && key.length == 1 && value[0] == 0 ? "compact" : "";
      case "quorum default" -> new String(key, ISO_8859_1).replaceFirst("(?s).*?\0(.).*", "$1");
      default -> "";
    };
  }
}
