package folkmoot.node.crdt;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.rocksdb.RocksDBException;

/** Reads the CRDT data of a node that does not run. */
public final class StoredEntries {
  private StoredEntries() {}

  /** Tells whether the disk has an entry of this group that is not deleted. */
  public static boolean hasAny(CrdtDisk disk, String group) throws IOException {
    List<String> groups = new ArrayList<>();
    Rows.Assembly assembly =
        new Rows.Assembly(
            (name, data) -> data.ifPresent(found -> groups.add(Entries.groupOf(name))));
    try {
      disk.forEach(assembly::add);
    } catch (RocksDBException failed) {
      throw new IOException(failed);
    }
    assembly.end();
    return groups.contains(group);
  }
}
