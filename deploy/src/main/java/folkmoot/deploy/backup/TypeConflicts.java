package folkmoot.deploy.backup;

import folkmoot.protocol.backup.ExportKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** Finds the keys that concurrent first updates have given several CRDT types. */
public final class TypeConflicts {
  private static final int MOST_NAMED = 10;

  private TypeConflicts() {}

  /** Returns a sentence if a keyspace has such keys. Updates can bring back only one type. */
  public static Optional<String> of(BackupFile file, Manifest.Entry keyspace) {
    if (keyspace.kind() != ExportKind.CRDT) return Optional.empty();
    AtomicLong count = new AtomicLong();
    List<String> named = new ArrayList<>();
    RecordPair.join(
        file.records(keyspace, 0),
        () -> null,
        keyspace.kind(),
        key -> {
          if (key.wanted().size() > 1 && count.incrementAndGet() <= MOST_NAMED)
            named.add('"' + key.key() + '"');
        });
    if (named.isEmpty()) return Optional.empty();
    return Optional.of(
        keyspace.name()
            + " has keys with several CRDT types, of which only the first can be restored: "
            + String.join(", ", named)
            + (count.get() > MOST_NAMED ? " and " + (count.get() - MOST_NAMED) + " more" : ""));
  }
}
