package folkmoot.gateway.routes.backup;

import folkmoot.gateway.Answer;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Cursors;
import folkmoot.protocol.backup.DamagedCopy;
import folkmoot.protocol.backup.ExportPage;
import folkmoot.protocol.backup.ExportRequest;
import folkmoot.protocol.catalog.Keyspace;
import folkmoot.protocol.client.ClientReply;
import folkmoot.protocol.client.Operation;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.data.ScanRange;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * Exports a group with a log from one snapshot. The cursor has the next request and the node that
 * has the snapshot.
 */
record SnapshotExport(PartitionRequest request, ExportAnswer answer) {

  CompletionStage<HttpResponse> page(List<String> cursor) throws BadRequest {
    if (cursor.isEmpty())
      return askGroup(ExportRequest.first(UUID.randomUUID().getLeastSignificantBits()));
    ExportRequest next =
        ExportRequest.parse(cursor.get(0))
            .filter(asked -> cursor.size() == 2 && !asked.isFirst())
            .orElseThrow(Cursors::refused);
    return membersMayLie() ? askGroup(next) : askNode(cursor.get(1), next);
  }

  private ScanRange scanOf(ExportRequest asked) {
    boolean skipsDamage = request.query().text("purpose").orElse("").equals("salvage");
    return (skipsDamage ? asked.with(ExportRequest.Purpose.SALVAGE) : asked).asScan();
  }

  /** Another attempt at this copy would fail as well, so the answer is no 503. */
  private static Answer requireIntact(Answer told) throws BadRequest {
    if (told instanceof Answer.CannotServe no && DamagedCopy.isCauseOf(no.reason()))
      throw new BadRequest(
          409, no.reason() + ". Ask another node, or use purpose=salvage", DamagedCopy.CODE);
    return told;
  }

  private boolean membersMayLie() {
    Keyspace keyspace = request.keyspace();
    return request.type().maxFaultyNodes(keyspace.settings()) > 0;
  }

  private CompletionStage<HttpResponse> askGroup(ExportRequest asked) {
    return request.after(
        request.submit(
            new Operation.Scan(scanOf(asked), ReadLevel.STRONG),
            Optional.empty(),
            request.timeout()),
        told ->
            PartitionRequest.reply(told) instanceof ClientReply.Page page
                ? show(asked, page)
                : request.failure(requireIntact(told)));
  }

  private CompletionStage<HttpResponse> askNode(String nodeId, ExportRequest asked)
      throws BadRequest {
    if (!request.group().isAt(nodeId)) throw ExportAnswer.lost();
    return request.after(
        request.readAt(
            nodeId, new Operation.Scan(scanOf(asked), ReadLevel.EVENTUAL), request.timeout()),
        told -> {
          ClientReply reply = PartitionRequest.reply(requireIntact(told));
          if (reply instanceof ClientReply.Page page) return show(asked, page);
          if (told instanceof Answer.TooMany || reply instanceof ClientReply.Overloaded)
            return request.failure(told);
          throw ExportAnswer.lost();
        });
  }

  private CompletionStage<HttpResponse> show(ExportRequest asked, ClientReply.Page scan)
      throws BadRequest {
    if (scan.items().isEmpty())
      throw new BadRequest(
          409,
          "An export needs a newer release on the nodes of this partition: update them first",
          "not_all_updated");
    ExportPage page = ExportPage.of(scan.items().get(0));
    if (page.status() == ExportPage.Status.BUSY) return answer.busy();
    if (page.status() == ExportPage.Status.LOST) throw ExportAnswer.lost();
    ExportRequest next = new ExportRequest(asked.id(), page.index(), page.next());
    List<String> cursor = asked.isLast() ? List.of() : List.of(next.text(), scan.served().nodeId());
    return answer.page(page.records(), cursor, page.index(), List.of());
  }
}
