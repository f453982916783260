package folkmoot.deploy.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import folkmoot.deploy.client.HttpAnswer;
import folkmoot.deploy.client.KeyPath;
import folkmoot.deploy.terminal.ExitCode;
import folkmoot.deploy.terminal.Failure;
import folkmoot.gateway.json.BackupLine;
import folkmoot.protocol.backup.DamagedCopy;
import folkmoot.protocol.backup.ExportKind;
import folkmoot.protocol.store.ContentHash;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Reads the export of one partition, page by page. */
final class Export {
  private final ClusterAccess cluster;
  private final String keyspace;
  private final String path;
  private final String purpose;
  private final boolean hasCut;
  private HttpAnswer first;
  private JsonNode head;

  /** Asks for the first page. */
  private Export(
      ClusterAccess cluster,
      String keyspace,
      int partition,
      String purpose,
      Optional<OpenCut> cut) {
    this.hasCut = cut.isPresent();
    this.cluster = cluster;
    this.keyspace = keyspace;
    this.path =
        ClusterAccess.path(keyspace)
            + "/export?purpose="
            + purpose
            + "&partition="
            + partition
            + cut.map(open -> "&cut=" + open.id()).orElse("");
    this.purpose = purpose;
    this.first = cluster.get(keyspace, path);
  }

  /** The copy that was asked cannot read a part of the partition. */
  static final class Damaged extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  /** Asks the node to which the cluster was turned. */
  static Export forBackup(
      ClusterAccess cluster,
      String keyspace,
      int partition,
      boolean skipsDamage,
      Optional<OpenCut> cut) {
    return new Export(cluster, keyspace, partition, skipsDamage ? "salvage" : "backup", cut);
  }

  /** Returns all that a partition has at any copy; nothing if its keyspace does not exist. */
  static Records forComparison(
      ClusterAccess cluster, String keyspace, int partition, ExportKind kind) {
    cluster.turnTo(keyspace, partition);
    Export export = new Export(cluster, keyspace, partition, "comparison", Optional.empty());
    if (export.isRefused("keyspace_not_found")) return () -> null;
    Deque<byte[]> lines = new ArrayDeque<>();
    return () -> {
      while (lines.isEmpty() && export.hasPage()) {
        lines.addAll(BackupLine.split(export.nextPage(), Integer.MAX_VALUE));
        export.requireWhole(kind);
      }
      return lines.isEmpty() ? null : BackupLine.read(lines.remove());
    };
  }

  /** Returns the sum of the {@link ContentHash} of all records, as one copy reads them. */
  static long hash(ClusterAccess cluster, String keyspace, int partition) {
    cluster.turnTo(keyspace, partition);
    Export export = new Export(cluster, keyspace, partition, "hash", Optional.empty());
    long sum = 0;
    while (export.hasPage())
      for (byte[] line : BackupLine.split(export.nextPage(), Integer.MAX_VALUE))
        sum += ByteBuffer.wrap(BackupLine.read(line).value()).getLong();
    return sum;
  }

  /** A counter that only an absent copy has would be counted twice. */
  private void requireWhole(ExportKind kind) {
    if (kind() != kind)
      throw Failure.of(
          ExitCode.PRECONDITION,
          keyspace
              + " exists with a strategy that cannot take these records: drop it, or restore under another name");
    if (!absent().isEmpty())
      throw new ClusterAccess.Interrupted(
          keyspace
              + " needs all copies for a restore, and there is no answer from "
              + String.join(", ", absent()));
  }

  /** Tells, before any page is taken, whether the export is refused with this code. */
  boolean isRefused(String code) {
    return ClusterAccess.isError(first, code);
  }

  boolean hasPage() {
    return head == null || head.hasNonNull("cursor");
  }

  /** Returns the lines of the next records. */
  byte[] nextPage() {
    HttpAnswer answer =
        head == null
            ? first
            : cluster.get(
                keyspace, path + "&" + KeyPath.query("cursor", head.get("cursor").asText()));
    first = null;
    if (hasCut && ClusterAccess.isError(answer, "export_lost"))
      throw new OpenCut.Lost("the cut of " + keyspace + " was lost");
    if (ClusterAccess.isError(answer, "export_lost"))
      throw new ClusterAccess.Interrupted("the export of " + keyspace + " was lost");
    if (purpose.equals("backup") && ClusterAccess.isError(answer, DamagedCopy.CODE))
      throw new Damaged();
    byte[] body = ClusterAccess.requireOk(keyspace, answer).body();
    int end = 0;
    while (end < body.length && body[end] != '\n') end++;
    head = new HttpAnswer(answer.status(), answer.headers(), Arrays.copyOf(body, end)).json();
    if (end == body.length || !head.has("cursor"))
      throw Failure.unavailable(keyspace + ": the answer is no export of a Folkmoot node");
    return Arrays.copyOfRange(body, end + 1, body.length);
  }

  ExportKind kind() {
    return ExportKind.valueOf(head.path("kind").asText().toUpperCase(Locale.ROOT));
  }

  private List<String> absent() {
    return texts("absent");
  }

  /** Returns what the last page has left out because of damage. */
  List<String> gaps() {
    return texts("gaps");
  }

  private List<String> texts(String field) {
    List<String> texts = new ArrayList<>();
    head.path(field).forEach(text -> texts.add(text.asText()));
    return texts;
  }

  /** Describes the keyspace with this partition alone, after the last page. */
  Manifest.Entry entry(long records) {
    Manifest.Part part =
        new Manifest.Part(
            head.path("group").asText(),
            head.path("index").asLong(),
            records,
            absent(),
            head.path("inherited").asLong());
    List<Integer> former = texts("formerPartitions").stream().map(Integer::valueOf).toList();
    return new Manifest.Entry(
        keyspace, kind(), (ObjectNode) head.get("settings"), List.of(part), hasCut, former);
  }
}
