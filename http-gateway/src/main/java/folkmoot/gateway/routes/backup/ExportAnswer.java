package folkmoot.gateway.routes.backup;

import folkmoot.gateway.json.BackupLine;
import folkmoot.gateway.json.JsonWriter;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Cursors;
import folkmoot.gateway.routes.common.Responses;
import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;
import folkmoot.protocol.backup.BackupRecord;
import folkmoot.protocol.backup.ExportPage;
import folkmoot.protocol.backup.ExportRequest;
import folkmoot.protocol.catalog.Ancestry;
import folkmoot.protocol.catalog.KeyspaceSettings;
import java.io.ByteArrayOutputStream;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * Writes a page of an export: one line about the page, and one for each record. Its cursor is a
 * list of texts after the id of the group, so any node can go on with it.
 *
 * @param meters empty if the export is no backup
 * @param mayBeLarge the heap has room for a large page
 */
record ExportAnswer(PartitionRequest request, Optional<ExportMeters> meters, boolean mayBeLarge) {
  private static final ContentType LINES = ContentTypes.parse("application/x-ndjson");

  /** Only the copy of this node sends large pages, since a link may be too slow for them. */
  int pageBytes(String nodeId) {
    return mayBeLarge && nodeId.equals(request.shared().responses().self())
        ? ExportRequest.LARGE_PAGE_BYTES
        : ExportRequest.PAGE_BYTES;
  }

  /** Returns the cursor of the request; it is empty for the first page. */
  List<String> cursor() throws BadRequest {
    Optional<String> text = request.query().text("cursor");
    if (text.isEmpty()) return List.of();
    try {
      List<String> parts =
          ByteReader.readAll(
              Base64.getUrlDecoder().decode(text.get()), from -> from.list(from::text));
      if (parts.size() < 2) throw Cursors.refused();
      if (!parts.get(0).equals(request.group().id())) throw lost();
      return parts.subList(1, parts.size());
    } catch (IllegalArgumentException malformed) {
      throw Cursors.refused();
    }
  }

  private String encoded(List<String> cursor) {
    ByteWriter into = new ByteWriter().number(1 + cursor.size()).text(request.group().id());
    cursor.forEach(into::text);
    return Base64.getUrlEncoder().withoutPadding().encodeToString(into.toBytes());
  }

  static BadRequest lost() {
    return new BadRequest(
        410, "This export cannot go on: begin the partition again without a cursor", "export_lost");
  }

  CompletionStage<HttpResponse> busy() {
    return request.busy("exports");
  }

  /**
   * @param next empty after the last page
   * @param index of the snapshot; 0 without a log
   * @param absent the nodes whose copies were not read
   */
  CompletionStage<HttpResponse> page(
      List<BackupRecord> records, List<String> next, long index, Collection<String> absent) {
    ByteArrayOutputStream body = new ByteArrayOutputStream(ExportPage.roughBytes(records));
    JsonWriter head =
        new JsonWriter(400)
            .field("group", request.group().id())
            .field("kind", request.kind().label())
            .raw("settings", settings())
            .field("index", index)
            .list("absent", absent)
            .list(
                "gaps",
                records.stream().filter(ExportAnswer::isGap).map(BackupRecord::key).toList())
            .field("cursor", next.isEmpty() ? null : encoded(next));
    List<Integer> former = request.keyspace().splits().formerPartitions();
    if (request.hasPositions() && !former.isEmpty())
      head.numbers("formerPartitions", former)
          .field("inherited", new Ancestry(request.keyspace()).inherited(request.partition()));
    body.writeBytes(head.toBytes());
    body.write('\n');
    for (BackupRecord record : records) if (!isGap(record)) BackupLine.write(record, body);
    if (next.isEmpty()) meters.ifPresent(counted -> counted.finished(request.group().id()));
    Responses responses = request.shared().responses();
    return CompletableFuture.completedFuture(
        responses.bytes(
            request.info(),
            200,
            LINES,
            body.toByteArray(),
            List.of(Responses.header("X-Served-By", responses.self()))));
  }

  private static boolean isGap(BackupRecord record) {
    return record.type().equals(BackupRecord.GAP);
  }

  /**
   * Returns the settings as they were chosen: a description would add the defaults of this node.
   */
  private byte[] settings() {
    KeyspaceSettings settings = request.keyspace().settings();
    JsonWriter json =
        new JsonWriter(200)
            .field("strategy", settings.strategy())
            .field("replicas", settings.replicas())
            .field("partitions", settings.partitions())
            .list("members", settings.members());
    settings.concern().ifPresent(concern -> json.field("w", concern));
    settings.options().forEach(json::field);
    return json.toBytes();
  }
}
