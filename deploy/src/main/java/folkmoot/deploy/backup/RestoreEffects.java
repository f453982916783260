package folkmoot.deploy.backup;

import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.entity.Due;
import folkmoot.protocol.entity.EntityKeys;
import folkmoot.protocol.entity.KeyKind;
import folkmoot.protocol.entity.Stored;
import folkmoot.protocol.stream.StreamKeys;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Counts what the records of a backup set in motion, and names the consumers that go back. */
final class RestoreEffects {
  private static final int MOST_NAMED = 10;

  private final long nowMillis = System.currentTimeMillis();
  private final SortedSet<String> consumers = new TreeSet<>();
  private long dueTimers;
  private long messages;
  private long calls;

  void addOfEntities(BackupRecord record) {
    String key = record.key();
    if (KeyKind.of(key).orElse(null) == KeyKind.CONSUMER) consumers.add(KeyKind.CONSUMER.rest(key));
    else if (key.startsWith(StreamKeys.EVENTS + EntityKeys.CALLS)) calls++;
    else if (key.startsWith(StreamKeys.EVENTS + EntityKeys.INBOXES)
        || key.startsWith(StreamKeys.EVENTS + EntityKeys.OUTBOXES)) messages++;
    else if (key.startsWith(EntityKeys.TIMERS)
        && Stored.read(() -> EntityKeys.check(key, record.value())).orElse(null)
            instanceof Due timer
        && timer.atMillis() <= nowMillis) dueTimers++;
  }

  void addOfServices(BackupRecord record) {
    String prefix = StreamKeys.consumer("");
    if (record.key().startsWith(prefix)) consumers.add(record.key().substring(prefix.length()));
  }

  Optional<String> work(String keyspace) {
    if (dueTimers + messages + calls == 0) return Optional.empty();
    return Optional.of(
        String.format(
            Locale.ROOT,
            "%s goes on at once, without the commands that were lost; due timers: %d, messages: %d, open calls and activities: %d."
                + " --paused leaves time to repeat those commands, and --resume accepts this",
            keyspace,
            dueTimers,
            messages,
            calls));
  }

  Optional<String> consumers(String keyspace) {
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
