package folkmoot.deploy.backup;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.protocol.backup.ExportKind;
import folkmoot.protocol.catalog.KeyspaceContent;
import folkmoot.protocol.catalog.Partitioning;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Lists the content of a backup.
 *
 * @param createdAt when the backup began, in ISO 8601
 * @param leftOut the keyspaces that it lacks. Each is also a gap, unless the user has named it
 * @param gaps has a sentence for each part that is missing against the will of the user
 * @param pins the version pins of entity types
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

  /** A backup needs this format if its services have an offset of fencing tokens. */
  static final int FORMAT_WITH_OFFSET = 4;

  static final String FILE = "manifest.json";

  /** All releases begin the sentence of a gap in this way. */
  private static final Pattern KEYSPACE_OF_GAP = Pattern.compile("(?:partition \\d+ of )?(\\S*)");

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

    /** Returns a sentence if some of its copies were not read. */
    Optional<String> absentCopies() {
      Set<String> absent = new TreeSet<>();
      partitions.forEach(part -> absent.addAll(part.absent()));
      if (absent.isEmpty()) return Optional.empty();
      return Optional.of(
          name
              + " was read without "
              + String.join(", ", absent)
              + ": writes that were only there are missing");
    }

    /** Returns a sentence if its partitions were read at different times. */
    Optional<String> missingCut() {
      if (kind != ExportKind.SNAPSHOT || partitions.size() < 2 || consistent)
        return Optional.empty();
      return Optional.of(name + " is not of one instant: its partitions were read without a cut");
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
  public record Pin(String keyspace, String type, int version, List<Integer> except) {}

  static String fileOf(String keyspace, int partition) {
    return keyspace + "/" + partition + ".jsonl";
  }

  List<Pin> pinsOf(Entry keyspace) {
    return pins.stream().filter(pin -> pin.keyspace().equals(keyspace.name())).toList();
  }

  /** Returns all gaps. Releases up to 1.1.0 have not always listed absent copies among them. */
  public List<String> allGaps() {
    Set<String> all = new LinkedHashSet<>(gaps);
    keyspaces.forEach(keyspace -> keyspace.absentCopies().ifPresent(all::add));
    return List.copyOf(all);
  }

  public List<String> gapsOf(Collection<Entry> chosen) {
    Set<String> names = chosen.stream().map(Entry::name).collect(Collectors.toSet());
    return allGaps().stream().filter(gap -> names.contains(keyspaceOf(gap))).toList();
  }

  private static String keyspaceOf(String gap) {
    return KEYSPACE_OF_GAP.matcher(gap).results().findFirst().orElseThrow().group(1);
  }

  /** Returns a sentence for each thing that the backup lacks without being a gap. */
  public List<String> notes() {
    Set<String> withGaps = gaps.stream().map(Manifest::keyspaceOf).collect(Collectors.toSet());
    List<String> notes = new ArrayList<>();
    for (String name : leftOut)
      if (!withGaps.contains(name)) notes.add(name + " is not in this backup");
    for (Entry keyspace : keyspaces)
      if (!withGaps.contains(keyspace.name())) keyspace.missingCut().ifPresent(notes::add);
    return notes;
  }
}
