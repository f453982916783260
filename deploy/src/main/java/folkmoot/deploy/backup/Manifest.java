package folkmoot.deploy.backup;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.protocol.backup.ExportKind;
import folkmoot.protocol.catalog.KeyspaceContent;
import folkmoot.protocol.catalog.Partitioning;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Lists the content of a backup.
 *
 * @param createdAt when the backup began, in ISO 8601
 * @param leftOut the keyspaces whose strategies have no export, or that were not archived yet
 * @param gaps has a sentence for each part that was damaged
 * @param pins the version pins of entity types, which a restore does not set
 */
public record Manifest(
    int format,
    String createdAt,
    List<Entry> keyspaces,
    List<String> leftOut,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> gaps,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Pin> pins) {
  static final int FORMAT = 1;

  /** A backup needs this format if it has gaps, which its reader must name. */
  static final int FORMAT_WITH_GAPS = 2;

  /** A backup needs this format if it has splits of streams, skipped ranges or pins. */
  static final int FORMAT_WITH_POSITIONS = 3;

  static final String FILE = "manifest.json";

  /**
   * Describes one keyspace.
   *
   * @param consistent all its records are of one instant, and none is missing
   * @param formerPartitions its earlier numbers of partitions, if it has streams
   */
  public record Entry(
      String name,
      ExportKind kind,
      ObjectNode settings,
      List<Part> partitions,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean consistent,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Integer> formerPartitions) {
    Entry(String name, ExportKind kind, ObjectNode settings, List<Part> partitions) {
      this(name, kind, settings, partitions, false, List.of());
    }

    KeyspaceContent content() {
      return KeyspaceContent.of(settings.path(KeyspaceContent.OPTION).asText());
    }

    boolean hasPositions() {
      return content().hasPositions(name);
    }

    /** Returns the group that had a key of a keyspace of keys. */
    String groupOf(String key) {
      Partitioning partitioning = Partitioning.of(settings.path(Partitioning.OPTION).asText());
      return partitions.get(partitioning.partitionOf(key, partitions.size())).group();
    }

    public long records() {
      return partitions.stream().mapToLong(Part::records).sum();
    }
  }

  /**
   * Describes one partition.
   *
   * @param index of the last log entry in it; 0 without a log
   * @param absent the nodes whose copies were not read
   * @param inherited the last position of its parent, if its streams were split
   */
  public record Part(
      String group,
      long index,
      long records,
      List<String> absent,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) long inherited) {
    Part(String group, long index, long records, List<String> absent) {
      this(group, index, records, absent, 0);
    }
  }

  /** Names the version to which an entity type was pinned, and the partitions that were exempt. */
  public record Pin(String keyspace, String type, int version, List<Integer> except) {
    String warning(String restoredName) {
      String command = "moot entity pin " + restoredName + " " + type + " " + version;
      if (!except.isEmpty())
        command += " --except " + String.join(",", except.stream().map(String::valueOf).toList());
      return "a restore sets no version pins: restore with --paused, and run `" + command + "`";
    }
  }

  static String fileOf(String keyspace, int partition) {
    return keyspace + "/" + partition + ".jsonl";
  }

  /**
   * Returns a sentence for each thing that the backup may lack.
   *
   * @param restored the keyspaces whose pins matter, by their names after the restore
   */
  public List<String> warnings(Map<String, Entry> restored) {
    List<String> warnings = new ArrayList<>(gaps);
    leftOut.forEach(name ->
        warnings.add(
            name
                + " is left out: this kind of backup does not cover its strategy, or it was not archived yet"));
    doubts(true).stream().filter(doubt -> !gaps.contains(doubt)).forEach(warnings::add);
    restored.forEach((name, original) -> {
      for (Pin pin : pins)
        if (original.name().equals(pin.keyspace())) warnings.add(pin.warning(name));
    });
    return warnings;
  }

  /** Tells whether a keyspace was read without one of its copies. */
  public boolean lacksCopies() {
    return !doubts(false).isEmpty();
  }

  /** Tells whether a keyspace was read without one of its copies, or without a cut. */
  public boolean hasDoubts() {
    return !doubts(true).isEmpty();
  }

  /** Returns this with a gap for each keyspace that may lack data. */
  Manifest strict(boolean wantsCuts) {
    List<String> all = new ArrayList<>(gaps);
    all.addAll(doubts(wantsCuts));
    return new Manifest(
        all.isEmpty() ? format : Math.max(format, FORMAT_WITH_GAPS),
        createdAt,
        keyspaces,
        leftOut,
        all,
        pins);
  }

  private List<String> doubts(boolean wantsCuts) {
    List<String> doubts = new ArrayList<>();
    for (Entry keyspace : keyspaces) {
      if (wantsCuts
          && keyspace.kind() == ExportKind.SNAPSHOT
          && keyspace.partitions().size() > 1
          && !keyspace.consistent())
        doubts.add(
            keyspace.name() + " is not of one instant: its partitions were read without a cut");
      Set<String> absent = new TreeSet<>();
      keyspace.partitions().forEach(part -> absent.addAll(part.absent()));
      if (!absent.isEmpty())
        doubts.add(
            keyspace.name()
                + " was read without "
                + String.join(", ", absent)
                + ": writes that were only there are missing");
    }
    return doubts;
  }
}
