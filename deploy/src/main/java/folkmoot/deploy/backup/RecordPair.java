package folkmoot.deploy.backup;

import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.backup.ExportKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/** Holds the records of one key in the backup and in the cluster. One of the lists may be empty. */
record RecordPair(List<BackupRecord> wanted, List<BackupRecord> present) {

  String key() {
    return (wanted.isEmpty() ? present : wanted).get(0).key();
  }

  /** Visits every key of either side once, in order. */
  static void join(Records backup, Records cluster, ExportKind kind, Consumer<RecordPair> visitor) {
    join(backup, cluster, kind, true, visitor);
  }

  /**
   * @param toEnd false ends with the last key of the cluster
   */
  static void join(
      Records backup,
      Records cluster,
      ExportKind kind,
      boolean toEnd,
      Consumer<RecordPair> visitor) {
    Comparator<BackupRecord> order = Comparator.nullsLast(Records.order(kind));
    BackupRecord wanted = backup.next();
    BackupRecord present = cluster.next();
    while ((toEnd && wanted != null) || present != null) {
      BackupRecord first = order.compare(wanted, present) <= 0 ? wanted : present;
      RecordPair pair = new RecordPair(new ArrayList<>(), new ArrayList<>());
      for (; order.compare(wanted, first) == 0; wanted = backup.next()) pair.wanted().add(wanted);
      for (; order.compare(present, first) == 0; present = cluster.next())
        pair.present().add(present);
      visitor.accept(pair);
    }
  }
}
