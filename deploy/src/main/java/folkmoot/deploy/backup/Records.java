package folkmoot.deploy.backup;

import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.backup.ExportKind;
import java.util.Comparator;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Gives the records of a partition in the order of an export. */
@FunctionalInterface
interface Records {
  /** Returns null after the last one. */
  BackupRecord next();

  default void forEach(Consumer<BackupRecord> action) {
    for (BackupRecord record = next(); record != null; record = next()) action.accept(record);
  }

  default Records filter(Predicate<BackupRecord> wanted) {
    return () -> {
      BackupRecord record = next();
      while (record != null && !wanted.test(record)) record = next();
      return record;
    };
  }

  default Records map(UnaryOperator<BackupRecord> change) {
    return () -> {
      BackupRecord record = next();
      return record == null ? null : change.apply(record);
    };
  }

  static Comparator<BackupRecord> order(ExportKind kind) {
    return Comparator.comparing(BackupRecord::isMarker)
        .thenComparing(BackupRecord::key, kind::compare);
  }
}
