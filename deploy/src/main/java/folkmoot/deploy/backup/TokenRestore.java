package folkmoot.deploy.backup;

import folkmoot.deploy.terminal.Failure;
import folkmoot.protocol.Format;
import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.backup.RestoreRule;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.lock.LockRule;
import folkmoot.protocol.lock.TokenBase;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/** Decides the {@link TokenBase} with which a restored cluster goes on. */
final class TokenRestore {
  private final long backupMillis;
  private final long backupIndex;
  private final boolean allowsOffset;
  private long stored;
  private long present;

  TokenRestore(ClusterAccess cluster, Manifest manifest, Manifest.Entry services) {
    try {
      this.backupMillis = Instant.parse(manifest.createdAt()).toEpochMilli();
    } catch (DateTimeParseException | ArithmeticException malformed) {
      throw Failure.usage("the file is no valid backup: createdAt of its manifest is no time");
    }
    this.backupIndex = services.partitions().getFirst().index();
    this.allowsOffset = cluster.has(Format.SAFE_DEFAULTS);
  }

  void noteStored(BackupRecord record) {
    if (record.key().equals(LockRule.GENERATION)) stored = Counters.decode(record.value());
  }

  void notePresent(BackupRecord record) {
    if (record.key().equals(LockRule.GENERATION)) present = Counters.decode(record.value());
  }

  /** Tells whether another restore of this backup can have given the same tokens. */
  boolean mayRepeat() {
    return !allowsOffset;
  }

  /** Returns the record to write, unless the tokens of the cluster are high enough already. */
  Optional<BackupRecord> raised(long aboveToken) {
    long aboveStored = TokenBase.aboveTokens(stored, backupIndex);
    long above =
        Math.max(
            aboveToken,
            allowsOffset || TokenBase.isOffset(stored)
                ? RestoreRule.aboveLostTokens(aboveStored, backupMillis, System.currentTimeMillis())
                : aboveStored - 1);
    long counter =
        allowsOffset
            ? Math.max(above, TokenBase.aboveTokens(present, 0))
            : RestoreRule.generationAbove(above);
    return counter > present
        ? Optional.of(new BackupRecord(LockRule.GENERATION, Counters.encode(counter)))
        : Optional.empty();
  }
}
