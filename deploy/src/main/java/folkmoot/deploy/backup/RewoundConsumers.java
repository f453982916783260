package folkmoot.deploy.backup;

import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.entity.KeyKind;
import folkmoot.protocol.stream.StreamKeys;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Names the consumers whose positions a restore takes back. */
final class RewoundConsumers {
  private static final int MOST_NAMED = 10;

  private final SortedSet<String> consumers = new TreeSet<>();

  void addOfEntities(BackupRecord record) {
    String key = record.key();
    if (KeyKind.of(key).orElse(null) == KeyKind.CONSUMER) consumers.add(KeyKind.CONSUMER.rest(key));
  }

  void addOfServices(BackupRecord record) {
    String prefix = StreamKeys.consumer("");
    if (record.key().startsWith(prefix)) consumers.add(record.key().substring(prefix.length()));
  }

  Optional<String> warning(String keyspace) {
    if (consumers.isEmpty()) return Optional.empty();
    String names = String.join(", ", consumers.stream().limit(MOST_NAMED).toList());
    int more = consumers.size() - MOST_NAMED;
    return Optional.of(
        "these consumers of "
            + keyspace
            + " go back, but what they have stored elsewhere does not: "
            + names
            + (more > 0 ? " and " + more + " more" : ""));
  }
}
