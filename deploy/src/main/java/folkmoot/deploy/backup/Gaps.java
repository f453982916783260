package folkmoot.deploy.backup;

import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.lock.LockRule;
import folkmoot.protocol.lock.TokenBase;
import folkmoot.protocol.stream.StreamKeys;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Collects a sentence for each part of a backup that could not be read, and makes its manifest. */
final class Gaps {
  /** A manifest names so many gaps, and then only the partitions that have more. */
  private static final int MAX_GAPS = 1000;

  private final Set<String> sentences = new LinkedHashSet<>();

  private final Set<String> damaged = new HashSet<>();

  private int format = Manifest.FORMAT;

  /** Raises the format for a record of streams or services that older releases would misread. */
  void noteFormatOf(BackupRecord record) {
    if (record.key().startsWith(StreamKeys.SKIPPED)) need(Manifest.FORMAT_WITH_POSITIONS);
    if (record.key().equals(LockRule.GENERATION)
        && TokenBase.isOffset(Counters.decode(record.value()))) need(Manifest.FORMAT_WITH_OFFSET);
  }

  private void need(int least) {
    format = Math.max(format, least);
  }

  boolean has(String keyspace) {
    return damaged.contains(keyspace);
  }

  void add(String keyspace, int partition, String missing) {
    damaged.add(keyspace);
    sentences.add(
        "partition "
            + partition
            + " of "
            + keyspace
            + " is damaged, and lacks "
            + (sentences.size() < MAX_GAPS ? missing : "further keys"));
  }

  Manifest manifest(
      String began,
      List<Manifest.Entry> keyspaces,
      List<String> leftOut,
      List<Manifest.Pin> pins,
      Backup.Options options) {
    for (String name : leftOut)
      if (!options.without().contains(name))
        sentences.add(
            name
                + " is left out, since this kind of backup does not cover its strategy, or it is not archived yet: to do without it, back up with --without "
                + name);
    for (Manifest.Entry keyspace : keyspaces) {
      keyspace.absentCopies().ifPresent(sentences::add);
      if (options.cuts()) keyspace.missingCut().ifPresent(sentences::add);
      if (!keyspace.formerPartitions().isEmpty()) need(Manifest.FORMAT_WITH_POSITIONS);
    }
    if (!sentences.isEmpty()) need(Manifest.FORMAT_WITH_GAPS);
    if (!pins.isEmpty()) need(Manifest.FORMAT_WITH_POSITIONS);
    return new Manifest(format, began, keyspaces, leftOut, List.copyOf(sentences), pins);
  }
}
