package folkmoot.node.quorum;

import folkmoot.node.store.RowStore;
import folkmoot.node.store.rocks.SalvagedRows;
import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.quorum.KeyStateCodec;
import folkmoot.protocol.quorum.Version;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;

/** Exports the partitions of quorum keyspaces from the intact rows of a closed database. */
public final class SalvagedPartitions {
  private SalvagedPartitions() {}

  /** Gives one record for each sibling. Returns false if the database has no copy of the group. */
  public static boolean export(
      Keyspace.Group group, SalvagedRows store, long wallMicros, Consumer<BackupRecord> records) {
    for (long revision = group.revision(); revision >= 0; revision--) {
      Rows rows = new Rows(revision == 0 ? group.id() : group.id() + "@" + revision);
      if (!exists(rows, store)) continue;
      store.forEach(
          rows.state(""),
          rows.endOfStates(),
          (key, state) -> {
            for (Version version : KeyStateCodec.decode(state).at(wallMicros).values().values()) {
              long end = version.expiresMicros();
              records.accept(
                  new BackupRecord(
                      name(rows, key), "", version.value(), end == Version.NEVER ? 0 : end / 1000));
            }
          },
          (from, to) -> records.accept(BackupRecord.gap(gap(rows, from, to))));
      return true;
    }
    return false;
  }

  /** Each copy has a row with its progress. If that is damaged, any other row will do. */
  private static boolean exists(Rows rows, SalvagedRows store) {
    boolean[] isFound = {false};
    store.forEach(
        rows.progress(), rows.state(""), (key, value) -> isFound[0] = true, (from, to) -> {});
    if (!isFound[0])
      store.forEach(rows.begin(), rows.end(), (key, value) -> isFound[0] = true, (from, to) -> {});
    return isFound[0];
  }

  private static String gap(Rows rows, byte[] from, byte[] to) {
    boolean isLast = Arrays.compareUnsigned(to, rows.endOfStates()) >= 0;
    return "any keys from "
        + quoted(rows, from)
        + " up to "
        + (isLast ? "the last" : quoted(rows, to));
  }

  /** A bound of a gap may end with bytes that are no text. */
  private static String quoted(Rows rows, byte[] bound) {
    return "'" + name(rows, bound).replaceFirst("[\\x00\\uFFFD]+$", "") + "'";
  }

  private static String name(Rows rows, byte[] key) {
    return rows.nameIn(new RowStore.Row(key, Optional.empty()));
  }
}
