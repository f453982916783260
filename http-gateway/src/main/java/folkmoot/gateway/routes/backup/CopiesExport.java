package folkmoot.gateway.routes.backup;

import folkmoot.gateway.Answer;
import folkmoot.gateway.json.JsonParts;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.CrdtBody;
import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.backup.ExportKind;
import folkmoot.protocol.backup.ExportRequest;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.data.Counters;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.engine.Feature;
import folkmoot.protocol.merge.Breadth;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * Exports one page of a group without a log. It scans every copy for keys, and reads each key from
 * all copies that have answered. The cursor has the last key and the nodes that have not answered,
 * so only one page waits for them.
 */
final class CopiesExport {
  private static final int SCAN_KEYS = 256;

  /** So many keys are read at a time. The siblings of one key may have 4 MiB. */
  private static final int SIBLING_READS = 4;

  private static final int CRDT_READS = 16;

  private final PartitionRequest request;
  private final ExportAnswer answer;
  private final boolean isCrdt;

  /** The scans and the reads each get a part of the time. */
  private final Duration patience;

  private final SortedSet<String> absent = new TreeSet<>();
  private final TreeSet<String> keys;
  private final List<BackupRecord> records = new ArrayList<>();
  private boolean hasMore;
  private int answering;
  private long lastReadNanos;

  CopiesExport(PartitionRequest request, ExportAnswer answer) {
    this.request = request;
    this.answer = answer;
    this.isCrdt = request.kind() == ExportKind.CRDT;
    this.patience = request.timeout().multipliedBy(2).dividedBy(5);
    this.keys = new TreeSet<>(request.kind()::compare);
  }

  CompletionStage<HttpResponse> page(List<String> cursor) {
    cursor.stream().skip(1).forEach(absent::add);
    ScanRange range =
        new ScanRange("", cursor.stream().findFirst(), SCAN_KEYS, ExportRequest.PAGE_BYTES);
    Operation scan =
        isCrdt ? new Operation.ScanMerged(range) : new Operation.Scan(range, ReadLevel.EVENTUAL);
    List<String> nodes = new ArrayList<>(request.group().settledNodes());
    nodes.removeAll(absent);
    return request.after(
        all(nodes, node -> request.readAt(node, scan, patience)), scans -> onScanned(nodes, scans));
  }

  private CompletionStage<HttpResponse> onScanned(List<String> nodes, List<Answer> scans)
      throws BadRequest {
    TreeSet<String> ends = new TreeSet<>(keys.comparator());
    for (int i = 0; i < nodes.size(); i++) {
      String node = nodes.get(i);
      ClientReply reply = PartitionRequest.reply(scans.get(i));
      if (reply instanceof ClientReply.Page page && page.served().nodeId().equals(node))
        add(page.items().stream().map(ScanRange.Item::key).toList(), page.more(), ends);
      else if (reply instanceof ClientReply.MergedPage page && page.served().nodeId().equals(node))
        add(page.items().stream().map(item -> item.key()).toList(), page.more(), ends);
      else if (scans.get(i) instanceof Answer.TooMany || reply instanceof ClientReply.Overloaded)
        return request.failure(scans.get(i));
      else absent.add(node);
    }
    // Half of the copies overlap with every majority.
    if (answering < absent.size())
      throw new BadRequest(
          503,
          "An export needs half of the copies; there is no answer from "
              + String.join(", ", absent),
          "not_enough_replicas");
    // After the last key of a copy that has more, nothing is known of that copy.
    hasMore = !ends.isEmpty();
    if (hasMore) keys.tailSet(ends.first(), false).clear();
    lastReadNanos = System.nanoTime() + patience.toNanos() / 2;
    return readSome();
  }

  private void add(List<String> found, boolean isCut, Set<String> ends) {
    answering++;
    keys.addAll(found);
    if (isCut) ends.add(found.getLast());
  }

  private CompletionStage<HttpResponse> readSome() {
    List<String> some = keys.stream().limit(isCrdt ? CRDT_READS : SIBLING_READS).toList();
    some.forEach(keys::remove);
    return request.after(
        all(some, key -> request.submit(read(key), Optional.empty(), patience)),
        reads -> onRead(some, reads));
  }

  private Operation read(String key) {
    if (isCrdt) return new Operation.ReadMerged(key, new Breadth.Nodes(answering));
    return new Operation.EngineCall(
        Feature.READ.label(),
        key,
        new TreeMap<>(Map.of("r", Integer.toString(answering))),
        new byte[0],
        false);
  }

  private CompletionStage<HttpResponse> onRead(List<String> some, List<Answer> reads)
      throws BadRequest {
    for (int i = 0; i < some.size(); i++) {
      String key = some.get(i);
      ClientReply reply = PartitionRequest.reply(reads.get(i));
      if (reply instanceof ClientReply.Merged merged) addTypes(key, merged);
      else if (reply instanceof ClientReply.EngineAnswer told) addSiblings(key, told);
      else if (!(reply instanceof ClientReply.Absent)) return request.failure(reads.get(i));
    }
    boolean isFull =
        records.stream().mapToLong(record -> record.value().length).sum()
            >= ExportRequest.PAGE_BYTES;
    if (!keys.isEmpty() && !isFull && System.nanoTime() - lastReadNanos < 0) return readSome();
    List<String> cursor = new ArrayList<>();
    if (hasMore || !keys.isEmpty()) {
      cursor.add(some.getLast());
      cursor.addAll(absent);
    }
    return answer.page(records, cursor, 0, absent);
  }

  private void addTypes(String key, ClientReply.Merged merged) {
    records.add(new BackupRecord(key, merged.type(), CrdtBody.json(merged.value()), 0));
    for (ClientReply.Merged.Other other : merged.others())
      records.add(new BackupRecord(key, other.type(), CrdtBody.json(other.value()), 0));
  }

  private void addSiblings(String key, ClientReply.EngineAnswer told) throws BadRequest {
    if (told.status() == 404) return;
    Map<String, byte[]> fields = JsonParts.fields(told.json());
    if (told.status() != 200)
      throw new BadRequest(
          told.status(),
          JsonParts.string(fields.get("error")),
          JsonParts.string(fields.get("code")));
    List<byte[]> values =
        fields.containsKey("value")
            ? List.of(fields.get("value"))
            : JsonParts.items(fields.get("siblings"));
    List<Map<String, byte[]>> versions =
        fields.containsKey("value")
            ? List.of(fields)
            : JsonParts.items(fields.get("versions")).stream().map(JsonParts::fields).toList();
    for (int i = 0; i < values.size(); i++) {
      byte[] end = versions.get(i).get("expiresAt");
      for (byte[] part : parts(values.get(i)))
        records.add(new BackupRecord(key, "", part, end == null ? 0 : Counters.decode(end)));
    }
  }

  /** A merged object may exceed what one put takes. Its parts merge again in a restore. */
  private List<byte[]> parts(byte[] value) {
    return request
        .type()
        .parts(
            request.keyspace().settings(),
            value,
            request.shared().settings().limits().maxValueBytes());
  }

  private static CompletionStage<List<Answer>> all(
      List<String> names, Function<String, CompletionStage<Answer>> ask) {
    List<CompletableFuture<Answer>> asked =
        names.stream().map(name -> ask.apply(name).toCompletableFuture()).toList();
    return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new))
        .thenApply(done -> asked.stream().map(CompletableFuture::join).toList());
  }
}
